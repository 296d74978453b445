package liftbody

import (
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/lifts"
)

// LiftStepBody is one step of the official procedure for installing a lift, with its status and conditions.
type LiftStepBody struct {
	Step       model.Step        `json:"step" enum:"@lift_step"`
	Name       string            `json:"name"`
	Department string            `json:"department"`
	Stage      lift.Stage        `json:"stage" enum:"@lift_stage" doc:"the stage under which the step stands"`
	Automatic  bool              `json:"automatic" doc:"true if the records complete the step by themselves, with their date, so that it needs no input; status says whether they have" example:"true"`
	Status     string            `json:"status" enum:"waiting,under_way,done"`
	BegunOn    quantity.Date     `json:"begun_on,omitempty" format:"date"`
	DoneOn     quantity.Date     `json:"done_on,omitempty" format:"date"`
	Note       string            `json:"note,omitempty"`
	Needs      []model.Gate      `json:"needs" enum:"@lift_gate"`
	After      []model.Step      `json:"after" enum:"@lift_step" doc:"the steps that must be completed before this one"`
	Unmet      []lifts.UnmetGate `json:"unmet" doc:"the conditions for completing the step that are not yet met"`
	Files      []string          `json:"file_ids"`
}

// LiftStep converts a step of a lift's official procedure to its response body.
func LiftStep(w lifts.StepProgress) LiftStepBody {
	b := LiftStepBody{
		Step: w.Code, Name: w.Name, Department: w.Department, Status: "waiting", BegunOn: w.Row.BegunOn,
		DoneOn: w.Row.DoneOn, Note: w.Row.Note,
		Needs: w.Gates, After: w.After, Unmet: w.Unmet, Stage: w.Stage, Automatic: w.IsAutomatic,
	}
	switch {
	case b.DoneOn != "":
		b.Status = "done"
	case b.BegunOn != "":
		b.Status = "under_way"
	}
	b.Files = slicex.Map(w.Files, func(f model.File) string { return f.ID })
	return b
}
