package registry

import "gongdi/service/support/messages"

// The kinds of message that residents get about the links between accounts and homes (绑定).
const (
	MessageRequested = "binding_requested" // somebody else has applied to bind to the recipient's home
	MessageGuessed   = "binding_guessed"   // somebody has repeatedly failed verification at the recipient's home
	MessageVerified  = "binding_verified"
	MessageEnded     = "representation_ended"
	MessageRejected  = "binding_rejected"
	messageReopened  = "binding_reopened" // the binding must be verified again because the owners changed
	messageGone      = "binding_gone"     // the home is no longer on the owners' list

	messageUnbound       = "binding_ended" // staff ended the binding
	MessageOwnersChanged = "home_changed"  // tells owners of a sale, a death or another's ended binding
)

// pushTexts holds the WeChat push texts of messages about linking an account to a home (绑定), by kind of message. The
// texts name neither the home nor the reason for a decision.
var pushTexts = map[string]string{
	MessageRequested: "有人来认领您家，请看一看",
	MessageGuessed:   "有人多次试着认领您家，请看一看",
	MessageVerified:  "您的房子核实好了",
	MessageRejected:  "您的房子没有核实通过，请改一改",
	messageReopened:  "您的房子要重新核实",
	messageGone:      "名册要重做，请过几天再找您家",

	messageUnbound:       "这个微信不能替您家办事了",
	MessageOwnersChanged: "您家的登记有变动，请看一看",
}

// NewNotification returns a message about a binding.
func NewNotification(kind, bindingID, text string) messages.Notification {
	return messages.Notification{Kind: kind, AboutType: "binding", AboutID: bindingID, Text: text,
		PushText: pushTexts[kind]}
}
