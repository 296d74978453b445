package reporting

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/complaints"
	"gongdi/service/lifts"
	"gongdi/service/notices"
)

// beginLiftFacts starts the lift.Facts from which a lift plan's progress is worked out, filling in what its vote and
// signatures show. Pass true for hasGoneAhead if construction work or a confirmed settlement (结算) is recorded for the
// plan.
func (s *Service) beginLiftFacts(db *gorm.DB, state lifts.VotedState, hasGoneAhead bool) (*lift.Facts, error) {
	f := state.NewFacts(s.Now())
	f.HasGoneAhead = hasGoneAhead
	if !hasGoneAhead || f.IsVoteOutside {
		return f, nil
	}
	agreed, err := s.Funds.Lifts.AgreedShares(db, state.State)
	f.IsEnteredLate = agreed == nil
	return f, err
}

// completeLiftFacts adds money, notices, official procedures and owners' unanswered objections (有意见) to the facts from
// which each lift plan's stage and next step are derived.
func (s *Service) completeLiftFacts(db *gorm.DB, ways []LiftWay) error {
	var motionIDs []string
	states := make([]lifts.VotedState, len(ways))
	facts := make([]*lift.Facts, len(ways))
	ids := make([]string, len(ways))
	byID := make(map[string]*LiftWay, len(ways))
	variants := map[string]int{}
	for i, w := range ways {
		states[i] = w.State
		facts[i] = w.Facts
		ids[i] = w.PlanID
		byID[w.PlanID] = &ways[i]
		if m := w.State.Vote.Motion; m != nil {
			motionIDs = append(motionIDs, m.ID, m.VoteID())
		}
		if w.Facts.WithdrawnOn == "" {
			variants[w.UnitID]++
		}
	}
	money, err := s.Funds.SumLiftAccounts(db, states)
	if err != nil {
		return err
	}
	results, err := notices.ListResultNotices(db, motionIDs)
	if err != nil {
		return err
	}
	for _, w := range ways {
		w.Facts.Variants = variants[w.UnitID]
		w.Facts.Money = money[w.PlanID]
		w.State.SetVote(w.Facts, results, s.Now())
	}
	if err := addConcerns(db, ids, byID); err != nil {
		return err
	}
	return s.Funds.Lifts.AddRecords(db, states, facts)
}

// addConcerns loads the owners' unanswered informal objections (有意见) to the lift plans in ids, and stores them in the
// map ways, which is keyed by plan ID. Each objection goes to the plan that it was raised against. It also goes to the
// plan that reports show for the stairwell (LeadingID), because the objection holds for any of a stairwell's rival
// plans.
func addConcerns(db *gorm.DB, ids []string, ways map[string]*LiftWay) error {
	concerns, err := complaints.ListConcerns(db, ids)
	for _, c := range concerns {
		if !c.IsUnanswered {
			continue
		}
		for _, id := range slices.Compact([]string{c.PlanID, ways[c.PlanID].LeadingID}) {
			w := ways[id]
			w.Concerns = append(w.Concerns, c)
			w.Facts.Concerns = append(w.Facts.Concerns,
				lift.Concern{CaseID: c.HandledAs, DueOn: quantity.DateOf(c.DueAt), IsForStreet: c.IsForStreet})
		}
	}
	return err
}
