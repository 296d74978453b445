package schemes

import (
	"context"

	"gorm.io/gorm"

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

// readVotedVersion returns the latest published version that is linked to a motion, or nil if there is none.
func readVotedVersion(db *gorm.DB, motionID string) (*VotedVersion, error) {
	return store.First[VotedVersion](db, "the scheme of motion "+motionID, versionOfMotion, motionID)
}

// FindVotedVersion returns the published version that a motion decides. It returns nil when there is none, when the
// motion has several options, or when the caller has no home in the version's estate and so cannot read it.
func (s *Service) FindVotedVersion(ctx context.Context, caller model.Caller, m *model.Motion) (*VotedVersion, error) {
	mayBeLinked := IsOnScheme(m) || m.VersionDigest != ""
	if !mayBeLinked || m.HasOptions() { // Each option names its own version.
		return nil, nil
	}
	db := s.DB.Read(ctx)
	voted, err := readVotedVersion(db, m.ID)
	if voted == nil {
		return nil, err
	}
	if lives, err := registry.LivesIn(db, caller.ID, voted.EstateID, s.Now()); err != nil || !lives {
		return nil, err
	}
	return voted, nil
}
