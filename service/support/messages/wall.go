package messages

import (
	"strings"

	"gongdi/model/rule/roster"
)

// wallPrefix begins the kind of an applicant's message. No figure of who was reached counts such a kind, also after
// she is verified.
const wallPrefix = "wall_"

// ForApplicants returns the notification as it goes to residents whose request is pending. It asks for nothing.
func (n Notification) ForApplicants() Notification {
	n.Kind = wallPrefix + n.Kind
	n.Asks = false
	n.PushText = roster.MaskNumbersIn(n.PushText)
	return n
}

// baseKind returns the kind whose template and consents a message uses.
func baseKind(kind string) string { return strings.TrimPrefix(kind, wallPrefix) }
