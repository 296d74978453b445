// Package notices serves the staff routes for notices, objections, meetings and messages, and also those for the
// holiday calendar, content moderation and QR codes.
package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/body/noticebody"
	"gongdi/model"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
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

// onNotice extends the route with a loader for the notice in the path, which must be in the caller's area. A route with
// the right ReadNotices also accepts a street's notice that reaches that area, unless it is a draft.
func (h *handlers) onNotice(r api.Route) api.RouteOn[*model.Notice] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Notice, error) {
		if r.Right == model.ReadNotices {
			return h.Notices.FindReadable(ctx, caller, param("id"))
		}
		return h.Notices.FindForStaff(ctx, caller, param("id"))
	})
}

type noticeAnswer = api.Body[noticebody.NoticeBody]

// answerWithNotice returns a function that converts a notice to a response, or returns err if it is not nil.
func (h *handlers) answerWithNotice(ctx context.Context) func(*model.Notice, error) (*noticeAnswer, error) {
	return func(n *model.Notice, err error) (*noticeAnswer, error) {
		if err != nil {
			return nil, err
		}
		body := noticebody.Notice(n, h.Notices.Now())
		body.Warnings, err = noticebody.NoticeWarnings(ctx, h.Notices, n)
		return api.Answer(body), err
	}
}
