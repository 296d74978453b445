package messages

import (
	"net/url"

	"gongdi/model"
)

// addSubject appends a message's kind, and the ID of the object that it is about, to the URL of the inbox page, so that
// the mini-program can forward to that object's own page. Other pages are left unchanged.
func addSubject(page string, m *model.InboxMessage) string {
	if page != pageOfInbox {
		return page
	}
	return page + "?" + url.Values{"about": {m.AboutID}, "kind": {m.Kind}}.Encode()
}
