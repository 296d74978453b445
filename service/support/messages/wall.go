package messages

import (
	"strings"

	"gongdi/model/rule/roster"
)

// applicantPrefix is prepended to the kind of a message that ForApplicants copies for residents whose request to link
// their account to a home (绑定申请) is still pending. The delivery statistics of a vote or notice leave such messages out,
// even after the resident is verified.
const applicantPrefix = "wall_"

// ForApplicants returns a copy of the notification for residents whose request to link their account to a home (绑定申请)
// is pending. The copy is for information only: its Asks flag is cleared.
func (n Notification) ForApplicants() Notification {
	n.Kind = applicantPrefix + n.Kind
	n.Asks = false
	n.PushText = roster.MaskNumbersIn(n.PushText)
	return n
}

// BaseKind returns a message kind without the prefix that marks a message to an unverified resident. The result selects
// the template and push consents.
func BaseKind(kind string) string { return strings.TrimPrefix(kind, applicantPrefix) }
