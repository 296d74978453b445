package wechat

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/silenceper/wechat/v2/util"
)

// SubscribeMessage is a subscribe message (订阅消息) to one person.
type SubscribeMessage struct {
	To       string // the recipient's openid
	Template string
	Page     string
	Data     map[string]string // the values by template key, each formatted for its key's type
}

// Errors for a subscribe message that was not, or may not have been, delivered.
var (
	// ErrNoGrant means that the recipient has not permitted another subscribe message (订阅授权).
	ErrNoGrant = errors.New("wechat: no grant is left for this template")
	// ErrMessageRejected means that the message, its template or the openid is invalid or banned, so a retry would be
	// rejected too.
	ErrMessageRejected = errors.New("wechat: the note was refused")
	// ErrOutcomeUnknown means that no readable answer arrived, so the message may or may not have been delivered.
	ErrOutcomeUnknown = errors.New("wechat: it is not known whether the note was delivered")
)

const sendAddress = apiBaseURL + "/cgi-bin/message/subscribe/send?access_token="

// Notify sends a subscribe message (订阅消息) and returns WeChat's id for it. ErrNoGrant and ErrMessageRejected are
// permanent. After ErrOutcomeUnknown the message may have been delivered. Any other failure is ErrUnavailable, and the
// message counts as not sent.
func (c *Client) Notify(ctx context.Context, n SubscribeMessage) (msgID string, err error) {
	type value struct {
		Value string `json:"value"`
	}
	message := struct {
		To       string           `json:"touser"`
		Template string           `json:"template_id"`
		Page     string           `json:"page"`
		Data     map[string]value `json:"data"`
		State    string           `json:"miniprogram_state"`
		Lang     string           `json:"lang"`
	}{n.To, n.Template, n.Page, map[string]value{}, "formal", "zh_CN"}
	if c.trial {
		message.State = "trial"
	}
	for key, text := range n.Data {
		message.Data[key] = value{text}
	}
	err = c.postJSON(ctx, "notify", sendAddress, message, func(answer []byte) error {
		var sent struct {
			util.CommonError
			ID json.Number `json:"msgid"`
		}
		err := util.DecodeWithError(answer, &sent, "Notify")
		msgID = sent.ID.String()
		return err
	})
	return msgID, classifySendError(err)
}

func classifySendError(err error) error {
	switch code := Code(err); {
	case code == 43101:
		return ErrNoGrant
	case noteCodes[code] != "":
		return errors.Join(ErrMessageRejected, err)
	case code == 0:
		if isOutcomeUnknown(err) {
			return errors.Join(ErrOutcomeUnknown, err)
		}
	}
	if err != nil {
		return errors.Join(ErrUnavailable, err)
	}
	return nil
}

// isOutcomeUnknown reports whether WeChat may have carried out a request despite err, as after a timeout or a broken
// connection.
func isOutcomeUnknown(err error) bool {
	var f *failure
	return errors.As(err, &f) && f.api != "token" && (f.reason == "no answer in time" ||
		f.reason == "the connection broke" || f.reason == "the answer cannot be read" || f.cause != nil)
}
