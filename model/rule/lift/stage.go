package lift

import (
	"cmp"
	"fmt"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// Stage is the stage that a lift plan has reached, from planning to completion.
type Stage string

// The stages of a lift plan.
const (
	Planning    Stage = "plan"
	Voting      Stage = "vote"
	Signing     Stage = "agreement"
	Publicising Stage = "publicity"
	Paying      Stage = "payment"
	Approval    Stage = "approval"
	Works       Stage = "works"
	Acceptance  Stage = "acceptance"
	Settling    Stage = "settlement"
	Done        Stage = "done"
	GivenUp     Stage = "given_up"
)

// Stages lists the stages of a lift plan in order, without GivenUp.
var Stages = []Stage{Planning, Voting, Signing, Publicising, Paying, Approval, Works, Acceptance, Settling, Done}

// StageNames maps each stage of a lift plan to its Chinese label.
var StageNames = map[Stage]string{Planning: "方案", Voting: "表决", Signing: "签字", Publicising: "公示", Paying: "交款",
	Approval: "报批", Works: "施工", Acceptance: "验收", Settling: "结算", Done: "已完成", GivenUp: "已撤回"}

// Way is the progress of a lift plan (进展): its stage, its next step and anything still missing.
type Way struct {
	Stage     Stage
	StageName string        // the stage's label; see nameStage
	Since     quantity.Date // empty if unknown
	Next      *way.Step     // nil when nothing is to be done
	Lacking   []Omission

	PaidWithoutWorks bool // half of the cost is spent, and neither a step nor a settlement shows any works

	Check PendingCheck // the staff who entered the item that Next asks to check
}

// Omission is something that a lift plan still lacks (还缺), usually from an earlier stage.
type Omission struct {
	Code    string `json:"code" example:"post_publicity"`
	Message string `json:"message"`
	Stage   Stage  `json:"stage" enum:"@lift_stage" doc:"the stage to which the missing item belongs"`
}

// FindWay returns the progress of a lift plan: its stage and its next step. The stage is normally the furthest that has
// begun. It is GivenUp if the plan is withdrawn.
func FindWay(f *Facts) Way {
	var w Way
	w.Next, w.Check = f.findCheck()
	if w.Next == nil {
		w.Next = f.findNext()
	}
	w.Stage, w.Since = f.findStage()
	switch {
	case f.WithdrawnOn != "":
		w.Stage = GivenUp
		w.Since = f.WithdrawnOn
	case w.Stage == Settling && w.Next == nil: // an unanswered objection does not prevent Done
		w.Stage = Done
		w.Since = max(w.Since, f.Money.SettledOn, f.doneOn("subsidy"))
	}
	if len(w.Check) == 0 {
		w.Next = f.putConcernsFirst(w.Next)
	}
	w.StageName = f.nameStage(w.Stage)
	w.Lacking = slices.DeleteFunc(f.listOmissions(), func(o Omission) bool { return rank(o.Stage) >= rank(w.Stage) })
	if n := len(f.Concerns); n > 0 {
		w.Lacking = append(w.Lacking, Omission{Code: "concerns", Message: fmt.Sprintf("%d 件业主意见没有答复", n), Stage: w.Stage})
	}
	w.PaidWithoutWorks = w.Stage != GivenUp && !f.isBuilding() && IsHalfSpent(f.Money.Spent, f.Cost)
	return w
}

// IsInspected reports whether staff have recorded that the lift passed its inspection (监督检验).
func (f *Facts) IsInspected() bool { return f.doneOn("inspection") != "" }

// nameStage returns a stage's label. Closed accounts do not show that a lift is safe to use, so the last stage is only
// called 已结算 until the inspection is recorded.
func (f *Facts) nameStage(stage Stage) string {
	if stage == Done && !f.IsInspected() {
		return "已结算"
	}
	return StageNames[stage]
}

func rank(stage Stage) int { return slices.Index(Stages, stage) }

// TakesPrecedence reports whether lift plan a, rather than b, should be shown as the plan of a stairwell that has
// several. Withdrawn plans rank lowest. Just above them are plans that have lost to a rival plan that is in force. The
// rest rank in this order, highest first:
//   - plans whose vote has passed, even if that result is challenged;
//   - plans whose vote is running;
//   - plans whose vote is a draft;
//   - all others.
//
// A tie goes to the plan that has come further: first construction or a settlement, then an agreement in force, then
// any vote. It does not read Publicity, Steps or Money.
func TakesPrecedence(a, b *Facts) bool {
	return cmp.Or(cmp.Compare(a.standing(), b.standing()), cmp.Compare(a.progress(), b.progress())) > 0
}

func (f *Facts) progress() int {
	switch {
	case f.HasGoneAhead:
		return 3
	case f.Agreement.InForce:
		return 2
	case f.Vote.State != way.NoVote:
		return 1
	}
	return 0
}

func (f *Facts) standing() int {
	switch {
	case f.WithdrawnOn != "":
		return -2
	case f.RivalID != "":
		return -1
	case f.Vote.State == way.Passed, f.Vote.State == way.Undetermined && f.Vote.IsChallenged:
		return 3
	case f.Vote.IsRunning():
		return 2
	case f.Vote.State == way.Draft:
		return 1
	}
	return 0
}

// FindBuiltDay returns the first day on which the lift is known to have been built, or "" if it is not or was given up.
func (f *Facts) FindBuiltDay() quantity.Date {
	if f.WithdrawnOn != "" {
		return ""
	}
	day := quantity.Earliest(f.doneOn("construction"), f.startedOn("inspection"), f.doneOn("registration"))
	if f.isSettled() {
		day = quantity.Earliest(day, f.Money.SettledOn)
	}
	return day
}

// isCleared reports whether the agreement is in force and the publicity period has ended without an open objection.
func (f *Facts) isCleared() bool {
	return f.Agreement.InForce && f.isPublicityOver() && f.Publicity.Objections == 0
}

func (f *Facts) findStage() (Stage, quantity.Date) {
	isCleared := f.isCleared()
	var clearedOn quantity.Date
	if isCleared {
		clearedOn = max(f.Publicity.EndsOn.AddDays(1), f.Agreement.LastSignedOn)
	}
	switch {
	case f.isSettled() || f.doneOn("registration") != "":
		return Settling, cmp.Or(f.doneOn("registration"), f.Money.SettledOn)
	case f.doneOn("construction") != "" || f.startedOn("inspection") != "":
		return Acceptance, cmp.Or(f.doneOn("construction"), f.startedOn("inspection"))
	case f.isBuilding() || f.doneOn("notification") != "":
		return Works, cmp.Or(f.startedOn("construction"), f.doneOn("notification"), f.Money.SettledOn)
	case isCleared && f.Money.Owed == 0:
		return Approval, quantity.Earliest(max(clearedOn, f.Money.LastPaidOn), f.startedOn("assessment"))
	case f.startedOn("assessment") != "":
		return Approval, f.startedOn("assessment")
	case isCleared || f.Agreement.InForce && f.Money.Paid > 0:
		return Paying, quantity.Earliest(clearedOn, f.Money.FirstPaidOn)
	case f.Agreement.InForce:
		return Publicising, max(f.Agreement.LastSignedOn, f.Vote.SealedOn)
	case f.Vote.State == way.Passed && f.Publicity.BeginsOn > f.Vote.SealedOn:
		return Publicising, f.Publicity.BeginsOn
	case f.Vote.State == way.Passed:
		return Signing, f.Vote.SealedOn
	case f.Vote.State != way.NoVote && f.Vote.State != way.Draft:
		return Voting, f.Vote.PublishedOn
	}
	return Planning, f.CreatedOn
}

// listOmissions returns what a lift project still lacks in the stages from Voting to Acceptance, such as signatures or
// payments. It includes the stages that the project has not reached yet.
func (f *Facts) listOmissions() []Omission {
	var all []Omission
	add := func(stage Stage, code, message string) {
		all = append(all, Omission{Code: code, Message: message, Stage: stage})
	}
	switch {
	case f.Vote.State == way.Undetermined:
		add(Voting, "vote", "业主表决结果待定")
	case f.Vote.State != way.Passed:
		add(Voting, "vote", "现行版本没有经业主表决通过")
	case !f.Vote.ResultPosted:
		add(Voting, "post_result", "表决结果没有公示")
	}
	if n := len(f.Agreement.Missing); n > 0 {
		add(Signing, "signatures", fmt.Sprintf("%d 户没有签字", n))
	}
	if words := f.Agreement.DescribeDenied(); words != "" {
		add(Signing, "denied_signatures", words)
	}
	switch {
	case f.Publicity.EndsOn == "":
		add(Publicising, "publicity", "现行版本没有公示")
	case !f.isPublicityOver():
		add(Publicising, "publicity", "公示到"+f.Publicity.EndsOn.Words()+"才结束")
	}
	if n := f.Publicity.Objections; n > 0 {
		add(Publicising, "objections", fmt.Sprintf("%d 件异议没有处理完", n))
	}
	if f.Money.Owed > 0 && f.Money.SettledOn == "" {
		add(Paying, "payments", fmt.Sprintf("%d 户没有交齐，共 %s 元", f.Money.OwingHomes, f.Money.Owed))
	}
	for _, last := range lastSteps {
		if f.doneOn(last.code) == "" {
			add(last.stage, "step_"+last.code, "“"+f.Steps[f.indexOf(last.code)].Name+"”没有登记办结")
		}
	}
	return all
}

// lastSteps holds the code of the last official step (办理步骤) in each of a lift plan's stages Approval, Works and
// Acceptance. listOmissions reports such a stage as incomplete until staff record its last step as done.
var lastSteps = []struct {
	stage Stage
	code  string
}{{Approval, "notification"}, {Works, "construction"}, {Acceptance, "registration"}}
