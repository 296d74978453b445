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
	Shares        quantity.Fen    // all signed shares
	Because       OutdatedBecause // of the confirmed one
	IsReshared    bool            // a home has joined since, and is not on its paper
}

// SettledLine is what a settlement means for one party.
type SettledLine struct {
	settle.Party
	Label, PledgeID string
	Part            quantity.Fen
	Agreed          quantity.Fen // the most that the home has signed for or accepted
	TopUp           *model.TopUp
	Refusal         *model.TopUp // of the request, while that is open
	IsPaused        bool         // nothing is asked: it is outdated, the lift is suspended, or the home has to sign again
	RefundDue       quantity.Fen // only in the confirmed settlement
}

// Balance is 应补 above 0, and 应退 below.
func (l *SettledLine) Balance() quantity.Fen { return l.Part - l.Paid }

// Requested is the part of the balance that the home has not agreed to.
func (l *SettledLine) Requested() quantity.Fen {
	if l.IsPaused {
		return 0
	}
	return l.Part - l.committed()
}

// committed is the home's part as far as it is agreed or paid.
func (l *SettledLine) committed() quantity.Fen { return min(l.Part, max(l.Agreed, l.Paid)) }

// Owed is the part of the balance that the home is reminded of.
func (l *SettledLine) Owed() quantity.Fen {
	if l.IsPaused {
		return 0
	}
	return max(l.Balance()-l.Requested(), 0)
}

// ListPapers returns the ids of the papers on which the home has answered.
func (l *SettledLine) ListPapers() (ids []string) {
	for _, t := range []*model.TopUp{l.TopUp, l.Refusal} {
		if t != nil && t.PaperID != "" {
			ids = append(ids, t.PaperID)
		}
	}
	return ids
}

// Settle computes a settlement from the account; unpaid is the sum of the bills that are still open.
func (a *LiftAccount) Settle(unpaid quantity.Fen) (row model.LiftSettlement, err error) {
	if a.Bookings == 0 && (unpaid == 0 || a.agreed == nil) {
		return row, ErrNothingToSettle
	}
	row = model.LiftSettlement{
		PlanID: a.planID(), Stage: model.SettlementProposed, Bookings: a.Bookings, Basis: a.toBasis(unpaid),
		LiftEnd: a.End(), GivenUp: a.End() == model.LiftEndWithdrawn,
	}
	if a.agreed != nil {
		row.PlanVersion = a.agreed.Version
	}
	row.Result, err = settle.Settle(row.Basis)
	return row, err
}

