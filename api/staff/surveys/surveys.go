package surveys

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/api/body/surveybody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/way"
	"gongdi/service/registry"
	"gongdi/service/support/versions"
	"gongdi/service/surveys"
	"gongdi/service/waiting/answercount"
)

func (h *handlers) registerSurveys(a *api.API) {
	api.Handle(a, staff.CreateRoute("/surveys", staff.SurveysTag, "draft a survey", model.WriteSurveys).
		Versioned(versions.Survey), h.writeSurvey)
	api.Handle(a, staff.GetRoute("/surveys", staff.SurveysTag, "the surveys of one's area, and of the street",
		model.ReadSurveys),
		h.listSurveys)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}", staff.SurveysTag, "a survey with its questions",
		model.ReadSurveys)).Versioned(versions.Survey), h.showSurvey)
	api.Handle(a, h.onSurvey(staff.PutRoute("/surveys/{id}", staff.SurveysTag, "rewrite a draft",
		model.WriteSurveys)).Versioned(versions.Survey), h.rewriteSurvey)
	discard := h.onSurvey(staff.DeleteRoute("/surveys/{id}", staff.SurveysTag, "delete a draft", model.WriteSurveys))
	api.Handle(a, discard.Versioned(versions.Survey), h.discardSurvey)
	api.HandleOn(a, h.onSurvey(staff.CreateRoute("/surveys/{id}/copy", staff.SurveysTag,
		"copy a survey into a draft, as a new version or the next round", model.WriteSurveys)), h.copySurvey)
	api.Handle(a, h.onSurvey(staff.PostRoute("/surveys/{id}/publish", staff.SurveysTag,
		"publish a survey, which freezes it, and notify its audience", model.WriteSurveys)).Versioned(versions.Survey),
		h.publishSurvey)
	api.Handle(a, h.onSurvey(staff.PostRoute("/surveys/{id}/close", staff.SurveysTag,
		"end a survey before its time, or end its counting", model.WriteSurveys)), h.closeSurvey)
	api.Handle(a, h.onSurvey(staff.PostRoute("/surveys/{id}/results-page", staff.SurveysTag,
		"make a survey's results public, or private again", model.WriteSurveys)), h.openResults)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/doors", staff.SurveysTag,
		"list a named survey's homes in walking order, with the outcomes of visits", model.EnterSurveys)), h.surveyDoors)
	api.HandleOn(a, h.onSurveyDoor(staff.PutRoute("/surveys/{id}/responses/{property_id}",
		staff.SurveysTag,
		"enter a visit, and what was answered at the door", model.EnterSurveys)), h.enterResponse)
	api.HandleOn(a, h.onSurvey(staff.GetRoute("/surveys/{id}/results", staff.SurveysTag, "a survey's current results",
		model.ReadSurveyCounts)), h.surveyResults)
	api.HandleOn(a, h.onSurveyDoor(staff.GetRoute("/surveys/{id}/responses/{property_id}", staff.SurveysTag,
		"what a home answered, with its scans; logged", model.ExportSurveys)), h.showResponse)
	api.HandleOn(a, h.onSurveyDoor(staff.GetRoute("/surveys/{id}/responses/{property_id}/scans/{file_id}",
		staff.SurveysTag,
		"a scan of the paper that an answer was entered from", model.ExportSurveys)), h.responseScan)
	h.registerSurveyOutputs(a)
}

type surveyDoor struct {
	survey *model.Survey
	home   *model.SurveyHome
}

func (h *handlers) onSurveyDoor(r api.Route) api.RouteOn[surveyDoor] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (surveyDoor, error) {
		v, err := h.Surveys.FindReadable(ctx, caller, param("id"))
		if r.Right == model.ExportSurveys {
			v, err = h.Surveys.FindForStaff(ctx, caller, param("id"))
		}
		if err != nil {
			return surveyDoor{}, err
		}
		home, err := h.Surveys.FindHome(ctx, caller, v, param("property_id"))
		return surveyDoor{v, home}, err
	})
}

type surveyDraft struct {
	surveys.Draft
	Audience noticebody.AudienceBody `json:"audience"`
}

