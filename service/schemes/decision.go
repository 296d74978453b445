package schemes

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

const schemesOfMotion = `SELECT * FROM schemes WHERE stage = 'open'
AND id IN (SELECT scheme_id FROM scheme_versions WHERE motion_id = ?) ORDER BY id`

func listVotedSchemes(tx *gorm.DB, motionID string) (rows []model.Scheme, _ error) {
	return store.All[model.Scheme](tx, "the schemes of motion "+motionID, schemesOfMotion, motionID)
}

// ReviewDecision is called when the decision of motion m is no longer valid. For each open renewal scheme (改造方案) that
// depends on m, it creates a task for the street office to decide whether a new vote is needed.
func ReviewDecision(r *endings.Run, m *model.Motion) error {
	rows, err := listVotedSchemes(r.Tx, m.ID)
	if err != nil {
		return err
	}
	for _, row := range rows {
		if err := r.AddTask(row.ScopeLabel+"的改造方案曾由这次表决通过，请确认是否需要重新表决", "/schemes/"+row.ID); err != nil {
			return err
		}
	}
	return nil
}

// ListChallenged returns an estate's challenged votes on renewal schemes: ballots ruled invalid after the count would
// change their outcome, and the street office has yet to annul (撤销) or uphold (维持) them. Votes that did not pass are
// left out.
func ListChallenged(tx *gorm.DB, estateID string) ([]*model.Motion, error) {
	all, err := voting.ListWithCaveats(tx, estateID)
	isOther := func(m *model.Motion) bool { return !IsOnScheme(m) || m.Caveat() != model.Challenged }
	return slices.DeleteFunc(all, isOther), err
}

// Unlink implements voting.Unlink. It detaches a motion from its open renewal schemes if the motion's kind, subject or
// scope no longer fits a vote on them. It reports whether it detached any.
func Unlink(tx *gorm.DB, m *model.Motion) (released bool, _ error) {
	rows, err := listVotedSchemes(tx, m.ID)
	if err != nil {
		return false, err
	}
	for _, row := range rows {
		fits, err := isDecidedBy(tx, m, &row)
		if err != nil {
			return false, err
		}
		if fits {
			continue
		}
		if err := unlinkMotion(tx, row.ID, m.ID); err != nil {
			return false, err
		}
		released = true
	}
	return released, nil
}
