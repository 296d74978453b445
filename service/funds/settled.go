package funds

import (
	"cmp"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
	"gongdi/service/lifts"
)

// ErrNothingToSettle means that a lift's final account (结算) cannot be drawn up, because its ledger has no booked
// entries and no bills remain to be paid under a cost agreement.
var ErrNothingToSettle = fault.New(fault.Conflict, "nothing_to_settle", "这个方案没有入账的收支，也没有按协议待付的款项，不需要结算")

// Settlement is the final account of a lift (结算), with a line for each paying home and each outside contributor who has
// paid.
type Settlement struct {
	model.LiftSettlement
	Homes, Givers []SettledLine
	Shares        quantity.Fen    // the sum of all signed shares
	Because       OutdatedBecause // why the confirmed settlement is outdated; empty if it is not
	IsReshared    bool            // the shares have changed since, for example because a home has joined
}

// SettledLine is the result of a lift's settlement (结算) for one home or outside contributor.
type SettledLine struct {
	settle.Party
	Label, PledgeID string
	Part            quantity.Fen
	Agreed          quantity.Fen // the most that the home has signed for or accepted
	TopUp           *model.TopUp
	Refusal         *model.TopUp // the home's refusal of the requested top-up, while that request is open
	// IsPaused means that no payment is requested for now, because the settlement is outdated, the lift project is
	// suspended, or the household has to sign the lift agreement again.
	IsPaused  bool
	RefundDue quantity.Fen // the refund that can be entered now; only in the confirmed settlement
	Leaving   quantity.Fen // the refunds that await their second check; likewise
	Reversing quantity.Fen // the receipts whose reversal awaits its second check; likewise
}

// Balance returns the party's share in a lift's final account (结算), less what it has paid. A positive result is still
// to be paid (应补), and a negative one is to be refunded (应退).
func (l *SettledLine) Balance() quantity.Fen { return l.Part - l.Paid }

// Claim returns the refund that is owed to the party, less its refunds and reversals that await their second check.
func (l *SettledLine) Claim() quantity.Fen { return max(-l.Balance()-l.Leaving-l.Reversing, 0) }

// Requested returns the top-up (补交) that a lift's settlement asks of a home: its settled share of the cost, less what
// it has already committed to pay. It returns 0 if IsPaused is set.
func (l *SettledLine) Requested() quantity.Fen {
	if l.IsPaused {
		return 0
	}
	return l.Part - l.committed()
}

// committed returns the home's share in a lift's final account (结算), capped at the larger of what it has agreed to pay
// and what it has paid.
func (l *SettledLine) committed() quantity.Fen { return min(l.Part, max(l.Agreed, l.Paid)) }

// Owed returns the amount that a home has agreed to pay under a lift's final account (结算) and has not yet paid. It
// returns 0 if IsPaused is set.
func (l *SettledLine) Owed() quantity.Fen {
	if l.IsPaused {
		return 0
	}
	return max(l.Balance()-l.Requested(), 0)
}

// ListPapers returns the ids of the paper forms on which the home accepted or declined a top-up (补交).
func (l *SettledLine) ListPapers() (ids []string) {
	for _, t := range []*model.TopUp{l.TopUp, l.Refusal} {
		if t != nil && t.PaperID != "" {
			ids = append(ids, t.PaperID)
		}
	}
	return ids
}

// Settle computes a proposed settlement (结算) of the lift's account, without storing it. unpaid is the sum of the bills
// still to be paid. It returns ErrNothingToSettle if nothing is booked and no bills remain to be paid under a cost
// agreement.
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

// ProposeUnpaid suggests the amount of unpaid bills to enter in a lift's next settlement of costs (结算). Normally this
// is the plan's cost plus compensation, less the money spent and the value of donated labour and goods.
//
// There is an exception if the lift project has ended, or if its last confirmed settlement was made while the project
// was running. The result is then what remains unpaid of that settlement's bills, or 0 if there is no settlement.
func (a *LiftAccount) ProposeUnpaid() quantity.Fen {
	if a.state.HasEnded() || a.Confirmed != nil && a.Confirmed.LiftEnd == "" {
		return a.unpaidBills()
	}
	bill := a.state.Plan.As.Terms.Bill
	inKind := slicex.Sum(a.parties, func(p *party) quantity.Fen { return p.InKind })
	return max(bill.Cost+bill.Compensation-sumFen(a.spent)-inKind, 0)
}

