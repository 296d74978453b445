package wechat

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"
)

// Subscription is the part of a WeChat event that concerns one template of subscribe messages (订阅消息).
type Subscription struct {
	TemplateID string
	Status     string // the user's choice: accept, reject or ban
	MsgID      string // the message's id, in an event about a sent message
	ErrorCode  int64  // zero if the message was delivered
}

// textOrNumber is a JSON string that WeChat sometimes sends as a number.
type textOrNumber string

// UnmarshalJSON takes a text or a number.
func (w *textOrNumber) UnmarshalJSON(b []byte) error {
	var text string
	if err := json.Unmarshal(b, &text); err == nil {
		*w = textOrNumber(text)
		return nil
	}
	var number json.Number
	err := json.Unmarshal(b, &number)
	*w = textOrNumber(number)
	return err
}

func (w textOrNumber) toNumber() int64 {
	n, err := strconv.ParseInt(string(w), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// readSubscriptions parses the List of a subscribe message event, which WeChat sometimes sends as a single object.
func readSubscriptions(message []byte) ([]Subscription, error) {
	var m struct{ List json.RawMessage }
	if err := json.Unmarshal(message, &m); err != nil {
		return nil, ErrPushMalformed
	}
	list := bytes.TrimSpace(m.List)
	if len(list) > 0 && list[0] == '{' {
		list = []byte("[" + string(list) + "]")
	}
	var rows []struct {
		TemplateID textOrNumber `json:"TemplateId"`
		Status     textOrNumber `json:"SubscribeStatusString"`
		MsgID      textOrNumber `json:"MsgID"`
		ErrorCode  textOrNumber `json:"ErrorCode"`
	}
	if len(list) > 0 && json.Unmarshal(list, &rows) != nil {
		return nil, ErrPushMalformed
	}
	out := make([]Subscription, 0, len(rows))
	for _, r := range rows {
		out = append(out, Subscription{string(r.TemplateID), string(r.Status), string(r.MsgID), r.ErrorCode.toNumber()})
	}
	return out, nil
}

func aboutSubscriptions(event string) bool { return strings.HasPrefix(event, "subscribe_msg_") }
