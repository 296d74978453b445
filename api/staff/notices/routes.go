// Package notices serves the office's routes for notices, objections, meetings and messages.
package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/model"
)

type handlers struct{ Services }

// Register declares the routes of this package.
func Register(a *api.API, s Services) {
	h := &handlers{Services: s}
	h.registerCalendar(a)
	h.registerNotices(a)
	h.registerAttachments(a)
	h.registerAudience(a)
	h.registerMeetings(a)
	h.registerMessages(a)
	h.registerContentChecks(a)
	h.registerDoorCodes(a)
}

// onNotice puts a route under a notice of the caller's area; to read, also
// under one of the street that reaches it.
func (h *handlers) onNotice(r api.Route) api.RouteOn[*model.Notice] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Notice, error) {
		if r.Right == model.ReadNotices {
			return h.Notices.FindReadable(ctx, caller, param("id"))
		}
		return h.Notices.FindForStaff(ctx, caller, param("id"))
	})
}

// answerWithNotice answers with a notice or passes its error on.
func (h *handlers) answerWithNotice(n *model.Notice, err error) (*api.Body[noticebody.NoticeBody], error) {
	if err != nil {
		return nil, err
	}
	return noticebody.AnswerWithNotice(n, h.Notices.Now())
}
