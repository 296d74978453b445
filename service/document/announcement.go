package document

import (
	"fmt"
	"io"
	"slices"
	"strings"
)

// ResultPart selects which part of a vote's result announcement (结果公告) is written. The zero value selects both the page
// for the wall and the annex.
type ResultPart string

// The parts of a result announcement: the page that is posted on the wall, and the annex (附件).
const (
	WallOnly  ResultPart = "wall"
	AnnexOnly ResultPart = "annex"
)

const resultName, annexName = "结果公告", "附件"

// WriteResult writes the announcement of a sealed result (表决结果公告, 意愿征询结果公告) as an A4 PDF, or only the selected part.
// The page for the wall comes first, then the annex and any list of homes (door list), each with its own page numbers.
// WallOnly includes the door list. The same result always produces the same bytes.
func WriteResult(w io.Writer, r Result, part ResultPart) error {
	if part == AnnexOnly {
		about, what := r.paperName(resultName + annexName)
		return writeSheet(w, about+what, func(s *sheet) {
			a := &announcement{s, &r}
			a.drawTop(about, what)
			a.drawAnnex()
		})
	}
	if r.isPoll() {
		about, what := r.paperName(resultName)
		return writeInParts(w, about+what, 1, 1, func(s *sheet, _, _ int) {
			s.drawPollResult(&r)
			(&announcement{s, &r}).drawAfterWall(part)
		})
	}
	a, err := newWall(&r)
	if err != nil {
		return fmt.Errorf("announce result: %w", err)
	}
	a.drawAfterWall(part)
	return a.writeFile(w)
}

func (a *announcement) drawAfterWall(part ResultPart) {
	if part != WallOnly {
		about, what := a.r.paperName(resultName + annexName)
		a.newPage()
		a.beginSubdocument(about + what)
		a.drawTop(about, what)
		a.drawAnnex()
	}
	a.drawDoorList()
}

// drawAnnex draws the annex (附件): the complete record of a result, which can be read and filed without the page that is
// posted on the wall.
func (a *announcement) drawAnnex() {
	r := a.r
	a.drawOpening()
	if r.isAssembly() {
		a.drawOutcomes()
		a.drawIncidents()
		a.drawCounts()
	} else {
		a.drawOutcome()
		a.drawIncidents()
		a.drawMotion()
	}
	a.drawPeriod()
	a.drawService()
	a.drawItems()
	a.drawParts()
	a.drawCorrections()
	a.drawReceiptLog()
	a.drawRemarks()
	a.drawChecking()
	a.drawRights()
	a.drawClosing()
}

// An announcement is a PDF being drawn, together with the vote result that it describes.
type announcement struct {
	*sheet
	r *Result
}

// drawTop draws the document's title, followed by a warning if the decision is annulled, replaced or challenged.
func (a *announcement) drawTop(about, what string) {
	a.drawTitle(about, what)
	if a.r.Caveat != "" {
		a.drawVerdict(a.r.Caveat)
		a.drawParagraph(a.r.CaveatText + a.r.describeEffect() + "，其原有内容列出备查。")
	}
}

// describeEffect returns the Chinese phrase for a decision that has been annulled, replaced or challenged. It says that
// the decision is either suspended or no longer in force.
func (r *Result) describeEffect() string {
	if r.IsSuspended {
		return "该决定暂不作为办理和用款的依据"
	}
	return "该决定不再作为办理依据"
}

func (a *announcement) drawOpening() {
	r := a.r
	if r.isPoll() {
		a.drawPlain(r.Scope + "全体居民：")
		a.drawParagraph(fmt.Sprintf("%s在%s范围内按户开展了意愿征询，现已结束，结果公告如下。", r.Convener, r.Scope))
		return
	}
	a.drawPlain(r.Scope + "全体业主：")
	a.drawParagraph(fmt.Sprintf("%s作为召集人，在%s范围内组织业主进行了表决。表决已经结束，现将结果公告如下。", r.Convener, r.Scope))
}

const alteredText = "数据库中的名册或表决票在封存之后被改动过。所列数字均取自封存时签署的结果，不受影响；分项统计和明细不予列出。"

// drawOutcome draws the vote's outcome, its explanation, and the figures behind it.
func (a *announcement) drawOutcome() {
	r := a.r
	a.drawVerdict(r.verdictText())
	a.drawParagraph(r.explainOutcome())
	if r.Altered {
		a.drawParagraph(r.adaptToPoll(alteredText))
	}
	a.drawHeading("计票结果")
	if r.isPoll() {
		a.drawFacts(
			fact{"参与率", fmt.Sprintf("%s（参与%d户，共%d户）", percentText(r.Participating.Heads, r.Roll.Heads), r.Participating.Heads,
				r.Roll.Heads)},
			fact{"参与户中同意的比例", fmt.Sprintf("%s（同意%d户，参与%d户）", percentText(r.Agree.Heads, r.Participating.Heads), r.Agree.Heads,
				r.Participating.Heads)},
			fact{"全体户中同意的比例", fmt.Sprintf("%s（同意%d户，共%d户）", percentText(r.Agree.Heads, r.Roll.Heads), r.Agree.Heads,
				r.Roll.Heads)})
		a.skipHeight(6)
	}
	a.drawFigures(r)
	a.drawNote(percentNote)
}

const percentNote = "百分比舍去两位小数以后的部分，不进位，仅供阅读；是否达到要求以整数直接比较，不以百分比比较。弃权计入参与、不计入同意；无效的不计入参与。"

