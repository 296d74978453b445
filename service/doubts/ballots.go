package doubts

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/authority"
)

// BallotDoubt tells an owner that the home's ballot is disputed. Either an owner of the home has denied casting it
// (否认), or staff have ruled it invalid (作废).
type BallotDoubt struct {
	Status  model.DoubtStatus `json:"status" enum:"@doubt_status"`
	Note    string            `json:"note" example:"这张票核实过了，不算数"`
	EntryID string            `json:"entry_id,omitempty" doc:"the id of the denied entry, if an owner has denied the ballot (否认)"`
}

var denialNotes = map[model.DoubtStatus]string{model.DoubtOpen: "您家说没签这张票，等街道核实",
	model.DoubtStruck: "这张票核实过了，不算数", model.DoubtStands: "这张票核实过了，仍然算数", model.DoubtUnneeded: unneededNote}

// FindOnBallots returns, by voter ID, the latest dispute about each voter's ballot. A dispute is an owner's denial of
// having cast the ballot (否认), or a ruling that the ballot is invalid (作废). A dispute is skipped if its ballot has
// since been replaced. Only the voters for whom the resident votes as an owner are looked up, not those for whom the
// resident is an agent, for example.
func (s *Service) FindOnBallots(ctx context.Context,
	voters []authority.RepresentedVoter) (map[string]*BallotDoubt, error) {
	owned := map[string]*model.RollVoter{}
	var motionIDs []string
	for i, v := range voters {
		if v.Relation == model.RelationOwner {
			owned[v.Voter.ID] = &voters[i].Voter
			motionIDs = append(motionIDs, v.Voter.MotionID)
		}
	}
	if len(owned) == 0 {
		return nil, nil
	}
	db := s.DB.Read(ctx)
	stored, err := readStored(db, "motion_id IN ? AND (cause = 'denied' OR status = 'struck') ORDER BY raised_at",
		motionIDs)
	if err != nil {
		return nil, err
	}
	found := map[string]*BallotDoubt{}
	for _, d := range stored {
		v := owned[d.Latest().VoterID]
		if v == nil {
			continue
		}
		switch isOver, err := isOvertaken(db, d, v); {
		case err != nil:
			return nil, err
		case isOver:
		case d.Cause == model.DoubtDenied:
			found[v.ID] = &BallotDoubt{Status: d.Status, Note: denialNotes[d.Status], EntryID: d.ID}
		default:
			found[v.ID] = &BallotDoubt{Status: d.Status, Note: "您家名下的票核实过了，不算数"}
		}
	}
	return found, nil
}

// isOvertaken reports whether the disputed ballots in d have been superseded: the voter v has a current ballot that is
// not one of them.
func isOvertaken(db *gorm.DB, d *Doubt, v *model.RollVoter) (bool, error) {
	if v.Choice == "" {
		return false, nil
	}
	id, err := store.Value[string](db, "the standing ballot of voter "+v.ID,
		"SELECT id FROM ballots WHERE motion_id = ? AND voter_id = ? AND version = ?", v.MotionID, v.ID, v.CurrentVersion)
	if err != nil {
		return false, err
	}
	return !slices.Contains(d.ListActIDs(), id), nil
}
