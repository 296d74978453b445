package lifts

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// ErrOtherInForce rejects signatures and pledges on a lift plan while another plan of its stairwell is in force.
var ErrOtherInForce = fault.New(fault.Conflict, "other_variant_in_force",
	"本单元已有另一个方案生效，这个方案不能签字或者答应出钱；如要改用这个方案，须先由社区撤回已生效的方案")

// VersionInForce returns the state of the lift plan version that is in force, or nil if none is. Usually that is s
// itself. While a version that adds joining homes (后加入) is still being signed, the earlier version stays in force.
func (s *State) VersionInForce() *State {
	switch {
	case s.InForce():
		return s
	case s.Rival == nil && s.Earlier != nil && s.Earlier.InForce():
		return s.Earlier
	}
	return nil
}

const otherVariants = `SELECT p.* FROM lift_plans p
JOIN lift_plan_versions v ON v.plan_id = p.id AND v.version = p.version
WHERE p.unit_id = ? AND p.id <> ? AND p.stage = 'open'
AND (v.motion_id <> '' OR EXISTS (SELECT 1 FROM lift_signatures g WHERE g.plan_id = p.id))`

// findRival sets state.Rival to the stairwell's other lift plan that is in force, if there is one. It does nothing for
// a withdrawn plan.
func (s *Service) findRival(tx *gorm.DB, state *State) error {
	p := &state.Plan.Plan
	if p.Stage != model.LiftOpen {
		return nil
	}
	others, err := s.readStates(tx, otherVariants, p.UnitID, p.ID)
	if err != nil {
		return err
	}
	return s.markRivals(tx, append(others, state))
}

// readStates returns the state of the current version of each lift plan that an SQL query selects. It does not check
// whether another plan of the same stairwell is in force; see markRivals.
func (s *Service) readStates(tx *gorm.DB, query string, args ...any) ([]*State, error) {
	var plans []model.LiftPlan
	if err := tx.Raw(query, args...).Scan(&plans).Error; err != nil {
		return nil, fmt.Errorf("list the variants of a stairwell: %w", err)
	}
	states := make([]*State, 0, len(plans))
	for i := range plans { // There are only a few plans.
		state, err := s.readState(tx, &plans[i], 0)
		if err != nil {
			return nil, err
		}
		states = append(states, state)
	}
	return states, nil
}

// markRivals takes the states of a stairwell's alternative lift plans. If one plan is in force, it sets the Rival field
// of all other states to that plan. If several plans qualify, breakTie chooses among them.
func (s *Service) markRivals(tx *gorm.DB, states []*State) error {
	var first *State
	for _, state := range states {
		if state.VersionInForce() == nil {
			continue
		}
		if first == nil {
			first = state
			continue
		}
		var err error
		if first, err = s.breakTie(tx, first, state); err != nil {
			return err
		}
	}
	for _, state := range states {
		state.variants = states
		if first != nil && state != first {
			state.Rival = first.Plan
		}
	}
	return nil
}

// SignedOtherLast reports whether the home most recently signed a rival lift plan of the same stairwell, rather than
// this one. It is false if any of the stairwell's plans is in force.
func (s *State) SignedOtherLast(propertyID string) bool {
	var last *model.LiftSignature
	for _, variant := range s.variants {
		if variant.VersionInForce() != nil {
			return false
		}
		h := variant.Home(propertyID)
		if h == nil || !h.Signed() || variant.HasEnded() {
			continue
		}
		if last == nil || compareSignatures(h.Agreement, last) > 0 {
			last = h.Agreement
		}
	}
	return last != nil && last.PlanID != s.Plan.Plan.ID
}

// compareSignatures orders two signatures by date of signing first, because a paper signature can be entered late, and
// then by time of entry.
func compareSignatures(a, b *model.LiftSignature) int {
	return cmp.Or(cmp.Compare(a.SignedOn, b.SignedOn), a.At.Compare(b.At), cmp.Compare(a.ID, b.ID))
}

// breakTie chooses which of two lift plans is in force when both have passed the vote and are fully signed. That can
// happen if one vote adopted both, or in data written by an older release.
//
// Choice: the plan that has received more money wins, since it is the one being built. If the amounts are equal, the
// plan that was first both passed and signed wins.
func (s *Service) breakTie(tx *gorm.DB, a, b *State) (*State, error) {
	var paid [2]quantity.Fen
	var complete [2]time.Time
	for i, state := range []*State{a, b} {
		var err error
		if paid[i], err = s.Pledges.EverReceivedFor(tx, state.Plan.Plan.ID); err != nil {
			return nil, err
		}
		if complete[i], err = s.completedAt(tx, state); err != nil {
			return nil, err
		}
	}
	if cmp.Or(cmp.Compare(paid[1], paid[0]), complete[0].Compare(complete[1]),
		cmp.Compare(a.Plan.Plan.ID, b.Plan.Plan.ID)) < 0 {
		return a, nil
	}
	return b, nil
}

// completedAt returns when a lift plan met the last of its requirements: passing the owners' vote, the homes'
// signatures on the cost agreement, and their consents to the lift occupying their property. A vote held offline (线下登记)
// is ignored.
func (s *Service) completedAt(tx *gorm.DB, state *State) (time.Time, error) {
	passed, err := s.passedAt(tx, state.Plan)
	times := []time.Time{passed}
	for _, h := range state.VersionInForce().Homes {
		for _, row := range []*model.LiftSignature{h.Agreement, h.Consent} {
			if row != nil {
				times = append(times, *cmp.Or(row.ConfirmedAt, &row.At))
			}
		}
	}
	return slices.MaxFunc(times, time.Time.Compare), err
}

// storeForce stores in the column came_into_force whether a lift plan version's agreement has ever been in force (生效).
// It fills in a NULL left by an older release, and never changes true back to false. The value is stored because later
// changes to the plan can remove the data from which it is derived.
func (s *Service) storeForce(tx *gorm.DB, state *State) (err error) {
	came := state.VersionInForce() != nil
	p := cmp.Or(state.VersionInForce(), state).Plan
	if stored := p.As.CameIntoForce; stored != nil && (*stored || !came) {
		return nil
	}
	if !came && !state.lostTie() {
		if came, err = s.cameIntoForce(tx, p, nil); err != nil {
			return err
		}
	}
	return store.Exec(tx, "store whether lift plan "+p.Plan.ID+" came into force",
		"UPDATE lift_plan_versions SET came_into_force = ? WHERE plan_id = ? AND version = ?", came, p.Plan.ID, p.As.Version)
}

// lostTie reports whether a lift plan has passed its vote and is fully signed, but is still not in force (生效). That
// happens when another plan for the same stairwell also qualifies, and breakTie chose the other plan.
func (s *State) lostTie() bool { return s.Rival != nil && s.isComplete() }
