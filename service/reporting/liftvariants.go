package reporting

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model/rule/lift"
	"gongdi/model/rule/way"
	"gongdi/service/lifts"
	"gongdi/service/voting"
)

// LiftVariant is what a resident's home screen needs of a variant's way.
type LiftVariant struct {
	*lifts.State
	IsLeading        bool // it stands for its stairwell
	AwaitsSignatures bool
}

const (
	openLiftPlansOfUnits = "SELECT * FROM lift_plans WHERE unit_id IN ? AND stage = 'open' ORDER BY created_at, id"
	laterRecordsOfLifts  = `SELECT EXISTS (SELECT 1 FROM lift_steps WHERE plan_id IN @ids
AND step NOT IN ('intents', 'scheme', 'vote', 'agreement', 'publicity', 'objections'))
OR EXISTS (SELECT 1 FROM vouchers WHERE purpose_type = 'lift' AND purpose_id IN @ids AND kind = 'expense')`
)

// ListLiftVariants returns the open variants of some stairwells, the oldest first. It answers as ReadLiftWay does,
// but reads money, steps and notices only where they can change the answer.
func (s *Service) ListLiftVariants(ctx context.Context, unitIDs []string) ([]LiftVariant, error) {
	db := s.DB.Read(ctx)
	states, err := s.readLiftStates(db, openLiftPlansOfUnits, unitIDs)
	if err != nil {
		return nil, err
	}
	facts := make([]*lift.Facts, len(states))
	for i, state := range states {
		facts[i] = newLiftFacts(state.State)
		if m := state.Vote.Motion; m != nil && state.Record == nil {
			facts[i].Vote = voting.NewWayVote(m, state.Outcome(), nil, s.Now())
		}
	}
	needsAll, err := needsAllLiftFacts(db, facts)
	if err == nil && needsAll {
		facts, err = s.readLiftFacts(db, states)
	}
	if err != nil {
		return nil, err
	}
	leading := findLeadingVariants(facts)
	variants := make([]LiftVariant, len(states))
	for i, f := range facts {
		variants[i] = LiftVariant{State: states[i].State, IsLeading: leading[f.UnitID] == f,
			AwaitsSignatures: f.AwaitsSignatures() && !f.AwaitsOldSheets}
	}
	return variants, nil
}

// needsAllLiftFacts reports whether votes and signatures alone may not tell which variant leads or waits: two have
// passed, or one has gone ahead without an agreement.
func needsAllLiftFacts(db *gorm.DB, facts []*lift.Facts) (needs bool, _ error) {
	var ids []string
	for _, f := range facts {
		if f.Agreement.InForce || f.RivalID != "" {
			continue
		}
		isOther := func(o *lift.Facts) bool { return o != f && o.UnitID == f.UnitID }
		hasPassedToo := func(o *lift.Facts) bool { return isOther(o) && o.Vote.State == way.Passed }
		if f.Vote.State == way.Passed && slices.ContainsFunc(facts, hasPassedToo) {
			return true, nil
		}
		if f.AwaitsSignatures() || slices.ContainsFunc(facts, isOther) {
			ids = append(ids, f.PlanID)
		}
	}
	if len(ids) == 0 {
		return false, nil
	}
	if err := db.Raw(laterRecordsOfLifts, map[string]any{"ids": ids}).Scan(&needs).Error; err != nil {
		return false, fmt.Errorf("find the steps and expenses of some lifts: %w", err)
	}
	return needs, nil
}
