package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
)

type evidenceRequestBody struct {
	ID         string               `json:"id"`
	Home       string               `json:"home"`
	Reason     string               `json:"reason"`
	At         time.Time            `json:"at"`
	Status     model.EvidenceStatus `json:"status" enum:"open,granted,refused"`
	Answer     string               `json:"answer"`
	AnsweredBy *api.StaffName       `json:"answered_by,omitempty"`
}

func (h *handlers) registerEvidenceRequests(a *api.API, tag string) {
	const path = "/motions/{id}/evidence-requests"
	list := staff.GetRoute(path, tag, "owners' requests for the evidence, the open ones first", model.AnswerEvidence)
	api.Handle(a, h.onMotion(list), h.listEvidenceRequests)
	api.HandleOn(a, h.onMotion(staff.PostRoute(path+"/{request_id}/answer", tag,
		"grant or refuse a request for the evidence; logged", model.AnswerEvidence)), h.answerEvidenceRequest)
}

func (h *handlers) listEvidenceRequests(ctx context.Context, in *struct {
	api.IDPath
	api.Page
}) (*api.Body[api.List[evidenceRequestBody]], error) {
	rows, total, err := h.Voting.Authority.ListEvidenceRequests(ctx, in.ID, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, func(r model.EvidenceRequest) evidenceRequestBody {
		return evidenceRequestBody{ID: r.ID, Home: r.Home, Reason: r.Reason, At: r.At, Status: r.Status,
			Answer: r.Answer, AnsweredBy: api.StaffOf(r.AnsweredBy)}
	})
}

func (h *handlers) answerEvidenceRequest(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	RequestID string `path:"request_id"`
	Body      struct {
		Status model.EvidenceStatus `json:"status" enum:"granted,refused"`
		Answer string               `json:"answer,omitempty" maxLength:"500" doc:"the reply to the owner; required if status is refused"`
	}
}) (*api.Nothing, error) {
	return nil, h.Voting.Authority.AnswerEvidenceRequest(ctx, api.Caller(ctx), m, in.RequestID, in.Body.Status,
		in.Body.Answer)
}
