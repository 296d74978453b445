package accounts

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/identity"
)

func (h *handlers) registerTOTP(a *api.API) {
	const tag = "登录"
	api.Handle(a, beforePasswordChange(staff.PostRoute("/totp", tag, "create a secret for the caller's authenticator app",
		model.ReadOwnAccount)), h.offerTOTP)
	api.Handle(a, beforePasswordChange(staff.PostRoute("/totp/confirm", tag,
		"turn on two-factor login; returns the recovery codes, once", model.ReadOwnAccount)), h.confirmTOTP)
	drop := staff.PostRoute("/totp/drop", tag, "turn off the caller's two-factor login", model.ReadOwnAccount)
	api.Handle(a, drop, h.dropTOTP)
}

func (h *handlers) offerTOTP(ctx context.Context, in *struct {
	Body struct {
		Password string `json:"password" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[identity.Enrolment], error) {
	e, err := h.Identity.OfferTOTP(ctx, api.Caller(ctx), in.Body.Password)
	return api.Answer(e), err
}

type recoveryBody struct {
	Codes []string `json:"recovery_codes"`
}

func (h *handlers) confirmTOTP(ctx context.Context, in *struct {
	Body struct {
		Code string `json:"code" minLength:"1" maxLength:"20"`
	}
}) (*api.Body[recoveryBody], error) {
	codes, err := h.Identity.ConfirmTOTP(ctx, api.Caller(ctx), in.Body.Code)
	return api.Answer(recoveryBody{Codes: codes}), err
}

func (h *handlers) dropTOTP(ctx context.Context, in *struct {
	Body struct {
		Password string `json:"password" minLength:"1" maxLength:"500"`
		Code     string `json:"code" minLength:"1" maxLength:"40"`
	}
}) (*api.Nothing, error) {
	return nil, h.Identity.DropTOTP(ctx, api.Caller(ctx), in.Body.Password, in.Body.Code)
}

func (h *handlers) resetTOTP(ctx context.Context, in *staff.ReasonBody) (*api.Body[identity.Account], error) {
	return h.answerWithAccount(ctx, in.ID, h.Identity.ResetTOTP(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}
