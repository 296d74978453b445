package funds

import (
	"gongdi/model"
	"gongdi/model/quantity"
)

// BillState says whether a resident is asked to pay a pledge now.
type BillState string

// The states of a payment that a home has been asked to make.
const (
	BillDue      BillState = "due"
	BillSaidPaid BillState = "said_paid" // the home reported a payment (我交了), and the office is looking for the money
	BillNotFound BillState = "not_found" // the home reported a payment too long ago, and no receipt was entered
	BillChecking BillState = "checking"  // receipts for the whole amount await their second check
)

// IsAsked reports whether the resident is asked to pay: the bill is due, or a payment that they reported was not found.
func (b BillState) IsAsked() bool { return b == BillDue || b == BillNotFound }

// BillState returns the pledge's payment state for the resident who is viewing it, or "" if that resident has nothing
// to pay now.
func (p *PledgeView) BillState() BillState {
	switch {
	case p.Own == nil || !p.Own.isDebtor && !p.Own.isRelative || p.MoneyToCome() == 0:
		return ""
	case p.MoneyToAsk() == 0:
		return BillChecking
	case model.IsPaymentRequestSuspended(p.SaidPaidOn, p.Own.today):
		return BillSaidPaid
	case p.SaidPaidOn != "":
		return BillNotFound
	// A share that was signed after the account's due date has no date of its own.
	case p.DueOn != "" || p.Standing.Settled != nil || p.signed && p.PayTo.DueOn != "", p.isAcceptedGift():
		return BillDue
	}
	return ""
}

// isAcceptedGift reports whether the pledge (认缴) is a household's gift to its estate and the office has accepted the
// gift, either by confirming it or by booking a payment on it. Such a gift can be paid even if no due date or receiving
// bank account is set.
func (p *PledgeView) isAcceptedGift() bool {
	isAccepted := p.Stage == model.PledgeConfirmed || p.Standing.Received > 0
	return p.IsOffer() && p.IsGift() && isAccepted
}

// MoneyToAsk returns the money still to be paid on the pledge, less the receipts that await their second check.
func (p *PledgeView) MoneyToAsk() quantity.Fen { return max(p.MoneyToCome()-p.arrivingMoney, 0) }

// IsReadByRelative reports whether the resident who reads a pledge is a relative of the owner who owes it.
func (p *PledgeView) IsReadByRelative() bool { return p.Own != nil && p.Own.isRelative }

// showBillToRelative decides whether a resident may see the pledge p as a verified family member of the home that has
// to pay it. If so, it marks p as being read by a relative and returns p. It returns nil if the resident is not such a
// family member. It also returns nil if p is not a debt of the home's present owners, such as one person's gift or a
// former owner's debt.
func (h *household) showBillToRelative(residentID string, p *PledgeView) *PledgeView {
	a := h.AccountOf(residentID)
	isRelative := a != nil && a.Active && a.Relation == model.RelationFamily
	if !isRelative || h.isPersonal(&p.Pledge) || p.KeptBy != "" || !h.isAgreed(p) {
		return nil
	}
	p.Own = &OwnView{isRelative: true, today: quantity.DateOf(h.now)}
	return p
}

// nameOtherAuthor returns the name of the person who made a pledge in the mini-program, for display to an owner of the
// home. The name is masked if that person's account is no longer linked to the home. It returns "" if that person is
// the viewer or a former owner, or if the viewer is not an owner.
func (h *household) nameOtherAuthor(residentID string, p *model.Pledge) string {
	a := h.AccountOf(p.ResidentID)
	isFormerOwner := a != nil && !a.Active && a.Relation == model.RelationOwner
	if a == nil || isFormerOwner || p.ResidentID == residentID || !h.isOwner(residentID) {
		return ""
	}
	author := h.Member(a.MemberID())
	switch {
	case author == nil || a.MemberID() == h.AccountOf(residentID).MemberID(): // the reader's other phone
		return ""
	case author.Name == "" && a.Relation != model.RelationOwner:
		return "别人"
	case a.Active:
		return author.Name
	}
	return author.Masked
}

// findAdvance returns the part of a lift pledge that advances the subsidy (垫付). It is 0 unless the pledge stands and is
// for exactly what the plan bills the home. state is nil for a pledge to an estate.
func (p *PledgeView) findAdvance(state *planState) quantity.Fen {
	if state == nil || p.IsGift() || p.Standing.Ended {
		return 0
	}
	own := state.Plan.Share(p.PropertyID)
	if own == nil || own.Bill() != sumParts(p.Parts) {
		return 0
	}
	return own.Advance
}

// ShowAdvance returns what a home bears of its lift pledge in the end, and what comes back to it when the subsidy
// arrives. Both are 0 if the home advances nothing, or if a settlement (结算) has replaced the plan's amounts.
func (p *PledgeView) ShowAdvance() (share, back quantity.Fen) {
	if p.Advance == 0 || p.Standing.Line() != nil || p.Standing.Pledged != sumParts(p.Parts) {
		return 0, 0
	}
	return p.Standing.Pledged - p.Advance, p.Advance
}
