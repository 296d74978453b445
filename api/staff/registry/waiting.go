package registry

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/waiting"
)

func (h *handlers) registerWaitingAnswers(a *api.API, tag string) {
	api.Handle(a, staff.GetRoute("/waiting-answers", tag,
		"answers of unverified residents, with names and numbers and without choices; logged", model.DecideBindings),
		h.listWaitingAnswers)
	api.Handle(a, staff.PostRoute("/waiting-answers/decide", tag,
		"accept or refuse up to 500 waiting answers; it verifies nobody", model.DecideBindings), h.decideWaitingAnswers)
}

func (h *handlers) listWaitingAnswers(ctx context.Context, in *struct {
	api.Page
	waiting.Filter
}) (*api.Body[api.List[waiting.Row]], error) {
	return api.AnswerPage(h.Waiting.List(ctx, api.Caller(ctx), in.Filter, toPage(in.Page)))
}

func (h *handlers) decideWaitingAnswers(ctx context.Context,
	in *struct{ Body waiting.Decisions }) (*api.Body[api.List[waiting.DecisionResult]], error) {
	return api.AnswerAll(h.Waiting.Decide(ctx, api.Caller(ctx), in.Body))
}
