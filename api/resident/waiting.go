package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/service/waiting"
)

func (h *handlers) registerWaitingAnswers(a *api.API, tag string) {
	const path = "/me/bindings/{id}/answer"
	show := getRoute(path, tag, "a poll or survey for a resident who is not yet verified, with her waiting answer")
	show.Check = h.isMine
	api.Handle(a, show, h.showWaitingAnswer)
	put := putRoute(path, tag, "answer a poll or named survey before one is verified")
	put.Check = h.isMine
	api.Handle(a, put, h.putWaitingAnswer)
}

type waitingFormBody struct {
	waiting.OwnAnswer
	Motion *motionBody              `json:"motion,omitempty" doc:"the poll, with roll and my_ballots left empty"`
	Survey *surveybody.OpenedSurvey `json:"survey,omitempty"`
	Given  *waiting.Content         `json:"given,omitempty" doc:"the content of the caller's answer, while state is waiting"`
}

func (h *handlers) showWaitingAnswer(ctx context.Context, in *struct {
	ID string `path:"id"`
	waiting.Subject
}) (*api.Body[waitingFormBody], error) {
	form, err := h.Waiting.ReadForm(ctx, api.Caller(ctx).ID, in.ID, in.Subject)
	if err != nil {
		return nil, err
	}
	body := waitingFormBody{OwnAnswer: form.Own, Given: form.Given}
	if form.Survey != nil {
		whole, err := surveybody.WholeSurvey(form.Survey, h.Surveys.Now())
		body.Survey = &whole
		return api.Answer(body), err
	}
	body.Motion = new(h.newMotionBody(api.Caller(ctx), form.Motion, nil))
	body.Motion.Roll = rollBody{}
	if err := h.addOutcome(ctx, body.Motion); err != nil {
		return nil, err
	}
	if err := h.addQuestionnaire(ctx, form.Motion.ID, body.Motion); err != nil {
		return nil, err
	}
	return api.Answer(body), nil
}

func (h *handlers) putWaitingAnswer(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body struct {
		waiting.Subject
		waiting.Content
	}
}) (*api.Body[waiting.OwnAnswer], error) {
	own, err := h.Waiting.Answer(ctx, api.Caller(ctx), in.ID, in.Body.Subject, in.Body.Content)
	return api.Answer(own), err
}
