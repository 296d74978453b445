package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/voting"
)

func (h *handlers) registerCopies(a *api.API) {
	api.HandleOn(a, h.onMotion(staff.CreateRoute("/motions/{id}/copies", "表决管理",
		"copy a vote as drafts for other estates, all or none, without its questionnaire",
		model.DraftMotions)), h.copyToEstates)
}

func (h *handlers) copyToEstates(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body struct {
		EstateIDs []string `json:"estate_ids" minItems:"1" maxItems:"200" uniqueItems:"true" doc:"the ids of the estates to copy the vote to; an estate that has an unfinished copy keeps it and gets no new one"`
	}
}) (*api.Body[api.List[voting.EstateCopy]], error) {
	return api.AnswerAll(h.Voting.CopyToEstates(ctx, api.Caller(ctx), m, in.Body.EstateIDs))
}
