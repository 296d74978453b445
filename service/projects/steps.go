package projects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

// What is refused of a step.
var (
	ErrGate         = fault.New(fault.Conflict, "gate_not_met", "这一步需要的条件还不齐")
	ErrStepDone     = fault.New(fault.Conflict, "step_done", "这一步已经完成")
	ErrPassByCounty = fault.New(fault.Forbidden, "gate_passed_by_county", "只有县级可以在条件不齐时放行")
)

// Stage is a step of a project: how it was completed, and what it needs.
type Stage struct {
	Step     project.Step
	Row      *model.ProjectStep // nil until it is completed
	Missing  []project.Gap      // now, also of a step that was completed
	Optional []project.Gap      // what it lacks besides, and can be completed without
	Links    map[string]string  // where each gap is closed, by its code
}

// Stages are the five steps in their order.
func (s *Service) Stages(ctx context.Context, v *View) ([]Stage, error) {
	facts, err := s.readProgress(s.DB.Read(ctx), v)
	if err != nil {
		return nil, err
	}
	out := make([]Stage, 0, len(project.Steps))
	for _, step := range project.Steps {
		stage := Stage{Step: step, Missing: facts.Missing(step), Optional: facts.ListOptional(step),
			Links: map[string]string{}}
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

// schemeSubject is what votes on a scheme are called.
const schemeSubject model.Subject = "scheme"

// HasStep refuses, with not found, a step that there is not.
func HasStep(step project.Step) error {
	if !slices.Contains(project.Steps, step) {
		return fault.ErrNotFound
	}
	return nil
}

// Complete closes a step. What it lacks is refused by name, unless the county
// lets it pass with a reason, which stays with the project.
func (s *Service) Complete(ctx context.Context, caller model.Caller, p *model.Project, step project.Step,
	passReason string) (*View, error) {
	if passReason != "" {
		if err := refusePass(caller); err != nil {
			return nil, err
		}
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		if _, err := s.lockProject(tx, p.ID); err != nil {
			return nil, err
		}
		v, err := s.readView(tx, p.ID)
		if err != nil {
			return nil, err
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
				return nil, ErrGate.Saying(cmp.Or(facts.ExplainRuledOut(), ErrGate.Detail)).Carrying("missing", row.Lacked)
			}
			row.PassReason = passReason
		}
		if err := tx.Create(&row).Error; err != nil {
			return nil, fmt.Errorf("complete step %s of project %s: %w", step, p.ID, err)
		}
		if step == project.Acceptance {
			if err := acceptEstate(tx, p); err != nil {
				return nil, err
			}
		}
		verb := "complete_" + string(step)
		if row.PassReason != "" {
			verb = "pass_" + string(step)
		}
		return v, errors.Join(s.Audit.RecordOn(ctx, tx, caller, model.CompleteSteps, p, verb, row.PassReason),
			figurelog.Record(tx, figurelog.Estate, p.EstateID), s.rereadProject(tx, v))
	})
}

// rereadProject reads a project anew.
func (s *Service) rereadProject(tx *gorm.DB, v *View) error {
	now, err := s.readView(tx, v.ID)
	if err == nil {
		*v = *now
	}
	return err
}

// refusePass keeps everybody but the county from letting a gate pass.
func refusePass(caller model.Caller) error {
	if caller.Role != model.RoleCounty {
		return ErrPassByCounty
	}
	return nil
}

// acceptEstate gives the estate its project's day of acceptance, from which
// warranty runs.
func acceptEstate(tx *gorm.DB, p *model.Project) error {
	dates, err := datesOf(tx, p.ID)
	if err != nil || dates[model.Accepted].Actual == "" {
		return err
	}
	return registry.SetAcceptanceDay(tx, p.EstateID, dates[model.Accepted].Actual)
}
