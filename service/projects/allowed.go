package projects

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/support/identity"
)

// Allowed returns the names of the actions that the caller may currently perform on a renewal project. "complete"
// completes the project's current step. "pass" lets the county complete it although its conditions are not met (放行).
func (s *Service) Allowed(ctx context.Context, caller model.Caller, v *View, stages []StepStatus) ([]string, error) {
	named := func() error { return refuseUnnamed(s.DB.Read(ctx), caller, v.ID) }
	running := func() error { return refuseStopped(&v.Project) }
	accepted := func() error { return refuseUnaccepted(v) }
	steps := []identity.Step{
		{Name: "edit", Right: model.EditProjects, Refuse: running},
		{Name: "withdraw", Right: model.EditProjects, Refuse: func() error {
			return cmp.Or(running(), refuseHistory(s.DB.Read(ctx), v.ID))
		}},
		{Name: "correct_finished", Right: model.EditProjects, Refuse: func() error {
			return refuseCorrectingFinished(s.DB.Read(ctx), v)
		}},
		{Name: "stop", Right: model.EditProjects, Refuse: v.checkStoppable},
		{Name: "send_back", Right: model.CompleteSteps, Refuse: func() error { return refuseSendingBack(caller, v) }},
		{Name: "set_dates", Right: model.ReportProjects, Refuse: running},
		{Name: "report", Right: model.ReportProjects, Refuse: running},
		{Name: "add_paper", Right: model.RecordProjects, Refuse: named},
		{Name: "accept", Right: model.RecordProjects, Refuse: func() error {
			return cmp.Or(named(), running(), refuseConfirmed(caller, v))
		}},
		{Name: "print_acceptance", Right: model.ReadProjects, Refuse: accepted},
		{Name: "print_handover", Right: model.ReadProjects, Refuse: accepted},
	}
	for _, stage := range stages {
		if stage.Step != v.CurrentStep() || v.StoppedOn != "" {
			continue
		}
		if len(stage.Missing) == 0 {
			steps = append(steps, identity.Step{Name: "complete", Right: model.CompleteSteps, Refuse: running})
		} else {
			steps = append(steps, identity.Step{Name: "pass", Right: model.CompleteSteps,
				Refuse: func() error { return refusePass(caller) }})
		}
	}
	return identity.Allowed(caller, steps...)
}

// refuseHistory returns ErrHasHistory if the project has records, such as completed steps or progress reports, that
// prevent its withdrawal.
func refuseHistory(tx *gorm.DB, projectID string) error {
	var noted int
	if err := tx.Raw(historyOf, projectID).Scan(&noted).Error; err != nil {
		return fmt.Errorf("count what was noted on project %s: %w", projectID, err)
	}
	if noted > 0 {
		return ErrHasHistory
	}
	return nil
}

// refuseConfirmed returns ErrAcceptanceConfirmed if a department tries to change the final inspection (验收) after that
// step is complete, because the warranty runs from its date.
func refuseConfirmed(caller model.Caller, v *View) error {
	if caller.Role == model.RoleDepartment && v.IsCompleted(project.Acceptance) {
		return ErrAcceptanceConfirmed
	}
	return nil
}

// refuseUnaccepted returns ErrNotAccepted if no final inspection (验收) has been recorded for the project.
func refuseUnaccepted(v *View) error {
	if !v.HasInspection() {
		return ErrNotAccepted
	}
	return nil
}
