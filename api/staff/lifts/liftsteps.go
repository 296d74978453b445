package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/support/versions"
)

func (h *handlers) liftSteps(a *api.API) {
	const tag = "加装电梯"
	walk := api.On(staff.PutRoute("/lift-plans/{id}/steps/{step}", tag,
		"record a step's progress; it can be completed only when its requirements are met", model.PlanLifts), h.liftStep)
	api.Handle(a, walk.Versioned(versions.LiftPlan), h.walkStep)
	api.Handle(a, api.On(staff.GetRoute("/lift-plans/{id}/steps/{step}/files/{file_id}", tag, "a file attached to a step",
		model.ReadLifts), h.liftStep), h.stepFile)
}

func (h *handlers) liftStep(ctx context.Context, caller model.Caller, param api.Params) (*model.LiftPlan, error) {
	p, err := h.Lifts.PlanOf(ctx, caller, param("id"))
	if err != nil {
		return nil, err
	}
	return p, lifts.CheckStepExists(model.Step(param("step")))
}

func (h *handlers) walkStep(ctx context.Context, in *struct {
	api.IDPath
	Step string `path:"step" enum:"@lift_step"`
	Body struct {
		BegunOn quantity.Date `json:"begun_on,omitempty" format:"date"`
		DoneOn  quantity.Date `json:"done_on,omitempty" format:"date"`
		Note    string        `json:"note,omitempty" maxLength:"500"`
		Files   []string      `json:"file_ids,omitempty" maxItems:"20"`
	}
}) (*api.Body[api.List[liftbody.LiftStepBody]], error) {
	steps, err := h.Lifts.RecordStep(ctx, api.Caller(ctx), in.ID, model.LiftStep{
		Step: model.Step(in.Step), BegunOn: in.Body.BegunOn, DoneOn: in.Body.DoneOn,
		Note: in.Body.Note,
	}, in.Body.Files)
	return api.Answer(api.AllOf(steps, liftbody.LiftStep)), err
}

func (h *handlers) stepFile(ctx context.Context, in *struct {
	api.IDPath
	Step   string `path:"step" enum:"@lift_step"`
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.Content(ctx, lifts.StepFiles(in.ID, model.Step(in.Step)), in.FileID))
}
