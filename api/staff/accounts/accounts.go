package accounts

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/county"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/support/versions"
)

func (h *handlers) registerAccounts(a *api.API) {
	const tag = "账号"
	api.Handle(a, staff.CreateRoute("/accounts", tag,
		"create an account, whose password must be changed at the first login", model.ManageAccounts), h.createAccount)
	api.Handle(a, staff.GetRoute("/accounts", tag, "accounts of one's area", model.ManageAccounts), h.listAccounts)
	api.HandleOn(a, h.onAccount(staff.GetRoute("/accounts/{id}", tag, "an account", model.ManageAccounts)).
		Versioned(versions.Account), h.showAccount)
	api.Handle(a, h.onAccount(staff.NewRoute(http.MethodPatch, "/accounts/{id}", tag,
		"change an account's name, role or area; it is logged out", model.ManageAccounts)).Versioned(versions.Account),
		h.editAccount)
	api.Handle(a, h.onAccount(staff.PostRoute("/accounts/{id}/disable", tag, "disable an account", model.ManageAccounts)),
		h.disableAccount)
	api.Handle(a, h.onAccount(staff.PostRoute("/accounts/{id}/restore", tag, "enable a disabled account again",
		model.ManageAccounts)), h.restoreAccount)
	api.Handle(a, h.onAccount(staff.PostRoute("/accounts/{id}/password", tag,
		"set a temporary password for an account, and unlock it", model.ManageAccounts)), h.resetPassword)
	api.Handle(a, h.onAccount(staff.PostRoute("/accounts/{id}/reset-totp", tag,
		"turn off two-factor login for somebody who lost the authenticator", model.ManageAccounts)), h.resetTOTP)
	api.Handle(a, h.onAccount(staff.PostRoute("/accounts/{id}/confirm", tag,
		"activate an account that another administrator created or reset", model.ManageAccounts)), h.confirmAccount)
	api.Handle(a, staff.GetRoute("/areas", tag, "list the streets and communities of the caller's area",
		model.ReadAreas), h.listAreas)
	api.Handle(a, h.onArea(staff.PutRoute("/areas/{code}/telephone", tag,
		"set the telephone, address and office hours that residents of a street or community see", model.EditRegistry)).
		Versioned(versions.Area), h.setContact)
}

func (h *handlers) onArea(r api.Route) api.RouteOn[*model.Area] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Area, error) {
		return h.Identity.FindArea(ctx, caller, param("code"))
	})
}

// onAccount extends the route with a loader for the staff account in the path, which must be in the caller's area.
func (h *handlers) onAccount(r api.Route) api.RouteOn[identity.Account] {
	return api.On(r, api.ByID(h.Identity.AccountWithin))
}

func (h *handlers) createAccount(ctx context.Context,
	in *struct{ Body identity.NewStaff }) (*api.Body[identity.Account], error) {
	account, err := h.Identity.CreateStaff(ctx, api.Caller(ctx), in.Body)
	return api.Answer(account), err
}

func (h *handlers) listAccounts(ctx context.Context, in *struct{ api.Page }) (*api.Body[api.List[identity.Account]],
	error) {
	tags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.Account)
	if err != nil {
		return nil, err
	}
	rows, total, err := h.Identity.Accounts(ctx, api.Caller(ctx), in.Offset(), in.PageSize)
	for i := range rows {
		rows[i].ETag = tags.ETag(rows[i].ID)
	}
	return api.AnswerPage(rows, total, err)
}

func (h *handlers) showAccount(ctx context.Context, account identity.Account,
	_ *api.IDPath) (*api.Body[identity.Account], error) {
	return api.Answer(account), nil
}

// editedAccount is the response to editing an account: the account as stored afterwards (unchanged after a dry run) and
// the record of the change.
type editedAccount struct {
	identity.Account
	Ending staff.EndingBody `json:"ending"`
}

func (h *handlers) editAccount(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		identity.AccountEdit
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[editedAccount], error) {
	defer h.Identity.ForgetCachedSessions()
	ending, err := h.Endings.Submit(ctx, api.Caller(ctx), endings.Request{Kind: identity.AccountEdited,
		SubjectID: in.ID, Reason: in.Body.Reason, Input: in.Body.AccountEdit}, in.DryRun)
	if err != nil {
		return nil, err
	}
	account, err := h.Identity.Account(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(editedAccount{account, staff.NewEndingBody(*ending)}), nil
}

func (h *handlers) disableAccount(ctx context.Context, in *staff.ReasonBody) (*api.Body[identity.Account], error) {
	return h.answerWithAccount(ctx, in.ID, h.Identity.DisableStaff(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}

func (h *handlers) restoreAccount(ctx context.Context, in *staff.ReasonBody) (*api.Body[identity.Account], error) {
	return h.answerWithAccount(ctx, in.ID, h.Identity.RestoreStaff(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}

func (h *handlers) confirmAccount(ctx context.Context, in *api.IDPath) (*api.Body[identity.Account], error) {
	return h.answerWithAccount(ctx, in.ID, h.Identity.ConfirmStaff(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) resetPassword(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body struct {
		Password string `json:"password" minLength:"1"`
	}
}) (*api.Body[identity.Account], error) {
	return h.answerWithAccount(ctx, in.ID, h.Identity.ResetPassword(ctx, api.Caller(ctx), in.ID, in.Body.Password))
}

func (h *handlers) answerWithAccount(ctx context.Context, id string, err error) (*api.Body[identity.Account], error) {
	if err != nil {
		return nil, err
	}
	account, err := h.Identity.AccountWithin(ctx, api.Caller(ctx), id)
	return api.Answer(account), err
}

func (h *handlers) listAreas(ctx context.Context, _ *struct{}) (*api.Body[[]identity.Division], error) {
	tags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.Area)
	if err != nil {
		return nil, err
	}
	tree, err := h.Identity.Areas(ctx, api.Caller(ctx))
	setETags(tree, tags)
	return api.Answer(tree), err
}

func setETags(tree []identity.Division, tags versions.List) {
	for i := range tree {
		tree[i].ETag = tags.ETag(tree[i].Code)
		setETags(tree[i].Parts, tags)
	}
}

func (h *handlers) setContact(ctx context.Context, in *struct {
	Code string `path:"code"`
	Body struct {
		Telephone string  `json:"telephone" maxLength:"40" doc:"the telephone number that residents call; an empty string removes the number"`
		Address   *string `json:"address,omitempty" maxLength:"100" doc:"the address of the office; unchanged if omitted"`
		Hours     *string `json:"hours,omitempty" maxLength:"100" doc:"the office's opening hours; unchanged if omitted"`
	}
}) (*api.Nothing, error) {
	return nil, h.Identity.SetContact(ctx, api.Caller(ctx), in.Code, county.Contact(in.Body))
}
