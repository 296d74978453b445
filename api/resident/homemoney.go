package resident

import (
	"context"
	"time"

	"gongdi/api/body/fundbody"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// paymentBody is a bill whose payment is currently requested, with the due date of its pledge (认缴).
type paymentBody struct {
	fundbody.BillBody
	DueOn quantity.Date `json:"due_on" format:"date"`
}

type openBalanceBody struct {
	PledgeID   string       `json:"pledge_id"`
	PropertyID string       `json:"property_id"`
	Label      string       `json:"label" doc:"the label of the home"`
	Balance    quantity.Fen `json:"balance_fen" doc:"the open balance, in fen; a negative amount is a refund"`
	Outdated   bool         `json:"outdated,omitempty" doc:"true if the settlement is out of date; balance_fen is then the refund owed according to today's ledger"`
}

func (h *handlers) addPayments(ctx context.Context, r homeReader, body *homeBody) error {
	pledges, err := h.Funds.ListOpenPledges(ctx, r.caller)
	if err != nil {
		return err
	}
	today := quantity.DateOf(h.Funds.Now())
	for i := range pledges {
		p := &pledges[i]
		body.openPurposeIDs = append(body.openPurposeIDs, p.PurposeID)
		body.addBill(p)
		if step := body.newPledgeStep(p, today); step != nil {
			body.Next = append(body.Next, *step)
		}
	}
	return nil
}

func (b *homeBody) addBill(p *funds.PledgeView) {
	bill := fundbody.NewBillBody(p)
	if bill != nil && bill.State.IsAsked() && p.DueOn != "" {
		b.Payments = append(b.Payments, paymentBody{BillBody: *bill, DueOn: p.DueOn})
		return
	}
	if bill != nil {
		b.OtherBills = append(b.OtherBills, *bill)
		if bill.IsReadOnly || !bill.State.IsAsked() {
			return
		}
	}
	if balance := p.Standing.OpenBalance(); balance != 0 {
		b.Balances = append(b.Balances, openBalanceBody{PledgeID: p.ID, PropertyID: p.PropertyID, Label: p.Label,
			Balance: balance, Outdated: p.Standing.Settlement.Outdated})
	}
}

// newPledgeStep returns the home-screen step that a pledge (认缴) asks of the resident, or nil if there is none. The step
// is to accept or decline a top-up (补交), to pay, or to collect a refund.
func (b *homeBody) newPledgeStep(p *funds.PledgeView, today quantity.Date) *nextStep {
	step := &nextStep{PropertyID: p.PropertyID, TargetID: p.ID, Topic: "小区改造", Button: "看电梯的账"}
	step.collectionID = p.CollectionID
	if p.PurposeType == model.ForLift {
		step.Topic = "加装电梯"
	}
	switch line := p.Standing.Settled; {
	case p.AsksForTopUp():
		step.Code = stepAnswerTopUp
		step.Amount = line.Requested()
		step.Title = "电梯算完账，您家同意多出" + step.Amount.Words() + "吗？"
	case p.BillState().IsAsked():
		step.askToPay(fundbody.NewBillBody(p), today, b.findTelephone(p.PropertyID))
	case line != nil && line.Claim() > 0:
		step.Code = stepCollectRefund
		step.Amount = line.Claim()
		step.Title = "电梯算完账，该退给您家" + step.Amount.Words()
	case p.HasUnsettledClaim():
		step.offerRefund(p)
	default:
		return nil
	}
	return step
}

// offerRefund makes s the step of getting money back from a lift that is not settled. Its advice is what the office is
// told: to settle first if money was spent.
func (s *nextStep) offerRefund(p *funds.PledgeView) {
	s.Code = stepCollectRefund
	claim := p.Standing.Refund.Claim
	s.Amount = claim
	cause := "电梯的钱"
	switch st := p.Standing; {
	case st.Because != "":
		cause = funds.LapseReasons[st.Because] + "，"
	case st.Refund.IsOverpayment:
		cause = "电梯的钱交多了，"
	}
	s.Title = cause + "该退给您家" + claim.Words()
	switch {
	case p.Standing.Refund.AwaitsSettlement:
		s.Title = cause + "估计退您家" + claim.Words()
		s.Detail = "社区先算账，再退钱。花掉的钱由各户分担"
	case p.Standing.RefundDue < claim:
		s.Detail = "账上的钱不够，现在退不全"
	default:
		s.Detail = "请找社区办退钱"
	}
}

// findTelephone returns the telephone number of a home's community or, failing that, of its street office. It returns
// "" if there is none, or if the home is not in b.Homes.
func (b *homeBody) findTelephone(propertyID string) string {
	for i := range b.Homes {
		if b.Homes[i].PropertyID == propertyID {
			return b.Homes[i].Telephone
		}
	}
	return ""
}

func (s *nextStep) askToPay(bill *fundbody.BillBody, today quantity.Date, telephone string) {
	s.Code = stepPay
	s.Amount = bill.ToCome
	if bill.State == funds.BillNotFound {
		s.Title = "社区还没有登记到这笔钱"
		if telephone != "" {
			s.Detail = "请打" + telephone
		}
		s.Button = "看怎么办"
		return
	}
	s.Title = "您家还要交" + s.Amount.Words()
	if bill.IsReadOnly {
		s.Title = "房主要交" + s.Amount.Words()
	}
	s.Button = "看怎么交钱"
	s.EndsAt = findEndOfDay(bill.PayBy)
	isUndatedGift := bill.PayBy == "" && bill.Purpose.Type == model.ForEstate
	s.canWait = isUndatedGift || bill.PayBy > today.AddDays(funds.DueSoon)
}

func (h *handlers) addCollections(ctx context.Context, r homeReader, body *homeBody) (err error) {
	body.Collections, err = h.Collections.ListOwnAmounts(ctx, r.caller)
	today := quantity.DateOf(h.Funds.Now())
	for _, c := range body.Collections {
		if c.IsReadOnly { // Only an owner can answer.
			continue
		}
		if c.SaidPaidOn != "" && !model.IsPaymentRequestSuspended(c.SaidPaidOn, today) {
			step := nextStep{Topic: "小区筹资", TargetID: c.PledgeID, PropertyID: c.PropertyID}
			step.askToPay(&fundbody.BillBody{State: funds.BillNotFound}, today, body.findTelephone(c.PropertyID))
			body.Next = append(body.Next, step)
		}
		// A requested amount is not a debt, so it is no longer a task after the due date.
		if c.Stage != model.CollectionOpen || c.Asked == 0 || c.Answered || c.Declined || c.Paused || c.DueOn < today {
			continue
		}
		// The request has priority in its first and its last week.
		isNew := quantity.DateOf(c.PublishedAt) > today.AddDays(-funds.DueSoon)
		body.Next = append(body.Next, nextStep{Code: stepPledge, Title: "您家愿意出" + c.Asked.Words() + "吗？",
			Topic: "小区筹资", Button: "去回话", TargetID: c.CollectionID, PropertyID: c.PropertyID, Amount: c.Asked,
			EndsAt: findEndOfDay(c.DueOn), canWait: !isNew && c.DueOn > today.AddDays(funds.DueSoon)})
	}
	return err
}

// findEndOfDay returns the last second of a day, or nil if day is empty.
func findEndOfDay(day quantity.Date) *time.Time {
	if day == "" {
		return nil
	}
	end := day.AddDays(1).Start().Add(-time.Second)
	return &end
}
