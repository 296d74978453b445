package messages

import (
	"net/url"

	"gongdi/model"
)

// addSubject names a resident's message in the address of the inbox, which then leads on to the message's own page.
// A mini-program that ignores the parameters shows its inbox. Any other page is returned as it is.
func addSubject(page string, m *model.InboxMessage) string {
	if page != pageOfInbox || m.StaffID != "" {
		return page
	}
	return page + "?" + url.Values{"about": {m.AboutID}, "kind": {m.Kind}}.Encode()
}
