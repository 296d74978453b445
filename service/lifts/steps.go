package lifts

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/outside"
	"gongdi/service/voting"
)

// ErrGate means that an official step cannot be completed because a precondition is not met. The error's fields list
// the missing conditions.
var ErrGate = fault.New(fault.Conflict, "gate_unmet", "这一步还不能办结")

// StepProgress is an official step of a lift project, with its dates, documents and unmet preconditions.
type StepProgress struct {
	model.StepRule
	Row         model.LiftStep // with the dates that count; see lift.Facts.ListSteps
	Stage       lift.Stage
	IsAutomatic bool
	Files       []model.File
	Unmet       []UnmetGate

	stored model.LiftStep // as staff entered it
}

// UnmetGate is an unmet precondition (关口) of an official step in installing a lift, with the reason.
type UnmetGate struct {
	Gate model.Gate `json:"gate" enum:"@lift_gate"`
	Why  string     `json:"why"`
}

// StepFiles returns the reference under which the documents of a lift plan's official step are stored.
func StepFiles(planID string, step model.Step) model.About {
	return model.About{Type: "lift_step", ID: planID + "/" + string(step)}
}

func (s *Service) readSteps(tx *gorm.DB, p *model.LiftPlan) ([]StepProgress, error) {
	state, err := s.StateIn(tx, p.ID, 0)
	if err != nil {
		return nil, err
	}
	voted := VotedState{State: state}
	if voted.Vote, err = s.readVote(tx, state.Plan); err != nil {
		return nil, err
	}
	facts := voted.NewFacts(s.Now())
	if err := s.AddRecords(tx, []VotedState{voted}, []*lift.Facts{facts}); err != nil {
		return nil, err
	}
	return ListSteps(tx, state, *facts)
}

// ListSteps returns the official steps of a lift plan in order, with their progress. The facts must have been
// completed by AddRecords.
func ListSteps(tx *gorm.DB, state *State, facts lift.Facts) ([]StepProgress, error) {
	p := &state.Plan.Plan
	rows, err := store.All[model.LiftStep](tx, "the steps of lift plan "+p.ID,
		"SELECT * FROM lift_steps WHERE plan_id = ?", p.ID)
	if err != nil {
		return nil, err
	}
	if facts.Wishes, err = readWishDays(tx, p.UnitID); err != nil {
		return nil, err
	}
	ids := slicex.Map(model.Steps, func(rule model.StepRule) string { return StepFiles(p.ID, rule.Code).ID })
	papers, err := files.ListOf(tx, StepFiles("", "").Type, ids)
	if err != nil {
		return nil, err
	}
	byStep := slicex.GroupBy(papers, func(f model.File) string { return f.AboutID })
	stored := slicex.KeyBy(rows, func(r model.LiftStep) model.Step { return r.Step })
	w := gateFacts{state: state, facts: &facts, isDone: map[model.Step]bool{}}
	out := make([]StepProgress, 0, len(model.Steps))
	for i, status := range facts.ListSteps() {
		step := StepProgress{StepRule: model.Steps[i], Stage: status.Stage, IsAutomatic: status.IsAutomatic}
		if step.IsAutomatic { // The records take the place of an uploaded document.
			step.Gates = slices.DeleteFunc(slices.Clone(step.Gates), func(g model.Gate) bool { return g == model.GatePaper })
		}
		step.stored = stored[step.Code]
		step.Row = step.stored
		step.Row.BegunOn = status.BegunOn
		step.Row.DoneOn = status.DoneOn
		step.Files = byStep[StepFiles(p.ID, step.Code).ID]
		step.Unmet = w.unmetGates(step.StepRule, step.Files)
		w.isDone[step.Code] = status.DoneOn != ""
		out = append(out, step)
	}
	return out, nil
}

// readWishDays returns the days of the first and the last wish of a stairwell's owners.
func readWishDays(tx *gorm.DB, unitID string) (days lift.Period, _ error) {
	wishes, err := store.All[model.LiftIntent](tx, "the days of the wishes of unit "+unitID,
		"SELECT i.at FROM lift_intents i WHERE i.unit_id = ? AND i.stance <> '' AND "+isOwnersIntent+" ORDER BY i.at", unitID)
	if len(wishes) > 0 {
		days.BegunOn = quantity.DateOf(wishes[0].At)
		days.DoneOn = quantity.DateOf(wishes[len(wishes)-1].At)
	}
	return days, err
}

// gateFacts holds the data against which the preconditions of one lift plan's official steps are checked.
type gateFacts struct {
	state  *State
	facts  *lift.Facts
	isDone map[model.Step]bool
}

func (w *gateFacts) unmetGates(rule model.StepRule, papers []model.File) []UnmetGate {
	var out []UnmetGate
	for _, before := range rule.After {
		if !w.isDone[before] {
			at := slices.IndexFunc(model.Steps, func(r model.StepRule) bool { return r.Code == before })
			out = append(out, UnmetGate{model.GateBefore, "“" + model.Steps[at].Name + "”尚未办结"})
		}
	}
	for _, gate := range rule.Gates {
		if why := w.whyUnmet(gate, papers); why != "" {
			out = append(out, UnmetGate{gate, why})
		}
	}
	return out
}

var notPassedTexts = map[voting.Verdict]string{ //nolint:gosec // words of the office, no secrets
	voting.VerdictNone: "尚未对现行版本发起业主表决", voting.VerdictPending: "业主表决尚无结果", voting.VerdictNotPassed: "业主表决没有通过现行版本",
	voting.VerdictUndetermined: "业主表决结果待定", voting.VerdictAnnulled: "业主表决已撤销", voting.VerdictReplaced: "业主表决已被取代",
}

