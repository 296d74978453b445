package messages

import (
	"strings"

	"gongdi/model/rule/roster"
)

// wallPrefix is the prefix of the kind of a message to a resident whose binding request (绑定申请) is pending. Delivery
// statistics never count such kinds, even after the resident is verified.
const wallPrefix = "wall_"

// ForApplicants returns a copy of the notification for residents whose binding request (绑定申请) is pending. The copy does
// not ask for an answer.
func (n Notification) ForApplicants() Notification {
	n.Kind = wallPrefix + n.Kind
	n.Asks = false
	n.PushText = roster.MaskNumbersIn(n.PushText)
	return n
}

// baseKind returns a message kind without the prefix for applicants. The result selects the template and push consents.
func baseKind(kind string) string { return strings.TrimPrefix(kind, wallPrefix) }
