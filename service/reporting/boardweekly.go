package reporting

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/document"
)

const (
	notKnown    = "—"
	rateColumns = 4
)

// countHeads are the last columns of the weekly table's worksheet. The PDF shows these counts in small type below the
// rates instead.
var countHeads = []document.WeeklyHead{{Name: "应参与户数"}, {Name: "参与户数"}, {Name: "同意户数"}}

func listWeeklyHeads(place, unit string) []document.WeeklyHead {
	const byHeads, byArea = "按户数", "按面积（业主表决）"
	return []document.WeeklyHead{
		{Name: "序号"}, {Name: place}, {Name: unit, IsText: true}, {Name: "户数"}, {Name: "阶段"}, {Name: "事项"},
		{Group: byHeads, Name: "参与率", Base: "占全部户数"}, {Group: byHeads, Name: "同意率", Base: "占参与户数"},
		{Group: byArea, Name: "参与率", Base: "占全部面积"}, {Group: byArea, Name: "同意率", Base: "占参与面积"},
		{Name: "结果"}, {Name: "出资率", Base: "占应出金额"}, {Name: "需要关注"}, {Name: "下一步", IsText: true},
	}
}

// sortByPlace returns the rows sorted by street, community and name, so that their order does not imply a ranking.
func sortByPlace(rows []*BoardRow) []*BoardRow {
	return slices.SortedStableFunc(slices.Values(rows), func(a, b *BoardRow) int {
		return cmp.Or(cmp.Compare(a.Street, b.Street), cmp.Compare(a.Community, b.Community), cmp.Compare(a.Name, b.Name))
	})
}

// newWeeklyTable converts a progress board (进展表) of estates or lifts to the table that is printed for the weekly
// meeting.
func newWeeklyTable(title string, board *Board, area model.Area, from model.Provenance) *document.Weekly {
	table := &document.Weekly{Title: title, Sheet: "进展表", From: from, Telephone: area.Telephone,
		Footnote: "※ " + way.OutsideMark + "：该行的数字按纸质材料登记。"}
	unit := "单元"
	if sum := board.Summary; sum != nil {
		unit = "小区"
		table.Counts = []document.WeeklyCount{{Label: "共", Value: int64(sum.Estates), Unit: "个小区"}}
		for _, state := range project.ConsentStates {
			table.Counts = append(table.Counts,
				document.WeeklyCount{Label: project.ConsentStateWords[state], Value: int64(sum.Consents[state]), Unit: "个"})
		}
	}
	place := "社区"
	if area.Type == model.County {
		place = "街道"
	}
	table.Heads = listWeeklyHeads(place, unit)
	table.Printed = len(table.Heads)
	table.Heads = append(table.Heads, countHeads...)
	var homes int64
	for i, row := range sortByPlace(board.Rows) {
		homes += row.Homes
		table.Rows = append(table.Rows, slices.Concat(
			[]document.WeeklyCell{{Value: int64(i + 1)}, row.newPlaceCell(area), {Value: row.Name},
				{Value: row.Homes}, {Value: row.stageWords}, row.newMatterCell()},
			row.listRateCells(),
			[]document.WeeklyCell{row.newResultCell(), {Value: document.Share{Part: int64(row.Counted), Base: int64(row.Asked)}},
				{Value: strings.Join(row.listAttention(), "\n")}, row.newNextCell(quantity.DateOf(from.At))},
			row.listCountCells()))
	}
	table.Totals = make([]document.WeeklyCell, len(table.Heads))
	copy(table.Totals, []document.WeeklyCell{
		{Value: "合计", Covers: 1, Look: document.Strong}, {},
		{Value: fmt.Sprintf("%d个%s", len(table.Rows), unit), Look: document.Strong},
		{Value: homes, Look: document.Strong}, {Covers: 1}, {},
		{Value: "各" + unit + "分别计票，不合计", Covers: rateColumns - 1}, {}, {}, {}, {Covers: 3},
	})
	return table
}

func (r *BoardRow) newPlaceCell(area model.Area) document.WeeklyCell {
	if area.Type == model.County {
		return document.WeeklyCell{Value: r.Street, Below: r.Community}
	}
	return document.WeeklyCell{Value: cmp.Or(strings.TrimSuffix(r.Community, "社区"), r.Community, notKnown)}
}

func (r *BoardRow) newMatterCell() document.WeeklyCell {
	cell := document.WeeklyCell{Value: "业主表决"}
	switch c := r.reported; {
	case c.Source == "":
		cell.Value = notKnown
	case c.Source == project.FromSurvey:
		cell.Value = "问卷"
	case c.Matter == project.OnWillingness:
		cell.Value = "意愿征询"
	}
	if r.reported.Source == project.FromOutside {
		cell.Below = "※线下登记"
		cell.Look = document.Marked
	}
	return cell
}

