package accounts

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/privacy"
)

func (h *handlers) dataRequests(a *api.API) {
	const tag = "信息更正"
	api.Handle(a, staff.GetRoute("/data-requests", tag, "list residents' requests to correct their homes' data",
		model.EditRegistry), h.listRequests)
	api.Handle(a, h.onRequest(staff.PostRoute("/data-requests/{id}/answer", tag,
		"answer a correction request: corrected, or refused with a reason", model.EditRegistry)), h.answerRequest)
	api.Handle(a, h.onRequest(staff.GetRoute("/data-requests/{id}/files/{file_id}", tag,
		"a file attached to a correction request", model.EditRegistry)), h.requestPaper)
}

func (h *handlers) onRequest(r api.Route) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return h.Privacy.CheckRequestVisible(ctx, caller, param("id"))
	}
	return r
}

func (h *handlers) listRequests(ctx context.Context, in *struct {
	api.Page
	Status model.DataRequestStatus `query:"status" enum:"@request_status"`
}) (*api.Body[api.List[privacy.CorrectionRequest]], error) {
	return api.AnswerPage(h.Privacy.Requests(ctx, api.Caller(ctx), in.Status, in.Offset(), in.PageSize))
}

func (h *handlers) answerRequest(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body struct {
		Outcome model.DataRequestStatus `json:"outcome" enum:"done,refused"`
		Answer  string                  `json:"answer" minLength:"1" maxLength:"200"`
	}
}) (*api.Nothing, error) {
	return nil, h.Privacy.AnswerRequest(ctx, api.Caller(ctx), in.ID, in.Body.Outcome,
		in.Body.Answer)
}

func (h *handlers) requestPaper(ctx context.Context, in *api.FilePath) (*api.File, error) {
	return in.Show(ctx, h.Files, h.Privacy.PapersOf(in.ID), in.FileID)
}
