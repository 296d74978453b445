package waybody

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model/rule/way"
	"gongdi/service/reporting"
)

// ChecklistLineBody is a line of a checklist, with who ticked it.
type ChecklistLineBody struct {
	way.ChecklistLine
	TickedBy *api.StaffName `json:"ticked_by,omitempty"`
	TickedAt *time.Time     `json:"ticked_at,omitempty"`
}

// NewChecklist converts the lines of a checklist for a response.
func NewChecklist(lines way.Checklist, ticks way.Ticks) []ChecklistLineBody {
	bodies := make([]ChecklistLineBody, len(lines))
	for i, line := range lines {
		bodies[i].ChecklistLine = line
		if tick := ticks[line.Code]; line.Done && tick.StaffID != "" {
			bodies[i].TickedBy = api.StaffOf(tick.StaffID)
			bodies[i].TickedAt = &tick.At
		}
	}
	return bodies
}

// ReadNextStep returns the next step (下一步) in the progress of an estate or lift, as the caller sees it, or JSON null if
// step is nil. If the step is to collect or count the ballots of a vote, or to collect the answers to a survey, the
// response includes the checklist of that vote or survey, provided that the caller may open it.
func ReadNextStep(ctx context.Context, s *reporting.Service, step *way.Step) (api.Maybe[NextStepBody], error) {
	if step == nil {
		return api.Maybe[NextStepBody]{}, nil
	}
	caller := api.Caller(ctx)
	next := api.Some(NextStepBody{Step: *step, Allowed: step.IsFor(way.Role(caller.Role))})
	lines, ticks, err := s.ApplyChecklist(ctx, caller, &next.Value.Step)
	if len(lines) > 0 {
		next.Value.Checklist = NewChecklist(lines, ticks)
	}
	return next, err
}
