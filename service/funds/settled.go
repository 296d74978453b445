package funds

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
)

// ErrNothingToSettle refuses to settle a lift that has no bookings and no open bills.
var ErrNothingToSettle = fault.New(fault.Conflict, "nothing_to_settle", "这个方案没有入账的收支，也没有按协议待付的款项，不需要结算")

// Settlement is a final account with a line for each party.
type Settlement struct {
	model.LiftSettlement
	Homes, Givers []SettledLine
	Shares        quantity.Fen // all signed shares
}

// SettledLine is what a settlement means for one party.
type SettledLine struct {
	settle.Party
	Label, PledgeID string
	Part            quantity.Fen
	Agreed          quantity.Fen // the most that the home has signed for or accepted
	TopUp           *model.TopUp
	RefundDue       quantity.Fen // only in the settlement in effect
}

// Balance is 应补 above 0, and 应退 below.
func (l *SettledLine) Balance() quantity.Fen { return l.Part - l.Paid }

// Requested is the part of the balance that the home has not agreed to.
func (l *SettledLine) Requested() quantity.Fen { return max(l.Part-max(l.Agreed, l.Paid), 0) }

// Owed is the part of the balance that the home is reminded of.
func (l *SettledLine) Owed() quantity.Fen { return max(l.Balance()-l.Requested(), 0) }

// Settle computes a settlement from the account; unpaid is the sum of the bills that are still open.
func (a *LiftAccount) Settle(unpaid quantity.Fen) (row model.LiftSettlement, err error) {
	if a.Bookings == 0 && (unpaid == 0 || a.agreed == nil) {
		return row, ErrNothingToSettle
	}
	row = model.LiftSettlement{
		PlanID: a.planID(), Stage: model.SettlementProposed, GivenUp: a.isGivenUp(), Bookings: a.Bookings,
		Basis: a.toBasis(unpaid),
	}
	if a.agreed != nil {
		row.PlanVersion = a.agreed.Version
	}
	row.Result, err = settle.Settle(row.Basis)
	return row, err
}

// ProposeUnpaid is the agreed cost and compensation less what was spent, until a settlement has said otherwise.
func (a *LiftAccount) ProposeUnpaid() quantity.Fen {
	if a.Current != nil || a.isGivenUp() {
		return a.unpaidBills()
	}
	bill := a.state.Plan.As.Terms.Bill
	unpaid := bill.Cost + bill.Compensation - sumFen(a.spent)
	for _, p := range a.parties {
		unpaid -= p.InKind
	}
	return max(unpaid, 0)
}

// Describe lists a settlement's parties with what they had paid on its day.
func (a *LiftAccount) Describe(row model.LiftSettlement) *Settlement {
	out := &Settlement{LiftSettlement: row}
	for i, then := range row.Basis.Parties {
		line := SettledLine{Party: then, Part: row.Result.Parts[i], Agreed: then.Share}
		if p := a.findParty(then.ID); p != nil {
			if line.Label = p.label; p.pledge != nil {
				line.PledgeID = p.pledge.ID
			}
		}
		if out.Shares += then.Share; !then.Outside {
			out.Homes = append(out.Homes, line)
		} else if then.Paid != 0 || then.Refunded > 0 {
			line.Label = cmp.Or(line.Label, "住户捐资")
			out.Givers = append(out.Givers, line)
		}
	}
	return out
}

const confirmedSettlement = "FROM lift_settlements WHERE plan_id = ? AND stage = 'confirmed'"

func isSettled(tx *gorm.DB, of model.Purpose) (bool, error) {
	if of.Type != model.ForLift {
		return false, nil
	}
	var n int
	if err := tx.Raw("SELECT COUNT(*) "+confirmedSettlement, of.ID).Scan(&n).Error; err != nil {
		return false, fmt.Errorf("look for a settlement of lift plan %s: %w", of.ID, err)
	}
	return n > 0, nil
}

func (a *LiftAccount) readSettlement(tx *gorm.DB) error {
	var rows []model.LiftSettlement
	if err := tx.Raw("SELECT * "+confirmedSettlement, a.planID()).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read the settlement of lift plan %s: %w", a.planID(), err)
	}
	if len(rows) == 0 {
		return nil
	}
	row := rows[0]
	var accepted []model.TopUp
	err := tx.Raw("SELECT * FROM top_ups WHERE settlement_id = ? AND revoked_at IS NULL", row.ID).Scan(&accepted).Error
	if err != nil {
		return fmt.Errorf("read the top-ups of settlement %s: %w", row.ID, err)
	}
	return a.applySettlement(row, accepted)
}

