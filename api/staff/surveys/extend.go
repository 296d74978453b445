package surveys

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerExtension(a *api.API) {
	api.Handle(a, h.onSurvey(staff.PostRoute("/surveys/{id}/extend", staff.SurveysTag,
		"extend a survey's close; a survey that has ended is never reopened", model.WriteSurveys)), h.extendSurvey)
}

type surveyExtension struct {
	ClosesAt time.Time `json:"closes_at" doc:"the new closing time, at most a year after the current one"`
	Reason   string    `json:"reason" minLength:"1" maxLength:"200" doc:"the reason for the extension, which is sent to residents who have not answered"`
}

func (h *handlers) extendSurvey(ctx context.Context, in *struct {
	api.IDPath
	Body surveyExtension
}) (*api.Body[surveybody.OpenedSurvey], error) {
	return h.answerWithSurvey(h.Surveys.Extend(ctx, api.Caller(ctx), in.ID, in.Body.ClosesAt, in.Body.Reason))
}
