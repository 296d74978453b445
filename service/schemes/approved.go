package schemes

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

// isDecidedBy reports whether a motion is an owners' vote on a scheme, and its scope covers that of the given scheme.
// Being linked to the scheme is not enough: staff link a motion while it is a draft, and may change its subject or
// scope afterwards.
func isDecidedBy(tx *gorm.DB, m *model.Motion, row *model.Scheme) (bool, error) {
	covers, err := Covers(tx, m, row.EstateID, row.ScopeType, row.ScopeID)
	return IsOnScheme(m) && covers, err
}

// Covers reports whether an estate, a building or a stairwell lies within a motion's scope.
func Covers(tx *gorm.DB, m *model.Motion, estateID string, scope model.ScopeType, scopeID string) (bool, error) {
	building, unit := "", ""
	if scope == model.ScopeBuilding {
		building = scopeID
	}
	if scope == model.ScopeUnit {
		unit = scopeID
		if err := tx.Raw("SELECT building_id FROM units WHERE id = ?", unit).Scan(&building).Error; err != nil {
			return false, fmt.Errorf("find the building of unit %s: %w", unit, err)
		}
	}
	return m.HasScope(estateID, building, unit), nil
}

func verdictOf(tx *gorm.DB, key *evidence.Key, row *model.Scheme, version int,
	motionID string) (voting.Verdict, error) {
	if motionID == "" {
		return voting.VerdictNone, nil
	}
	m, err := motion.Read(tx, motionID)
	if errors.Is(err, fault.ErrNotFound) {
		return voting.VerdictNone, nil
	}
	if err != nil {
		return "", err
	}
	fits, err := isDecidedBy(tx, m, row)
	if err != nil || !fits {
		return voting.VerdictNone, err
	}
	stage, outcome, err := voting.OutcomeOf(tx, key, motionID,
		&model.OptionRef{Type: model.RefScheme, ID: row.ID, Version: version})
	switch {
	case err != nil:
		return "", err
	case stage == model.StageDraft:
		return voting.VerdictNone, nil
	}
	return voting.VerdictOf(stage, outcome), nil
}

// VerdictOn returns the result of the owners' vote on a scheme version.
func (s *Service) VerdictOn(ctx context.Context, v *Version) (voting.Verdict, error) {
	return verdictOf(s.DB.Read(ctx), s.Voting.Key, &v.Scheme, v.As.Version, v.As.MotionID)
}

const votedVersions = `SELECT version, motion_id FROM scheme_versions WHERE scheme_id = ? AND motion_id <> ''
ORDER BY version DESC`

// decidedVersion returns the number of the latest version of a scheme whose owners' vote has the given verdict, or 0 if
// there is none.
func decidedVersion(tx *gorm.DB, key *evidence.Key, row *model.Scheme, as voting.Verdict) (int, error) {
	var tied []struct {
		Version  int
		MotionID string
	}
	if err := tx.Raw(votedVersions, row.ID).Scan(&tied).Error; err != nil {
		return 0, fmt.Errorf("find the votes on scheme %s: %w", row.ID, err)
	}
	for _, t := range tied {
		v, err := verdictOf(tx, key, row, t.Version, t.MotionID)
		if err != nil || v == as {
			return t.Version, err
		}
	}
	return 0, nil
}

// requireNoVerdict returns the given error if the owners' vote on any version of the scheme has the given verdict.
func (s *Service) requireNoVerdict(tx *gorm.DB, row *model.Scheme, as voting.Verdict, refusal error) error {
	number, err := decidedVersion(tx, s.Voting.Key, row, as)
	if err == nil && number > 0 {
		return refusal
	}
	return err
}

const standingOfEstate = `SELECT * FROM schemes WHERE estate_id = ? AND stage = 'open' AND published > 0
ORDER BY created_at, id`

// ApprovedIn returns the renewal schemes of an estate, its buildings and its stairwells that the owners have approved
// in a vote. Withdrawn schemes are left out. Each scheme is returned in its latest approved version.
func ApprovedIn(ctx context.Context, tx *gorm.DB, key *evidence.Key, estateID string) ([]Version, error) {
	tx = tx.WithContext(ctx)
	var rows []model.Scheme
	if err := tx.Raw(standingOfEstate, estateID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the schemes of estate %s: %w", estateID, err)
	}
	var out []Version
	for i := range rows { // There is at most one scheme for each stairwell, each building and the estate.
		v, err := approvedVersion(tx, key, &rows[i])
		if err != nil {
			return nil, err
		}
		if v != nil {
			out = append(out, *v)
		}
	}
	return out, nil
}

// ReadVersions returns the scheme versions that refs name.
func ReadVersions(tx *gorm.DB, refs []model.OptionRef) ([]Version, error) {
	versions := make([]Version, len(refs))
	for i, ref := range refs {
		row, err := readScheme(tx, ref.ID)
		if err != nil {
			return nil, err
		}
		v, err := readVersion(tx, row, ref.Version)
		if err != nil {
			return nil, err
		}
		versions[i] = *v
	}
	return versions, nil
}

func approvedVersion(tx *gorm.DB, key *evidence.Key, row *model.Scheme) (*Version, error) {
	number, err := decidedVersion(tx, key, row, voting.VerdictPassed)
	if err != nil || number == 0 {
		return nil, err
	}
	return readVersion(tx, row, number)
}

// ApprovedVersion returns the number of the latest scheme version that an owners' vote passed, or 0 if there is none.
func (s *Service) ApprovedVersion(ctx context.Context, row *model.Scheme) (int, error) {
	return decidedVersion(s.DB.Read(ctx), s.Voting.Key, row, voting.VerdictPassed)
}

// isSuspended reports whether a scheme version's verdict is undetermined only until the street office annuls or upholds
// the vote that passed it. A vote that was sealed as undetermined (待定) is final, and can be repeated.
func isSuspended(tx *gorm.DB, key *evidence.Key, v *Version, verdict voting.Verdict) (bool, error) {
	if verdict != voting.VerdictUndetermined {
		return false, nil
	}
	d, err := voting.ReadDecision(tx, key, v.As.MotionID)
	return d.IsSuspendedFor(&model.OptionRef{Type: model.RefScheme, ID: v.Scheme.ID, Version: v.As.Version}), err
}

// IsSuspended reports whether the vote that passed a scheme version, whose verdict is given, awaits the street office's
// decision to annul or uphold it.
func (s *Service) IsSuspended(ctx context.Context, v *Version, verdict voting.Verdict) (bool, error) {
	return isSuspended(s.DB.Read(ctx), s.Voting.Key, v, verdict)
}
