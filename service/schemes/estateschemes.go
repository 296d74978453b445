package schemes

import (
	"context"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/notices"
	"gongdi/service/voting"
)

// EstateVersion is a version of an open scheme, with the fields needed to compute an estate's progress (进展) and step
// preconditions.
type EstateVersion struct {
	SchemeID, EstateID string
	ScopeType          model.ScopeType
	ScopeID            string
	Version            int
	MotionID           string
	CreatedAt          time.Time
	PublishedAt        *time.Time

	SchemeCreatedAt      time.Time
	ResidentsFen         quantity.Fen // the amount that the homes pay themselves; see residentsSources
	CollectionPassedOver bool
}

// Matter returns the reference by which notices identify this scheme version.
func (v *EstateVersion) Matter() model.Matter { return model.SchemeMatter(v.SchemeID, v.Version) }

const versionsOfEstates = `SELECT v.scheme_id, s.estate_id, s.scope_type, s.scope_id, v.version, v.motion_id,
v.created_at, v.published_at, s.created_at AS scheme_created_at, v.collection_passed_over,
(SELECT COALESCE(SUM(f.amount), 0) FROM scheme_funds f
  WHERE f.scheme_id = v.scheme_id AND f.version = v.version AND f.source IN ?) AS residents_fen
FROM schemes s JOIN scheme_versions v ON v.scheme_id = s.id
WHERE s.estate_id IN ? AND s.stage = 'open' ORDER BY v.version DESC`

// ListEstateVersions returns the versions of all open schemes of the given estates, highest version number first.
func ListEstateVersions(tx *gorm.DB, estateIDs []string) ([]EstateVersion, error) {
	return store.All[EstateVersion](tx, "the schemes of estates", versionsOfEstates, residentsSources, estateIDs)
}

// FindApproved returns the first of the given scheme versions that an owners' vote passed, or nil if none did. A later
// version that has not been voted on does not replace the passed one.
func FindApproved(versions []EstateVersion, votes *voting.EstateVotes) (*EstateVersion, error) {
	for i := range versions {
		v := &versions[i]
		at := slices.IndexFunc(votes.Motions, func(m *model.Motion) bool { return m.ID == v.MotionID })
		if at < 0 || !IsOnScheme(votes.Motions[at]) {
			continue
		}
		ref := &model.OptionRef{Type: model.RefScheme, ID: v.SchemeID, Version: v.Version}
		outcome, err := votes.OutcomeOf(votes.Motions[at], ref)
		if err != nil {
			return nil, err
		}
		if outcome == vote.Passed {
			return v, nil
		}
	}
	return nil, nil
}

// ReadPublicity returns the state of a scheme version's publicity period (公示).
func (s *Service) ReadPublicity(ctx context.Context, v *Version) (notices.Publicity, error) {
	posted, err := notices.ListSchemeNotices(s.DB.Read(ctx), []string{v.Scheme.EstateID}, []string{v.Scheme.ID})
	version := model.SchemeMatter(v.Scheme.ID, v.As.Version)
	if v.Scheme.ScopeType == model.ScopeEstate && v.As.Version == v.Scheme.Version {
		return posted.PublicityOfCurrent(v.Scheme.EstateID, version), err
	}
	return posted.PublicityOfVersion(version), err
}

// IsOnScheme reports whether a motion is an owners' vote on a scheme.
func IsOnScheme(m *model.Motion) bool { return m.Subject == "scheme" && m.IsOwnersVote() }
