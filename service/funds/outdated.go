package funds

import (
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
)

// OutdatedBecause is the reason why a lift's confirmed settlement (结算) is outdated. An outdated settlement is not used
// to request payments or to make refunds.
type OutdatedBecause string

// The reasons why a lift's confirmed settlement (结算) is outdated.
const (
	OutdatedByEnd      OutdatedBecause = "lift_ended"
	OutdatedByResuming OutdatedBecause = "lift_resumed"   // the lift project had ended and has resumed
	OutdatedByStrike   OutdatedBecause = "struck"         // a signature or an accepted top-up was ruled invalid (作废)
	OutdatedByLedger   OutdatedBecause = "ledger_changed" // the current ledger yields a different result
)

// Current returns the lift's confirmed final account (结算), or nil if there is none or it is outdated.
func (a *LiftAccount) Current() *Settlement {
	if a.Confirmed == nil || a.Confirmed.Outdated {
		return nil
	}
	return a.Confirmed
}

func (a *LiftAccount) isOutdated() bool { return a.Confirmed != nil && a.Confirmed.Outdated }

// needsSettlement reports whether staff must settle the lift: its settlement is outdated, or the lift ended with
// expenses and has no settlement.
func (a *LiftAccount) needsSettlement() bool {
	return a.isOutdated() || a.Confirmed == nil && a.state.HasEnded() && sumFen(a.spent) > 0
}

// findOutdated returns the reason why a lift's confirmed settlement (结算) is outdated, or "" if it is not. For example,
// the lift project may have ended since, or the ledger may now yield a different result. The argument is the result of
// settling the current ledger afresh, for comparison.
func (a *LiftAccount) findOutdated(today settle.Result) OutdatedBecause {
	row := a.Confirmed
	hasLapsed := row.LiftEnd != a.End() || row.LapsedBy != ""
	switch {
	case hasLapsed && a.state.HasEnded():
		return OutdatedByEnd
	case hasLapsed:
		return OutdatedByResuming
	case row.Struck:
		return OutdatedByStrike
	case today.Cost != row.Result.Cost, today.Burden != row.Result.Burden, today.Spent < row.Result.Spent:
		return OutdatedByLedger
	}
	for i, p := range a.parties { // Look for money that the settlement does not include.
		if p.Paid-today.Parts[i] > max(p.claim, 0) {
			return OutdatedByLedger
		}
	}
	return ""
}

// applyOutdatedLine adjusts a home's pledge, in memory, when the lift's settlement (结算) is out of date. The home is no
// longer asked for the settled amount, and normally owes the amount that it signed for in the cost agreement. Until
// staff settle again, the main exceptions are:
//   - If the old settlement of a continuing lift project asked for less, the home is not asked to pay beyond that.
//   - If the home has already paid more because the old settlement asked for it, the excess is not refunded.
//   - A pledge that has ended is not adjusted.
func (a *LiftAccount) applyOutdatedLine(p *party, line *SettledLine) {
	line.IsPaused = true
	p.pledge.Standing.OutdatedLine = line
	if p.pledge.Standing.Ended || p.Share == 0 && a.agreed != nil {
		return
	}
	signed := a.findAgreed(p.Party)
	if a.agreed == nil {
		signed = p.pledge.Standing.Pledged
	}
	least := min(signed, line.Part)
	if a.Confirmed.LiftEnd != "" { // That settlement only divided the cost of abandoning the lift.
		least = signed
		if a.Confirmed.Number > 1 && !a.hasSignedSince(p) { // an earlier settlement may have refunded a surplus
			least -= min(line.Refunded, p.pledge.Standing.Refunded, least)
		}
	}
	p.setPledged(max(least, min(p.Paid-p.AboveShare, max(signed, p.Share, line.Part))))
}

// hasSignedSince reports whether the home p signed the lift's cost agreement after the confirmed settlement (结算) was
// computed, or has had no refund since it signed.
func (a *LiftAccount) hasSignedSince(p *party) bool {
	h := a.state.Home(p.ID)
	if h == nil || h.Agreement == nil {
		return false
	}
	return h.Agreement.At.After(a.Confirmed.ComputedAt) || h.Agreement.At.After(p.refundedAt)
}

// setPledged overrides the amount of a home's pledge with fen, in memory only. It also recomputes how much the home has
// paid beyond that amount.
func (p *party) setPledged(fen quantity.Fen) {
	p.excess = p.Paid - fen
	p.pledge.setAmount(fen, p.Paid)
}

// lateBalance returns the amount that a home has yet to pay under a lift's final account (结算), if later ledger entries
// have made that account outdated. Otherwise it returns 0.
//
// The outdated account is no longer used to ask for payment, but a bank transfer that was already under way can still
// be booked against this amount.
func (s PledgeState) lateBalance() quantity.Fen {
	if s.OutdatedLine == nil || s.Settlement.Because != OutdatedByLedger {
		return 0
	}
	return max(s.OutdatedLine.Balance(), 0)
}

