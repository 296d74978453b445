package schemes

import (
	"context"
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// EstatesWithSchemes returns those of the estates that have a published scheme.
func (s *Service) EstatesWithSchemes(ctx context.Context, estateIDs []string) ([]string, error) {
	return store.All[string](s.DB.Read(ctx), "estates with schemes",
		"SELECT DISTINCT estate_id FROM schemes WHERE estate_id IN ? AND published > 0", estateIDs)
}

// VotedVersion identifies the version of a renewal scheme on which a motion (表决事项) votes.
type VotedVersion struct {
	ID       string `json:"id"`
	Version  int    `json:"version"`
	EstateID string `json:"-"`
}

const versionOfMotion = `SELECT s.id, v.version, s.estate_id FROM scheme_versions v JOIN schemes s ON s.id = v.scheme_id
WHERE v.motion_id = ? AND v.published_at IS NOT NULL ORDER BY v.version DESC LIMIT 1`

// FindVotedVersion returns the published version that a motion decides. It returns nil when there is none, when the
// motion has several options, or when the caller has no home in the version's estate and so cannot read it.
func (s *Service) FindVotedVersion(ctx context.Context, caller model.Caller, m *model.Motion) (*VotedVersion, error) {
	mayBeLinked := IsOnScheme(m) || m.VersionDigest != ""
	if !mayBeLinked || m.HasOptions() { // Each option names its own version.
		return nil, nil
	}
	db := s.DB.Read(ctx)
	var rows []VotedVersion
	if err := db.Raw(versionOfMotion, m.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the scheme of motion %s: %w", m.ID, err)
	}
	if len(rows) == 0 {
		return nil, nil
	}
	if lives, err := registry.LivesIn(db, caller.ID, rows[0].EstateID, s.Now()); err != nil || !lives {
		return nil, err
	}
	return &rows[0], nil
}
