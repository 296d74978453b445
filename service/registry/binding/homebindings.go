package binding

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
)

// homeBindings are the bindings of a home that matter to one resident's request for it.
type homeBindings struct {
	standing []model.Binding // the resident's own, pending or verified
	removed  []model.Binding // anybody's that the office has ended
	owners   []string        // the residents who are bound as owners, sorted
	earlier  model.Binding   // the resident's last request that is pending or was refused; zero if none
}

const bindingsForClaim = `SELECT * FROM bindings b WHERE b.property_id = ?
AND (b.resident_id = ? OR b.ending_id <> '' OR b.relation = 'owner' AND ` + registry.ActiveBinding + ") ORDER BY b.id"

// readHomeBindings reads them once for a request. The transaction must have locked the home.
func (s *Service) readHomeBindings(tx *gorm.DB, residentID, propertyID string) (home homeBindings, _ error) {
	now := s.Now()
	var rows []model.Binding
	if err := tx.Raw(bindingsForClaim, propertyID, residentID, now).Scan(&rows).Error; err != nil {
		return home, fmt.Errorf("find bindings to home %s: %w", propertyID, err)
	}
	for _, b := range rows {
		if b.ResidentID == residentID && isStanding(&b) {
			home.standing = append(home.standing, b)
		}
		if b.ResidentID == residentID && (b.Status == model.BindingPending || b.Status == model.BindingRejected) {
			home.earlier = b
		}
		if b.EndingID != "" {
			home.removed = append(home.removed, b)
		}
		if b.Relation == model.RelationOwner && b.ActiveAt(now) {
			home.owners = append(home.owners, b.ResidentID)
		}
	}
	slices.Sort(home.owners)
	home.owners = slices.Compact(home.owners)
	return home, nil
}
