package standin

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"time"
)

const messagesKept = 10_000

// Text is one field value of a subscribe message, in WeChat's JSON format.
type Text struct {
	Value string `json:"value"`
}

// Message is a subscribe message (订阅消息) that the stand-in delivered or rejected.
type Message struct {
	ID       int64           `json:"msgid"`
	To       string          `json:"touser"`
	Template string          `json:"template_id"`
	Page     string          `json:"page"`
	Data     map[string]Text `json:"data"`
	State    string          `json:"miniprogram_state"`
	Lang     string          `json:"lang"`
	At       time.Time       `json:"at"`
	Errcode  int             `json:"errcode"` // zero if the message was delivered
}

// answerSend implements WeChat's subscribe/send endpoint.
func (p *Platform) answerSend(_ *http.Request, body []byte) (any, *refusal) {
	var ask struct {
		Message
		Data json.RawMessage `json:"data"`
	}
	if decodeJSON(body, &ask) != nil {
		return nil, newRefusal(47001)
	}
	m := ask.Message
	switch {
	case !openIDShaped(m.To):
		return nil, newRefusal(40003)
	case m.Template == "":
		return nil, newRefusal(40037)
	case decodeJSON(ask.Data, &m.Data) != nil:
		return nil, newRefusal(47001)
	}
	no := checkData(m.Data)
	if no == nil {
		no = checkKeywords(m.Template, m.Data)
	}
	if no == nil && moderateText(fmt.Sprint(m.Data)) == unlawful {
		no = newRefusal(45168)
	}
	u := p.findUser(m.To)
	if no == nil && !u.takeGrant(m.Template) {
		no = newRefusal(43101)
	}
	m.At = p.cfg.Now()
	if no != nil {
		m.Errcode = no.Code
		p.saveMessage(m)
		return nil, no
	}
	p.sent++
	m.ID = p.sent
	p.saveMessage(m)
	if u.heard && p.pushTo != "" {
		event := p.subscribeEvent(m.To, "subscribe_msg_sent_event", map[string]any{
			"TemplateId": m.Template, "MsgID": strconv.FormatInt(m.ID, 10), "ErrorCode": "0", "ErrorStatus": "success",
		})
		p.runLater(0, func(ctx context.Context) { _ = p.Push(ctx, event) }) // a failed push is ignored
	}
	return struct {
		Code int    `json:"errcode"`
		Text string `json:"errmsg"`
		ID   int64  `json:"msgid"`
	}{0, "ok", m.ID}, nil
}

// saveMessage records a delivered or rejected message. The caller must hold the lock.
func (p *Platform) saveMessage(m Message) {
	p.messages = append(p.messages, m)
	if len(p.messages) > messagesKept {
		p.messages = p.messages[1:]
	}
}

// takeGrant reports whether the user has permitted another message of the template, and uses that permission up unless
// the template is long-term.
func (u *user) takeGrant(template string) bool {
	if u.grants[template] <= 0 {
		return false
	}
	if t, _ := findTemplate(template); t.kind != longTerm {
		u.grants[template]--
	}
	return true
}
