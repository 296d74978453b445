package ballot

import (
	"context"
	"fmt"
	"time"

	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/representation"
	"gongdi/service/voting/roll"
)

// PaperRepresentative is somebody who may sign a voter's paper ballot in the owner's place, such as her guardian.
type PaperRepresentative struct {
	ID         string      `json:"id" doc:"the representation's id, to be sent as representation_id"`
	Basis      model.Basis `json:"basis" enum:"@basis"`
	NameMasked string      `json:"name_masked"`
}

var representativesOfVoter = "SELECT t.id, t.basis, t.name FROM " + registry.RepresentativeLinks + ` t
JOIN roll_properties p ON p.property_id = t.property_id
WHERE p.motion_id = ? AND p.voter_id = ? AND (t.ended_at IS NULL OR t.ended_at >= ?)
AND (t.until_at IS NULL OR t.until_at >= ?) AND ` + roll.IsOwner + " ORDER BY t.decided_at, t.id"

// ListRepresentatives returns the approved representations (代表资格) of a voter's owners on the roll. It includes those
// that ended after the vote was published, because a paper may have been signed before that.
func (s *Service) ListRepresentatives(ctx context.Context, motionID, voterID string,
	publishedAt time.Time) ([]PaperRepresentative, error) {
	var rows []model.Representation
	err := s.DB.Read(ctx).Raw(representativesOfVoter, motionID, voterID, publishedAt, publishedAt).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("list the representatives of voter %s: %w", voterID, err)
	}
	var found []PaperRepresentative
	for _, row := range rows {
		name, err := s.Vault.Decrypt(representation.NameField, row.Name)
		if err != nil {
			return nil, fmt.Errorf("read representation %s: %w", row.ID, err)
		}
		masked := roster.MaskName(roster.Person, name)
		found = append(found, PaperRepresentative{ID: row.ID, Basis: row.Basis, NameMasked: masked})
	}
	return found, nil
}
