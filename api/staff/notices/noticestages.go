package notices

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/notices"
	"gongdi/service/support/versions"
)

func (h *handlers) noticeStages(a *api.API) {
	api.Handle(a, h.onNotice(staff.PostRoute("/notices/{id}/review", staff.NoticesTag,
		"review another person's draft, or a material edit, which then becomes a version", model.WriteNotices)).
		Versioned(versions.Notice), h.reviewNotice)
	api.Handle(a, h.onNotice(staff.PostRoute("/notices/{id}/publish", staff.NoticesTag,
		"publish a notice, now or at a given time", model.WriteNotices)).Versioned(versions.Notice), h.publishNotice)
	api.Handle(a, h.onNotice(staff.PostRoute("/notices/{id}/revise", staff.NoticesTag,
		"revise a published notice; its publicity period restarts, and some kinds need a review first",
		model.WriteNotices)).Versioned(versions.Notice), h.reviseNotice)
	api.Handle(a, h.onNotice(staff.PostRoute("/notices/{id}/withdraw", staff.NoticesTag,
		"withdraw a notice, with a reason", model.WriteNotices)), h.withdrawNotice)
}

func (h *handlers) reviewNotice(ctx context.Context, in *api.IDPath) (*api.Body[noticebody.NoticeBody], error) {
	return h.answerWithNotice(ctx)(h.Notices.Review(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) publishNotice(ctx context.Context, in *struct {
	api.IDPath
	Body *struct {
		At *time.Time `json:"publish_at,omitempty"`
	}
}) (*api.Body[noticebody.NoticeBody], error) {
	var at *time.Time
	if in.Body != nil {
		at = in.Body.At
	}
	return h.answerWithNotice(ctx)(h.Notices.Publish(ctx, api.Caller(ctx), in.ID, at))
}

func (h *handlers) reviseNotice(ctx context.Context, in *struct {
	api.IDPath
	Body notices.Revision
}) (*api.Body[noticebody.NoticeBody], error) {
	return h.answerWithNotice(ctx)(h.Notices.Revise(ctx, api.Caller(ctx), in.ID, in.Body))
}

func (h *handlers) withdrawNotice(ctx context.Context, in *staff.ReasonBody) (*api.Body[noticebody.NoticeBody], error) {
	return h.answerWithNotice(ctx)(h.Notices.Withdraw(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}
