package registry

import "gongdi/service/messages"

// What residents are told about bindings.
const (
	messageRequested = "binding_requested" // somebody else asks for one's home
	messageGuessed   = "binding_guessed"   // somebody keeps guessing at one's home
	messageVerified  = "binding_verified"
	messageEnded     = "representation_ended"
	messageRejected  = "binding_rejected"
	messageReopened  = "binding_reopened" // the owners changed
	messageGone      = "binding_gone"     // the home is no longer on a list
)

// pushTexts are what the phone shows of them: no home, no reason.
var pushTexts = map[string]string{
	messageRequested: "有人申请绑定您的房子，是您家里人吗？",
	messageGuessed:   "有人多次试着绑定您的房子，请看一看",
	messageVerified:  "您的房子核实好了",
	messageRejected:  "您的房子没有核实通过，请改一改",
	messageReopened:  "您的房子要重新核实",
	messageGone:      "名册要重做，请过几天再绑定",
}

func newNotification(kind, bindingID, text string) messages.Notification {
	return messages.Notification{Kind: kind, AboutType: "binding", AboutID: bindingID, Text: text,
		Asks: kind == messageRequested, PushText: pushTexts[kind]}
}
