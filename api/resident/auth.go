package resident

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/waiting"
)

type enteredBody struct {
	Token      string     `json:"token"`
	ExpiresAt  time.Time  `json:"expires_at" doc:"when the token expires; using the token extends this time"`
	Resident   personBody `json:"resident"`
	FirstLogin bool       `json:"first_login,omitempty" doc:"true if this log-in created the account"`
}

type personBody struct {
	ID       string `json:"id"`
	Nickname string `json:"nickname"`
}

type meBody struct {
	ID          string    `json:"id"`
	Nickname    string    `json:"nickname"`
	PhoneMasked string    `json:"phone_masked" doc:"the resident's phone number, masked; empty if no number is known"`
	Bindings    []TieBody `json:"bindings"`
	Ended       []TieBody `json:"ended_bindings,omitempty" doc:"the resident's bindings that the office ended in the last 60 days, unless the resident has applied for the home again"`
	Sessions    int       `json:"sessions" doc:"the number of sessions in which the resident is logged in"`
}

// TieBody is a resident's binding to a home (绑定), as that resident sees it. It is exported because placedHome embeds
// it, and huma leaves the fields of an unexported embedded type out of the OpenAPI description.
type TieBody struct {
	ID         string `json:"id"`
	PropertyID string `json:"property_id"`
	Label      string `json:"label"`
	registry.Place
	Relation  model.Relation        `json:"relation" enum:"owner,tenant,family"`
	Status    model.BindingStatus   `json:"status" enum:"@binding_status"`
	Reason    string                `json:"reason,omitempty" doc:"the reason for the rejection"`
	CreatedAt time.Time             `json:"created_at"`
	DecidedAt *time.Time            `json:"decided_at" nullable:"true"`
	Pending   binding.PendingReason `json:"pending_because,omitempty" enum:"@pending_because" doc:"for a binding request that was just made: why it is pending, for example because nothing matched or staff must check it"`

	InReview      bool     `json:"in_review,omitempty" doc:"true if one clerk has checked the applicant and a second clerk has yet to confirm"`
	NeedsName     bool     `json:"needs_name,omitempty" doc:"true if the binding request is pending and was made without a name; never for a seller"`
	ContactPhone  string   `json:"contact_phone_masked,omitempty" doc:"the masked phone number on which the office calls the applicant while the binding request is pending"`
	FileIDs       []string `json:"file_ids,omitempty" doc:"the ids of the applicant's photos, while the binding request is pending"`
	CameFor       string   `json:"came_for,omitempty" doc:"for a binding request that had to wait: the vote or scanned code to which the applicant returns once verified"`
	OfficeAddress string   `json:"office_address,omitempty" doc:"the address of the office that the resident can visit in person"`
	OfficeHours   string   `json:"office_hours,omitempty"`

	ToAnswer bool `json:"to_answer,omitempty" doc:"true if the applicant came to answer a poll or survey and has not asked to be verified"`
	waiting.Participation
}

func (h *handlers) registerSessions(a *api.API) {
	const tag = "登录"
	desk := accountbody.SessionHandlers{Identity: h.Identity}
	enter := postRoute("/auth/wechat", tag, "log in with the code of wx.login")
	enter.Audience = api.Anyone
	api.Handle(a, enter, h.logIn)
	api.Handle(a, deleteRoute("/auth/session", tag, "log out"), desk.LogOut)
	api.Handle(a, getRoute("/me", tag, "the caller's account"), h.showMe)
	api.Handle(a, getRoute("/me/sessions", tag, "list the caller's sessions"), desk.List)
	api.Handle(a, deleteRoute("/me/sessions/{id}", tag, "end one of the caller's sessions"), desk.Revoke)
	api.Handle(a, deleteRoute("/me/sessions", tag, "end all the caller's sessions, including this one"), desk.RevokeAll)
}

func (h *handlers) logIn(ctx context.Context, in *struct {
	Device string `header:"User-Agent" hidden:"true"`
	Body   struct {
		Code string `json:"code" minLength:"1" maxLength:"200"`
	}
}) (*api.Body[enteredBody], error) {
	pass, resident, err := h.Identity.LogInResident(ctx, in.Body.Code, in.Device)
	if err != nil {
		return nil, err
	}
	api.NoteAccount(ctx, resident.ID)
	return api.Answer(enteredBody{Token: pass.Token, ExpiresAt: pass.Session.ExpiresAt,
		Resident: newPersonBody(resident), FirstLogin: resident.IsNew}), nil
}

func (h *handlers) showMe(ctx context.Context, _ *struct{}) (*api.Body[meBody], error) {
	id := api.Caller(ctx).ID
	resident, phone, err := h.Identity.Resident(ctx, id)
	if err != nil {
		return nil, err
	}
	ties, err := h.Bindings.BindingsOf(ctx, id)
	if err != nil {
		return nil, err
	}
	sessions, err := h.Identity.Sessions(ctx, api.Caller(ctx))
	if err != nil {
		return nil, err
	}
	body := meBody{ID: resident.ID, Nickname: resident.Nickname, PhoneMasked: phone, Sessions: len(sessions)}
	if body.Bindings, err = h.describeBindings(ctx, ties...); err != nil {
		return nil, err
	}
	ended, err := h.Bindings.EndedBindingsOf(ctx, id)
	body.Ended = slicex.Map(ended, newBindingBody)
	return api.Answer(body), err
}

func newPersonBody(r model.Resident) personBody { return personBody{ID: r.ID, Nickname: r.Nickname} }

func newBindingBody(b binding.View) TieBody {
	return TieBody{
		ID: b.ID, PropertyID: b.PropertyID, Label: b.Label, Place: b.Place,
		Pending: b.Pending, InReview: b.InReview, ToAnswer: b.ToAnswer,
		Relation: b.Relation, Status: b.Status, Reason: b.Reason,
		CreatedAt: b.CreatedAt, DecidedAt: b.DecidedAt,
		NeedsName: b.Status == model.BindingPending && !b.HasName, ContactPhone: roster.MaskPhone(b.Callback),
		FileIDs: b.FileIDs, CameFor: b.CameFor, OfficeAddress: b.OfficeAddress, OfficeHours: b.OfficeHours,
	}
}