// applySettlement applies the confirmed settlement to today's payments. It is no longer in effect
// if the plan has since been withdrawn, or all homes have signed for another total.
func (a *LiftAccount) applySettlement(row model.LiftSettlement, accepted []model.TopUp) (err error) {
	if row.GivenUp != a.isGivenUp() {
		return nil
	}
	if a.agreed != nil && a.agreed.Version != row.PlanVersion {
		if !a.replaceShares(&row.Basis) {
			return nil
		}
		if row.Result, err = settle.Settle(row.Basis); err != nil {
			return err
		}
		row.Outdated = true // its paper lacks the newcomer
	}
	a.Current = a.Describe(row)
	for i := range a.Current.Homes {
		a.applyToHome(&a.Current.Homes[i], accepted)
	}
	for i := range a.Current.Givers {
		a.applyToGiver(&a.Current.Givers[i])
	}
	return nil
}

// applyToGiver sets a giver's claim. What it has given since waits for the next settlement.
func (a *LiftAccount) applyToGiver(line *SettledLine) {
	p := a.findParty(line.ID)
	if p == nil {
		return
	}
	hasClaim := line.Balance() < 0
	line.Paid = max(min(line.Paid, p.Paid), line.Part)
	p.claim, p.capped = -line.Balance(), hasClaim || p.Recalled
	wasRefunded := line.Refunded > 0 && (a.Current.Result.Burden == 0 || a.Current.Number > 1)
	if st := &p.pledge.Standing; (hasClaim || wasRefunded) && st.Settled == nil && !st.Ended {
		st.Status, st.Pledged = StatusReceived, line.Part // its refund creates no debt
		lowerParts(p.pledge.Parts, line.Part)
	}
}

func lowerParts(parts []model.PledgePart, total quantity.Fen) {
	for i := range parts {
		parts[i].Amount = min(parts[i].Amount, total)
		total -= parts[i].Amount
	}
}

// replaceShares puts today's shares into a stored account, and reports whether their total is the same,
// as it is when a home has joined.
func (a *LiftAccount) replaceShares(basis *settle.Account) bool {
	var parties []settle.Party
	difference := quantity.Fen(0)
	for _, p := range a.parties {
		if p.Share > 0 {
			parties, difference = append(parties, settle.Party{ID: p.ID, Share: p.Share}), difference+p.Share
		}
	}
	for _, then := range basis.Parties {
		difference, then.Share = difference-then.Share, 0
		if i := slices.IndexFunc(parties, func(p settle.Party) bool { return p.ID == then.ID }); i >= 0 {
			then.Share = parties[i].Share
			parties[i] = then
		} else {
			parties = append(parties, then)
		}
	}
	basis.Parties = parties
	return difference == 0
}

func (a *LiftAccount) applyToHome(line *SettledLine, accepted []model.TopUp) {
	p := a.findParty(line.ID)
	if p == nil || p.pledge == nil {
		return
	}
	line.Paid, p.claim, p.capped = p.Paid, p.Paid-line.Part, true
	if p.pledge.Stage == model.PledgeWithdrawn { // its signature was struck
		line.Agreed = 0
	}
	for i, t := range accepted {
		if t.PledgeID == p.pledge.ID && t.Part > line.Agreed {
			line.Agreed, line.TopUp = t.Part, &accepted[i]
		}
	}
	p.pledge.Standing.Settlement = a.Current
	p.pledge.applyLine(line)
}

// applyLine has a pledge promise the home's part, as far as that is agreed or paid.
func (p *Pledged) applyLine(line *SettledLine) {
	st := &p.Standing
	st.Settled, st.signedParts = line, p.Parts
	if !st.Ended {
		st.Pledged = line.Part - line.Requested()
		before := earlierPledge{Parts: p.Parts, Money: st.BySource}
		p.Parts = before.spreadShare(st.Pledged)
		switch {
		case line.Owed() == 0 && st.Received > 0:
			st.Status = StatusReceived
		case line.Paid > 0:
			st.Status = StatusPartReceived
		}
	}
	for _, source := range model.SourceOrder { // so that money can come and go by each
		isUsed := st.BySource[source] > 0 || amountFrom(st.signedParts, source) > 0 || p.RoomFor(source) > 0
		if isUsed && amountFrom(p.Parts, source) == 0 {
			p.Parts = append(p.Parts, model.PledgePart{PledgeID: p.ID, Source: source})
		}
	}
}

