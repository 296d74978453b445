package reporting

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongdi/model/rule/lift"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/document"
)

// weeklyColumn is a column of the weekly table, with one fact in each cell. An empty text is a fact that is not known.
type weeklyColumn struct {
	document.WeeklyHead
	cell     func(*BoardRow) any
	isSummed bool
}

func newWeeklyColumn(group, name string, width float64, cell func(*BoardRow) any) weeklyColumn {
	return weeklyColumn{WeeklyHead: document.WeeklyHead{Group: group, Name: name, Width: width}, cell: cell}
}

func newSummedColumn(name string, width float64, cell func(*BoardRow) int64) weeklyColumn {
	c := newWeeklyColumn("", name, width, func(r *BoardRow) any { return cell(r) })
	c.isSummed = true
	return c
}

func newBarColumn(name string, width float64, cell func(*ConsentBar) any) weeklyColumn {
	return newWeeklyColumn("居民意见", name, width, func(r *BoardRow) any {
		return cell(cmp.Or(r.Bar, &ConsentBar{State: "尚未征询"}))
	})
}

func newStepColumn(name string, width float64, cell func(*BoardStep) any) weeklyColumn {
	return newWeeklyColumn("下一步", name, width, func(r *BoardRow) any { return cell(cmp.Or(r.Next, &BoardStep{})) })
}

var matterWords = map[project.Matter]string{project.OnWillingness: "意愿", project.OnScheme: "方案", project.OnLift: "电梯"}

var consentColumns = []weeklyColumn{
	newBarColumn("事项", 2, func(b *ConsentBar) any { return matterWords[b.matter] }),
	newBarColumn("来源", 4, func(b *ConsentBar) any { return b.Label }),
	newBarColumn("应参与户数", 3, func(b *ConsentBar) any {
		if b.Roll == 0 {
			return ""
		}
		return b.Roll
	}),
	newBarColumn("参与户数", 2.5, func(b *ConsentBar) any { return cellOf(b.Participating) }),
	newBarColumn("同意户数", 3, func(b *ConsentBar) any {
		if b.Agree == nil && b.Participating != nil {
			return "未计票"
		}
		return cellOf(b.Agree)
	}),
	newBarColumn("结果", 4, func(b *ConsentBar) any { return b.State }),
	newWeeklyColumn("", "出资率", 3.8, func(r *BoardRow) any { return shareCell(r.Paid) }),
}

var caseColumns = []weeklyColumn{
	newSummedColumn("险情件数", 2, func(r *BoardRow) int64 { return r.DangerCases }),
	newSummedColumn("超期投诉", 2, func(r *BoardRow) int64 { return *r.OverdueCases }),
}

var stepColumns = []weeklyColumn{
	newStepColumn("待办事项", 8, func(s *BoardStep) any { return s.Title }),
	newStepColumn("办理单位", 8, func(s *BoardStep) any { return s.nameOffice() }),
	newStepColumn("截止日期", 7.8, func(s *BoardStep) any {
		if s.DueOn == "" {
			return ""
		}
		return s.DueOn
	}),
}

// listPlaceColumns returns the columns that say which row it is, and how far it has come.
func (s *Service) listPlaceColumns(rows []*BoardRow, name string) []weeklyColumn {
	place := newWeeklyColumn("", "社区", 4, func(r *BoardRow) any { return r.Community })
	if slices.ContainsFunc(rows, func(row *BoardRow) bool { return row.Street != rows[0].Street }) {
		place = newWeeklyColumn("", "街道", 4, func(r *BoardRow) any { return r.Street })
	}
	return []weeklyColumn{
		newWeeklyColumn("", "序号", 2.3, func(r *BoardRow) any { return int64(slices.Index(rows, r) + 1) }),
		place,
		newWeeklyColumn("", name, 8, func(r *BoardRow) any { return r.Name }),
		newSummedColumn("户数", 3.4, func(r *BoardRow) int64 { return r.Homes }),
		newWeeklyColumn("", "阶段", 3, func(r *BoardRow) any { return r.stageWords }),
		newWeeklyColumn("", "本阶段天数", 3, func(r *BoardRow) any {
			if r.Since == nil || slices.Contains(endedStages, r.Stage) {
				return ""
			}
			return int64(max(s.Now().Sub(r.Since.Start()), 0) / (24 * time.Hour))
		}),
	}
}

