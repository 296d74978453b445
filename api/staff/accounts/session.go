package accounts

import (
	"context"
	"net/http"
	"time"

	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/identity"
)

type enteredBody struct {
	Token     string     `json:"token"`
	ExpiresAt time.Time  `json:"expires_at" doc:"at the latest; sooner when it is not used"`
	Staff     memberBody `json:"staff"`
}

// memberBody is the caller's own staff account, with its rights and log-in requirements.
type memberBody struct {
	ID         string     `json:"id"`
	Username   string     `json:"username"`
	Name       string     `json:"name"`
	Role       model.Role `json:"role" enum:"@role"`
	Area       string     `json:"area"`
	MustChange bool       `json:"must_change_password" doc:"nothing else is allowed until the password is changed"`
	TOTP       bool       `json:"totp" doc:"whether it has a second factor"`

	PasswordExpired bool `json:"password_expired,omitempty" doc:"the password has reached its maximum age"`
	MustEnrol       bool `json:"must_enrol_totp,omitempty" doc:"nothing else is allowed without a second factor"`

	WechatAt   *time.Time    `json:"wechat_linked_at" nullable:"true" doc:"since when a WeChat logs in to it"`
	Department string        `json:"department,omitempty" doc:"code, of an account that acts for one"`
	Rights     []model.Right `json:"rights" doc:"what the role may do: a menu shows nothing else; new ones may come"`

	IdleSeconds int `json:"idle_seconds" doc:"the session ends after so long without use; a request with X-Unattended: true is no use"`
}

func (h *handlers) registerSessions(a *api.API) {
	const tag = "登录"
	desk := accountbody.SessionHandlers{Identity: h.Identity}
	enter := staff.PostRoute("/session", tag, "log in", "")
	enter.Audience = api.Anyone
	api.Handle(a, enter, h.logIn)
	wechat := staff.PostRoute("/session/wechat", tag, "log in with the linked WeChat", "")
	wechat.Audience = api.Anyone
	api.Handle(a, wechat, h.enterByWechat)
	link := staff.NewRoute(http.MethodPut, "/session/wechat", tag, "link one's WeChat to log in with it",
		model.ReadOwnAccount)
	link.Status = http.StatusNoContent
	api.Handle(a, link, h.linkWechat)
	api.Handle(a, staff.DeleteRoute("/session/wechat", tag, "unlink one's WeChat", model.ReadOwnAccount), h.unlinkWechat)
	api.Handle(a, beforePasswordChange(staff.GetRoute("/session", tag, "the caller's account",
		model.ReadOwnAccount)), h.showMe)
	api.Handle(a, beforePasswordChange(staff.DeleteRoute("/session", tag, "log out", model.ReadOwnAccount)), desk.LogOut)
	change := staff.NewRoute(http.MethodPut, "/password", tag, "change the caller's password", model.ReadOwnAccount)
	change.Status = http.StatusNoContent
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
		TOTP     string `json:"totp,omitempty" maxLength:"40" doc:"where the account has a second factor: its code, or a recovery code"`
	}
}) (*api.Body[enteredBody], error) {
	pass, account, err := h.Identity.LogInStaff(ctx, identity.Credentials{
		Username: in.Body.Username, Password: in.Body.Password, TOTP: in.Body.TOTP,
	}, in.Device)
	if err != nil {
		return nil, err
	}
	api.NoteAccount(ctx, account.ID)
	return api.Answer(enteredBody{Token: pass.Token, ExpiresAt: pass.Session.ExpiresAt,
		Staff: h.newMemberBody(account)}), nil
}

func (h *handlers) enterByWechat(ctx context.Context, in *struct {
	Device string `header:"User-Agent" hidden:"true"`
	Body   struct {
		Code    string `json:"code" minLength:"1" maxLength:"200" doc:"of wx.login"`
		StaffID string `json:"staff_id,omitempty" maxLength:"64" doc:"which account, where several are linked"`
		TOTP    string `json:"totp,omitempty" maxLength:"40"`
	}
}) (*api.Body[enteredBody], error) {
	pass, account, err := h.Identity.LogInStaffByWechat(ctx, in.Body.Code, in.Body.StaffID, in.Body.TOTP, in.Device)
	if err != nil {
		return nil, err
	}
	api.NoteAccount(ctx, account.ID)
	return api.Answer(enteredBody{Token: pass.Token, ExpiresAt: pass.Session.ExpiresAt,
		Staff: h.newMemberBody(account)}), nil
}

func (h *handlers) linkWechat(ctx context.Context, in *struct {
	Body struct {
		Code     string `json:"code" minLength:"1" maxLength:"200" doc:"of wx.login"`
		Password string `json:"password" minLength:"1" doc:"the account's, so that a borrowed screen links nobody"`
	}
}) (*api.Nothing, error) {
	return nil, h.Identity.LinkWechat(ctx, api.Caller(ctx), in.Body.Password, in.Body.Code)
}

func (h *handlers) unlinkWechat(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.Identity.UnlinkWechat(ctx, api.Caller(ctx))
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
	return memberBody{ID: a.ID, Username: a.Username, Name: a.Name, Role: a.Role, Area: a.AreaCode,
		MustChange: a.MustChange, TOTP: a.TOTP, WechatAt: a.WechatLinkedAt, Department: a.Department,
		PasswordExpired: a.PasswordExpired, MustEnrol: a.MustEnrol, IdleSeconds: int(h.Identity.IdleLimit().Seconds()),
		Rights: model.Caller{Role: a.Role, AmongStreets: a.AmongStreets}.Rights()}
}
