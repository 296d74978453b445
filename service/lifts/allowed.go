package lifts

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/support/identity"
	"gongdi/service/voting"
)

// Allowed returns the names of the API actions that the caller may currently perform on a lift plan.
func (s *Service) Allowed(ctx context.Context, caller model.Caller, state *State) ([]string, error) {
	p := &state.Plan.Plan
	if p.Stage != model.LiftOpen {
		return []string{}, nil
	}
	db := s.DB.Read(ctx)
	mayVote := func() error {
		if state.Record != nil { // Despite an offline record, the owners can still hold a vote in Gongdi.
			return nil
		}
		return refuseDecided(state.Verdict, state.IsChallenged)
	}
	free := func() error { return refuseWithdrawn(p) }
	return identity.Allowed(caller,
		identity.Step{Name: "edit", Right: model.PlanLifts, Refuse: free},
		identity.Step{Name: "withdraw", Right: model.PlanLifts, Refuse: free},
		identity.Step{Name: "hear", Right: model.PlanLifts, Refuse: free},
		identity.Step{Name: "note_step", Right: model.PlanLifts, Refuse: free},
		identity.Step{Name: "tie_motion", Right: model.PlanLifts, Refuse: mayVote},
		identity.Step{Name: "confirm_revision", Right: model.PlanLifts, Refuse: func() error {
			_, err := revisionByAnother(db, caller, p.ID)
			return err
		}},
		identity.Step{Name: "drop_revision", Right: model.PlanLifts, Refuse: func() error {
			_, err := readRevision(db, p.ID)
			return err
		}},
		identity.Step{Name: "enter_signature", Right: model.SignLifts, Refuse: state.refuseSigning},
		identity.Step{Name: "confirm_signature", Right: model.SignLifts,
			Refuse: func() error { return refuseOwnPapers(db, caller, state.Plan) }},
	)
}

func refuseWithdrawn(p *model.LiftPlan) error {
	if p.Stage != model.LiftOpen {
		return ErrPlanWithdrawn
	}
	return nil
}

// refuseDecided checks that a new vote may be linked to a lift plan version. It returns ErrVoted if the version's
// existing vote has passed, even if that decision is suspended until the street office annuls or upholds it.
func refuseDecided(verdict voting.Verdict, isSuspended bool) error {
	if verdict == voting.VerdictPassed || isSuspended {
		return ErrVoted
	}
	return nil
}

// revisionByAnother returns a plan's pending revision. It returns ErrOwnRevision if the caller proposed the revision.
func revisionByAnother(tx *gorm.DB, caller model.Caller, planID string) (*model.LiftRevision, error) {
	row, err := readRevision(tx, planID)
	if err != nil {
		return nil, err
	}
	return row, identity.CheckDifferentPerson(caller, row.ProposedBy, ErrOwnRevision)
}

const whoEntered = `SELECT DISTINCT entered_by FROM lift_signatures
WHERE plan_id = ? AND version IN ? AND channel = 'paper' AND confirmed_by = '' AND lapsed_by = ''`

// refuseOwnPapers returns an error unless a lift plan has an unchecked paper signature that someone other than the
// caller entered. The second check (复核) must be made by a different person.
func refuseOwnPapers(tx *gorm.DB, caller model.Caller, p *Plan) error {
	var staff []string
	if err := tx.Raw(whoEntered, p.Plan.ID, p.lineage()).Scan(&staff).Error; err != nil {
		return fmt.Errorf("find what is to be compared on lift plan %s: %w", p.Plan.ID, err)
	}
	if len(staff) == 0 {
		return ErrNothingSigned
	}
	if len(staff) == 1 && caller.IsAccount(staff[0]) {
		return ErrOwnSignature
	}
	return nil
}