// BuildSettlement builds a Settlement from a stored row, with a line for each party and the amounts paid when the
// settlement was computed. An outside contributor who never paid gets no line.
func (a *LiftAccount) BuildSettlement(row model.LiftSettlement) *Settlement {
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
	n, err := store.Value[int](tx, "a settlement of lift plan "+of.ID, "SELECT COUNT(*) "+confirmedSettlement, of.ID)
	return n > 0, err
}

// applySettlement loads row, the lift's confirmed settlement (结算), into a.Confirmed. It fills in the payments made so
// far, and checks whether later events mean that staff must redo the settlement. answers are the homes' replies to
// requests for an extra payment (补交).
//
// If another plan version is now in force, the settlement is first recomputed with the homes' new shares of the cost.
// If the new shares do not add up to the same total as the old ones, a.Confirmed is not set.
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
	a.Confirmed = a.BuildSettlement(row)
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

// applyToGiver sets the refund owed to an outside contributor to a lift, from that contributor's line in the lift's
// final account (结算). Money that the contributor paid after that account was drawn up is ignored until the next final
// account.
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
	if a.Confirmed.LiftEnd != a.End() { // The lift's state has changed, so the giver's whole pledge applies again.
		return
	}
	if st := &p.pledge.Standing; (hasClaim || wasRefunded) && !isShare && !st.Ended {
		st.Status, st.Pledged = StatusReceived, line.Part // The giver's refund creates no debt.
		lowerParts(p.pledge.Parts, line.Part)
	}
}

func lowerParts(parts []model.PledgePart, total quantity.Fen) {
	for i := range parts {
		parts[i].Amount = min(parts[i].Amount, total)
		total -= parts[i].Amount
	}
}

// replaceShares updates basis, the figures from which a lift's final account (结算) was computed, with the homes' current
// shares of the cost. It reports whether the total of the shares is unchanged. For example, a home that joins later
// (后加入) changes the individual shares but not their total.
func (a *LiftAccount) replaceShares(basis *settle.Account) bool {
	var parties []settle.Party
	difference := quantity.Fen(0)
	for _, p := range a.parties {
		if p.Share > 0 {
			parties = append(parties, settle.Party{ID: p.ID, Share: p.Share, Advance: p.Advance})
			difference += p.Share
		}
	}
	for _, then := range basis.Parties {
		difference -= then.Share
		then.Share = 0
		then.Advance = 0
		if i := slices.IndexFunc(parties, func(p settle.Party) bool { return p.ID == then.ID }); i >= 0 {
			then.Share = parties[i].Share
			then.Advance = parties[i].Advance
			parties[i] = then
		} else {
			parties = append(parties, then)
		}
	}
	basis.Parties = parties
	return difference == 0
}

