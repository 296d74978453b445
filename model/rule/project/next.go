package project

import (
	"cmp"
	"fmt"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// CodeComplete is the code of the next step in which the street confirms a project step.
const CodeComplete = "complete_step"

const (
	codeAskCounty  = "ask_county"
	codeSentBack   = "sent_back"
	codeStepBefore = "step_before"
)

func (p *Progress) findNext(stage Stage) *way.Step {
	switch stage {
	case StageNotStarted:
		return p.fillFindings()
	case StageSurvey:
		return p.nextOfGaps(Survey)
	case StageWillingness:
		return cmp.Or(p.nextOfWillingness(), p.postWishes(), p.beginScheme())
	case StageScheme:
		if p.Project.ID != "" && !p.Done[Survey] {
			return p.nextOfGate(Survey)
		}
		return p.nextOfSchemeVote()
	case StageVote:
		return cmp.Or(p.nextOfSchemeVote(), p.nextOfDesign())
	case StageWorks, StageAcceptance, StageEvaluation:
		return p.nextOfWorks(stage.Step())
	default:
		return nil
	}
}

// nextOfGaps returns what staff should do next to meet the first unmet condition of the given project step, or nil if
// all are met. It ignores whether the previous project step is completed.
func (p *Progress) nextOfGaps(step Step) *way.Step {
	if missing := p.ownGaps(step); len(missing) > 0 {
		return p.stepFor(missing[0])
	}
	return nil
}

func (p *Progress) nextOfGate(step Step) *way.Step {
	if step == Survey && p.isRuledOut() { // county accounts have no task list, so the street must ask the county
		return &way.Step{Code: codeAskCounty, Title: "报请县级决定是否改造", Detail: p.ExplainRuledOut() + "。排查有误的，请更正摸底表。",
			Role: way.Street, TargetID: p.Project.ID, Button: "查看项目", Link: p.projectLink("")}
	}
	return cmp.Or(p.nextOfGaps(step), p.confirm(step))
}

// beginScheme returns the next step of an estate whose residents are willing, and which has no project yet.
func (p *Progress) beginScheme() *way.Step {
	if p.isRuledOut() {
		return p.openProject()
	}
	return cmp.Or(p.nextOfGaps(Survey), p.nextOfSchemeVote())
}

// nextOfDesign returns what staff should do next from the day an estate's scheme has passed until its works start.
func (p *Progress) nextOfDesign() *way.Step {
	switch {
	case p.Project.ID == "":
		return p.openProject()
	case p.owesCollection():
		return p.nextOfShares()
	case !p.Done[Survey]:
		return p.nextOfGate(Survey)
	case p.isSentBack(Design):
		return p.nextOfGate(Design)
	}
	missing := p.ownGaps(Design)
	if p.hasApprovedPlan() && p.Works == 0 && p.Total == 0 && p.BySource == 0 { // the next act copies the scheme
		missing = slices.DeleteFunc(missing, func(g Gap) bool { return g.Code == "works" || g.Code == "budget" })
	}
	if len(missing) > 0 {
		return p.stepFor(missing[0])
	}
	return p.nextOfGaps(Construction)
}

func (p *Progress) hasApprovedPlan() bool {
	return p.Plan.IsApproved || slices.ContainsFunc(p.Buildings, func(b Building) bool { return b.Plan.IsApproved })
}

// nextOfWorks returns what staff should do next on a renewal project that is in its construction, acceptance or
// evaluation step. The argument gate says which.
//
// Normally it returns the next action for the earliest project step that is not confirmed yet. Work on site comes
// before overdue paperwork in two cases:
//   - The survey or design step is unconfirmed. Staff first finish the current work, and are then asked to catch up on
//     that step (补办手续).
//   - The construction step is unconfirmed, but the works have been handed over. Staff first meet the conditions of
//     gate.
func (p *Progress) nextOfWorks(gate Step) *way.Step {
	open := gate
	for before, has := open.Before(); has && !p.Done[before]; before, has = open.Before() {
		open = before
	}
	if p.isSentBack(open) && len(p.ownGaps(open)) == 0 {
		return p.confirm(open)
	}
	if open == Construction && IsHandedOver(p.AcceptedOn, p.HandedOverOn, p.IsRejected) {
		return cmp.Or(p.nextOfGaps(gate), p.nextOfGate(open))
	}
	if open != Survey && open != Design {
		return p.nextOfGate(open)
	}
	if g, has := p.findGap(Construction, "works_done", "works_at_zero"); has && gate == Acceptance {
		return p.stepFor(g) // unfinished works are not accepted
	}
	if own := p.nextOfGaps(gate); own != nil {
		return own
	}
	missing := p.ownGaps(open)
	if !slices.ContainsFunc(missing, p.isPastMending) {
		return p.nextOfGate(open)
	}
	return &way.Step{Code: codeStepBefore, Title: "补办手续：" + ConfirmWords[open],
		Detail: fmt.Sprintf("工程已经实施，这一步还缺 %d 项记录。可以补录，或报县级写明理由先行通过。", len(missing)),
		Role:   way.Street, TargetID: p.Project.ID, Button: "查看项目", Link: p.projectLink("")}
}

// isPastMending reports whether a gap can no longer be closed by typing once the works have begun, so that it needs an
// outside record or the county.
func (p *Progress) isPastMending(g Gap) bool {
	if g.Code == GapEligibility {
		return p.isRuledOut()
	}
	return slices.Contains([]string{"willingness", "scheme", "publicity"}, g.Code)
}

func (p *Progress) estateLink(form string) string { return "/estates/" + p.EstateID + "?do=" + form }

// Link returns the console address of a project, which is on its estate's page.
func Link(estateID, projectID string) string { return "/estates/" + estateID + "?project=" + projectID }

func (p *Progress) projectLink(form string) string {
	if form == "" {
		return Link(p.EstateID, p.Project.ID)
	}
	return Link(p.EstateID, p.Project.ID) + "&do=" + form
}

func (p *Progress) newEstateStep(code, title, detail, button string) *way.Step {
	return &way.Step{Code: code, Title: title, Detail: detail, Role: way.Community, TargetID: p.EstateID, Button: button,
		Link: p.estateLink(code)}
}

func (p *Progress) fillFindings() *way.Step {
	return p.newEstateStep("fill_findings", "摸底排查", "对照政策逐项排查，并填写建成年份。", "填写摸底表")
}

func (p *Progress) openProject() *way.Step {
	return p.newEstateStep("open_project", "立项", "把小区列入年度改造计划，建立项目台账。", "立项")
}

// nextOfWillingness returns the next step towards the residents' consent to renewal, or nil if they have consented.
func (p *Progress) nextOfWillingness() *way.Step {
	if p.Willing.Outcome == Passed {
		return nil
	}
	vote := p.Willingness.current()
	if vote.IsRunning() || vote.State == way.Draft {
		return vote.Next()
	}
	if step := p.nextOfBuildingWishes(); step != nil && p.Willing.AdmitsBuildings() {
		return step
	}
	if step := nextOfPolls(p.WishSurveys); step != nil && p.Willing.AdmitsSurvey() {
		return step
	}
	switch {
	case p.Willing.IsDoubted:
		return &way.Step{Code: "resolve_doubts", Title: "核实问卷的回答", Detail: p.Willing.DescribeLack() + "。",
			Role: way.Community, TargetID: p.Willing.ID, Button: "去核实",
			Link: "/surveys/" + p.Willing.ID + "?do=resolve_doubts"}
	case p.Willing.Source == FromBuildings:
		return cmp.Or(p.askBuildings(), p.askWillingness())
	case p.Willing.Source == FromSurvey || p.Willing.Source == FromOutside || vote.State == way.NoVote:
		return p.askWillingness()
	}
	return cmp.Or(vote.Next(), vote.AskAgain(p.newWishLink()))
}

func (p *Progress) askWillingness() *way.Step {
	step := p.newEstateStep("ask_willingness", "征询改造意愿", p.describeUnwilling()+"。", "征询意愿")
	step.Link = p.newWishLink()
	return step
}

func (p *Progress) newWishLink() string {
	return "/motions/new?" + p.placeQuery() + "&kind=willingness"
}

// postWishes returns what staff still have to do after the residents have agreed to renewal in a willingness poll
// (意愿征询), such as posting the poll's result. It returns nil if nothing remains to be done.
func (p *Progress) postWishes() *way.Step {
	if p.Willing.Source == FromBuildings {
		return p.nextOfBuildingWishes()
	}
	return p.Willingness.Counted.Next()
}

// nextOfPolls returns the next step of a running or drafted survey, or nil if there is none.
func nextOfPolls(polls []EstateSurvey) *way.Step {
	if i := slices.IndexFunc(polls, func(s EstateSurvey) bool { return !s.IsDraft && !s.IsOver }); i >= 0 {
		return polls[i].Next()
	}
	if i := slices.IndexFunc(polls, func(s EstateSurvey) bool { return s.IsDraft }); i >= 0 {
		s := polls[i]
		return &way.Step{Code: "publish_draft", Title: "发布问卷", Detail: "“" + s.Title + "”已起草，居民还看不到。",
			Role: way.Community, TargetID: s.ID, Button: "打开问卷草稿", Link: "/surveys/" + s.ID}
	}
	return nil
}

// nextOfSchemeVote returns the next step for staff while an estate's renewal scheme (改造方案) is being written and put to
// the owners' vote. It returns nil once the scheme has passed and nothing remains to be done about that vote, such as
// posting its result.
func (p *Progress) nextOfSchemeVote() *way.Step {
	vote := p.SchemeVotes.current()
	switch {
	case p.isSchemeRecorded() && p.Scheme.Outcome == Passed:
		return nil
	case p.isSchemeRecorded():
		return p.Outside.AnswerObjection()
	case p.HasSchemesByBuilding():
		return p.nextOfBuildingSchemes()
	case vote.State == way.Passed || vote.IsRunning():
		return vote.Next()
	case vote.State == way.Draft && p.Plan.ID == "":
		return vote.Next()
	case vote.State == way.Draft:
		return cmp.Or(p.prepareScheme(), vote.Next())
	case vote.State == way.NoVote || p.Plan.IsNewerThanVote:
		return cmp.Or(p.prepareScheme(), p.askOwners())
	case vote.Next() != nil:
		return vote.Next()
	}
	return vote.AskAgain(p.askOwners().Link)
}

// prepareScheme returns the next step (下一步) that an estate's renewal scheme needs before the owners can vote on it,
// such as writing it or its publicity period (公示). It returns nil if none is needed.
func (p *Progress) prepareScheme() *way.Step {
	switch {
	case p.Plan.ID == "" && p.HasUnitSchemes:
		return nil
	case p.Plan.ID == "" && p.Shown.Until != "": // the scheme is on paper
		return p.nextOfShown()
	case !p.Plan.IsPublished:
		return p.writeScheme()
	}
	return p.nextOfPublicity(p.Plan.ShownUntil, p.Plan.PublicityID)
}

func (p *Progress) writeScheme() *way.Step {
	step := &way.Step{Code: "write_scheme", Title: "编制改造方案", Detail: "写明改造内容、概算、资金来源和工期。", Role: way.Community,
		Button: "编制方案", Link: "/schemes/new?" + p.placeQuery()}
	if p.Plan.ID != "" {
		step.Detail = "方案已起草，公布后居民才能看到。"
		step.TargetID = p.Plan.ID
		step.Button = "打开方案草稿"
		step.Link = "/schemes/" + p.Plan.ID
	}
	return step
}

func (p *Progress) nextOfShown() *way.Step { return p.nextOfPublicity(p.Shown.Until, p.Shown.NoticeID) }

func (p *Progress) nextOfPublicity(until quantity.Date, noticeID string) *way.Step {
	switch {
	case until == "":
		return p.postScheme()
	case until >= p.Today:
		return &way.Step{Code: "wait_publicity", Title: "等待方案公示期满", Detail: "公示期内，居民可以提出书面异议。",
			Role: way.Community, Waiting: true, DueOn: until, TargetID: noticeID, Button: "查看公示", Link: "/notices/" + noticeID}
	case p.Shown.Objections > 0:
		return p.answerObjections()
	}
	return nil
}

func (p *Progress) postScheme() *way.Step {
	step := &way.Step{Code: "post_scheme", Title: "公示改造方案", Detail: "方案须向居民公示，并答复书面异议。", Role: way.Community,
		TargetID: p.Plan.ID, Button: "起草方案公示", Link: "/notices/new?scheme=" + p.Plan.ID}
	switch {
	case p.Plan.PublicityDraftID != "":
		step.Button = "打开公示草稿"
		step.Link = "/notices/" + p.Plan.PublicityDraftID + "/draft"
	case !p.Plan.IsPublished:
		step.Link = "/notices/new?" + p.placeQuery() + "&template=scheme"
	}
	return step
}

func (p *Progress) answerObjections() *way.Step {
	return &way.Step{Code: "answer_objections", Title: "处理书面异议", Detail: fmt.Sprintf("还有 %d 件没有处理完。", p.Shown.Objections),
		Role: way.Community, TargetID: p.Shown.ObjectedToID, Button: "处理异议", Link: "/notices/" + p.Shown.ObjectedToID}
}

func (p *Progress) askOwners() *way.Step {
	step := &way.Step{Code: "ask_owners", Title: "请业主表决方案", Detail: "方案已经公示，可以交全体业主表决。", Role: way.Community,
		TargetID: p.Plan.ID, Button: "发起方案表决", Link: "/motions/new?" + p.placeQuery()}
	switch {
	case p.Plan.ID != "":
		step.Link += "&scheme=" + p.Plan.ID
	case p.HasUnitSchemes:
		step.Title = "请全小区业主表决，或报县级先行通过"
		step.Detail = "现在只有单元的方案。开工前须经全小区或各栋的业主表决，或由县级写明理由先行通过。"
	}
	return step
}

// LinkOf returns the URL of the console page on which staff can resolve g, something that a renewal project's step
// still lacks.
func (p *Progress) LinkOf(g Gap) string { return p.stepFor(g).Link }

// ledgerSteps holds the prompts for the next step (下一步) that staff carry out on a renewal project. It maps the
// code of a missing item, such as "contractor", to the prompt's title, its button text and the form to open.
var ledgerSteps = map[string]struct{ title, button, form string }{
	"works":             {"填写改造内容", "填写台账", "works"},
	"budget":            {"填写总投资和资金来源", "填写台账", "budget"},
	"responsible":       {"填写责任单位和责任人", "填写责任人", "responsible"},
	"budget_review":     {"上传预算评审材料", "上传评审材料", "budget_review"},
	"tender":            {"登记招标结果", "登记招标", "tender"},
	"contractor":        {"登记施工单位", "登记施工单位", "contractor"},
	"started":           {"登记开工", "登记开工日期", "started"},
	"finished":          {"施工，完工后登记", "登记完工", "finished"},
	"works_done":        {"上报工程进度", "上传进度", "works_done"},
	"works_at_zero":     {"登记各项完成量", "登记完成量", "works_at_zero"},
	"quantities":        {"登记各项完成量", "登记完成量", "quantities"},
	"problems":          {"整改问题并销号", "查看问题", ""},
	"accepted":          {"组织验收", "登记验收和移交", "accepted"},
	"qualified":         {"登记验收结论", "登记验收", "accepted"},
	"warranty":          {"补录验收日期", "登记验收", "accepted"},
	"acceptance_report": {"上传验收报告", "上传验收报告", "acceptance_report"},
	"reported":          {"向县政府办公室上报验收情况", "登记上报日期", "reported"},
	"handover":          {"移交街道", "登记移交", "handover"},
}

// departmentGaps lists the things that a renewal project may still lack and that its participating departments (参与部门)
// can enter, by Gap code. The prompt to enter them (下一步) is shown to those departments as well as to the office's
// staff.
var departmentGaps = []string{"budget_review", "tender", "started", "finished", "works_done", "problems", "accepted",
	"qualified", "acceptance_report", "reported", "handover"}

// stepFor returns what staff should do next to meet g, an unmet condition for completing a project step.
func (p *Progress) stepFor(g Gap) *way.Step {
	entry := ledgerSteps[g.Code]
	switch {
	case g.Code == "tender" && p.Tendered:
		entry.form = "tendered"
	case g.Code == "handover" && p.HandedOverOn != "":
		entry.form = "handover_record"
		entry.button = "上传移交记录"
	}
	step := &way.Step{Code: g.Code, Title: entry.title, Detail: g.Message + "。",
		Role: way.Community, TargetID: p.Project.ID, Button: entry.button, Link: p.projectLink(entry.form)}
	if slices.Contains(departmentGaps, g.Code) {
		step.Departments = p.Project.Departments
	}
	if g.Code == "finished" && p.StartOn != "" && p.WorksDone < AllDone && p.AcceptedOn == "" {
		step.Waiting = true
		step.Detail = "工程于" + p.StartOn.Words() + "开工，完工后再登记。"
	}
	return cmp.Or(p.stepOutsideLedger(g), step)
}

func (p *Progress) stepOutsideLedger(g Gap) *way.Step {
	switch g.Code {
	case GapEligibility:
		return p.fillFindings()
	case "willingness":
		return p.nextOfWillingness()
	case "scheme":
		return p.nextOfSchemeVote()
	case "publicity":
		if p.HasSchemesByBuilding() {
			return p.nextOfBuildings((*Progress).nextOfShown)
		}
		return p.nextOfShown()
	case "objections":
		return p.answerObjections()
	case "satisfaction":
		return cmp.Or(nextOfPolls(p.RateSurveys), &way.Step{Code: g.Code, Title: "开展满意度调查", Detail: g.Message + "。",
			Role: way.Community, Button: "发起满意度调查",
			Link: "/surveys/new?estate=" + p.EstateID + "&template=satisfaction_short"})
	case "management":
		return p.newEstateStep(g.Code, "确定长效管理方式", g.Message+"。", "登记管理方式")
	}
	return nil
}
