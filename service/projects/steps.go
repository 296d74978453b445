package projects

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/registry"
	"gongdi/service/support/corrections"
	"gongdi/service/support/figurelog"
)

// Errors from completing a project step.
var (
	ErrGate         = fault.New(fault.Conflict, "gate_not_met", "这一步需要的条件还不齐")
	ErrStepDone     = fault.New(fault.Conflict, "step_done", "这一步已经完成")
	ErrPassByCounty = fault.New(fault.Forbidden, "gate_passed_by_county", "只有县级可以在条件不齐时放行")
)

// StepStatus is the status of one project step: how it was completed, and which conditions are unmet.
type StepStatus struct {
	Step     project.Step
	Row      *model.ProjectStep // nil until the step is completed
	Missing  []project.Gap      // the conditions that are currently unmet, even for a completed step
	Optional []project.Gap      // missing items that do not block the step's completion
	Links    map[string]string  // link to the page on which each gap is resolved, by gap code
	SentBack *corrections.Entry // the correction that reopened the step; nil unless it still awaits the street
}

// Stages returns the status of a project's five steps, in order.
func (s *Service) Stages(ctx context.Context, v *View) ([]StepStatus, error) {
	facts, err := s.readProgress(s.DB.Read(ctx), v)
	if err != nil {
		return nil, err
	}
	sentBack, err := s.readSentBack(s.DB.Read(ctx), v)
	if err != nil {
		return nil, err
	}
	out := make([]StepStatus, 0, len(project.Steps))
	for _, step := range project.Steps {
		stage := StepStatus{Step: step, Missing: facts.Missing(step), Optional: facts.ListOptional(step),
			Links: map[string]string{}, SentBack: sentBack[step]}
		for _, gap := range slices.Concat(stage.Missing, stage.Optional) {
			stage.Links[gap.Code] = facts.LinkOf(gap)
		}
		if i := slices.IndexFunc(v.Steps, func(d model.ProjectStep) bool { return d.Step == step }); i >= 0 {
			stage.Row = &v.Steps[i]
		}
		out = append(out, stage)
	}
	return out, nil
}

// schemeSubject is the subject code of votes on a renewal scheme.
const schemeSubject model.Subject = "scheme"

// CheckStep returns fault.ErrNotFound if step is not one of the project steps.
func CheckStep(step project.Step) error {
	if !slices.Contains(project.Steps, step) {
		return fault.ErrNotFound
	}
	return nil
}

// Complete marks a project step as completed. If its conditions are unmet, it returns ErrGate with their list, unless
// the county waives them (放行) by giving a passReason. Earlier steps that are due are completed first. It returns
// ErrStepDone if somebody has already confirmed the step, and changes nothing if another act has completed it.
func (s *Service) Complete(ctx context.Context, caller model.Caller, p *model.Project, step project.Step,
	passReason string) (*View, error) {
	if passReason != "" {
		if err := refusePass(caller); err != nil {
			return nil, err
		}
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		if err := s.advanceThrough(ctx, tx, caller, p.ID, project.Steps[:slices.Index(project.Steps, step)]); err != nil {
			return nil, err
		}
		v, err := s.lockView(tx, p.ID)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(v.Steps, func(d model.ProjectStep) bool { return d.Step == step && d.IsAutomatic }) {
			return v, nil
		}
		if v.IsCompleted(step) {
			return nil, ErrStepDone
		}
		facts, err := s.readProgress(tx, v)
		if err != nil {
			return nil, err
		}
		row := model.ProjectStep{ProjectID: p.ID, Step: step, StaffID: caller.ID, DoneAt: s.Now(),
			Lacked: append([]project.Gap{}, facts.Missing(step)...)}
		if len(row.Lacked) > 0 {
			if passReason == "" {
				return nil, ErrGate.WithDetail(cmp.Or(facts.ExplainRuledOut(), ErrGate.Detail)).WithExtra("missing", row.Lacked)
			}
			row.PassReason = passReason
		}
		if err := s.recordStep(ctx, tx, caller, &v.Project, &row); err != nil {
			return nil, err
		}
		return s.advanceAndRead(ctx, tx, caller, p.ID)
	})
}

// recordStep stores a completed step, with its consequences for the estate and its audit log line.
func (s *Service) recordStep(ctx context.Context, tx *gorm.DB, caller model.Caller, p *model.Project,
	row *model.ProjectStep) error {
	if err := tx.Create(row).Error; err != nil {
		return fmt.Errorf("complete step %s of project %s: %w", row.Step, p.ID, err)
	}
	if i := slices.Index(p.SentBack, row.Step); i >= 0 {
		if err := setSentBack(tx, p.ID, slices.Concat(p.SentBack[:i], p.SentBack[i+1:])); err != nil {
			return err
		}
	}
	if row.Step == project.Acceptance {
		if err := acceptEstate(tx, p); err != nil {
			return err
		}
	}
	verb := "complete_" + string(row.Step)
	if row.PassReason != "" {
		verb = "pass_" + string(row.Step)
	}
	if row.IsAutomatic {
		verb = "advance_" + string(row.Step)
	}
	if err := s.Audit.RecordOn(ctx, tx, caller, model.CompleteSteps, p, verb, row.PassReason); err != nil {
		return err
	}
	return figurelog.Record(tx, figurelog.Estate, p.EstateID)
}

// refusePass returns ErrPassByCounty unless the caller is the county, which alone may waive a step's conditions (放行).
func refusePass(caller model.Caller) error {
	if caller.Role != model.RoleCounty {
		return ErrPassByCounty
	}
	return nil
}

// acceptEstate copies a project's acceptance date (验收) to its estate. The warranty runs from that date.
func acceptEstate(tx *gorm.DB, p *model.Project) error {
	dates, err := datesOf(tx, p.ID)
	if err != nil || dates[model.Accepted].Actual == "" {
		return err
	}
	return registry.SetAcceptanceDay(tx, p.EstateID, dates[model.Accepted].Actual)
}
