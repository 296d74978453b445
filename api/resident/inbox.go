package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/service/support/messages"
)

func (h *handlers) registerInbox(a *api.API) {
	const tag = "消息"
	inbox := accountbody.Inbox{Messages: h.Messages}
	api.Handle(a, getRoute("/inbox", tag,
		"list the caller's messages, newest first, with only the latest on each subject"), h.listInbox)
	api.Handle(a, postRoute("/inbox/read", tag, "mark all messages as read"), inbox.MarkAllRead)
	read := postRoute("/inbox/{id}/read", tag, "mark a message as read")
	read.Check = inbox.CheckOwner
	api.Handle(a, read, inbox.MarkRead)
	api.Handle(a, getRoute("/me/subscriptions", tag, "which messages may be pushed to one's phone, and how many more"),
		h.listConsents)
	api.Handle(a, postRoute("/me/subscriptions", tag,
		"report the caller's answer to WeChat's prompt for subscribe messages"), h.allowMessages)
}

func (h *handlers) listConsents(ctx context.Context, _ *struct{}) (*api.Body[api.List[messages.Consent]], error) {
	return api.AnswerAll(h.Messages.ConsentsOf(ctx, api.Caller(ctx).ID))
}

func (h *handlers) allowMessages(ctx context.Context, in *struct {
	Body struct {
		Results map[string]string `json:"results" maxProperties:"20" doc:"for each template id or message kind, the result that WeChat returned: accept, reject, ban or filter"`
		Tap     string            `json:"tap,omitempty" maxLength:"40" doc:"an id that the client gives this showing of WeChat's prompt, so that a repeated report counts once"`
	}
}) (*api.Body[api.List[messages.Consent]], error) {
	if err := h.Messages.RecordConsents(ctx, api.Caller(ctx).ID, in.Body.Tap, in.Body.Results); err != nil {
		return nil, err
	}
	return h.listConsents(ctx, nil)
}
