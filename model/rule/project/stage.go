package project

import (
	"cmp"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// Stage is the stage that an estate's renewal has reached, such as the owners' vote or the works.
type Stage string

// The stages of an estate's renewal.
const (
	StageNotStarted  Stage = "not_started"
	StageSurvey      Stage = "survey"
	StageWillingness Stage = "willingness"
	StageScheme      Stage = "scheme"
	StageVote        Stage = "vote"
	StageWorks       Stage = "works"
	StageAcceptance  Stage = "acceptance"
	StageEvaluation  Stage = "evaluation"
	StageDone        Stage = "done"
	StageStopped     Stage = "stopped"
	StageNotEligible Stage = "not_eligible"
)

// Stages lists all stages of an estate's renewal in order.
var Stages = []Stage{StageNotStarted, StageSurvey, StageWillingness, StageScheme, StageVote, StageWorks,
	StageAcceptance, StageEvaluation, StageDone, StageStopped, StageNotEligible}

// StageNames maps each stage of an estate's renewal to its Chinese label.
var StageNames = map[Stage]string{StageNotStarted: "未开始", StageSurvey: "摸底", StageWillingness: "意愿",
	StageScheme: "方案", StageVote: "表决", StageWorks: "施工", StageAcceptance: "验收", StageEvaluation: "评估",
	StageDone: "已完成", StageStopped: "已终止", StageNotEligible: "不符合条件"}

// Progress holds the stored data from which an estate's stage and next step are computed.
type Progress struct {
	EstateID string
	Facts    // the data for the steps' conditions; without a project, only the estate's

	FirstFindingOn           quantity.Date
	Willingness, SchemeVotes Votes
	WishSurveys, RateSurveys []EstateSurvey // surveys on willingness and on satisfaction, latest end first
	Plan                     Plan
	Buildings                []Building // empty unless one has a vote or a scheme
	HasUnitSchemes           bool
	Shares                   []Share
	Project                  Entry
	Outside                  Outside

	building *Building // set when narrowed to one building; see narrowTo
}

// Votes are the votes of the whole estate, or of one building, on one subject: willingness to renew, or the scheme.
type Votes struct {
	All     []way.Vote // the newest first
	Counted way.Vote   // the vote on which the consent is based
}

// EstateSurvey is a survey of the whole estate that is not attached to a vote.
type EstateSurvey struct {
	way.Survey
	IsDraft, IsOver bool
	IsShared        bool // the survey also covers other estates
	PublishedOn     quantity.Date
}

// Plan holds the status of the renewal scheme (改造方案) of a whole estate or of one building. Its ID is empty if there is
// no scheme.
type Plan struct {
	ID          string
	PublishedOn quantity.Date // publication date of the first version
	IsApproved  bool          // some version was approved

	// IsPublished is true if the renewal scheme's current version has been published to residents. IsNewerThanVote is
	// true if that version was created after the owners' vote on the scheme was published, and was not put to that
	// vote. The remaining fields describe that version's publicity period (公示).
	IsPublished, IsNewerThanVote  bool
	ShownUntil                    quantity.Date
	PublicityID, PublicityDraftID string
}

// Entry summarises the renewal project from which an estate's stage and next step are derived. Its ID is empty if the
// estate has no such project.
type Entry struct {
	ID                  string
	OpenedOn, StoppedOn quantity.Date
	DoneOn              map[Step]quantity.Date
	LetPass             map[Step]bool   // steps whose conditions the county waived (放行)
	SentBack            map[Step]string // the steps that were sent back (退回), with the reasons
	IsImported          bool
	IsWorkedOn          bool // a step, report, problem, document or day of work was entered

	Departments []string // names of the departments that enter the project's works
}

// Lack is an item that is still missing from the current or an earlier stage of an estate's renewal (还缺).
type Lack struct {
	Code    string `json:"code"`
	Message string `json:"message"`
	Link    string `json:"link" doc:"the path of the console page on which the missing item is supplied"`
	Stage   Stage  `json:"stage" enum:"@estate_stage" doc:"the stage to which the missing item belongs"`
	Waiting bool   `json:"waiting" doc:"true if staff can only wait, because the missing item depends on time or on residents"`

	Optional bool `json:"optional,omitempty" doc:"true if the missing item is optional, so that no project step waits for it"`

	Outside way.RecordKind `json:"outside,omitempty" enum:"@outside_kind" doc:"the kind of outside record (线下登记) that can stand in for the missing item"`
}

// Way is the progress of an estate's renewal (进展): its stage, its next step and anything still missing.
type Way struct {
	Stage   Stage
	Since   quantity.Date // empty where no day is known
	Next    *way.Step     // nil when nothing is to be done
	Lacking []Lack
	IsTask  bool // the next step belongs on the task list (今日待办) of the staff who can do it

	RuledOut string // why the estate is not eligible; see ExplainRuledOut
}

// FindWay returns an estate's stage and its next step. It does not decide whether a project step may be completed;
// Facts.Missing does.
//
// Choice: the policy has five steps and no stages. Offices work out of order, so the stage is the furthest that has
// begun, and an item missing from an earlier stage becomes the next step only if it blocks progress.
func FindWay(p Progress) Way {
	var w Way
	w.Stage, w.Since = p.findStage()
	p = p.AssumeDue()
	w.RuledOut = p.ExplainRuledOut()
	w.Next = p.offerRecord(p.findNext(w.Stage))
	w.Lacking = slices.Concat(p.listSentBack(w.Next), p.listLacking(w.Stage, w.Next), p.listUncollected(w.Stage),
		p.listOptional(w.Stage))
	w.IsTask = w.Next != nil && !w.Next.Waiting && w.Stage != StageNotStarted && !p.isDormant(w.Stage) &&
		w.Next.Code != way.CheckRecord && w.Next.Code != way.AnswerRecord && w.Next.Code != way.CountAnswers
	return w
}

func (p *Progress) findStage() (Stage, quantity.Date) {
	done := p.Project.DoneOn
	askedOn, plannedOn, votedOn := p.findFirstDays()
	switch {
	case p.Project.StoppedOn != "":
		return StageStopped, p.Project.StoppedOn
	case p.Done[Evaluation]:
		return StageDone, done[Evaluation]
	case p.Done[Acceptance] || p.AcceptedOn != "" && !p.IsRejected:
		return StageEvaluation, quantity.Earliest(done[Acceptance], p.AcceptedOn)
	case p.Done[Construction] || p.DoneOn != "" || p.AcceptedOn != "":
		return StageAcceptance, quantity.Earliest(done[Construction], p.DoneOn, p.AcceptedOn)
	case p.Done[Design] || p.StartOn != "":
		return StageWorks, quantity.Earliest(done[Design], p.StartOn)
	case votedOn != "":
		return StageVote, votedOn
	case p.Project.ID != "" || plannedOn != "":
		return StageScheme, quantity.Earliest(p.Project.OpenedOn, plannedOn)
	case askedOn != "":
		return StageWillingness, askedOn
	case p.isRuledOut():
		return StageNotEligible, p.FirstFindingOn
	case p.FirstFindingOn != "":
		return StageSurvey, p.FirstFindingOn
	}
	return StageNotStarted, ""
}

// isDormant reports whether the estate's project was imported from a spreadsheet and nobody has worked on it since.
// Such a project is kept off the task list.
//
// Entries on the project itself count as work (see Entry.IsWorkedOn). If stage is StageScheme or StageVote, so do
// records of the estate, such as an eligibility finding (排查记录), a poll or a renewal scheme.
func (p *Progress) isDormant(stage Stage) bool {
	if !p.Project.IsImported || p.Project.IsWorkedOn {
		return false
	}
	hasOwnPoll := slices.ContainsFunc(p.WishSurveys, func(s EstateSurvey) bool { return !s.IsShared })
	isUntouched := p.FirstFindingOn == "" && len(p.Willingness.All)+len(p.SchemeVotes.All)+len(p.Buildings) == 0 &&
		!hasOwnPoll && p.Plan.ID == "" && p.Outside.AskedOn == "" && p.Outside.VotedOn == ""
	return isUntouched || stage != StageScheme && stage != StageVote
}

func (p *Progress) isRuledOut() bool { return p.Verdict == NotEligible || p.Verdict == Excluded }

// ExplainRuledOut says why an estate is not eligible or excluded, and what the county can do about it. It is empty for
// any other estate, and once the survey step is complete.
func (p *Progress) ExplainRuledOut() string {
	if !p.isRuledOut() || p.Done[Survey] {
		return ""
	}
	remedy := "确需改造的，县级可以写明理由先行通过"
	if p.Project.ID == "" {
		remedy = "确需改造的，立项后县级可以写明理由先行通过"
	}
	if slices.ContainsFunc(p.Obstacles, func(o Gap) bool { return o.Code == string(BuiltBefore) }) {
		remedy += "，也可以放宽建成年份（管理员在“设置”中修改）"
	}
	return p.describeVerdict() + "。" + remedy
}

// findFirstDays returns when residents' willingness was first polled, when a scheme was first published, and when a
// scheme was first put to a vote.
func (p *Progress) findFirstDays() (askedOn, plannedOn, votedOn quantity.Date) {
	askedOn = quantity.Earliest(p.Willingness.firstPublishedOn(), p.Outside.AskedOn)
	plannedOn = quantity.Earliest(p.Plan.PublishedOn, p.Outside.ShownOn)
	votedOn = quantity.Earliest(p.SchemeVotes.firstPublishedOn(), p.Outside.VotedOn)
	for _, poll := range p.WishSurveys {
		if !poll.IsShared || !p.isRuledOut() { // a community's survey also reaches estates that are not to be renewed
			askedOn = quantity.Earliest(askedOn, poll.PublishedOn)
		}
	}
	for i := range p.Buildings {
		b := &p.Buildings[i]
		askedOn = quantity.Earliest(askedOn, b.Willingness.firstPublishedOn())
		plannedOn = quantity.Earliest(plannedOn, b.Plan.PublishedOn)
		votedOn = quantity.Earliest(votedOn, b.SchemeVotes.firstPublishedOn())
	}
	return askedOn, plannedOn, votedOn
}

func (v Votes) firstPublishedOn() quantity.Date {
	var first quantity.Date
	for _, one := range v.All {
		first = quantity.Earliest(first, one.PublishedOn)
	}
	return first
}

// current returns the vote that matters most for the next step. That is the vote on which the residents' consent is
// based (v.Counted), if it has passed. Otherwise it is a running vote, or else a draft, or else the newest vote that
// ended without passing. It returns the zero Vote if there is none.
func (v Votes) current() way.Vote {
	if v.Counted.State == way.Passed {
		return v.Counted
	}
	for _, matches := range []func(way.Vote) bool{
		way.Vote.IsRunning,
		func(one way.Vote) bool { return one.State == way.Draft },
		func(one way.Vote) bool { return one.State != way.Passed }, // a passed vote other than Counted is superseded
	} {
		if i := slices.IndexFunc(v.All, matches); i >= 0 {
			return v.All[i]
		}
	}
	return way.Vote{}
}

// gateOf maps an estate's renewal stage to the project step that the stage belongs to. The stages of the survey step
// are not listed.
var gateOf = map[Stage]Step{StageScheme: Design, StageVote: Design, StageWorks: Construction,
	StageAcceptance: Acceptance, StageEvaluation: Evaluation}

// Step returns the project step whose completion ends the stage. It is empty for the stages of the survey step, and for
// those of a project that is not running.
func (s Stage) Step() Step { return gateOf[s] }

// lastStageOf maps each of a renewal project's five official steps to the last of the finer stages (阶段) into which the
// console divides that step. The console's list of missing items (还缺) assigns most of what a step still lacks to that
// stage.
var lastStageOf = map[Step]Stage{Survey: StageWillingness, Design: StageVote, Construction: StageWorks,
	Acceptance: StageAcceptance, Evaluation: StageEvaluation}

var stageOfGap = map[string]Stage{GapEligibility: StageSurvey, "publicity": StageScheme, "objections": StageScheme}

func (p *Progress) newLack(gate Step, g Gap, next *way.Step) Lack {
	step := p.offerRecord(p.stepFor(g))
	if step.Code == way.CollectAnswers { // the conditions ignore a survey until it has ended
		g.Message = "问卷调查到" + step.DueOn.Words() + "为止，尚未结束"
	}
	if step.Code == way.CountAnswers {
		g.Message = "问卷调查已截止，还没有出结果"
	}
	// the next step of asking the county already gives this explanation
	if g.Code == GapEligibility && (next == nil || next.Code != codeAskCounty) {
		g.Message = cmp.Or(p.ExplainRuledOut(), g.Message)
	}
	stage := cmp.Or(stageOfGap[g.Code], lastStageOf[gate])
	return Lack{Code: g.Code, Message: g.Message, Link: step.Link, Stage: stage, Waiting: step.Waiting,
		Outside: step.Outside}
}

func (p *Progress) listLacking(stage Stage, next *way.Step) []Lack {
	lacking := []Lack{}
	earlier := Steps[:max(slices.Index(Steps, stage.Step()), 0)]
	if stage == StageDone {
		earlier = Steps
	}
	for _, step := range earlier {
		for _, g := range p.listRemainingGaps(step) {
			lacking = append(lacking, p.newLack(step, g, next))
		}
	}
	for _, step := range []Step{Survey, Design} { // each of these steps spans two stages
		for _, g := range p.ownGaps(step) {
			if stage == lastStageOf[step] && stageOfGap[g.Code] != "" {
				lacking = append(lacking, p.newLack(step, g, next))
			}
		}
	}
	if stage != StageScheme && stage != StageVote {
		return lacking
	}
	if post := p.postWishes(); post != nil && p.Willing.Outcome == Passed {
		lacking = append(lacking, Lack{Code: post.Code, Message: "改造意愿征询的结果尚未公示", Link: post.Link,
			Stage: StageWillingness})
	}
	if p.Project.ID == "" && !p.IsProjectDue() {
		open := p.openProject()
		lacking = append(lacking, Lack{Code: open.Code, Message: "尚未立项", Link: open.Link, Stage: StageScheme})
	}
	return lacking
}

func (p *Progress) listOptional(stage Stage) []Lack {
	if !slices.Contains([]Stage{StageWorks, StageAcceptance, StageEvaluation, StageDone}, stage) {
		return nil
	}
	var lacking []Lack
	for _, g := range p.ListOptional(Construction) {
		lacking = append(lacking, Lack{Code: g.Code, Message: g.Message, Link: p.LinkOf(g), Stage: StageWorks,
			Optional: true})
	}
	return lacking
}

// listRemainingGaps returns what is still missing from an earlier step of a project:
//   - for an unfinished step, or one completed with a waiver (放行), its unmet conditions;
//   - for a step completed normally, nothing, unless the residents' consent to the renewal or its scheme has since
//     become invalid.
func (p *Progress) listRemainingGaps(step Step) []Gap {
	missing := p.ownGaps(step)
	if !p.Done[step] || p.Project.LetPass[step] {
		return missing
	}
	return slices.DeleteFunc(missing, func(g Gap) bool { return g.Code != "willingness" && g.Code != "scheme" })
}

// ownGaps returns a step's unmet conditions, except the completion of the previous step.
func (p *Progress) ownGaps(step Step) []Gap {
	return slices.DeleteFunc(p.Missing(step), func(g Gap) bool { return g.Code == codeStepBefore })
}

func (p *Progress) findGap(step Step, codes ...string) (Gap, bool) {
	for _, g := range p.Missing(step) {
		if slices.Contains(codes, g.Code) {
			return g, true
		}
	}
	return Gap{}, false
}
