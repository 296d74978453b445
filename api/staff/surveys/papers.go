package surveys

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
)

func (h *handlers) registerPapers(a *api.API) {
	api.HandleOn(a, h.onSurvey(staff.CreateRoute("/surveys/{id}/papers", staff.SurveysTag,
		"enter a paper of an anonymous survey, without a door", model.EnterSurveys)), h.addPaper)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/papers", staff.SurveysTag,
		"list the papers of an anonymous survey that the caller may take back, without their answers",
		model.EnterSurveys)), h.listPapers)
	api.HandleOn(a, h.onSurvey(staff.DeleteRoute("/surveys/{id}/papers/{paper_id}", staff.SurveysTag,
		"take back a paper of an anonymous survey, until it has its result", model.EnterSurveys)), h.deletePaper)
}

type addedSurveyPaper struct {
	ID string `json:"id"`
}

func (h *handlers) addPaper(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	Body struct {
		Answers opinion.Answers `json:"answers"`
		Ticked  []string        `json:"sensitive_consents,omitempty" maxItems:"100" doc:"the codes of the sensitive questions whose consent is ticked on the paper"`
	}
}) (*api.Body[addedSurveyPaper], error) {
	form := surveys.FilledForm{Answers: in.Body.Answers, Ticked: in.Body.Ticked}
	id, err := h.Surveys.AddPaper(ctx, api.Caller(ctx), survey, form)
	return api.Answer(addedSurveyPaper{ID: id}), err
}

type listedSurveyPaper struct {
	ID        string    `json:"id"`
	EnteredAt time.Time `json:"entered_at"`
	Own       bool      `json:"own" doc:"true if the caller entered the paper"`
}

func (h *handlers) listPapers(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	api.Page
}) (*api.Body[api.List[listedSurveyPaper]], error) {
	caller := api.Caller(ctx)
	rows, total, err := h.Surveys.ListPapers(ctx, caller, survey, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, func(p model.SurveyPaper) listedSurveyPaper {
		return listedSurveyPaper{ID: p.ID, EnteredAt: p.EnteredAt, Own: p.EnteredBy == caller.ID}
	})
}

func (h *handlers) deletePaper(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	PaperID string `path:"paper_id"`
}) (*api.Nothing, error) {
	return nil, h.Surveys.DeletePaper(ctx, api.Caller(ctx), survey, in.PaperID)
}
