package projects

import (
	"context"
	"strings"

	"gongdi/api"
	"gongdi/api/body/waybody"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/projects"
)

// projectWay is an estate's stage and next step (进展), as derived from one of its projects.
type projectWay struct {
	Stage     project.Stage                   `json:"stage" enum:"@estate_stage"`
	Since     quantity.Date                   `json:"since,omitempty" format:"date" doc:"the day on which the stage began"`
	Step      project.Step                    `json:"step,omitempty" enum:"@project_step" doc:"the project step whose completion ends the current stage"`
	StepNames map[project.Step]string         `json:"step_names" doc:"the display name of each project step, which is named after the stages that the step ends"`
	Next      api.Maybe[waybody.NextStepBody] `json:"next" doc:"the next step; null if there is none. Details that the caller may not read are left out"`
	Lacking   []project.Stage                 `json:"lacking_stages" enum:"@estate_stage" doc:"the stages reached so far in which something required is still lacking"`
}

// addStanding adds a project's stage, delays and next step (下一步) to the body. It also adds the project step, if any,
// that the caller may mark as completed.
func (h *handlers) addStanding(ctx context.Context, b *projectBody, v *projects.View) error {
	caller := api.Caller(ctx)
	standing, err := h.Projects.FindStanding(ctx, caller, v)
	if err != nil {
		return err
	}
	next := newOutsidersStep(standing.Next, caller, v)
	if caller.May(model.ReadRegistry) {
		if next, err = waybody.ReadNextStep(ctx, h.Reporting, standing.Next); err != nil {
			return err
		}
	}
	b.Stage = standing.Stage
	b.Delays = v.ListDelays(quantity.DateOf(h.Projects.Now()))
	b.Completion = standing.Completion
	b.Way = &projectWay{Stage: standing.Stage, Since: standing.Since, Step: standing.Step,
		StepNames: project.StepStageNames, Next: next}
	for _, lack := range standing.Lacking {
		if !lack.Optional {
			b.Way.Lacking = append(b.Way.Lacking, lack.Stage)
		}
	}
	return nil
}

// newOutsidersStep returns a project's next step (下一步) for staff who may not read the registry of estates, such as
// county and department staff. If the step links to anything other than the project, its description and link are
// left out, because they would reveal the estate's votes and surveys.
func newOutsidersStep(step *way.Step, caller model.Caller, v *projects.View) api.Maybe[waybody.NextStepBody] {
	if step == nil {
		return api.Maybe[waybody.NextStepBody]{}
	}
	if !strings.HasPrefix(step.Link, project.Link(v.EstateID, v.ID)) {
		return api.Some(waybody.NextStepBody{Step: way.Step{Code: step.Code, Title: step.Title, Role: step.Role,
			Waiting: step.Waiting, DueOn: step.DueOn}})
	}
	completes := step.Code == project.CodeComplete && caller.May(model.CompleteSteps)
	isNamed := caller.Role == model.RoleDepartment && len(step.Departments) > 0 && v.HasDepartment(caller.Department)
	return api.Some(waybody.NextStepBody{Step: *step, Allowed: completes || isNamed})
}
