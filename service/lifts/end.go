package lifts

import (
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting"
)

// ErrMotionEnded rejects a signature or pledge on a plan version whose vote was annulled or replaced.
var ErrMotionEnded = fault.New(fault.Conflict, "motion_not_passed", "对这一版方案的表决已撤销或被取代，不能再签字或者答应出钱")

// End returns the reason why a lift project has ended, or "" while it continues. Signing, pledges, reminders, the
// ledger and settlements all depend on this result.
func (s *State) End() model.LiftEnd {
	switch {
	case s.Plan.Plan.Stage == model.LiftWithdrawn:
		return model.LiftEndWithdrawn
	case s.Verdict.HasEnded():
		return model.LiftEndVoteEnded
	case s.Verdict == voting.VerdictNotPassed:
		return model.LiftEndVoteLost
	case s.Rival != nil:
		return model.LiftEndOtherVariant
	}
	return ""
}

// HasEnded reports whether the lift plan will not go ahead, for example because it was withdrawn or lost its vote. End
// returns the reason.
func (s *State) HasEnded() bool { return s.End() != "" }

var refusalsOfEnds = map[model.LiftEnd]error{
	model.LiftEndWithdrawn:    ErrPlanWithdrawn,
	model.LiftEndVoteEnded:    ErrMotionEnded,
	model.LiftEndVoteLost:     ErrMotionFailed,
	model.LiftEndOtherVariant: ErrOtherInForce,
}

// RefuseEnded returns an error that names the reason if the lift project has ended, and nil otherwise.
func (s *State) RefuseEnded() error { return refusalsOfEnds[s.End()] }

const citedByPlan = `SELECT motion_id FROM lift_plan_versions WHERE plan_id = @plan
UNION SELECT lapsed_by FROM lift_signatures WHERE plan_id = @plan
UNION SELECT ending_id FROM lift_signatures WHERE plan_id = @plan`

// ListCitedIDs returns the ids that a lift plan refers to: those of its motions, and of the change records (变更登记), such
// as a vote's annulment, that made its signatures lapse or become invalid. The list may also contain an empty string
// and the plan's own id.
func ListCitedIDs(tx *gorm.DB, planID string) (ids []string, _ error) {
	return store.All[string](tx, "the votes and endings of lift plan "+planID, citedByPlan, map[string]any{"plan": planID})
}
