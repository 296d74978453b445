package accounts

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/identity"
)

type enteredBody struct {
	Token     string     `json:"token"`
	ExpiresAt time.Time  `json:"expires_at" doc:"the latest time at which the session expires; it expires sooner if it is not used"`
	Staff     memberBody `json:"staff"`
}

// memberBody is the caller's own staff account, with its rights and log-in requirements.
type memberBody struct {
	ID         string     `json:"id"`
	Username   string     `json:"username"`
	Name       string     `json:"name"`
	Role       model.Role `json:"role" enum:"@role"`
	Area       string     `json:"area"`
	MustChange bool       `json:"must_change_password" doc:"true if the password must be changed before the account can do anything else"`
	TOTP       bool       `json:"totp" doc:"whether the account has a second factor (TOTP)"`

	PasswordExpired bool `json:"password_expired,omitempty" doc:"true if the password has reached its maximum age"`
	MustEnrol       bool `json:"must_enrol_totp,omitempty" doc:"true if a second factor must be set up before the account can do anything else"`

	Department string        `json:"department,omitempty" doc:"for an account that acts for a department: the department's code"`
	Rights     []model.Right `json:"rights" doc:"the rights of the account's role, as far as its area allows them; a menu should show only what they allow. New rights may be added"`

	IdleSeconds int `json:"idle_seconds" doc:"the number of seconds without use after which the session ends; a request with X-Unattended: true does not count as use"`

	Rehearsal bool `json:"rehearsal,omitempty" doc:"true if this server was restored as a rehearsal (演练), and so sends and removes nothing"`
}

func (h *handlers) registerSessions(a *api.API) {
	const tag = "登录"
	desk := accountbody.SessionHandlers{Identity: h.Identity}
	enter := staff.PostRoute("/session", tag, "log in", "")
	enter.Audience = api.Anyone
	api.Handle(a, enter, h.logIn)
	api.Handle(a, beforePasswordChange(staff.GetRoute("/session", tag, "the caller's account",
		model.ReadOwnAccount)), h.showMe)
	api.Handle(a, beforePasswordChange(staff.DeleteRoute("/session", tag, "log out", model.ReadOwnAccount)), desk.LogOut)
	change := staff.PutRoute("/password", tag, "change the caller's password", model.ReadOwnAccount)
	api.Handle(a, beforePasswordChange(change), h.changePassword)
	api.Handle(a, staff.GetRoute("/sessions", tag, "list the caller's sessions", model.ReadOwnAccount), desk.List)
	api.Handle(a, staff.DeleteRoute("/sessions/{id}", tag, "end one of the caller's sessions",
		model.ReadOwnAccount), desk.Revoke)
	api.Handle(a, staff.DeleteRoute("/sessions", tag, "end all the caller's sessions, including this one",
		model.ReadOwnAccount),
		desk.RevokeAll)
}

// beforePasswordChange returns the route with AllowedBeforePasswordChange set, so that staff who must still change
// their password can use it.
func beforePasswordChange(r api.Route) api.Route {
	r.AllowedBeforePasswordChange = true
	return r
}

func (h *handlers) logIn(ctx context.Context, in *struct {
	Device string `header:"User-Agent" hidden:"true"`
	Body   struct {
		Username string `json:"username" minLength:"1" maxLength:"200"`
		Password string `json:"password" minLength:"1"`
		TOTP     string `json:"totp,omitempty" maxLength:"40" doc:"for an account with a second factor: the current TOTP code, or a recovery code"`
	}
}) (*api.Body[enteredBody], error) {
	pass, account, err := h.Identity.LogInStaff(ctx, identity.Credentials(in.Body), in.Device)
	if err != nil {
		return nil, err
	}
	api.NoteAccount(ctx, account.ID)
	return api.Answer(enteredBody{Token: pass.Token, ExpiresAt: pass.Session.ExpiresAt,
		Staff: h.newMemberBody(account)}), nil
}

func (h *handlers) showMe(ctx context.Context, _ *struct{}) (*api.Body[memberBody], error) {
	account, err := h.Identity.Account(ctx, api.Caller(ctx).ID)
	if err != nil {
		return nil, err
	}
	account.MustChange = api.Caller(ctx).MustChange // A password that expires does not interrupt the current session.
	return api.Answer(h.newMemberBody(account)), nil
}

func (h *handlers) changePassword(ctx context.Context, in *struct {
	Body struct {
		Old string `json:"old_password" minLength:"1"`
		New string `json:"new_password" minLength:"1"`
	}
}) (*api.Nothing, error) {
	return nil, h.Identity.ChangePassword(ctx, api.Caller(ctx), in.Body.Old, in.Body.New)
}

func (h *handlers) newMemberBody(a identity.Account) memberBody {
	holder := model.Caller{Role: a.Role, AreaCode: a.AreaCode, AmongStreets: a.AmongStreets}
	return memberBody{ID: a.ID, Username: a.Username, Name: a.Name, Role: a.Role, Area: a.AreaCode,
		MustChange: a.MustChange, TOTP: a.TOTP, Department: a.Department,
		PasswordExpired: a.PasswordExpired, MustEnrol: a.MustEnrol, IdleSeconds: int(h.Identity.IdleLimit().Seconds()),
		Rights: holder.Rights(), Rehearsal: h.Identity.IsRehearsal}
}
