package funds

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/support/versions"
)

func (h *handlers) registerPayAccounts(a *api.API) {
	api.Handle(a, staff.GetRoute("/ledger/account", fundsTag,
		"the bank account that households pay into, and the due date",
		model.ReadFunds).Versioned(versions.PayAccount), h.showPayAccount)
	api.Handle(a, staff.PutRoute("/ledger/account", fundsTag,
		"set the bank account that households pay into, and the due date; another person confirms it", model.EnterFunds).
		Versioned(versions.PayAccount), h.namePayAccount)
	api.Handle(a, staff.GetRoute("/ledger/accounts", fundsTag, "list the bank accounts that await another person's check",
		model.ReadFunds),
		h.listWaitingAccounts)
	api.HandleOn(a, api.On(staff.PostRoute("/ledger/accounts/{id}/confirm", fundsTag,
		"confirm a bank account that another person entered, and notify those who have pledged", model.CheckFunds),
		api.ByID(h.Funds.FindWaitingAccount)), h.confirmPayAccount)
}

type payAccountBody struct {
	Account *fundbody.AccountBody `json:"account,omitempty" doc:"the bank account that households pay into; omitted if there is none yet"`
	DueOn   quantity.Date         `json:"due_on,omitempty" format:"date"`
	Waiting *waitingAccountBody   `json:"waiting,omitempty" doc:"the account that one person has entered and a second person has yet to confirm"`
}

type waitingAccountBody struct {
	ID        string                `json:"id"`
	Purpose   fundbody.PurposeBody  `json:"purpose"`
	Label     string                `json:"label" doc:"the name of the lift or estate that the money is for"`
	Account   *fundbody.AccountBody `json:"account"`
	DueOn     quantity.Date         `json:"due_on,omitempty" format:"date"`
	EnteredAt time.Time             `json:"entered_at"`
	Enterer   api.StaffName         `json:"entered_staff"`
	MayCheck  bool                  `json:"may_check,omitempty" doc:"in the list of waiting accounts: true if the caller did not enter this account"`
}

func waitingAccountOf(w funds.WaitingAccount) waitingAccountBody {
	return waitingAccountBody{
		ID: w.ID, Purpose: fundbody.PurposeBody{Type: w.PurposeType, ID: w.PurposeID}, Label: w.Label,
		Account: fundbody.AccountOf(w.PayAccount), DueOn: w.DueOn, EnteredAt: w.EnteredAt,
		Enterer: api.StaffName{ID: w.EnteredBy},
	}
}

func (h *handlers) showPayAccount(ctx context.Context, in *PurposeQuery) (*api.Body[payAccountBody], error) {
	p, err := h.findPurpose(ctx, *in)
	if err != nil {
		return nil, err
	}
	return h.answerWithPayAccount(ctx, p)
}

func (h *handlers) answerWithPayAccount(ctx context.Context, p *funds.Purpose) (*api.Body[payAccountBody], error) {
	a, err := h.Funds.PayAccountOf(ctx, p)
	if err != nil {
		return nil, err
	}
	waiting, err := h.Funds.WaitingAccounts(ctx, api.Caller(ctx), p.ID)
	out := payAccountBody{Account: fundbody.AccountOf(a), DueOn: a.DueOn}
	for _, w := range waiting {
		out.Waiting = new(waitingAccountOf(w))
	}
	return api.Answer(out), err
}

func (h *handlers) listWaitingAccounts(ctx context.Context,
	_ *struct{}) (*api.Body[api.List[waitingAccountBody]], error) {
	rows, err := h.Funds.WaitingAccounts(ctx, api.Caller(ctx), "")
	return api.ConvertAll(rows, err, func(w funds.WaitingAccount) waitingAccountBody {
		body := waitingAccountOf(w)
		body.MayCheck = !api.Caller(ctx).IsAccount(w.EnteredBy)
		return body
	})
}

func (h *handlers) namePayAccount(ctx context.Context, in *struct {
	PurposeQuery
	Body struct {
		Account fundbody.AccountBody `json:"account"`
		DueOn   quantity.Date        `json:"due_on,omitempty" format:"date" doc:"the date by which the money is due; required for a lift. A collection has its own, and an estate's other pledges keep theirs if it is omitted"`
	}
}) (*api.Body[payAccountBody], error) {
	p, err := h.findPurpose(ctx, in.PurposeQuery)
	if err != nil {
		return nil, err
	}
	to := model.PayAccount{Holder: in.Body.Account.Holder, Bank: in.Body.Account.Bank,
		AccountNumber: in.Body.Account.Number, DueOn: in.Body.DueOn}
	if _, err := h.Funds.ProposePayAccount(ctx, api.Caller(ctx), p, to); err != nil {
		return nil, err
	}
	return h.answerWithPayAccount(ctx, p)
}

func (h *handlers) confirmPayAccount(ctx context.Context, change *model.PayAccountChange,
	_ *api.IDPath) (*api.Body[remindedBody], error) {
	n, err := h.Funds.ConfirmPayAccount(ctx, api.Caller(ctx), change)
	return api.Answer(remindedBody{Reminded: n.Pledges, Households: n.Homes}), err
}
