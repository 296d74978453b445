package messages

import (
	"net/url"

	"gongdi/model"
)

// addSubject adds a resident's message's kind and subject to the inbox page's address, so that the inbox can forward to
// the subject's own page. A mini-program that ignores the parameters shows its inbox. Any other page is returned
// unchanged.
func addSubject(page string, m *model.InboxMessage) string {
	if page != pageOfInbox || m.StaffID != "" {
		return page
	}
	return page + "?" + url.Values{"about": {m.AboutID}, "kind": {m.Kind}}.Encode()
}