// RoomFor is how much may still come in from a source. A settlement's balance is paid in cash,
// or from what is open of the sources that the home had pledged.
func (p *Pledged) RoomFor(source model.Source) quantity.Fen {
	switch st := &p.Standing; {
	case st.Settled == nil:
		return amountFrom(p.Parts, source) - st.BySource[source]
	case source == model.Cash:
		return st.StillToCome()
	default:
		return min(amountFrom(st.signedParts, source)-st.BySource[source], st.StillToCome())
	}
}

// checkBalancePayment validates a receipt on a settled pledge, which may have lapsed.
func (s *Service) checkBalancePayment(tx *gorm.DB, p *Pledged, v *model.Voucher) error {
	var entered []model.PledgePart
	if err := tx.Raw(receiptsEntered, []string{p.ID}).Scan(&entered).Error; err != nil {
		return fmt.Errorf("find the receipts entered for pledge %s: %w", p.ID, err)
	}
	left := p.Standing.StillToCome()
	for _, e := range entered {
		left -= e.Amount
	}
	if left = min(left, p.RoomFor(v.Source)-amountFrom(entered, v.Source)); v.Amount > left {
		refusal := ErrAbovePledge.Carrying("at_most_fen", int64(max(left, 0)))
		refusal.Detail = "登记的金额超过结算后应补的金额"
		return refusal
	}
	return s.checkLawful(tx, v)
}

// unpaidBills is what the settlement in effect still expects to be paid out.
func (a *LiftAccount) unpaidBills() quantity.Fen {
	if a.Current == nil {
		return 0
	}
	return max(a.Current.Result.Spent+a.Current.Basis.Unpaid-sumFen(a.spent), 0)
}

// readSettledAccount returns nil unless the purpose is a lift with a settlement in effect.
func (s *Service) readSettledAccount(tx *gorm.DB, of model.Purpose) (*LiftAccount, error) {
	if settled, err := isSettled(tx, of); err != nil || !settled {
		return nil, err
	}
	a, err := s.ReadLiftAccount(tx, of.ID)
	if err != nil || a.Current == nil {
		return nil, err
	}
	return a, nil
}

// SettledBurden is what the homes bear by the settlement in effect; nil without one.
func (s *Service) SettledBurden(tx *gorm.DB, planID string) (*quantity.Fen, error) {
	a, err := s.readSettledAccount(tx, liftOf(planID))
	if a == nil {
		return nil, err
	}
	return &a.Current.Result.Burden, nil
}

// sumPromised adds up the pledges that stand, by source, and counts them.
func (a *LiftAccount) sumPromised() (sums map[model.Source]Promised, pledges int) {
	sums = map[model.Source]Promised{}
	for i := range a.pledges {
		if p := &a.pledges[i]; !p.Standing.isOver() {
			pledges++
			for _, part := range p.Parts {
				sum := sums[part.Source]
				sums[part.Source] = Promised{sum.Pledged + part.Amount,
					sum.Paid + min(p.Standing.BySource[part.Source], part.Amount)}
			}
		}
	}
	return sums, pledges
}

// reviewSettlement stores whether the ledger now gives another result, which makes settling a task.
func (s *Service) reviewSettlement(tx *gorm.DB, of model.Purpose) error {
	a, err := s.readSettledAccount(tx, of)
	if a == nil {
		return err
	}
	now, err := settle.Settle(a.toBasis(a.unpaidBills()))
	if err != nil {
		return err
	}
	then := a.Current.Result
	outdated := now.Cost != then.Cost || now.Burden != then.Burden || now.Spent < then.Spent
	for i, p := range a.parties { // money that the settlement does not know of
		outdated = outdated || p.Paid-now.Parts[i] > max(p.claim, 0)
	}
	if err := tx.Exec("UPDATE lift_settlements SET outdated = ? WHERE id = ?", outdated, a.Current.ID).Error; err != nil {
		return fmt.Errorf("review settlement %s: %w", a.Current.ID, err)
	}
	return nil
}
