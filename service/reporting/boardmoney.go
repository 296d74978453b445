package reporting

import (
	"context"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/model/rule/lift"
	"gongdi/service/lifts"
	"gongdi/service/support/access"
)

// addMoney returns the sum of two amounts. Nil stands for nothing asked.
func addMoney(a, b *collect.Dues) *collect.Dues {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	}
	return new(a.Plus(*b))
}

// setShare sets the row's share paid from its own money, which may be nil.
func (r *BoardRow) setShare(m *collect.Dues) {
	if m == nil {
		return
	}
	r.Asked = m.Asked
	r.Counted = m.Counted()
	r.Paid = new(quantity.ShareOf(r.Counted, r.Asked))
}

// addCollected adds the money of each estate's collections (筹资).
func (s *Service) addCollected(ctx context.Context, rows []*BoardRow) error {
	for some := range slices.Chunk(rows, waysAtOnce) {
		sums, err := s.collected.Read(s.DB.Read(ctx), listEstateIDs(some), s.Now())
		if err != nil {
			return err
		}
		for _, row := range some {
			if sum := sums[row.EstateID]; sum.Asked > 0 {
				row.Money = &sum
				row.setShare(row.Money)
			}
		}
	}
	return nil
}

// addLiftMoney adds the number and the money of each estate's lifts. A stairwell counts once, and not if its lift has
// ended.
func (s *Service) addLiftMoney(ctx context.Context, area string, rows []*BoardRow) error {
	db := s.DB.Read(ctx)
	variants, err := s.readLifts(db, "area_code BETWEEN ? AND stage = 'open'", access.Area(area))
	if err != nil {
		return err
	}
	byID := indexByEstate(rows)
	var states []lifts.VotedState
	for _, v := range variants {
		if v.IsLeading && !v.HasEnded() && byID[v.Plan.Plan.EstateID] != nil {
			states = append(states, v.VotedState)
		}
	}
	if len(states) == 0 {
		return nil
	}
	sums, err := s.Funds.SumLiftAccounts(db, states)
	if err != nil {
		return err
	}
	for _, state := range states {
		row := byID[state.Plan.Plan.EstateID]
		row.Lifts++
		row.LiftMoney = addMoney(row.LiftMoney, newLiftMoney(state, sums[state.Plan.Plan.ID]))
	}
	return nil
}

// newLiftMoney returns the homes' money for a lift, or nil if no home has signed or the lift has ended.
func newLiftMoney(state lifts.VotedState, sums lift.Money) *collect.Dues {
	isAgreed := state.CountSigned() > 0 || state.VersionInForce() != nil || sums.SettledOn != ""
	if !isAgreed || sums.Dues.Asked == 0 || state.HasEnded() {
		return nil
	}
	return &sums.Dues
}
