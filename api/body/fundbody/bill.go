package fundbody

import (
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// BillBody holds the details that a resident needs to pay a pledge (认缴).
type BillBody struct {
	PledgeID   string          `json:"pledge_id"`
	Purpose    PurposeBody     `json:"purpose"`
	PropertyID string          `json:"property_id"`
	Label      string          `json:"label" doc:"the label of the home"`
	State      funds.BillState `json:"state" enum:"@bill_state"`
	ToCome     quantity.Fen    `json:"to_come_fen" doc:"the amount still to be paid, less the payments in arriving_fen"`
	Arriving   quantity.Fen    `json:"arriving_fen,omitempty" doc:"the total of the receipts that await the second check"`
	PayBy      quantity.Date   `json:"pay_by,omitempty" format:"date" doc:"the due date of the payment; omitted for the balance of a settlement (结算)"`
	PayTo      *AccountBody    `json:"pay_to,omitempty" doc:"the bank account to pay into; if omitted, the resident pays at the community office"`
	RemitCode  string          `json:"remit_code"`
	SaidPaidOn quantity.Date   `json:"said_paid_on,omitempty" format:"date"`

	IsTopUp          bool `json:"top_up,omitempty" doc:"true if the bill is for the balance of a settlement (结算)"`
	WantsHousingFund bool `json:"wants_housing_fund,omitempty" doc:"true if the pledge names the housing fund (公积金) as a source"`
	IsReadOnly       bool `json:"read_only,omitempty" doc:"true if the caller is a relative of the owner who owes the payment"`

	AdvanceBody
}

// AdvanceBody divides the pledge of a home that advances a lift's subsidy. It is empty for any other pledge, and once
// the lift is settled (结算).
type AdvanceBody struct {
	Share quantity.Fen `json:"share_fen,omitempty" example:"3823500" doc:"with back_fen: the part of the pledge that the home bears in the end"`
	Back  quantity.Fen `json:"back_fen,omitempty" example:"1960800" doc:"the part of the pledge that advances the lift's subsidy, and comes back when it arrives; omitted once the lift is settled"`
}

func newAdvanceBody(p *funds.PledgeView) AdvanceBody {
	share, back := p.ShowAdvance()
	return AdvanceBody{Share: share, Back: back}
}

// NewBillBody returns the bill for a pledge (认缴) as a resident sees it: how much to pay, into which account and by
// when. It returns nil if the pledge has no bill to show (see BillState).
func NewBillBody(p *funds.PledgeView) *BillBody {
	state := p.BillState()
	if state == "" {
		return nil
	}
	bill := &BillBody{
		PledgeID: p.ID, Purpose: PurposeBody{Type: p.PurposeType, ID: p.PurposeID}, PropertyID: p.PropertyID,
		Label: p.Label, State: state, ToCome: p.MoneyToAsk(), Arriving: p.Arriving, PayTo: AccountOf(p.PayTo),
		RemitCode: funds.RemitCode(p.ID), SaidPaidOn: p.SaidPaidOn, IsTopUp: p.Standing.Settled != nil,
		IsReadOnly: p.IsReadByRelative(), AdvanceBody: newAdvanceBody(p),
	}
	if !bill.IsTopUp { // The due date of the shares does not apply to a settlement's top-up.
		bill.PayBy = p.DueOn
	}
	isHousingFund := func(part model.PledgePart) bool { return part.Source == model.HousingFund }
	bill.WantsHousingFund = slices.ContainsFunc(p.Parts, isHousingFund)
	return bill
}
