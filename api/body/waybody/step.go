// Package waybody holds the next step as estates and lifts answer with it.
package waybody

import (
	"gongdi/api"
	"gongdi/model"
	"gongdi/model/rule/way"
)

// NextStepBody is the next step as one member of staff sees it.
type NextStepBody struct {
	way.Step
	Allowed bool `json:"allowed" doc:"the caller can do it"`

	Checklist []ChecklistLineBody `json:"checklist,omitempty" doc:"of a running vote or survey"`
}

// NewNextStep shapes a step for a caller; it is null when nothing is to be done.
func NewNextStep(step *way.Step, caller model.Caller) api.Maybe[NextStepBody] {
	if step == nil {
		return api.Maybe[NextStepBody]{}
	}
	return api.Some(NextStepBody{Step: *step, Allowed: step.IsFor(way.Role(caller.Role))})
}
