package public

import (
	"context"
	"errors"
	"net/http"
	"net/url"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/internal/wechat"
)

// Errors for a callback message from WeChat (消息推送) that is forged or unreadable. Such a message changes nothing.
var (
	ErrPushForged     = fault.New(fault.Forbidden, "push_forged", "这不是平台刚刚发来的消息")
	ErrPushUnreadable = fault.New(fault.Invalid, "push_unreadable", "消息内容无法识别")
)

// largestPush is the body limit of a WeChat push, in bytes. WeChat's messages are always smaller.
const largestPush = 64 << 10

func (h *handlers) registerPushes(a *api.API) {
	const tag, path = "平台", "/wechat/push"
	api.Handle(a, getRoute(path, tag, "answer WeChat's verification of the server's address"), h.echoPushTest)
	api.Handle(a, api.Route{Method: http.MethodPost, Path: "/api/v1/public" + path, Tag: tag,
		Name: "receive a signed and encrypted event from WeChat", Audience: api.Anyone, MaxBody: largestPush}, h.receivePush)
	api.Handle(a, getRoute("/media/{token}", tag, "a picture for WeChat to moderate; the link is valid for half an hour"),
		h.serveMedia)
}

// Signature holds the query parameters with which WeChat signs its requests.
type Signature struct {
	Signature string `query:"signature" maxLength:"64"`
	Timestamp string `query:"timestamp" maxLength:"20"`
	Nonce     string `query:"nonce" maxLength:"64"`
}

func (s Signature) urlValues() url.Values {
	return url.Values{"signature": {s.Signature}, "timestamp": {s.Timestamp}, "nonce": {s.Nonce}}
}

func (h *handlers) echoPushTest(_ context.Context, in *struct {
	Signature
	Echo string `query:"echostr" maxLength:"128"`
}) (*api.File, error) {
	q := in.urlValues()
	q.Set("echostr", in.Echo)
	echo, err := h.PushReceiver.Handshake(q)
	if err != nil {
		return nil, pushFault(err)
	}
	return api.PlainText(echo), nil
}

func (h *handlers) receivePush(ctx context.Context, in *struct {
	Signature
	MsgSignature string `query:"msg_signature" maxLength:"64"`
	RawBody      []byte
}) (*api.File, error) {
	q := in.urlValues()
	q.Set("msg_signature", in.MsgSignature)
	event, err := h.PushReceiver.Open(q, in.RawBody)
	if err != nil {
		return nil, pushFault(err)
	}
	if err := h.handleEvent(ctx, event); err != nil {
		return nil, err
	}
	return api.PlainText("success"), nil
}

func pushFault(err error) error {
	switch {
	case errors.Is(err, wechat.ErrForged):
		return ErrPushForged
	case errors.Is(err, wechat.ErrPushMalformed):
		return ErrPushUnreadable
	}
	return err
}

func (h *handlers) serveMedia(ctx context.Context, in *struct {
	Token string `path:"token" maxLength:"200"`
}) (*api.File, error) {
	return api.ShowFile(h.Safety.Picture(ctx, in.Token))
}