func (r *BoardRow) listRateCells() []document.WeeklyCell {
	c := r.reported
	if c.Source == project.FromBuildings {
		cells := make([]document.WeeklyCell, rateColumns)
		cells[0].Value = fmt.Sprintf("各栋分别表决，已通过%d/%d栋", c.BuildingsPassed, c.Buildings)
		cells[0].Covers = rateColumns - 1
		return cells
	}
	rates := findRates(c)
	return slices.Concat(newRateCells(c, rates.participating, rates.agree, true),
		newRateCells(c, rates.participatingArea, rates.agreeArea, false))
}

// newRateCells returns the weekly table's cells for the participation rate and the approval rate, either by voters or
// by area.
func newRateCells(c project.Consent, participating, agree document.Share, isByHeads bool) []document.WeeklyCell {
	cells := []document.WeeklyCell{{Value: notKnown}, {Value: notKnown}}
	for i, rate := range []document.Share{participating, agree} {
		if rate.Base == 0 {
			continue
		}
		cells[i] = document.WeeklyCell{Value: rate, Look: document.Strong}
		if isByHeads {
			cells[i].Below = fmt.Sprintf("%d/%d户", rate.Part, rate.Base)
		}
	}
	if c.Outcome == project.Pending && participating.Base > 0 {
		cells[1].Value = "未计票"
	}
	return cells
}

func (r *BoardRow) listCountCells() []document.WeeklyCell {
	cells := []document.WeeklyCell{{Value: notKnown}, {Value: notKnown}, {Value: notKnown}}
	if rate := findRates(r.reported).participating; rate.Base > 0 {
		cells[0].Value = rate.Base
		cells[1].Value = rate.Part
	}
	if r.reported.HasCount() {
		cells[2].Value = r.reported.Agree
	}
	return cells
}

var resultLooks = map[project.ConsentState]document.WeeklyLook{project.StatePassed: document.Strong,
	project.StateNotPassed: document.Inverted}

// newResultCell returns the weekly progress table's cell that says whether the residents have consented, with a detail
// below it where needed.
func (r *BoardRow) newResultCell() document.WeeklyCell {
	words := project.ConsentStateWords[r.ConsentState]
	cell := document.WeeklyCell{Value: words, Look: resultLooks[r.ConsentState]}
	switch c := r.reported; {
	case c.Source == "":
		cell.Below = "尚未征询"
	case c.Source == project.FromBuildings && c.Outcome == project.Pending:
	case c.IsVoid():
		cell.Below = "匿名，" + r.Bar.State
	case r.Bar != nil && r.Bar.State != words:
		cell.Below = r.Bar.State
	}
	return cell
}

// listAttention returns the reasons why an estate or lift on the progress board (进展表) needs attention (需要关注), such as
// overdue complaints.
func (r *BoardRow) listAttention() []string {
	var causes []string
	if r.DangerCases > 0 {
		causes = append(causes, fmt.Sprintf("险情%d件", r.DangerCases))
	}
	switch short := r.findShortVote(); {
	case short == nil:
	case short.LackingHeads > 0:
		causes = append(causes, fmt.Sprintf("参与还差%d户", short.LackingHeads))
	default:
		causes = append(causes, "参与面积不足")
	}
	if r.Refusal != "" {
		causes = append(causes, r.Refusal)
	}
	if r.DoubtedID != "" {
		causes = append(causes, doubtedWords)
	}
	if r.OverdueCases != nil && *r.OverdueCases > 0 {
		causes = append(causes, fmt.Sprintf("投诉超期%d件", *r.OverdueCases))
	}
	return append(causes, r.listDelays()...)
}

// newNextCell returns the weekly table's cell for a row's next step. The due date omits the year if it is the current
// one.
func (r *BoardRow) newNextCell(today quantity.Date) document.WeeklyCell {
	if r.Next == nil {
		return document.WeeklyCell{Value: notKnown}
	}
	cell := document.WeeklyCell{Value: r.Next.Title, Below: r.Next.nameOffice()}
	if r.Next.DueOn == "" {
		return cell
	}
	due := "截止"
	if r.Next.Code == "count_and_seal" {
		due = "前办理"
	}
	cell.Below += "，" + strings.TrimPrefix(r.Next.DueOn.Words(), today.Start().Format("2006年")) + due
	return cell
}
