package notices

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/service/registry/binding"
	"gongdi/service/support/messages"
)

func (h *handlers) registerMessages(a *api.API) {
	const tag = "消息推送"
	inbox := accountbody.Inbox{Messages: h.Messages}
	api.Handle(a, staff.GetRoute("/inbox", tag, "one's own messages, the newest first", model.ReadOwnAccount), inbox.List)
	read := staff.PostRoute("/inbox/{id}/read", tag, "mark a message as read", model.ReadOwnAccount)
	read.Check = inbox.CheckOwner
	api.Handle(a, read, inbox.MarkRead)
	all := staff.PostRoute("/inbox/read", tag, "mark all messages as read", model.ReadOwnAccount)
	api.Handle(a, all, inbox.MarkAllRead)
	api.Handle(a, staff.GetRoute("/messages/progress", tag,
		"the progress of pushes, for the last week or for one subject", model.ManageMessages), h.pushProgress)
	api.Handle(a, staff.GetRoute("/messages/dead", tag, "list messages whose push failed or has an unknown outcome",
		model.ManageMessages), h.deadLetters)
	again := staff.PostRoute("/messages/{id}/resend", tag, "push a failed message again", model.ManageMessages)
	api.Handle(a, again, h.resendMessage)
	api.Handle(a, staff.PostRoute("/messages/resend", tag,
		"push all failed messages again, except those whose outcome is unknown", model.ManageMessages), h.resendAll)
}

func (h *handlers) pushProgress(ctx context.Context, in *struct {
	Type string `query:"about_type" maxLength:"32" doc:"the type of the object whose messages are counted, such as motion or notice; used with about_id"`
	ID   string `query:"about_id" maxLength:"64"`
}) (*api.Body[messages.Progress], error) {
	p, err := h.Messages.ProgressFor(ctx, api.Caller(ctx), model.About{Type: in.Type, ID: in.ID})
	return api.Answer(p), err
}

type thingBody struct {
	Type string `json:"type" doc:"the type of the object that the message is about, such as motion, notice or complaint; new types may be added"`
	ID   string `json:"id"`
}

type deadBody struct {
	ID    string    `json:"id"`
	Kind  string    `json:"kind" doc:"the kind of notification; new kinds may be added"`
	About thingBody `json:"about"`
	State string    `json:"state" enum:"@message_state"`
	Code  int64     `json:"errcode" doc:"the error code that WeChat returned for the push; 0 if it returned none"`
	Tries int       `json:"tries"`
	At    time.Time `json:"at"`

	Reason   string             `json:"reason,omitempty" doc:"the meaning of errcode, in Chinese"`
	Resident *binding.Recipient `json:"resident,omitempty" doc:"the recipient, if that is a resident with a binding (绑定) to a home in the caller's area"`
	Staff    *api.StaffName     `json:"staff,omitempty" doc:"the recipient, if that is a staff account"`
}

func (h *handlers) deadLetters(ctx context.Context, in *struct{ api.Page }) (*api.Body[api.List[deadBody]], error) {
	rows, total, err := h.Messages.ListDead(ctx, api.Caller(ctx), in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	ids := slicex.Map(rows, func(row model.InboxMessage) string { return row.ResidentID })
	residents, err := h.Bindings.FindRecipients(ctx, api.Caller(ctx), ids)
	return api.ConvertPage(rows, total, err, func(t model.InboxMessage) deadBody {
		body := deadBody{ID: t.ID, Kind: t.Kind, About: thingBody{Type: t.AboutType, ID: t.AboutID}, State: t.PushState,
			Code: t.PushCode, Reason: wechat.Explain(t.PushCode), Tries: t.PushTries, At: t.At, Staff: api.StaffOf(t.StaffID)}
		if t.StaffID == "" {
			body.Resident = residents[t.ResidentID]
		}
		return body
	})
}

func (h *handlers) resendMessage(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Messages.Resend(ctx, api.Caller(ctx), in.ID)
}

type resentBody struct {
	Resent int64 `json:"resent"`
}

func (h *handlers) resendAll(ctx context.Context, _ *struct{}) (*api.Body[resentBody], error) {
	n, err := h.Messages.ResendAll(ctx, api.Caller(ctx))
	return api.Answer(resentBody{n}), err
}
