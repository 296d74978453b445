// Package texting decides what a vote's SMS says and who gets it; service/support/sms sends it. An SMS is a reminder
// and never service (送达). Begin with Preview.
package texting

import (
	"encoding/json"

	"gongdi/service/support/sms"
	"gongdi/service/voting/motion"
)

// Service holds the SMS settings, and previews, confirms and reports a vote's runs.
type Service struct {
	*motion.Base
	sender *sms.Service
}

// New returns the service, and connects the sender to its settings and its check.
func New(base *motion.Base, sender *sms.Service) *Service {
	s := &Service{Base: base, sender: sender}
	sender.ReadConfig, sender.Check = s.readConfig, s.checkBeforeSending
	base.TextOwners = s.queueForBallot
	return s
}

// Kind is the occasion of an SMS. Each has a template.
type Kind string

// The kinds.
const (
	Notice   Kind = "notice"
	Reminder Kind = "reminder"
	Entered  Kind = "entered" // automatic; see entered.go
)

// KindWords names the kinds.
var KindWords = map[Kind]string{Notice: "表决通知", Reminder: "投票提醒", Entered: "录入告知"}

// digestOf is a keyed hash, so that it reveals neither numbers nor secrets.
func (s *Service) digestOf(values ...any) (string, error) {
	content, err := json.Marshal(values)
	return s.Vault.Index("sms.digest", string(content)), err
}
