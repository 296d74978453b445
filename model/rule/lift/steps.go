package lift

import (
	"cmp"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// stagesOfSteps maps each official step's code to the stage under which it stands.
var stagesOfSteps = map[string]Stage{
	"intents": Planning, "scheme": Planning, "vote": Voting, "agreement": Signing,
	"publicity": Publicising, "objections": Publicising,
	"assessment": Approval, "permit": Approval, "notification": Approval, "construction": Works,
	"inspection": Acceptance, "acceptance": Acceptance, "registration": Acceptance,
	"subsidy": Settling, "operation": Settling,
}

// StepStatus is an official step with the dates that count: those that staff recorded, or else those of the records.
type StepStatus struct {
	OfficialStep
	Stage       Stage
	IsAutomatic bool // the records complete the step, so staff enter nothing
}

// Period is the first and last day of something. Either is empty if unknown.
type Period struct{ BegunOn, DoneOn quantity.Date }

// ListSteps returns the official steps in order. A step that the records prove is done with their date, once the steps
// before it are done. A date that staff recorded prevails, except that the agreement is never done on a denied or
// struck signature.
func (f *Facts) ListSteps() []StepStatus {
	steps := make([]StepStatus, 0, len(f.Steps))
	isDone := map[string]bool{}
	for _, stored := range f.Steps {
		step := StepStatus{OfficialStep: stored, Stage: stagesOfSteps[stored.Code]}
		var proven Period
		proven, step.IsAutomatic = f.proveStep(stored.Code)
		if !slices.ContainsFunc(stored.After, func(code string) bool { return !isDone[code] }) {
			step.DoneOn = cmp.Or(step.DoneOn, proven.DoneOn)
		}
		if step.Code == "agreement" && f.Agreement.isDisputed() {
			step.DoneOn = ""
		}
		if proven.BegunOn <= cmp.Or(step.DoneOn, f.Today) {
			step.BegunOn = cmp.Or(step.BegunOn, proven.BegunOn)
		}
		isDone[step.Code] = step.DoneOn != ""
		steps = append(steps, step)
	}
	return steps
}

// proveStep returns the dates that the records give an official step. isAutomatic is false for a step that only staff
// can complete.
func (f *Facts) proveStep(code string) (p Period, isAutomatic bool) {
	switch code {
	case "intents": // Wishes can still change later, but the survey ends with the plan.
		p.BegunOn = min(f.Wishes.BegunOn, f.CreatedOn)
		p.DoneOn = min(f.Wishes.DoneOn, f.CreatedOn)
		return p, p.DoneOn != ""
	case "scheme": // A plan that was voted on offline is older than its entry.
		p.DoneOn = quantity.Earliest(f.CreatedOn, f.Vote.PublishedOn)
	case "vote":
		p.BegunOn = f.Vote.PublishedOn
		if f.isVoteProven() {
			p.DoneOn = f.Vote.SealedOn
		}
	case "agreement":
		p.BegunOn = f.Agreement.FirstSignedOn
		if f.Agreement.InForce {
			p.DoneOn = f.Agreement.LastSignedOn
		}
	case "publicity":
		p.BegunOn = f.Publicity.BeginsOn
		if f.isPublicityProven() {
			p.DoneOn = f.Publicity.EndsOn
		}
	case "objections":
		if f.isPublicityProven() && f.Publicity.Objections == 0 {
			p.DoneOn = max(f.Publicity.EndsOn, f.Publicity.LastHandledOn)
		}
	default:
		return p, false
	}
	return p, true
}

func (f *Facts) isVoteProven() bool { return f.Vote.State == way.Passed && !f.IsRecordObjected }

func (f *Facts) isPublicityProven() bool { return f.isPublicityOver() && !f.Publicity.IsRecordObjected }

func (a *Agreement) isDisputed() bool { return len(a.Denied) > 0 || a.LacksStruck }

// DescribeDenied returns, for staff, whose signatures await a ruling on their denial (否认), or "" if none does.
func (a *Agreement) DescribeDenied() string {
	if len(a.Denied) == 0 {
		return ""
	}
	return listRooms(a.Denied) + " 的签字被否认，尚未核实"
}