// whyUnmet returns the reason, in Chinese, why a step's precondition is not met, or "" if it is met.
func (w *gateFacts) whyUnmet(gate model.Gate, papers []model.File) string {
	switch gate {
	case model.GatePaper:
		if len(papers) == 0 {
			return "尚未上传这一步的材料"
		}
	case model.GateMotion:
		if w.state.Record.IsObjected() {
			return outside.ObjectedText
		}
		return notPassedTexts[w.state.Verdict]
	case model.GateAgreement:
		return cmp.Or(w.unsignedText(), w.facts.Agreement.DescribeDenied())
	case model.GatePublicity:
		switch p := w.facts.Publicity; {
		case p.IsRecordObjected:
			return outside.ObjectedText
		case p.EndsOn == "":
			return "现行版本尚未公示"
		case p.EndsOn >= w.facts.Today:
			return "公示期到" + p.EndsOn.Words() + "为止，尚未结束"
		}
	case model.GateObjections:
		if n := w.facts.Publicity.Objections; n > 0 {
			return fmt.Sprintf("还有 %d 件书面异议没有处理完", n)
		}
	case model.GateBefore:
	}
	return ""
}

func (w *gateFacts) unsignedText() string {
	if w.state.Rival != nil {
		return "本单元的“" + w.state.Rival.As.Title + "”已经生效"
	}
	if w.state.Earlier != nil && w.state.Earlier.isSigned() {
		return ""
	}
	missing := slicex.Count(w.state.Homes, func(h HomeState) bool { return h.Lacks(model.LiftAgreement) })
	silent := slicex.Count(w.state.Homes, func(h HomeState) bool { return !h.Consents() })
	switch {
	case missing > 0:
		return fmt.Sprintf("还有 %d 户出资户没有签署现行版本的协议", missing)
	case silent > 0:
		return fmt.Sprintf("还有 %d 户没有书面同意占用其专有部分", silent)
	case !w.state.Formed():
		return "现行版本没有出资户"
	}
	return ""
}

// RecordStep stores the dates, note and documents of a lift plan's official step, and returns all steps. It returns
// ErrGate if the step is marked as done while a precondition is unmet; documents sent with this call count.
func (s *Service) RecordStep(ctx context.Context, caller model.Caller, planID string, row model.LiftStep,
	papers []string) ([]StepProgress, error) {
	today := quantity.DateOf(s.Now())
	if row.BegunOn > today {
		return nil, fault.InvalidField("body.begun_on", "日期不能在将来")
	}
	if row.DoneOn > today || row.DoneOn != "" && row.DoneOn < row.BegunOn {
		return nil, fault.InvalidField("body.done_on", "日期不能在将来，也不能早于开始")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) ([]StepProgress, error) {
		p, err := s.lockPlan(tx, planID)
		if err != nil {
			return nil, err
		}
		if err := files.Attach(tx, caller, StepFiles(planID, row.Step), papers, "body.file_ids"); err != nil {
			return nil, err
		}
		row.PlanID, row.StaffID, row.At = planID, caller.ID, s.Now()
		typed, err := s.dropProvenDates(tx, p, row)
		if err != nil {
			return nil, err
		}
		if err := s.saveStep(tx, caller, typed); err != nil {
			return nil, err
		}
		all, err := s.readSteps(tx, p)
		if err != nil {
			return nil, err
		}
		at := slices.IndexFunc(all, func(w StepProgress) bool { return w.Code == row.Step })
		if row.DoneOn != "" && len(all[at].Unmet) > 0 {
			refusal := ErrGate
			for _, u := range all[at].Unmet {
				refusal = refusal.At("gate."+string(u.Gate), u.Why)
			}
			return nil, refusal
		}
		return all, s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, p, "step_"+string(row.Step), row.Note)
	})
}

// dropProvenDates returns row without the dates that it only repeats from the records. A form sends them back with a
// note or a document. Once stored, they would prevail after those records have changed.
func (s *Service) dropProvenDates(tx *gorm.DB, p *model.LiftPlan, row model.LiftStep) (model.LiftStep, error) {
	shown, err := s.readSteps(tx, p)
	if err != nil {
		return row, err
	}
	step := shown[slices.IndexFunc(shown, func(w StepProgress) bool { return w.Code == row.Step })]
	if step.stored.BegunOn == "" && row.BegunOn == step.Row.BegunOn {
		row.BegunOn = ""
	}
	if step.stored.DoneOn == "" && row.DoneOn == step.Row.DoneOn {
		row.DoneOn = ""
	}
	return row, nil
}

// CheckStepExists returns fault.ErrNotFound if step is not one of the official steps of a lift project.
func CheckStepExists(step model.Step) error {
	if !slices.ContainsFunc(model.Steps, func(r model.StepRule) bool { return r.Code == step }) {
		return fault.ErrNotFound
	}
	return nil
}

// WorksRecorded is the SQL condition that the construction step of lift plan p, or any later step, has a date.
const WorksRecorded = `EXISTS (SELECT 1 FROM lift_steps w WHERE w.plan_id = p.id
AND w.step IN ('construction', 'inspection', 'acceptance', 'registration', 'subsidy', 'operation')
AND (w.begun_on <> '' OR w.done_on <> ''))`

// AreWorksRecorded reports whether a lift plan's construction step, or any later step, has a date.
func AreWorksRecorded(tx *gorm.DB, planID string) (isRecorded bool, _ error) {
	return store.Value[bool](tx, "the works of lift plan "+planID,
		"SELECT "+WorksRecorded+" FROM lift_plans p WHERE p.id = ?", planID)
}
