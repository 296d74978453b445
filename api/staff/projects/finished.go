package projects

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/versions"
)

func (h *handlers) registerFinished(a *api.API) {
	api.HandleOn(a, h.onCandidate(staff.PutRoute("/estates/{id}/finished", projectTag,
		"enter an estate that was renewed earlier, as an imported row with these two days would",
		model.EditProjects)).Versioned(versions.Estate), h.recordFinished)
}

// finishedDays holds the dates of acceptance and handover of an estate that was renewed earlier (早已完工).
type finishedDays struct {
	AcceptedOn   quantity.Date `json:"accepted_on" format:"date" doc:"the date of acceptance (验收); if a project is created, this date's year becomes its batch year"`
	HandedOverOn quantity.Date `json:"handed_over_on" format:"date"`
}

func (h *handlers) recordFinished(ctx context.Context, e *model.Estate, in *struct {
	ID   string `path:"id"`
	Body finishedDays
}) (*api.Body[projectBody], error) {
	v, err := h.Projects.RecordFinished(ctx, api.Caller(ctx), e.ID, in.Body.AcceptedOn, in.Body.HandedOverOn)
	return h.answerWithProject(ctx, v, err)
}