// newWeeklyTable lists a board's rows by community and name, so that their order is no ranking.
func (s *Service) newWeeklyTable(title string, board *Board, changes *week) document.WeeklyTable {
	rows := slices.SortedStableFunc(slices.Values(board.Rows), func(a, b *BoardRow) int {
		return cmp.Or(cmp.Compare(a.Street, b.Street), cmp.Compare(a.Community, b.Community), cmp.Compare(a.Name, b.Name))
	})
	table := document.WeeklyTable{Title: title, Sheet: "进展表"}
	unit := "小区"
	cases := caseColumns
	if board.Summary == nil {
		table.Sheet = "电梯进展表"
		unit = "单元"
		cases = nil
	}
	columns := slices.Concat(s.listPlaceColumns(rows, unit), consentColumns, cases, stepColumns)
	table.Rows = make([][]any, len(rows))
	for _, c := range columns {
		table.Heads = append(table.Heads, c.WeeklyHead)
		var sum int64
		for i, row := range rows {
			cell := c.cell(row)
			table.Rows[i] = append(table.Rows[i], cell)
			if n, isCount := cell.(int64); isCount {
				sum += n
			}
		}
		var total any = ""
		if c.isSummed {
			total = sum
		}
		table.Totals = append(table.Totals, total)
	}
	table.Totals[0] = "合计"
	table.Totals[2] = fmt.Sprintf("%d个%s", len(rows), unit)
	if slices.ContainsFunc(rows, func(r *BoardRow) bool { return r.shown.Source == project.FromOutside }) {
		table.Mark = "注：" + way.OutsideMark
	}
	table.Notes = listWeeklyNotes(rows, unit, changes)
	return table
}

func listWeeklyNotes(rows []*BoardRow, unit string, changes *week) []document.WeeklyNote {
	notes := []document.WeeklyNote{{Name: "各阶段" + unit + "数", Text: countStages(rows)}}
	add := func(name string, describe func(*BoardRow) []string) {
		var all []string
		for _, row := range rows {
			if parts := describe(row); len(parts) > 0 {
				all = append(all, row.Name+"："+strings.Join(parts, "，")+"。")
			}
		}
		if len(all) > 0 {
			notes = append(notes, document.WeeklyNote{Name: name, Text: strings.Join(all, "")})
		}
	}
	add("各栋表决", describeBuildings)
	add("面积和参与差额", describeAreas)
	add("其他超期", (*BoardRow).listDelays)
	add("近七天变化", changes.listChanges)
	text := "序号不是名次。居民意见各取一次表决或问卷，分别计票，不合计；应参与户数是那一次的名册，可能与户数不同。投票中只列参与户数。"
	return append(notes, document.WeeklyNote{Name: "说明", Text: text})
}

func countStages(rows []*BoardRow) string {
	rank := func(r *BoardRow) int {
		if r.LiftPlanID != "" {
			return slices.Index(lift.Stages, lift.Stage(r.Stage))
		}
		return slices.Index(project.Stages, project.Stage(r.Stage))
	}
	byRank := map[int][]*BoardRow{}
	for _, row := range rows {
		byRank[rank(row)] = append(byRank[rank(row)], row)
	}
	var parts []string
	for _, n := range slices.Sorted(maps.Keys(byRank)) {
		parts = append(parts, fmt.Sprintf("%s%d个", byRank[n][0].stageWords, len(byRank[n])))
	}
	return cmp.Or(strings.Join(parts, "，"), "无") + "。"
}

func describeBuildings(row *BoardRow) (parts []string) {
	for _, b := range row.BuildingBars {
		text := b.Label + b.State
		if b.Agree != nil {
			text += fmt.Sprintf("（同意%d/%d户）", *b.Agree, b.Roll)
		}
		parts = append(parts, text)
	}
	return parts
}

func describeAreas(row *BoardRow) []string {
	switch c := row.shown; {
	case c.HasCount() && c.RollArea > 0:
		return []string{describeAreaShares(c)}
	case row.Bar != nil && row.Bar.Lacks != "":
		return []string{row.Bar.Lacks}
	}
	return nil
}
