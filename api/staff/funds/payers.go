package funds

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/funds"
)

func (h *handlers) registerPayers(a *api.API) {
	api.Handle(a, api.On(staff.GetRoute("/properties/{id}/payers", fundsTag,
		"the people of a home who can be named as payers", model.ReadFunds), api.ByID(h.Funds.HomeArea)), h.listPayers)
	api.Handle(a, h.onPledge(staff.PostRoute("/pledges/{id}/payer", fundsTag,
		"record that sellers keep a share, or correct who made a gift; a second person confirms", model.EnterFunds)),
		h.changePayer(funds.KindPledgePayer))
	api.Handle(a, h.onVoucher(staff.PostRoute("/receipts/{id}/payer", fundsTag,
		"correct who paid or was paid back; a second person confirms", model.EnterFunds)),
		h.changePayer(funds.KindVoucherPayer))
}

func (h *handlers) listPayers(ctx context.Context, in *api.IDPath) (*api.Body[api.List[funds.PossiblePayer]], error) {
	return api.AnswerAll(h.Funds.ListPossiblePayers(ctx, in.ID))
}

type payerRequest struct {
	staff.EndingPath
	Body struct {
		staff.EndingFields
		IDs []string `json:"payer_ids" maxItems:"50" doc:"the ids of the payers; if empty, a share passes with the home, and a voucher names no person"`
	}
}

func (h *handlers) changePayer(kind string) func(context.Context, *payerRequest) (*api.Body[staff.EndingBody], error) {
	return func(ctx context.Context, in *payerRequest) (*api.Body[staff.EndingBody], error) {
		request := in.Body.ToRequest(kind, in.ID, "", in.Body.IDs)
		return staff.AnswerWithEnding(h.Endings.Submit(ctx, api.Caller(ctx), request, in.DryRun))
	}
}

// addPayers adds the payers' names to the voucher bodies.
func (h *handlers) addPayers(ctx context.Context, bodies []voucherBody, vouchers []model.Voucher) error {
	names, err := h.Funds.NamePayers(ctx, vouchers)
	for i := range bodies {
		bodies[i].Payer = names[bodies[i].ID]
	}
	return err
}
