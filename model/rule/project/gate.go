package project

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

// Step is one of the five steps of a renewal project (实施步骤), as the policy defines them.
//
// Law: 金府办〔2021〕140号 三.
type Step string

// The five steps of a project.
const (
	Survey       Step = "survey"       // 摸底调查
	Design       Step = "design"       // 设计
	Construction Step = "construction" // 项目建设
	Acceptance   Step = "acceptance"   // 工程验收、移交街道
	Evaluation   Step = "evaluation"   // 评估完善
)

// Steps lists the five project steps in order.
var Steps = []Step{Survey, Design, Construction, Acceptance, Evaluation}

// StepNames maps each project step to its Chinese label.
var StepNames = map[Step]string{Survey: "摸底调查", Design: "设计", Construction: "项目建设", Acceptance: "工程验收和移交",
	Evaluation: "评估完善"}

// StepStageNames maps each project step to the name that the console shows, after the stages that the step ends.
var StepStageNames = map[Step]string{Survey: "摸底和意愿", Design: "方案和表决", Construction: "施工", Acceptance: "验收",
	Evaluation: "评估"}

// ConfirmWords maps each project step to the Chinese label for confirming its completion. Most labels use the names of
// the stages, because the console shows progress in stages.
var ConfirmWords = map[Step]string{Survey: "确认摸底和意愿", Design: "确认方案", Construction: "确认完工",
	Acceptance: "确认验收和移交", Evaluation: "确认评估"}

// Before returns the previous step, and whether there is one.
func (s Step) Before() (Step, bool) {
	if i := slices.Index(Steps, s); i > 0 {
		return Steps[i-1], true
	}
	return "", false
}

// Facts holds the data against which the completion conditions (关口) of a project's steps are checked.
type Facts struct {
	Today quantity.Date
	Done  map[Step]bool

	Verdict         Verdict
	Obstacles       []Gap // reasons why the estate is not eligible or is excluded; the codes are Aspect values
	Willing, Scheme Consent
	// Answered is the number of homes that answered the latest closed survey on consent to renewal, and Asked is the
	// number of homes asked. Homes that skipped the consent question are left out of Answered, unless the survey's
	// counts are hidden. Both are used to explain that too few homes answered.
	Answered, Asked int64

	Shown     Publicity    // the scheme's publicity period
	Works     int          // number of work items
	Untouched []string     // work items with a planned quantity and nothing done
	Unplanned []string     // work items with no quantity at all
	Total     quantity.Fen // the budget
	BySource  quantity.Fen // the sum of the funding sources
	Named     bool         // the responsible unit and person are entered

	Reviewed, Tendered, AcceptanceReport, HandoverRecord bool // which documents are on file

	Contractor                           string
	TenderOn, StartOn, DoneOn            quantity.Date // actual dates
	OpenProblems                         int
	WorksDone                            int  // hundredths of a percent
	Qualified, IsRejected                bool // the recorded result of the acceptance; neither if there is none
	AcceptedOn, ReportedOn, HandedOverOn quantity.Date

	Satisfaction bool   // an answered satisfaction survey ended on or after the day of acceptance, and is not contested
	Unmanaged    string // why long-term management is not settled; empty when it is
}

// AllDone is 100% progress of the works, in hundredths of a percent.
const AllDone = 10_000

// Gap is a shortcoming with its code and Chinese message, such as an unmet condition for completing a project step, or
// a delay.
type Gap struct {
	Code    string `json:"code"`
	Message string `json:"message"`
}

// GapEligibility is the Gap code for an estate that has not been found eligible.
const GapEligibility = "eligibility"

// Missing returns the unmet conditions of a step, or nil if all are met.
func (f Facts) Missing(step Step) []Gap {
	var g gaps
	if before, has := step.Before(); has {
		g.addUnless(f.Done[before], codeStepBefore, "尚未"+ConfirmWords[before])
	}
	switch step {
	case Survey:
		f.checkSurvey(&g)
	case Design:
		f.checkDesign(&g)
	case Construction:
		f.checkConstruction(&g)
	case Acceptance:
		f.checkAcceptance(&g)
	case Evaluation:
		f.checkEvaluation(&g)
	}
	return g
}

