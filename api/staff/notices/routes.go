// Package notices serves the office's routes for notices, objections, meetings and messages.
package notices

import (
	"gongdi/api"
	"gongdi/api/staff"
)

type handlers struct{ staff.Handlers }

// Register declares the routes of this package.
func Register(a *api.API, s *api.Services) {
	h := &handlers{Handlers: staff.Handlers{Services: s}}
	h.registerCalendar(a)
	h.registerNotices(a)
	h.registerAttachments(a)
	h.registerAudience(a)
	h.registerMeetings(a)
	h.registerMessages(a)
	h.registerContentChecks(a)
	h.registerDoorCodes(a)
}
