package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/notices"
)

func (h *handlers) registerObjections(a *api.API) {
	api.Handle(a, staff.GetRoute("/objections", staff.NoticesTag,
		"list the open objections of one's area, the most urgent first", model.WriteNotices), h.openObjections)
	api.Handle(a, h.onNotice(staff.GetRoute("/notices/{id}/objections", staff.NoticesTag, "objections with their steps",
		model.WriteNotices)), h.listObjections)
	api.Handle(a, h.onNotice(staff.CreateRoute("/notices/{id}/objections", staff.NoticesTag, "enter an objection on paper",
		model.WriteNotices)), h.enterObjection)
	api.HandleOn(a, h.onObjection(staff.PostRoute("/notices/{id}/objections/{objection_id}/steps", staff.NoticesTag,
		"record the next step in handling an objection", model.WriteNotices)), h.moveObjection)
	api.HandleOn(a, h.onObjection(staff.PostRoute("/notices/{id}/objections/{objection_id}/reveal", staff.NoticesTag,
		"reveal the number on an objection on paper; logged with the purpose", model.RevealPerson)), h.revealObjector)
}

// onObjection is onNotice for a route whose path also names one of the notice's objections.
func (h *handlers) onObjection(r api.Route) api.RouteOn[*model.Notice] {
	route := h.onNotice(r)
	route.Check = func(ctx context.Context, _ model.Caller, param api.Params) error {
		return h.Notices.CheckObjectionExists(ctx, param("id"), "", param("objection_id"))
	}
	return route
}

func (h *handlers) openObjections(ctx context.Context,
	in *struct{ api.Page }) (*api.Body[api.List[notices.OpenObjection]], error) {
	return api.AnswerPage(h.Notices.OpenObjections(ctx, api.Caller(ctx), in.Offset(), in.PageSize))
}

func (h *handlers) listObjections(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[noticebody.ObjectionBody]], error) {
	rows, err := h.Notices.ObjectionsTo(ctx, in.ID, "")
	return api.ConvertAll(rows, err, noticebody.Objection)
}

func (h *handlers) enterObjection(ctx context.Context, in *struct {
	api.IDPath
	Body notices.PaperObjection
}) (*api.Body[noticebody.ObjectionBody], error) {
	o, err := h.Notices.EnterObjection(ctx, api.Caller(ctx), in.ID, in.Body)
	return api.Convert(o, err, noticebody.Objection)
}

func (h *handlers) revealObjector(ctx context.Context, notice *model.Notice, in *struct {
	api.IDPath
	ObjectionID string `path:"objection_id"`
	Body        struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[notices.RevealedObjector], error) {
	objector, err := h.Notices.RevealObjector(ctx, api.Caller(ctx), notice, in.ObjectionID, in.Body.Reason)
	return api.Answer(objector), err
}

func (h *handlers) moveObjection(ctx context.Context, notice *model.Notice, in *struct {
	api.IDPath
	ObjectionID string `path:"objection_id"`
	Body        struct {
		Status model.ObjectionStatus `json:"status" enum:"accepted,negotiating,mediating,settled,unsettled,withdrawn"`
		Words  string                `json:"words" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[api.List[noticebody.ObjectionBody]], error) {
	err := h.Notices.MoveObjection(ctx, api.Caller(ctx), notice, in.ObjectionID,
		in.Body.Status, in.Body.Words)
	if err != nil {
		return nil, err
	}
	return h.listObjections(ctx, &in.IDPath)
}
