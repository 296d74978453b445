package reporting

import (
	"context"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/lifts"
	"gongdi/service/support/access"
)

// BoardMoney is what homes are asked to pay, what they have paid, and what is still open.
type BoardMoney struct {
	Asked    quantity.Fen `json:"asked_fen" example:"1200000" doc:"what open and closed collections ask; for lifts, all shares once a home has signed, or the settled parts"`
	Received quantity.Fen `json:"received_fen" example:"850000" doc:"the homes' booked money, less refunds other than of an ended collection's remainder; includes overpayments, but neither gifts nor labour and goods"`
	Open     quantity.Fen `json:"open_fen" example:"350000" doc:"the sum of what each home has yet to pay; one home's overpayment reduces no other's"`
}

// addMoney returns the sum of two amounts. Nil stands for nothing asked.
func addMoney(a, b *BoardMoney) *BoardMoney {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	}
	return &BoardMoney{Asked: a.Asked + b.Asked, Received: a.Received + b.Received, Open: a.Open + b.Open}
}

// setShare sets the row's share paid from its own money, which may be nil.
func (r *BoardRow) setShare(m *BoardMoney) {
	if m == nil {
		return
	}
	r.Asked = m.Asked
	r.Counted = m.Asked - m.Open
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
				row.Money = &BoardMoney{Asked: sum.Asked, Received: sum.Received, Open: sum.Asked - sum.Counted}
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
//
// Until the agreement is in force or the lift is settled, the shares of the homes that have not signed count as asked
// and open. Otherwise the lift would show as paid in full as soon as the first home had signed and paid.
func newLiftMoney(state lifts.VotedState, sums lift.Money) *BoardMoney {
	if sums.Asked == 0 || state.HasEnded() {
		return nil
	}
	m := &BoardMoney{Asked: sums.Asked, Received: sums.Received, Open: sums.Owed}
	if state.VersionInForce() != nil || sums.SettledOn != "" {
		return m
	}
	for i := range state.Homes {
		if home := &state.Homes[i]; !home.Signed() {
			m.Asked += home.Share.Fen
			m.Open += home.Share.Fen
		}
	}
	return m
}