func (d surveyDraft) toDraft() surveys.Draft {
	draft := d.Draft
	draft.AudienceType = d.Audience.Type
	draft.AudienceID = d.Audience.ID
	return draft
}

func (h *handlers) answerWithSurvey(v *model.Survey, err error) (*api.Body[surveybody.OpenedSurvey], error) {
	if err != nil {
		return nil, err
	}
	whole, err := surveybody.WholeSurvey(v, h.Surveys.Now())
	whole.GradeConflicts = opinion.GradeConflicts(whole.Questions)
	whole.LateUntil = surveys.FindLateDeadline(v, whole.Questions, h.Surveys.Now())
	whole.Warnings = surveybody.ListWarnings(v, whole.Questions)
	return api.Answer(whole), err
}

func (h *handlers) writeSurvey(ctx context.Context,
	in *struct{ Body surveyDraft }) (*api.Body[surveybody.OpenedSurvey], error) {
	return h.answerWithSurvey(h.Voting.WriteQuestionnaire(ctx, api.Caller(ctx), in.Body.toDraft()))
}

func (h *handlers) listSurveys(ctx context.Context,
	in *struct{ api.Page }) (*api.Body[api.List[surveybody.SurveyBody]], error) {
	rows, total, err := h.Surveys.List(ctx, api.Caller(ctx), in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	now := h.Surveys.Now()
	bodies := make([]surveybody.SurveyBody, len(rows))
	for i := range rows {
		questions, err := surveys.Questions(&rows[i])
		if err != nil {
			return nil, err
		}
		bodies[i] = surveybody.Survey(&rows[i], now)
		bodies[i].LateUntil = surveys.FindLateDeadline(&rows[i], questions, now)
		bodies[i].GradeConflicts = opinion.GradeConflicts(questions)
	}
	return api.AnswerPage(bodies, total, nil)
}

type surveyPageBody struct {
	surveybody.OpenedSurvey
	surveybody.WaitingCounts
	OpenMatters []surveyMatterBody `json:"open_matters,omitempty" doc:"for a survey with a consent question: what its result waits for; it cannot be closed until there are none"`
}

type surveyMatterBody struct {
	Code    way.MatterCode `json:"code" enum:"answers_waiting,denial_open,doubt_open"`
	Count   int            `json:"count"`
	Message string         `json:"message" example:"2 份手机作答等待核对"`
}

func newSurveyMatter(m way.Matter) surveyMatterBody {
	return surveyMatterBody{Code: m.Code, Count: m.Count, Message: m.Message}
}

func (h *handlers) showSurvey(ctx context.Context, survey *model.Survey,
	_ *api.IDPath) (*api.Body[surveyPageBody], error) {
	filter := answercount.Filter{SurveyID: survey.ID, AreaCode: api.Caller(ctx).AreaCode}
	phoned, err := answercount.Count(h.Surveys.DB.Read(ctx), filter, h.Surveys.Now())
	if err != nil {
		return nil, err
	}
	answer, err := h.answerWithSurvey(survey, nil)
	if err != nil {
		return nil, err
	}
	matters, err := h.Surveys.ListOpenMatters(h.Surveys.DB.Read(ctx), survey)
	return api.Answer(surveyPageBody{OpenedSurvey: answer.Body, WaitingCounts: surveybody.NewWaitingCounts(phoned),
		OpenMatters: slicex.Map(matters, newSurveyMatter)}), err
}

func (h *handlers) rewriteSurvey(ctx context.Context, in *struct {
	api.IDPath
	Body surveyDraft
}) (*api.Body[surveybody.OpenedSurvey], error) {
	return h.answerWithSurvey(h.Voting.ReplaceQuestionnaire(ctx, api.Caller(ctx), in.ID, in.Body.toDraft()))
}

func (h *handlers) discardSurvey(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Surveys.Discard(ctx, api.Caller(ctx), in.ID)
}

func (h *handlers) copySurvey(ctx context.Context, survey *model.Survey,
	_ *api.IDPath) (*api.Body[surveybody.OpenedSurvey], error) {
	return h.answerWithSurvey(h.Surveys.Copy(ctx, api.Caller(ctx), survey))
}

func (h *handlers) publishSurvey(ctx context.Context, in *api.IDPath) (*api.Body[surveybody.OpenedSurvey], error) {
	return h.answerWithSurvey(h.Surveys.Publish(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) closeSurvey(ctx context.Context, in *api.IDPath) (*api.Body[surveybody.OpenedSurvey], error) {
	return h.answerWithSurvey(h.Surveys.Close(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) openResults(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Open bool `json:"open"`
	}
}) (*api.Body[surveybody.OpenedSurvey], error) {
	return h.answerWithSurvey(h.Surveys.SetResultsPublic(ctx, api.Caller(ctx), in.ID, in.Body.Open))
}

func (h *handlers) surveyDoors(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	api.Page
	staff.BuildingUnitQuery
	staff.DoorQuery
	Open bool `query:"open" doc:"returns only the homes that must still be asked"`
}) (*api.Body[api.List[surveys.Door]], error) {
	return api.AnswerPage(h.Surveys.Doors(ctx, api.Caller(ctx), survey,
		registry.DoorFilter{Pending: in.Open, Building: in.Building, Unit: in.Unit, Door: in.Door(),
			Page: registry.Page{Offset: in.Offset(), Limit: in.PageSize}}))
}

func (h *handlers) enterResponse(ctx context.Context, door surveyDoor, in *struct {
	ResponsePath
	Body surveys.Reply
}) (*api.Body[surveybody.ResponseReceipt], error) {
	receipt, err := h.Surveys.EnterPaper(ctx, api.Caller(ctx), door.survey, door.home, in.Body)
	if err != nil {
		return nil, err
	}
	return api.Answer(surveybody.Receipt(door.survey, receipt, in.Body.Answers)), nil
}

type responseBody struct {
	surveybody.ResponseReceipt
	Scans []string `json:"scan_file_ids"`
}

// ResponsePath holds the path parameters that identify one home's response to a survey.
type ResponsePath struct {
	api.IDPath
	PropertyID string `path:"property_id"`
}

func (h *handlers) showResponse(ctx context.Context, door surveyDoor,
	in *ResponsePath) (*api.Body[responseBody], error) {
	a, err := h.Surveys.Response(ctx, api.Caller(ctx), door.survey, in.PropertyID)
	if err != nil {
		return nil, err
	}
	receipt := &surveys.Receipt{PropertyID: in.PropertyID, Visit: door.home.Visit, Relation: a.Relation,
		Channel: a.Channel, Version: a.Version, At: &a.AnsweredAt}
	return api.Answer(responseBody{surveybody.Receipt(door.survey, receipt, a.Whole), a.ScanIDs}), nil
}

func (h *handlers) responseScan(ctx context.Context, door surveyDoor, in *struct {
	ResponsePath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	a, err := h.Surveys.Response(ctx, api.Caller(ctx), door.survey, in.PropertyID)
	if err != nil {
		return nil, err
	}
	if a.IsHidden {
		return nil, fault.ErrNotFound
	}
	return in.Show(ctx, h.Files, surveys.FilesOf(a.ID), in.FileID)
}

func (h *handlers) surveyResults(ctx context.Context, survey *model.Survey, in *struct {
	ComparedPath
	By string `query:"by" enum:"@survey_slice" maxLength:"16"`
}) (*api.Body[surveybody.ResultsBody], error) {
	by := surveys.Slicing(in.By)
	r, err := h.Surveys.Results(ctx, survey, by)
	if err != nil {
		return nil, err
	}
	earlier, err := h.Surveys.Compare(ctx, api.Caller(ctx), r, in.Compare)
	if err != nil {
		return nil, err
	}
	consent, err := h.Surveys.ReadConsent(ctx, r, by)
	if err != nil {
		return nil, err
	}
	body := surveybody.SurveyResults(r, by)
	body.Consent = surveybody.NewSurveyConsent(consent)
	body.Compared = surveybody.Compared(earlier)
	return api.Answer(body), nil
}
