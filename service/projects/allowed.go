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

// Allowed names what the caller may do with a project now, given its stages:
// complete and pass are of the step that it is at.
func (s *Service) Allowed(ctx context.Context, caller model.Caller, v *View, stages []Stage) ([]string, error) {
	named := func() error { return refuseUnnamed(s.DB.Read(ctx), caller, v.ID) }
	running := func() error { return refuseStopped(&v.Project) }
	accepted := func() error { return refuseUnaccepted(v) }
	steps := []identity.Step{
		{Name: "edit", Right: model.KeepProjects, Refuse: running},
		{Name: "withdraw", Right: model.KeepProjects, Refuse: func() error {
			return cmp.Or(running(), refuseHistory(s.DB.Read(ctx), v.ID))
		}},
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

// refuseHistory keeps a project on which anything was noted.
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

// refuseConfirmed keeps a department from changing an acceptance whose step is complete: the warranty runs from it.
func refuseConfirmed(caller model.Caller, v *View) error {
	if caller.Role == model.RoleDepartment && v.IsCompleted(project.Acceptance) {
		return ErrAcceptanceConfirmed
	}
	return nil
}

// refuseUnaccepted refuses papers of an acceptance that there is not.
func refuseUnaccepted(v *View) error {
	if !v.Accepted() {
		return ErrNotAccepted
	}
	return nil
}
