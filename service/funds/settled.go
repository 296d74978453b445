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

// Settlement is the final account of a lift (结算), with a line for each paying home and each outside contributor.
type Settlement struct {
	model.LiftSettlement
	Homes, Givers []SettledLine
	Shares        quantity.Fen    // the sum of all signed shares
	Because       OutdatedBecause // why the confirmed settlement is outdated; empty if it is not
	IsReshared    bool            // a home has joined the lift since, and is not on the printed settlement
}

// SettledLine is the result of a lift's settlement (结算) for one home or outside contributor.
type SettledLine struct {
	settle.Party
	Label, PledgeID string
	Part            quantity.Fen
	Agreed          quantity.Fen // the most that the home has signed for or accepted
	TopUp           *model.TopUp
	Refusal         *model.TopUp // the home's refusal of the requested top-up, while that request is open
	// no payment is requested: the settlement is outdated, the lift is suspended, or the home has to sign again
	IsPaused  bool
	RefundDue quantity.Fen // only in the confirmed settlement
}

// Balance returns the party's settled part less its payments: positive is an amount to pay (应补), negative a refund
// (应退).
func (l *SettledLine) Balance() quantity.Fen { return l.Part - l.Paid }

// Requested returns the top-up (补交) that the settlement asks for: the part of the home's balance that it has not yet
// agreed to pay. It returns 0 if IsPaused is set.
func (l *SettledLine) Requested() quantity.Fen {
	if l.IsPaused {
		return 0
	}
	return l.Part - l.committed()
}

// committed returns the home's settled part, as far as the home has agreed to it or paid it.
func (l *SettledLine) committed() quantity.Fen { return min(l.Part, max(l.Agreed, l.Paid)) }

// Owed returns the part of the settlement balance that the home has agreed to pay and has not yet paid. It returns 0 if
// IsPaused is set.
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
// still to be paid. It returns ErrNothingToSettle if there is nothing to divide.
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

// ProposeUnpaid returns the suggested amount of unpaid bills for a new settlement (结算). Normally that is the plan's
// cost and compensation, less the money spent and the labour and goods given. If the lift project has ended, or was
// already settled while it was running, it is whatever remains of the confirmed settlement's unpaid bills.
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

// BuildSettlement builds a Settlement from a stored row, with a line for each party and the amounts paid when the
// settlement was computed.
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

// applySettlement applies the confirmed settlement (结算) to the account's current payments, and determines whether it is
// outdated. It applies nothing if the homes have since signed a plan version whose shares add up to a different total.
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

// applyToGiver sets an outside contributor's refund claim from its settlement line. Money that it has paid since is
// left to the next settlement.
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

// replaceShares puts the current shares into the stored basis of a settlement, and reports whether their total is
// unchanged, as it is when a home has joined later.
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

// updateLine updates a home's settlement line with its current payments and its answers to top-up requests, and sets
// its refund claim.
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

// applyLine attaches a settlement line to the pledge, and sets the pledged amount to the home's settled part, as far as
// the home has agreed to it or paid it.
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

// setAmount sets the amount of a valid pledge to fen in memory, divides it among the sources, and updates the status
// from the amount paid.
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

// RoomFor returns the amount that may still be received on the pledge from a source. A settlement's balance is paid in
// cash, or from the unpaid rest of the sources that the home had pledged.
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

// checkBalancePayment validates a receipt on a settled pledge, which may have lapsed.
func (s *Service) checkBalancePayment(tx *gorm.DB, p *PledgeView, v *model.Voucher) error {
	var entered []model.PledgePart
	if err := tx.Raw(receiptsEntered, []string{p.ID}).Scan(&entered).Error; err != nil {
		return fmt.Errorf("find the receipts entered for pledge %s: %w", p.ID, err)
	}
	left := max(p.Standing.StillToCome(), p.Standing.lateBalance())
	for _, e := range entered {
		left -= e.Amount
	}
	if left = min(left, p.RoomFor(v.Source)-amountFrom(entered, v.Source)); v.Amount > left {
		refusal := ErrAbovePledge.WithExtra("at_most_fen", int64(max(left, 0)))
		refusal.Detail = "登记的金额超过结算后应补的金额"
		return refusal
	}
	return s.checkLawful(tx, v)
}

// unpaidBills returns the amount of bills that the confirmed settlement, even if outdated, still expects to be paid.
func (a *LiftAccount) unpaidBills() quantity.Fen {
	if a.Confirmed == nil {
		return 0
	}
	return max(a.Confirmed.Result.Spent+a.Confirmed.Basis.Unpaid-sumFen(a.spent), 0)
}

const mayBeAdjusted = "SELECT EXISTS (SELECT 1 " + confirmedSettlement + `) OR EXISTS (SELECT 1 FROM pledges
WHERE purpose_type = 'lift' AND purpose_id = ? AND stage = 'withdrawn' AND plan_version > 1)`

// readAdjustedAccount returns a lift's account if a settlement, or a later joiner who dropped out, changes the amounts
// of its stored pledges. Otherwise it returns nil.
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

// SettledBurden implements lifts.Pledges. It returns the total that the homes pay under the settlement in effect, or
// nil if there is none.
func (s *Service) SettledBurden(tx *gorm.DB, planID string) (*quantity.Fen, error) {
	a, err := s.readAdjustedAccount(tx, liftOf(planID))
	if a == nil || a.Current() == nil {
		return nil, err
	}
	return &a.Confirmed.Result.Burden, nil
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
