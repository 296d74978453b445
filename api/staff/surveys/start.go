package surveys

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerStart(a *api.API) {
	api.Handle(a, staff.OnEstate(h.Registry, staff.CreateRoute("/estates/{id}/satisfaction-surveys", staff.SurveysTag,
		"publish the template satisfaction_short for an estate, with names and by_door, unless one is running",
		model.WriteSurveys)), h.startSatisfaction)
}

type surveyStart struct {
	ClosesAt     time.Time `json:"closes_at" doc:"the survey's closing time; the survey opens immediately"`
	FairlyCounts bool      `json:"fairly_counts,omitempty" doc:"counts 基本满意 as satisfied"`
}

func (h *handlers) startSatisfaction(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body surveyStart
}) (*api.Body[surveybody.OpenedSurvey], error) {
	v, err := h.Surveys.StartSatisfaction(ctx, api.Caller(ctx), in.ID, in.Body.ClosesAt, in.Body.FairlyCounts)
	return h.answerWithSurvey(v, err)
}