// hasLostJoiner reports whether a home that joined the lift later (后加入) has dropped out again. Once a newer plan
// version is in force, it ignores such a home that never paid anything.
func (a *LiftAccount) hasLostJoiner() bool {
	return a.agreed != nil && (a.agreed.IsBackInForce || slices.ContainsFunc(a.parties, a.isLostJoiner))
}

func (a *LiftAccount) isLostJoiner(p *party) bool {
	plan := a.state.Plan
	return plan.IsJoining() && !p.Outside && p.Share == 0 && p.pledge.Stage == model.PledgeWithdrawn &&
		p.pledge.PlanVersion > plan.As.Joining.Keeps[0] && p.pledge.Standing.Received > 0
}

// isUnsigned reports whether a home's pledge is withdrawn, or its signature on the lift agreement was ruled invalid
// (作废) or withdrawn.
func (a *LiftAccount) isUnsigned(id string) bool {
	p := a.findParty(id)
	return p != nil && p.pledge != nil && p.pledge.Stage == model.PledgeWithdrawn ||
		a.agreed != nil && slices.Contains(a.agreed.Unsigned, id)
}

// findAgreed returns the most that a home owes for a lift unless it agrees to pay extra (补交). Normally that is the
// share that it signed for, or 0 without a valid signature.
//
// When a neighbour joins the lift later (后加入), the home's share falls and it may get a refund. If that neighbour drops
// out again, the old share applies, but less that refund, so that the home need not pay the refund back.
func (a *LiftAccount) findAgreed(home settle.Party) quantity.Fen {
	switch p := a.findParty(home.ID); {
	case a.isUnsigned(home.ID):
		return 0
	case a.hasLostJoiner() && p != nil && p.pledge != nil:
		return p.pledge.deductRefunds(home.Share, home.Paid)
	}
	return home.Share
}

// deductRefunds subtracts the refunds on a home's pledge (认缴) from agreed, the amount that the home agreed to pay. The
// argument paid is what the home has paid, net of refunds. The result is never less than the smaller of agreed and
// paid.
func (p *PledgeView) deductRefunds(agreed, paid quantity.Fen) quantity.Fen {
	return max(agreed-p.Standing.Refunded, min(agreed, paid))
}

// restoreShares raises the homes' pledges (认缴), in memory, after a home that joined the lift later (后加入) has dropped
// out again. The joining had lowered the pledges. They return to the shares of the earlier cost agreement, less any
// refunds that the homes have had (see findAgreed).
func (a *LiftAccount) restoreShares() {
	if !a.hasLostJoiner() {
		return
	}
	for _, p := range a.parties {
		if p.Share > 0 && p.pledge != nil && p.pledge.signed && !p.pledge.Standing.Ended {
			p.setPledged(a.findAgreed(p.Party))
		}
	}
}

// staysOut reports whether a home has stayed out of a lift project that ended and later resumed. That is so if the
// home's pledge p lapsed (失效) when the project ended, and the home has not signed again since.
func (a *LiftAccount) staysOut(p *PledgeView) bool {
	return !a.state.HasEnded() && (Lapse(p.Lapse) == LapseMotion || Lapse(p.Lapse) == LapseVariant)
}

// wasSettledBeforeJoining is called when a home that joined the lift later (后加入) has dropped out again. It reports
// whether the confirmed settlement of costs (结算) was made before that home joined, and so has no line for it.
func (a *LiftAccount) wasSettledBeforeJoining() bool {
	isUnknown := func(p *party) bool {
		isOnIt := slices.ContainsFunc(a.Confirmed.Homes, func(line SettledLine) bool { return line.ID == p.ID })
		return !p.Outside && p.Share == 0 && !isOnIt
	}
	return a.Confirmed.PlanVersion <= a.agreed.Version && slices.ContainsFunc(a.parties, isUnknown)
}

// CarryTopUp is used when a lift's settlement (结算) is recomputed. It returns a home's earlier consent to pay more than
// its signed share (补交), adjusted for the new settlement, or nil if no consent carries over. next is the home's line in
// the new settlement. Unless the lift project has ended, the consent is capped at the home's new part of the cost.
func (a *LiftAccount) CarryTopUp(next *SettledLine) *model.TopUp {
	p := a.FindPledge(next.PledgeID)
	if p == nil || p.Standing.Line() == nil || p.Standing.Line().TopUp == nil {
		return nil
	}
	// The home joined later and dropped out; on an ended lift its pledge is not withdrawn.
	if a.agreed != nil && next.Share == 0 {
		return nil
	}
	row := *p.Standing.Line().TopUp
	switch {
	case !a.Confirmed.Struck:
	case a.isUnsigned(next.ID):
		return nil
	case a.hasLostJoiner() && next.Refunded > 0 && a.wasSettledBeforeJoining():
		row.Part = p.deductRefunds(row.Part, next.Paid) // Part of it was refunded out of the joiner's money.
	}
	if !a.state.HasEnded() {
		row.Part = min(row.Part, next.Part)
	}
	if row.Part <= next.Agreed {
		return nil
	}
	return &row
}
