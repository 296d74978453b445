package surveys

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
)

// largestQuestionnaire is the size limit, in bytes, of an uploaded questionnaire workbook.
const largestQuestionnaire = 2 << 20

func (h *handlers) registerQuestionnaires(a *api.API) {
	api.Handle(a, staff.GetRoute("/survey-templates/questionnaire.xlsx", staff.SurveysTag,
		"a questionnaire template, as a workbook to edit", model.ReadSurveys), h.templateBook)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/questionnaire.xlsx", staff.SurveysTag,
		"a survey's questions, as a workbook to edit", model.ReadSurveys)), h.questionnaireBook)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/questionnaire.pdf", staff.SurveysTag,
		"the blank questionnaire, to hand out", model.ReadSurveys)), h.printBlank)
	read := staff.PostRoute("/questionnaires", staff.SurveysTag, "read the questions of a workbook, and store nothing",
		model.WriteSurveys)
	read.MaxBody = largestQuestionnaire
	api.Handle(a, read, h.readQuestionnaire)
}

func (h *handlers) workbookOf(ctx context.Context, questions []opinion.Question) (*api.File, error) {
	from, err := h.Identity.Maker(ctx, api.Caller(ctx))
	if err != nil {
		return nil, err
	}
	return api.NewDownload(staff.WorkbookType, "questionnaire.xlsx",
		func(w io.Writer) error { return surveys.WriteQuestionnaire(w, questions, from) })
}

func (h *handlers) templateBook(ctx context.Context, in *struct {
	Code string `query:"code" required:"true" maxLength:"32" doc:"the code of the questionnaire template"`
}) (*api.File, error) {
	t, err := surveys.TemplateOf(in.Code)
	if err != nil {
		return nil, err
	}
	return h.workbookOf(ctx, t.Questions)
}

func (h *handlers) questionnaireBook(ctx context.Context, survey *model.Survey, _ *api.IDPath) (*api.File, error) {
	questions, err := surveys.Questions(survey)
	if err != nil {
		return nil, err
	}
	return h.workbookOf(ctx, questions)
}

func (h *handlers) printBlank(ctx context.Context, survey *model.Survey, _ *api.IDPath) (*api.File, error) {
	return api.NewDownload("application/pdf", "questionnaire.pdf",
		func(w io.Writer) error { return h.Surveys.PrintBlank(ctx, api.Caller(ctx), survey, w) })
}

type questionsBody struct {
	Questions []opinion.Question     `json:"questions"`
	Warnings  []surveys.SheetWarning `json:"warnings" doc:"warnings about workbook content that was not imported as written"`
}

func (h *handlers) readQuestionnaire(ctx context.Context, in *struct{ api.Upload }) (*api.Body[questionsBody], error) {
	content, size, _, err := in.Content()
	if err != nil {
		return nil, err
	}
	questions, warnings, err := surveys.ReadQuestionnaire(ctx, content, size)
	if err != nil {
		return nil, err
	}
	return api.Answer(questionsBody{surveybody.QuestionsOf(questions), warnings}), nil
}
