package registry

import (
	"gongdi/service/support/messages"
)

// What residents are told about bindings.
const (
	MessageRequested = "binding_requested" // somebody else asks for one's home
	MessageGuessed   = "binding_guessed"   // somebody keeps guessing at one's home
	MessageVerified  = "binding_verified"
	MessageEnded     = "representation_ended"
	MessageRejected  = "binding_rejected"
	messageReopened  = "binding_reopened" // the owners changed
	MessageGone      = "binding_gone"     // the home is no longer on a list

	messageUnbound       = "binding_ended" // by the office
	MessageOwnersChanged = "home_changed"  // to the owners who stay
)

// pushTexts are what the phone shows of them: no home, no reason.
var pushTexts = map[string]string{
	MessageRequested: "有人来认领您家，请看一看",
	MessageGuessed:   "有人多次试着认领您家，请看一看",
	MessageVerified:  "您的房子核实好了",
	MessageRejected:  "您的房子没有核实通过，请改一改",
	messageReopened:  "您的房子要重新核实",
	MessageGone:      "名册要重做，请过几天再找您家",

	messageUnbound:       "这个微信不能替您家办事了",
	MessageOwnersChanged: "您家的登记有变动，请看一看",
}

// NewNotification returns a message about a binding.
func NewNotification(kind, bindingID, text string) messages.Notification {
	return messages.Notification{Kind: kind, AboutType: "binding", AboutID: bindingID, Text: text,
		PushText: pushTexts[kind]}
}
