// Package texting decides the text and the recipients of a vote's SMS; service/support/sms sends them. An SMS is only a
// reminder, and never counts as delivery of the ballot (送达). Start with Preview.
package texting

import (
	"encoding/json"

	"gongdi/service/support/sms"
	"gongdi/service/voting/motion"
)

// Service manages the SMS settings, and previews, confirms and reports on a vote's SMS batches (群发).
type Service struct {
	*motion.Base
	sender *sms.Service
}

// New returns a Service that queues its SMS with sender.
func New(base *motion.Base, sender *sms.Service) *Service {
	return &Service{Base: base, sender: sender}
}

// Kind is the purpose of an SMS. Each kind has its own template.
type Kind string

// The kinds of SMS: the voting notice (表决通知), the reminder (投票提醒) and the notice of an entered paper (录入告知).
const (
	Notice   Kind = "notice"
	Reminder Kind = "reminder"
	Entered  Kind = "entered" // Sent automatically; see entered.go.
)

// KindWords maps each kind of SMS to its Chinese label.
var KindWords = map[Kind]string{Notice: "表决通知", Reminder: "投票提醒", Entered: "录入告知"}

// digestOf returns a keyed hash of the values, which reveals neither phone numbers nor secrets.
func (s *Service) digestOf(values ...any) (string, error) {
	content, err := json.Marshal(values)
	return s.Vault.Index("sms.digest", string(content)), err
}
