package registry

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/registry/rollquestion"
)

func (h *handlers) registerRollAnswers(a *api.API) {
	const tag = "房屋档案"
	api.Handle(a, staff.OnEstate(h.Registry, staff.GetRoute("/estates/{id}/roll-answers", tag,
		"an estate's open questions of the roll, and the answers that hold", model.EditRegistry)), h.showRollAnswers)
	api.Handle(a, staff.OnEstate(h.Registry, staff.PostRoute("/estates/{id}/roll-answers", tag,
		"answer questions of the roll, or change answers; published votes keep their rolls", model.EditRegistry)),
		h.storeRollAnswers)
}

type rollAnswersRequest struct {
	Answers []rollquestion.RollAnswer `json:"answers" minItems:"1" maxItems:"5000"`
}

func (h *handlers) showRollAnswers(ctx context.Context,
	in *api.IDPath) (*api.Body[rollquestion.RollQuestions], error) {
	overview, err := h.Questions.ReadQuestions(ctx, in.ID)
	return api.Answer(overview), err
}

func (h *handlers) storeRollAnswers(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body rollAnswersRequest
}) (*api.Body[rollquestion.RollQuestions], error) {
	if err := h.Questions.StoreAnswers(ctx, api.Caller(ctx), in.ID, in.Body.Answers); err != nil {
		return nil, err
	}
	return h.showRollAnswers(ctx, &api.IDPath{ID: in.ID})
}