type gaps []Gap

func (g *gaps) addUnless(met bool, code, message string) {
	if !met {
		*g = append(*g, Gap{code, message})
	}
}

var verdictWords = map[Verdict]string{
	Incomplete: "改造对象资格还有情况没有排查", NotEligible: "小区不符合改造对象的条件", Excluded: "小区属于政策排除的范围", "": "改造对象资格尚未认定",
}

// checkSurvey adds the unmet conditions of the survey step: 「组织开展居民改造意愿调查工作，在群众改造意愿的基础上…提出改造建议」.
func (f Facts) checkSurvey(g *gaps) {
	g.addUnless(f.Verdict == Eligible, GapEligibility, f.describeVerdict())
	g.addUnless(f.Willing.Outcome == Passed, "willingness", f.describeUnwilling())
}

func (f Facts) describeVerdict() string {
	if len(f.Obstacles) == 0 {
		return verdictWords[f.Verdict]
	}
	reasons := slicex.Map(f.Obstacles, func(o Gap) string { return o.Message })
	return verdictWords[f.Verdict] + "（" + strings.Join(reasons, "；") + "）"
}

func (f Facts) describeUnwilling() string {
	switch {
	case f.Willing.Outcome != NoVote:
		return f.Willing.DescribeLack()
	case f.Asked > 0:
		return fmt.Sprintf("入户问卷只有 %d 户作答，应达到 %d 户的三分之二", f.Answered, f.Asked)
	}
	return "尚未开展改造意愿征询"
}

// checkDesign adds to g the unmet conditions for completing a renewal project's design step, such as a passed vote on
// the scheme and a budget. They follow the rule 「先设计、拉清单、做预算、分责任、抓实施」.
func (f Facts) checkDesign(g *gaps) {
	if f.Scheme.Outcome == NoVote {
		g.addUnless(false, "scheme", "改造方案尚未交业主表决")
	} else {
		g.addUnless(f.Scheme.Outcome == Passed, "scheme", f.Scheme.DescribeLack())
	}
	switch {
	case f.Shown.Until == "":
		g.addUnless(false, "publicity", "改造方案尚未公示")
	case f.Shown.Until >= f.Today:
		g.addUnless(false, "publicity", "公示期到"+f.Shown.Until.Words()+"为止，尚未结束")
	}
	g.addUnless(f.Shown.Objections == 0, "objections", fmt.Sprintf("还有 %d 件书面异议没有处理完", f.Shown.Objections))
	g.addUnless(f.Works > 0, "works", "台账没有改造内容清单")
	switch {
	case f.Total == 0:
		g.addUnless(false, "budget", "台账没有总投资")
	case f.BySource != f.Total:
		g.addUnless(false, "budget", fmt.Sprintf("各资金来源合计 %s 元，与总投资 %s 元不一致", f.BySource, f.Total))
	}
	g.addUnless(f.Named, "responsible", "台账没有责任单位和责任人")
}

// checkConstruction adds the unmet conditions of the construction step, such as a contractor and finished works. The
// policy says: 「建立项目台账，完成设计施工图预算评审，组织工程招标，确定施工单位」. The budget review and the tender are not checked here; see
// ListOptional.
func (f Facts) checkConstruction(g *gaps) {
	g.addUnless(f.Contractor != "", "contractor", "尚未确定施工单位")
	g.addUnless(f.StartOn != "", "started", "尚无开工日期")
	g.addUnless(f.DoneOn != "", "finished", "尚无完工日期")
	progress := "尚未登记形象进度"
	if f.WorksDone > 0 {
		progress = fmt.Sprintf("形象进度 %d.%02d%%，尚未完成", f.WorksDone/100, f.WorksDone%100)
	}
	g.addUnless(f.WorksDone == AllDone, "works_done", progress)
	g.addUnless(len(f.Untouched) == 0, "works_at_zero", "台账中完成量为0的改造内容："+strings.Join(f.Untouched, "、"))
	g.addUnless(f.OpenProblems == 0, "problems", fmt.Sprintf("还有 %d 个问题没有销号", f.OpenProblems))
}

