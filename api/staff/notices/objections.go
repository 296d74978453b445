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
	step := h.onNotice(staff.PostRoute("/notices/{id}/objections/{objection_id}/steps", staff.NoticesTag,
		"record the next step in handling an objection", model.WriteNotices))
	step.Check = func(ctx context.Context, _ model.Caller, param api.Params) error {
		return h.Notices.CheckObjectionExists(ctx, param("id"), "", param("objection_id"))
	}
	api.HandleOn(a, step, h.moveObjection)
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
	b := in.Body
	o, err := h.Notices.EnterObjection(ctx, api.Caller(ctx), in.ID, b)
	if err != nil {
		return nil, err
	}
	return api.Answer(noticebody.Objection(notices.ObjectionView{Objection: *o, From: b.Name, Said: b.Words,
		Papers: b.Papers})), nil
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
