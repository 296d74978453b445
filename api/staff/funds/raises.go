package funds

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

func (h *handlers) registerRaises(a *api.API) {
	api.Handle(a, api.On(staff.CreateRoute("/properties/{id}/maintenance-fund/raises", fundsTag,
		"enter a payment that refills a home's maintenance fund after the special vote; another person books it",
		model.EnterFunds), api.ByID(h.Funds.HomeArea)), h.enterRaise)
	const one = "/fund-raises/{id}"
	api.HandleOn(a, h.onRaise(staff.GetRoute(one, fundsTag, "a payment that refills a maintenance fund", model.ReadFunds)),
		func(ctx context.Context, raise *model.FundRaise, _ *api.IDPath) (*api.Body[RaiseBody], error) {
			return answerWithRaise(raise, nil)
		})
	api.Handle(a, h.onRaise(staff.PostRoute(one+"/check", fundsTag,
		"book a refill that another person entered to the home's maintenance fund",
		model.CheckFunds)), func(ctx context.Context, in *api.IDPath) (*api.Body[RaiseBody], error) {
		return answerWithRaise(h.Funds.CheckRaise(ctx, api.Caller(ctx), in.ID))
	})
	api.Handle(a, h.onRaise(staff.PostRoute(one+"/reject", fundsTag, "reject a refill that does not match its paper",
		model.CheckFunds)), func(ctx context.Context, in *staff.ReasonBody) (*api.Body[RaiseBody], error) {
		return answerWithRaise(h.Funds.RejectRaise(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
	})
	api.Handle(a, h.onRaise(staff.PostRoute(one+"/reverse", fundsTag,
		"enter the reversal of a booked refill; another person books it", model.CheckFunds)),
		func(ctx context.Context, in *staff.ReasonBody) (*api.Body[RaiseBody], error) {
			return answerWithRaise(h.Funds.ReverseRaise(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
		})
}

func (h *handlers) onRaise(r api.Route) api.RouteOn[*model.FundRaise] {
	return api.On(r, api.ByID(h.Funds.RaiseOf))
}

// RaiseBody is the response body for a raise (续筹), which is a payment that refills a home's maintenance fund (维修资金).
type RaiseBody struct {
	ID         string             `json:"id"`
	Status     model.VoucherStage `json:"status" enum:"@voucher_status"`
	PropertyID string             `json:"property_id"`
	MotionID   string             `json:"motion_id" doc:"the id of the passed special vote that authorises the refill (续筹)"`
	Amount     quantity.Fen       `json:"amount_fen"`
	OnDate     quantity.Date      `json:"received_on" format:"date"`
	Reference  string             `json:"reference"`
	Note       string             `json:"note,omitempty"`
	Reverses   string             `json:"reverses,omitempty"`
	EnteredBy  string             `json:"entered_by"`
	EnteredAt  time.Time          `json:"entered_at"`
	CheckedBy  string             `json:"checked_by,omitempty"`
	CheckedAt  *time.Time         `json:"checked_at,omitempty"`
	Enterer    api.StaffName      `json:"entered_staff"`
	Checker    *api.StaffName     `json:"checked_staff,omitempty"`
}

// RaiseOf converts a payment into a home's maintenance fund (续筹) to its response body.
func RaiseOf(r model.FundRaise) RaiseBody {
	return RaiseBody{
		ID: r.ID, Status: r.Stage, PropertyID: r.PropertyID, MotionID: r.MotionID, Amount: r.Amount,
		OnDate: r.OnDate, Reference: r.Reference,
		Note: r.Note, Reverses: r.Reverses, EnteredBy: r.EnteredBy, EnteredAt: r.EnteredAt, CheckedBy: r.CheckedBy,
		CheckedAt: r.CheckedAt,
		Enterer:   api.StaffName{ID: r.EnteredBy}, Checker: api.StaffOf(r.CheckedBy),
	}
}

func answerWithRaise(r *model.FundRaise, err error) (*api.Body[RaiseBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(RaiseOf(*r)), nil
}

func (h *handlers) enterRaise(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Amount    quantity.Fen  `json:"amount_fen" minimum:"1" maximum:"1000000000000"`
		OnDate    quantity.Date `json:"received_on" format:"date" doc:"the date on which the money was received"`
		Reference string        `json:"reference" minLength:"1" maxLength:"64" doc:"the number of the bank slip; the same number cannot be entered twice for one home, unless the earlier entry was rejected"`
		MotionID  string        `json:"motion_id,omitempty" maxLength:"64" doc:"the id of the special vote that authorises the refill (续筹); defaults to the newest one that passed"`
		Note      string        `json:"note,omitempty" maxLength:"200"`
	}
}) (*api.Body[RaiseBody], error) {
	b := in.Body
	return answerWithRaise(h.Funds.Raise(ctx, api.Caller(ctx), in.ID, funds.RaiseEntry{
		Entry: funds.Entry{Amount: b.Amount, OnDate: b.OnDate, Reference: b.Reference,
			Note: b.Note},
		MotionID: b.MotionID,
	}))
}