// updateLine brings one home's line in a lift's settlement (结算) up to date: what the home has paid, and whether it has
// accepted or refused to pay more (补交). It also sets how much the home can claim back.
func (a *LiftAccount) updateLine(line *SettledLine, answers []model.TopUp) {
	p := a.findParty(line.ID)
	if p == nil || p.pledge == nil {
		return
	}
	line.Paid = p.Paid
	line.Agreed = a.findAgreed(line.Party) // Agreed depends on the amount paid.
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

// applyLine attaches a home's line in a lift's final account (结算) to the home's pledge. Unless the pledge has ended,
// the pledged amount becomes the home's share in that account. The amount is capped at what the home has agreed to pay
// or has paid, whichever is larger.
func (p *PledgeView) applyLine(line *SettledLine) {
	st := &p.Standing
	st.Settled, st.signedParts = line, p.Parts
	if !st.Ended {
		p.setAmount(line.committed(), line.Paid)
	}
	// Add an empty part for each source in use, so that receipts and refunds can be entered for it.
	for _, source := range model.SourceOrder {
		isUsed := st.BySource[source] > 0 || amountFrom(st.signedParts, source) > 0 || p.RoomFor(source) > 0
		if isUsed && amountFrom(p.Parts, source) == 0 {
			p.Parts = append(p.Parts, model.PledgePart{PledgeID: p.ID, Source: source})
		}
	}
}

// setAmount changes a valid pledge (认缴) in memory only. It sets the pledged amount to fen and divides it among the
// pledge's sources of money, such as cash or the housing fund. It then updates the pledge's status from paid, the
// amount paid so far.
func (p *PledgeView) setAmount(fen, paid quantity.Fen) {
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

// RoomFor returns how much of the pledge is still open for a funding source, without checking whether the pledge has
// ended. While a lift's settlement (结算) applies to the pledge, the home may use cash for its whole remaining balance.
// It may use another source only up to the unpaid amount that it had pledged from that source.
func (p *PledgeView) RoomFor(source model.Source) quantity.Fen {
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

// checkBalancePayment validates a payment of the amount that is still due on a pledge after a lift's final account
// (结算). It accepts such a payment even if the pledge has lapsed (失效).
func (s *Service) checkBalancePayment(tx *gorm.DB, p *PledgeView, v *model.Voucher) error {
	entered, err := ListUncheckedReceipts(tx, p.ID)
	if err != nil {
		return err
	}
	left := max(p.Standing.StillToCome(), p.Standing.lateBalance()) + p.Standing.reopening() - sumParts(entered)
	room := p.RoomFor(v.Source) + p.Standing.Reversing[v.Source] - amountFrom(entered, v.Source)
	if left = min(left, room); v.Amount > left {
		return ErrAbovePledge.WithExtra("at_most_fen", int64(max(left, 0))).
			WithDetail("登记的金额超过结算后应补的金额")
	}
	return s.checkLawful(tx, v)
}

// unpaidBills returns how much of a lift's bills is still unpaid: the total that the confirmed settlement (结算) expected
// to be spent, less the expenses booked so far. It uses the settlement even if that is outdated, and returns 0 without
// one.
func (a *LiftAccount) unpaidBills() quantity.Fen {
	if a.Confirmed == nil {
		return 0
	}
	return max(a.Confirmed.Result.Spent+a.Confirmed.Basis.Unpaid-sumFen(a.spent), 0)
}

const mayBeAdjusted = "SELECT EXISTS (SELECT 1 " + confirmedSettlement + `) OR EXISTS (SELECT 1 FROM pledges
WHERE purpose_type = 'lift' AND purpose_id = ? AND stage = 'withdrawn' AND plan_version > 1)`

// readAdjustedAccount returns a lift's money account if the amounts that homes owe may differ from their stored
// pledges. They may differ once a final account (结算) is confirmed, or when a home that joined later (后加入) has dropped
// out. In other cases it returns nil.
func (s *Service) readAdjustedAccount(tx *gorm.DB, of model.Purpose) (*LiftAccount, error) {
	if of.Type != model.ForLift {
		return nil, nil
	}
	may, err := store.Value[bool](tx, "a settlement of lift plan "+of.ID, mayBeAdjusted, of.ID, of.ID)
	if err != nil || !may {
		return nil, err
	}
	a, err := s.ReadLiftAccount(tx, of.ID)
	if err != nil || a.Confirmed == nil && !a.hasLostJoiner() {
		return nil, err
	}
	return a, nil
}

// SettledBurden implements lifts.Pledges. It returns the total that the homes bear under a lift's current settlement
// (结算), or nil if no settlement is in effect.
func (s *Service) SettledBurden(tx *gorm.DB, planID string) (*lifts.Burden, error) {
	a, err := s.readAdjustedAccount(tx, liftOf(planID))
	if a == nil || a.Current() == nil {
		return nil, err
	}
	total := a.Confirmed.Result.Burden
	return &lifts.Burden{Total: total, Net: total - a.Confirmed.sumOpenAdvances(a.state.Plan)}, nil
}

// sumPromised returns the pledged and paid sums of the account's valid pledges by source, and the number of those
// pledges.
func (a *LiftAccount) sumPromised() (sums map[model.Source]SourcePledgeSum, pledges int) {
	sums = map[model.Source]SourcePledgeSum{}
	for i := range a.pledges {
		if p := &a.pledges[i]; !p.Standing.isOver() {
			pledges++
			for _, part := range p.Parts {
				sum := sums[part.Source]
				sums[part.Source] = SourcePledgeSum{sum.Pledged + part.Amount,
					sum.Paid + min(p.Standing.BySource[part.Source], part.Amount)}
			}
		}
	}
	return sums, pledges
}
