package surveys

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/surveys"
)

func (h *handlers) registerSurveyOutputs(a *api.API) {
	api.Handle(a, staff.GetRoute("/survey-templates", staff.SurveysTag, "list the questionnaire templates",
		model.ReadSurveys), h.surveyTemplates)
	h.registerQuestionnaires(a)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/wishes", staff.SurveysTag,
		"the works that residents wish for, ranked, by estate, building or stairwell",
		model.ReadSurveyCounts)), h.surveyWishes)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/report.pdf", staff.SurveysTag,
		"a survey's results with bar charts, to be printed", model.ReadSurveyCounts)), h.surveyPDF)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/results.xlsx", staff.SurveysTag,
		"results, coded answers and the code book; logged", model.ExportSurveys)), h.surveyBook)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/answers.csv", staff.SurveysTag, "coded answers; logged",
		model.ExportSurveys)), h.surveyCSV)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/texts", staff.SurveysTag, "search the free-text answers",
		model.ExportSurveys)), h.surveyTexts)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/remarks", staff.SurveysTag,
		"list the homes that are dissatisfied or wrote a remark, in a survey with by_door; logged",
		model.ExportSurveys)), h.listRemarks)
	api.HandleOn(a, h.onSurvey(staff.PostRoute("/surveys/{id}/remarks/{property_id}", staff.SurveysTag,
		"make a home's remark its author's case, or rule out its danger; a repeat changes nothing",
		model.ExportSurveys)), h.decideRemark)
	read := h.onSurvey(staff.PostRoute("/surveys/{id}/remarks", staff.SurveysTag,
		"record that a clerk has been through some remarks; a repeat changes nothing", model.ExportSurveys))
	api.HandleOn(a, read, h.markRemarksRead)
}

func (h *handlers) surveyTemplates(context.Context, *struct{}) (*api.Body[api.List[surveys.Template]], error) {
	rows, err := surveys.Templates()
	for i := range rows {
		rows[i].Questions = surveybody.QuestionsOf(rows[i].Questions)
	}
	return api.AnswerAll(rows, err)
}

func (h *handlers) surveyWishes(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	By string `query:"by" enum:"estate,building,unit" maxLength:"16"`
}) (*api.Body[surveybody.WishesBody], error) {
	by := surveys.Slicing(in.By)
	w, err := h.Surveys.Wishes(ctx, survey, by)
	if err != nil {
		return nil, err
	}
	return api.Answer(surveybody.SurveyWishes(w, by)), nil
}

// ComparedPath holds the parameters that identify a survey and another to compare it with, by default the previous
// round.
type ComparedPath struct {
	api.IDPath
	Compare string `query:"compare" maxLength:"26" doc:"the id of an earlier survey to compare with; the previous round if omitted"`
}

func (h *handlers) surveyPDF(ctx context.Context, survey *model.Survey, in *ComparedPath) (*api.File, error) {
	return api.NewDownload("application/pdf", "survey.pdf", func(w io.Writer) error {
		return h.Surveys.Report(ctx, api.Caller(ctx), survey, in.Compare, w)
	})
}

func (h *handlers) surveyBook(ctx context.Context, survey *model.Survey, in *struct {
	ComparedPath
	ByDoor bool `query:"by_door" doc:"returns instead a workbook with the answers in words, listed by home; the survey must have by_door set"`
}) (*api.File, error) {
	if in.ByDoor {
		return api.NewDownload(staff.WorkbookType, "doors.xlsx",
			func(w io.Writer) error { return h.Surveys.ExportByDoor(ctx, api.Caller(ctx), survey, w) })
	}
	r, coded, err := h.Surveys.Export(ctx, api.Caller(ctx), survey, staff.IgnoreProgress)
	if err != nil {
		return nil, err
	}
	earlier, err := h.Surveys.Compare(ctx, api.Caller(ctx), r, in.Compare)
	if err != nil {
		return nil, err
	}
	report, err := h.Surveys.BuildReport(ctx, api.Caller(ctx), r, earlier)
	if err != nil {
		return nil, err
	}
	return api.NewDownload(staff.WorkbookType, "survey.xlsx",
		func(w io.Writer) error { return surveys.WriteBook(w, report, coded) })
}

func (h *handlers) surveyCSV(ctx context.Context, survey *model.Survey, _ *api.IDPath) (*api.File, error) {
	_, coded, err := h.Surveys.Export(ctx, api.Caller(ctx), survey, staff.IgnoreProgress)
	if err != nil {
		return nil, err
	}
	return api.NewDownload("text/csv; charset=utf-8", "answers.csv",
		func(w io.Writer) error { return document.CodedCSV(w, coded) })
}

func (h *handlers) surveyTexts(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	api.Page
	Question string `query:"question" maxLength:"32"`
	Holds    string `query:"q" maxLength:"100"`
}) (*api.Body[api.List[surveys.TextAnswer]], error) {
	return api.AnswerPage(h.Surveys.Texts(ctx, api.Caller(ctx), survey, in.Question, in.Holds,
		registry.Page{Offset: in.Offset(), Limit: in.PageSize}))
}
