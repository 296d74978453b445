package fundbody

import (
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// BillBody holds the details that a resident needs to pay a pledge (认缴).
type BillBody struct {
	PledgeID   string          `json:"pledge_id"`
	Purpose    PurposeBody     `json:"purpose"`
	PropertyID string          `json:"property_id"`
	Label      string          `json:"label" doc:"of the home"`
	State      funds.BillState `json:"state" enum:"@bill_state"`
	ToCome     quantity.Fen    `json:"to_come_fen" doc:"what is still to be paid, less arriving_fen"`
	Arriving   quantity.Fen    `json:"arriving_fen,omitempty" doc:"receipts that wait for their check"`
	PayBy      quantity.Date   `json:"pay_by,omitempty" format:"date" doc:"a settled balance has no such day"`
	PayTo      *AccountBody    `json:"pay_to,omitempty" doc:"without it, one pays at the community"`
	RemitCode  string          `json:"remit_code"`
	SaidPaidOn quantity.Date   `json:"said_paid_on,omitempty" format:"date"`

	IsTopUp          bool `json:"top_up,omitempty" doc:"it is the balance of a settlement"`
	WantsHousingFund bool `json:"wants_housing_fund,omitempty" doc:"the pledge names the housing fund as a source"`
	IsReadOnly       bool `json:"read_only,omitempty" doc:"one is a relative of the owner who owes it"`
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
		IsReadOnly: p.IsReadByRelative(),
	}
	if !bill.IsTopUp { // The due date of the shares does not apply to a settlement's top-up.
		bill.PayBy = p.DueOn
	}
	for _, part := range p.Parts {
		if part.Source == model.HousingFund {
			bill.WantsHousingFund = true
		}
	}
	return bill
}
