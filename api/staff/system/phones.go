package system

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/system/phonecheck"
)

func (h *handlers) registerPhones(a *api.API) {
	api.Handle(a, staff.GetRoute("/system/phone-reports", tag, "the phones' self-checks and script errors",
		model.ReadSystem), h.listPhoneReports)
	api.Handle(a, staff.CreateRoute("/system/phone-check-codes", tag,
		"issue a code that opens the self-check for 30 minutes", model.ManageSystem), h.issueCheckCode)
	api.Handle(a, staff.DeleteRoute("/system/script-errors", tag, "clear the script errors", model.ManageSystem),
		h.clearScriptErrors)
}

func (h *handlers) listPhoneReports(ctx context.Context, _ *struct{}) (*api.Body[phonecheck.PhoneReports], error) {
	reports, err := h.PhoneChecks.List(ctx)
	return api.Answer(reports), err
}

func (h *handlers) issueCheckCode(ctx context.Context, in *struct {
	Origin string `header:"Origin" hidden:"true" maxLength:"300"`
	Body   struct {
		Client phonecheck.Client `json:"client" enum:"@phone_client"`
	}
}) (*api.Body[phonecheck.PhoneCheckCode], error) {
	code, err := h.PhoneChecks.IssueCode(ctx, api.Caller(ctx), in.Body.Client, in.Origin)
	return api.Answer(code), err
}

func (h *handlers) clearScriptErrors(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.PhoneChecks.ClearErrors(ctx, api.Caller(ctx))
}
