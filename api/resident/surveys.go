package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
)

func (h *handlers) registerSurveys(a *api.API) {
	const tag = "问卷"
	mine := func(r api.Route) api.RouteOn[*model.Survey] {
		return api.On(r, api.ByID(h.Surveys.FindForResident))
	}
	api.Handle(a, getRoute("/surveys", tag, "list the current and past surveys addressed to the caller"), h.listSurveys)
	api.HandleOn(a, mine(getRoute("/surveys/{id}", tag,
		"a survey with its questions, and what was answered for one's homes")), h.showSurvey)
	api.HandleOn(a, mine(putRoute("/surveys/{id}/response", tag, "answer for one's home, or for oneself")),
		h.answerSurvey)
	api.HandleOn(a, mine(getRoute("/surveys/{id}/draft", tag, "what one has filled in so far")), h.resumeSurvey)
	api.HandleOn(a, mine(putRoute("/surveys/{id}/draft", tag,
		"save one's unfinished answers; an empty draft deletes them")), h.saveSurveyDraft)
}

func (h *handlers) listSurveys(ctx context.Context, in *struct {
	api.Page
	Status model.SurveyStatus `query:"status" enum:"open,scheduled,closed"`
}) (*api.Body[api.List[surveybody.SurveyBody]], error) {
	rows, total, err := h.Surveys.ListMine(ctx, api.Caller(ctx), in.Status, in.Offset(), in.PageSize)
	now := h.Surveys.Now()
	return api.ConvertPage(rows, total, err,
		func(v model.Survey) surveybody.SurveyBody { return surveybody.Survey(&v, now) })
}

type surveyForResident struct {
	surveybody.OpenedSurvey
	Responses []surveys.GivenAnswers `json:"my_responses"`
}

func (h *handlers) showSurvey(ctx context.Context, v *model.Survey,
	_ *api.IDPath) (*api.Body[surveyForResident], error) {
	whole, err := surveybody.WholeSurvey(v, h.Surveys.Now())
	if err != nil {
		return nil, err
	}
	given, err := h.Surveys.ListOwnResponses(ctx, api.Caller(ctx), v)
	if err != nil {
		return nil, err
	}
	if err := h.Doubts.AddEntries(ctx, api.Caller(ctx).ID, given); err != nil {
		return nil, err
	}
	return api.Answer(surveyForResident{OpenedSurvey: whole, Responses: given}), nil
}

func (h *handlers) answerSurvey(ctx context.Context, v *model.Survey, in *struct {
	api.IDPath
	Body struct {
		Answers    opinion.Answers `json:"answers"`
		PropertyID string          `json:"property_id,omitempty" maxLength:"64" doc:"the id of the home to answer for; may be omitted if the caller has only one home in the survey, or the survey is answered per person"`
		Ticked     []string        `json:"sensitive_consents,omitempty" maxItems:"100" doc:"the codes of the sensitive questions that the respondent agreed to answer, each with a separate tick"`
	}
}) (*api.Body[surveybody.ResponseReceipt], error) {
	receipt, err := h.Surveys.Respond(ctx, api.Caller(ctx), v, surveys.Reply{PropertyID: in.Body.PropertyID,
		Answers: in.Body.Answers, Ticked: in.Body.Ticked})
	if err != nil {
		return nil, err
	}
	return api.Answer(surveybody.Receipt(v, receipt, in.Body.Answers)), nil
}

func (h *handlers) resumeSurvey(ctx context.Context, v *model.Survey,
	_ *api.IDPath) (*api.Body[surveys.DraftAnswers], error) {
	return api.AnswerWith(h.Surveys.ReadDraftAnswers(ctx, api.Caller(ctx), v))
}

func (h *handlers) saveSurveyDraft(ctx context.Context, v *model.Survey, in *struct {
	api.IDPath
	Body struct {
		Answers    opinion.Answers `json:"answers" doc:"the answers so far; they must be valid but need not be complete"`
		PropertyID string          `json:"property_id,omitempty" maxLength:"64"`
		Ticked     []string        `json:"sensitive_consents,omitempty" maxItems:"100"`
	}
}) (*api.Body[surveys.DraftAnswers], error) {
	return api.AnswerWith(h.Surveys.SaveDraftAnswers(ctx, api.Caller(ctx), v,
		surveys.Reply{PropertyID: in.Body.PropertyID, Answers: in.Body.Answers, Ticked: in.Body.Ticked}))
}