// drawFigures draws the tables of the thresholds that a motion had to reach and of the votes counted.
func (s *sheet) drawFigures(r *Result) {
	s.drawTable(r.requirementTable())
	if r.Selection != nil {
		s.drawVotes(r)
	}
	s.drawTable(r.figureTable())
}

func (a *announcement) drawMotion() {
	r := a.r
	scope := r.chooseWords("表决范围", "征询范围")
	what := r.chooseWords("表决事项", "征询事项")
	a.drawHeading(what)
	names := []fact{{"事项名称", r.Title}, {scope, r.Scope}, {"召集人", r.Convener}}
	a.drawFacts(append(names, r.ruleFacts()...)...)
	a.drawFullQuestion()
	a.drawOptions(r.Selection)
	a.drawCitation(r)
}

// drawFullQuestion draws the full text that was put to the vote, if the result has one.
func (a *announcement) drawFullQuestion() {
	if a.r.Text != "" {
		a.drawPlain("全文：")
		a.drawParagraph(blankLines.ReplaceAllString(a.r.Text, "\n"))
	}
}

func (s *sheet) drawCitation(r *Result) {
	if r.Citation != "" {
		s.drawNote("依据：" + r.Citation)
	}
}

func (a *announcement) drawPeriod() {
	p := a.r.Period
	a.drawHeading("时间")
	facts := []fact{
		{"公告发布", instantText(p.Published)},
		{"开始时间", instantText(p.Opens)},
		{"截止时间", instantText(p.Closes)},
		{"计票截止", instantText(p.CountUntil)},
		{"结果封存", instantText(p.Sealed)},
	}
	if p.EarlyReason != "" {
		facts = append(facts, fact{"提前截止", "是。理由：" + p.EarlyReason})
	}
	a.drawFacts(append(facts, p.extensionFacts()...)...)
}

func (p Period) extensionFacts() (facts []fact) {
	for _, e := range p.Extensions {
		facts = append(facts, fact{"截止延期", fmt.Sprintf("由%s延至%s。理由：%s", instantText(e.From), instantText(e.To), e.Reason)})
	}
	return facts
}

func (a *announcement) drawItems() {
	if len(a.r.Items) == 0 {
		return
	}
	a.drawHeading("希望改造的内容")
	t := table{columns: []column{{"序号", 1, centred}, {"改造内容", 6, flushLeft}, {"选择户数", 2, centred}, {"占参与户数", 2, centred}}}
	if !a.r.isPoll() {
		t.columns[2].head, t.columns[3].head = "选择人数", "占参与人数"
	}
	for i, item := range a.r.Items {
		t.rows = append(t.rows, []string{fmt.Sprint(i + 1), item.Label, fmt.Sprint(item.Heads),
			percentText(item.Heads, a.r.Participating.Heads)})
	}
	a.drawTable(t)
	a.drawNote("可以选择多项，各项之和不等于参与总数。")
}

// drawParts draws the result's breakdowns by building, stairwell and voting channel. A breakdown with only one building
// or stairwell is omitted, because it would repeat the totals.
func (a *announcement) drawParts() {
	r := a.r
	withheld, begun := false, false
	begin := func() {
		if !begun {
			a.drawHeading("分项统计")
		}
		begun = true
	}
	for _, p := range []struct {
		name, head string
		parts      []BreakdownRow
		least      int
	}{{"分楼栋", "楼栋", r.Buildings, 2}, {"分单元", "单元", r.Units, 2}, {"分渠道", "渠道", r.Channels, 1}} {
		if len(p.parts) < p.least {
			continue
		}
		withheld = withheld || slices.ContainsFunc(p.parts, func(p BreakdownRow) bool { return p.Withheld })
		if !slices.ContainsFunc(p.parts, func(p BreakdownRow) bool { return !p.Withheld }) {
			continue // Every row is withheld.
		}
		if !begun && !r.isPoll() {
			begin()
			a.drawNote("各格上行为人数，下行为专有部分面积（㎡）。同一业主有几处房屋的，计在其第一处房屋所在的楼栋和单元。")
		}
		begin()
		a.drawSubheading(p.name)
		a.drawTable(r.partTable(p.head, p.parts))
	}
	if withheld {
		begin()
		a.drawNote("参与不足5人的楼栋、单元、渠道，以及会使其数字可以推算出来的，不分项公布，计入总数。")
	}
}

// The words that SubjectOf strips from the start and the end of a title: document-name wording such as 关于 and 公告, and
// question wording such as 是否同意.
var (
	beforeSubject = []string{"关于", "您是否同意", "您是否愿意", "是否同意", "是否愿意", "是否", "您家同意", "您同意", "您愿意"}
	afterSubject  = []string{"的", "公告", "通知", "结果", "业主表决", "表决", "投票", "意愿征询", "意愿调查", "意见征询", "吗", "？", "?", "。"}
)

// SubjectOf extracts the subject of a title: it returns X for 关于X的表决 and for 是否同意X？. It returns "" if the title
// consists only of such wording.
func SubjectOf(title string) string {
	subject := strings.TrimSpace(title)
	for {
		shorter := subject
		for _, word := range beforeSubject {
			shorter = strings.TrimPrefix(shorter, word)
		}
		for _, word := range afterSubject {
			shorter = strings.TrimSuffix(shorter, word)
		}
		if shorter == subject {
			return subject
		}
		subject = shorter
	}
}