// ProposeUnpaid is the agreed cost and compensation less what was spent, until a settlement has said otherwise.
func (a *LiftAccount) ProposeUnpaid() quantity.Fen {
	if a.state.HasEnded() || a.Confirmed != nil && a.Confirmed.LiftEnd == "" {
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
		line := SettledLine{Party: then, Part: row.Result.Parts[i], Agreed: a.findAgreed(then)}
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

// applySettlement applies the confirmed settlement to today's payments. It ceases to apply once all homes have
// signed for another total.
func (a *LiftAccount) applySettlement(row model.LiftSettlement, answers []model.TopUp) (err error) {
	isReshared := a.agreed != nil && a.agreed.Version != row.PlanVersion
	if isReshared {
		if !a.replaceShares(&row.Basis) {
			return nil
		}
		if row.Result, err = settle.Settle(row.Basis); err != nil {
			return err
		}
	}
	a.Confirmed = a.Describe(row)
	a.Confirmed.IsReshared = isReshared
	for i := range a.Confirmed.Homes {
		a.updateLine(&a.Confirmed.Homes[i], answers)
	}
	for i := range a.Confirmed.Givers {
		a.applyToGiver(&a.Confirmed.Givers[i])
	}
	today, err := settle.Settle(a.toBasis(a.unpaidBills()))
	if err != nil {
		return err
	}
	a.Confirmed.Because = a.findOutdated(today)
	a.Confirmed.Outdated = a.Confirmed.Because != ""
	for i := range a.Confirmed.Homes {
		a.applyToHome(&a.Confirmed.Homes[i])
	}
	if a.isOutdated() && row.LiftEnd == "" && !a.state.HasEnded() {
		for i, p := range a.parties {
			p.expected = p.Paid - today.Parts[i]
		}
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
	wasRefunded := line.Refunded > 0 && (a.Confirmed.Result.Burden == 0 || a.Confirmed.Number > 1)
	isShare := p.pledge.PropertyID != "" && !p.pledge.IsGift()
	if a.Confirmed.LiftEnd != a.End() { // the giver has promised all of it again
		return
	}
	if st := &p.pledge.Standing; (hasClaim || wasRefunded) && !isShare && !st.Ended {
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

// updateLine adds today's payments and the home's answers to its line, and sets its claim.
func (a *LiftAccount) updateLine(line *SettledLine, answers []model.TopUp) {
	p := a.findParty(line.ID)
	if p == nil || p.pledge == nil {
		return
	}
	line.Paid = p.Paid
	line.Agreed = a.findAgreed(line.Party) // it depends on what is paid
	p.claim = p.Paid - line.Part
	p.capped = true
	for i, t := range answers {
		switch {
		case t.PledgeID != p.pledge.ID:
		case t.Declined && t.Part == line.Part:
			line.Refusal = &answers[i]
		case !t.Declined && t.Part > line.Agreed:
			line.Agreed = t.Part
			line.TopUp = &answers[i]
		}
	}
	if line.Requested() == 0 {
		line.Refusal = nil
	}
}

func (a *LiftAccount) applyToHome(line *SettledLine) {
	p := a.findParty(line.ID)
	if p == nil || p.pledge == nil {
		return
	}
	p.pledge.Standing.Settlement = a.Confirmed
	switch {
	case a.isOutdated():
		a.applyOutdatedLine(p, line)
	case a.staysOut(p.pledge) && line.Balance() > 0:
		line.IsPaused = true
	default:
		line.IsPaused = a.IsSuspended() && line.Balance() > 0
		p.pledge.applyLine(line)
	}
}

// applyLine has a pledge promise the home's part, as far as that is agreed or paid.
func (p *Pledged) applyLine(line *SettledLine) {
	st := &p.Standing
	st.Settled, st.signedParts = line, p.Parts
	if !st.Ended {
		p.setAmount(line.committed(), line.Paid)
	}
	for _, source := range model.SourceOrder { // so that money can come and go by each
		isUsed := st.BySource[source] > 0 || amountFrom(st.signedParts, source) > 0 || p.RoomFor(source) > 0
		if isUsed && amountFrom(p.Parts, source) == 0 {
			p.Parts = append(p.Parts, model.PledgePart{PledgeID: p.ID, Source: source})
		}
	}
}

// setAmount has a standing pledge promise a sum, of which its home has paid some.
func (p *Pledged) setAmount(fen, paid quantity.Fen) {
	st := &p.Standing
	st.Pledged = fen
	before := earlierPledge{Parts: p.Parts, Money: st.BySource}
	p.Parts = before.spreadShare(fen)
	switch {
	case paid >= fen && st.Received > 0:
		st.Status = StatusReceived
	case paid > 0:
		st.Status = StatusPartReceived
	}
}

// RoomFor is how much may still come in from a source. A settlement's balance is paid in cash,
// or from what is open of the sources that the home had pledged.
func (p *Pledged) RoomFor(source model.Source) quantity.Fen {
	switch st := &p.Standing; {
	case st.lateBalance() > 0 && source == model.Cash:
		return st.lateBalance()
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
	left := max(p.Standing.StillToCome(), p.Standing.lateBalance())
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

// unpaidBills is what the confirmed settlement, outdated or not, still expects to be paid out.
func (a *LiftAccount) unpaidBills() quantity.Fen {
	if a.Confirmed == nil {
		return 0
	}
	return max(a.Confirmed.Result.Spent+a.Confirmed.Basis.Unpaid-sumFen(a.spent), 0)
}

const mayBeAdjusted = "SELECT EXISTS (SELECT 1 " + confirmedSettlement + `) OR EXISTS (SELECT 1 FROM pledges
WHERE purpose_type = 'lift' AND purpose_id = ? AND stage = 'withdrawn' AND plan_version > 1)`

// readAdjustedAccount returns nil unless a settlement or a lost joiner changes what a lift's stored pledges promise.
func (s *Service) readAdjustedAccount(tx *gorm.DB, of model.Purpose) (*LiftAccount, error) {
	if of.Type != model.ForLift {
		return nil, nil
	}
	var may bool
	if err := tx.Raw(mayBeAdjusted, of.ID, of.ID).Scan(&may).Error; err != nil {
		return nil, fmt.Errorf("look for a settlement of lift plan %s: %w", of.ID, err)
	}
	if !may {
		return nil, nil
	}
	a, err := s.ReadLiftAccount(tx, of.ID)
	if err != nil || a.Confirmed == nil && !a.hasLostJoiner() {
		return nil, err
	}
	return a, nil
}

// SettledBurden implements lifts.Pledges.
func (s *Service) SettledBurden(tx *gorm.DB, planID string) (*quantity.Fen, error) {
	a, err := s.readAdjustedAccount(tx, liftOf(planID))
	if a == nil || a.Current() == nil {
		return nil, err
	}
	return &a.Confirmed.Result.Burden, nil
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
