package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/waybody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/reporting"
)

func (h *handlers) registerWay(a *api.API) {
	api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}/way", "加装电梯",
		"a lift plan's stage and next step", model.ReadLifts)), h.showWay)
}

type liftWayBody struct {
	Stage     lift.Stage                      `json:"stage" enum:"@lift_stage"`
	StageName string                          `json:"stage_name" doc:"the label of the stage; the stage done is labelled 已结算 until an inspection (监督检验) is recorded" example:"已结算"`
	Since     *quantity.Date                  `json:"since" format:"date" doc:"the date on which the stage began; null if unknown"`
	Next      api.Maybe[waybody.NextStepBody] `json:"next" doc:"the next step; null if there is nothing to do"`
	Lacking   []lift.Omission                 `json:"lacking" doc:"the items that are still missing, usually from earlier stages"`
	LeadingID string                          `json:"leading_plan_id" doc:"the id of the lift plan that represents the stairwell among its variants"`

	PaidWithoutWorks bool `json:"paid_without_works" doc:"true if at least half of the cost has been spent, neither a step nor a settlement shows any construction, and the plan is not withdrawn" example:"false"`
}

func (h *handlers) showWay(ctx context.Context, p *model.LiftPlan, _ *api.IDPath) (*api.Body[liftWayBody], error) {
	w, err := h.Reporting.ReadLiftWay(ctx, p)
	if err != nil {
		return nil, err
	}
	return h.answerWay(ctx, w)
}

func (h *handlers) answerWay(ctx context.Context, w *reporting.LiftWay) (*api.Body[liftWayBody], error) {
	next, err := waybody.ReadNextStep(ctx, h.Reporting, w.Next)
	if err != nil {
		return nil, err
	}
	body := liftWayBody{Stage: w.Stage, StageName: w.StageName, Next: next, Lacking: w.Lacking,
		LeadingID: w.LeadingID, PaidWithoutWorks: w.PaidWithoutWorks}
	if w.Since != "" {
		body.Since = &w.Since
	}
	if w.Check.IsOnlyBy(api.Caller(ctx).ID) {
		body.Next.Value.Allowed = false
	}
	return api.Answer(body), nil
}
