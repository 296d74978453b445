package wechat

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"regexp"

	"github.com/silenceper/wechat/v2/util"

	"gongdi/internal/fault"
)

// failure is the error of a WeChat request, free of secrets: it holds WeChat's errcode and request id, or a reason from
// a fixed list. The error texts of the SDK, the transport and WeChat are dropped, because they quote URLs with secrets
// and parts of responses.
type failure struct {
	api     string
	code    int64  // WeChat's errcode; 0 if there was none
	rid     string // WeChat's request id, for its support staff
	address string // this server's IP address, if WeChat rejects it
	reason  string
	cause   error // context.Canceled, context.DeadlineExceeded or nil
}

func (f *failure) Error() string {
	text := "wechat " + f.api + ": " + f.reason
	if f.code != 0 {
		text = fmt.Sprintf("wechat %s: errcode %d", f.api, f.code)
		if f.reason != "" {
			text += " (" + f.reason + ")"
		}
	}
	if f.address != "" {
		text += ", address " + f.address
	}
	if f.rid != "" {
		text += ", rid " + f.rid
	}
	return text
}

func (f *failure) Unwrap() error { return f.cause }

// adviceByCode maps WeChat errcodes to English explanations for the server's operator.
var adviceByCode = map[int64]string{
	busy:    "the platform is busy",
	40013:   "the appid is not the platform's",
	40125:   "the secret is wrong",
	40164:   "this server's address is not on the mini-program's list",
	40243:   "the secret is frozen",
	43107:   "subscribe messages or this template are banned",
	45009:   "the quota is used up",
	45011:   "called too often",
	45168:   "the message has a sensitive word",
	48001:   "the mini-program has no right to this call",
	89503:   "the account's administrator must confirm this server's address",
	1400001: "the quota of phone numbers is used up",
}

var requestIDPattern = regexp.MustCompile(`rid: ?([0-9a-f]{8}-[0-9a-f]{8}-[0-9a-f]{8})`)

var refusedAddressPattern = regexp.MustCompile(`invalid ip ([0-9A-Fa-f.:]+)`)

// scrubError converts err to a failure that is safe to log and return. A nil error stays nil.
func scrubError(api string, err error) error {
	var known *failure
	var refused *util.CommonError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &known):
		return known
	case errors.As(err, &refused):
		f := &failure{api: api, code: refused.ErrCode, reason: adviceByCode[refused.ErrCode]}
		if m := requestIDPattern.FindStringSubmatch(refused.ErrMsg); m != nil {
			f.rid = m[1]
		}
		if m := refusedAddressPattern.FindStringSubmatch(refused.ErrMsg); m != nil && net.ParseIP(m[1]) != nil {
			f.address = m[1]
		}
		return f
	case errors.Is(err, context.Canceled):
		return &failure{api: api, reason: "the caller went away", cause: context.Canceled}
	case errors.Is(err, context.DeadlineExceeded):
		return &failure{api: api, reason: "no answer in time", cause: context.DeadlineExceeded}
	}
	return &failure{api: api, reason: networkFault(err)}
}

// networkFault returns a fixed description of a transport error, free of secrets.
func networkFault(err error) string {
	var status statusError
	var line *net.OpError
	var slow net.Error
	var large *http.MaxBytesError
	var certificate *tls.CertificateVerificationError
	switch {
	case errors.As(err, &status):
		return status.Error()
	case errors.As(err, &certificate):
		return "the certificate is not trusted"
	case errors.As(err, &slow) && slow.Timeout():
		return "no answer in time"
	case errors.As(err, &line) && line.Op == "dial":
		return "cannot be reached"
	case errors.As(err, &line), errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return "the connection broke"
	case errors.As(err, &large):
		return "the answer is too large"
	case errors.Is(err, errNoRequestContext):
		return "a call outside a client"
	}
	return "the answer cannot be read"
}

// Code returns WeChat's errcode in err, or 0 if there is none.
func Code(err error) int64 {
	if f, ok := errors.AsType[*failure](err); ok {
		return f.code
	}
	return 0
}

// translateError returns the user-facing error for a failed WeChat request. An errcode in refusals maps to its error;
// any other failure is logged and wrapped in ErrUnavailable.
func (c *Client) translateError(ctx context.Context, err error, refusals map[int64]*fault.Error) error {
	if told, ok := refusals[Code(err)]; ok {
		return told
	}
	level := slog.LevelWarn
	if errors.Is(err, context.Canceled) {
		level = slog.LevelDebug
	}
	c.log.LogAttrs(ctx, level, "wechat gave no help", slog.String("reason", err.Error()))
	return fmt.Errorf("%w: %w", ErrUnavailable, err)
}