// ListOptional returns the items that a project step still lacks but can be completed without. Only the construction
// step has such items.
//
// Choice: the documents of the budget review and the tender are optional. The county carries out both (金府办〔2021〕140号
// 三(三)), so the street office may never receive those documents.
func (f Facts) ListOptional(step Step) []Gap {
	if step != Construction {
		return nil
	}
	var g gaps
	g.addUnless(f.Reviewed, "budget_review", "尚无施工图预算评审的材料")
	g.addUnless(f.TenderOn != "" && f.Tendered, "tender", "尚无招标日期和中标（比选）材料")
	g.addUnless(len(f.Unplanned) == 0, "quantities", "工程量未填："+strings.Join(f.Unplanned, "、"))
	return g
}

// checkAcceptance adds to g the unmet conditions for completing a project's acceptance step. The works must have passed
// the final inspection, the result must be reported to the county government, and the estate must be handed over to the
// street. The policy says: 「验收合格后，向县人民政府办公室上报验收情况；验收完成的小区应及时交付鼓场街道办事处接管」.
func (f Facts) checkAcceptance(g *gaps) {
	g.addUnless(f.AcceptedOn != "", "accepted", "尚无验收日期")
	if f.AcceptedOn == "" || !f.IsRejected {
		g.addUnless(f.Qualified, "qualified", "尚未登记验收结论")
	} else {
		g.addUnless(f.Qualified, "qualified", "验收未通过，待整改后复验")
	}
	g.addUnless(f.AcceptanceReport, "acceptance_report", "尚未上传验收报告")
	g.addUnless(f.ReportedOn != "", "reported", "尚未向县政府办公室上报")
	if f.HandedOverOn == "" {
		g.addUnless(false, "handover", "尚未登记移交街道")
	} else {
		g.addUnless(f.HandoverRecord, "handover", "尚未上传移交记录")
	}
}

// checkEvaluation adds to g the unmet conditions for completing a project's evaluation step (「评估完善」). The step needs a
// satisfaction survey, an acceptance date, and long-term management of the estate (长效管理, section 二(五) of the policy).
func (f Facts) checkEvaluation(g *gaps) {
	g.addUnless(f.Satisfaction, "satisfaction", "验收以后尚未完成满意度调查")
	g.addUnless(f.Unmanaged == "", "management", f.Unmanaged)
	g.addUnless(f.AcceptedOn != "", "warranty", "没有验收日期，保修期无法起算")
}

// Warranty holds the last days of the warranty periods for renewal works.
type Warranty struct {
	Waterproofing quantity.Date `json:"waterproofing_until" format:"date" doc:"the last day of the warranty on waterproofing, five years from acceptance"`
	Equipment     quantity.Date `json:"equipment_until" format:"date" doc:"the last day of the warranty on pipes, wires, equipment and fittings, two years from acceptance"`
}

// WarrantyFrom returns the last days of the warranty periods for works accepted on the given day. These are the fifth
// and the second anniversary of that day. It returns the zero value for an empty date.
//
// Law: 建设工程质量管理条例 art. 40: 防水 five years; 电气管线、给排水管道、设备安装和装修 two years; 「自竣工验收合格之日起计算」.
func WarrantyFrom(accepted quantity.Date) Warranty {
	if accepted == "" {
		return Warranty{}
	}
	last := func(years int) quantity.Date { return quantity.DateOf(accepted.Start().AddDate(years, 0, 0)) }
	return Warranty{Waterproofing: last(5), Equipment: last(2)}
}
