package reporting

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/document"
)

// liftGridHeads are the columns of the lift progress worksheet. Their names and order must not change, because other
// programs read the worksheet.
var liftGridHeads = []document.GridHead{
	{Name: "序号", Width: 8}, {Name: "社区", Width: 11}, {Name: "单元", Width: 19}, {Name: "户数", Width: 10},
	{Name: "阶段", Width: 9}, {Name: "本阶段天数", Width: 9}, {Name: "事项", Width: 7}, {Name: "来源", Width: 11},
	{Name: "应参与户数", Width: 9}, {Name: "参与户数", Width: 8}, {Name: "同意户数", Width: 9}, {Name: "结果", Width: 11},
	{Name: "出资率", Width: 11}, {Name: "待办事项", Width: 19}, {Name: "办理单位", Width: 19}, {Name: "截止日期", Width: 19},
}

// newLiftGrid returns the lift progress worksheet (电梯进展表), with one value in each cell. Most unknown values are left
// empty.
func newLiftGrid(title string, rows []*BoardRow, now time.Time) document.Grid {
	grid := document.Grid{Name: "电梯进展表", Heads: slices.Clone(liftGridHeads)}
	for i := range grid.Heads {
		grid.Heads[i].Group = document.SafeText(title + "（截至" + quantity.InstantWords(now) + "）")
	}
	hasStreets := slices.ContainsFunc(rows, func(r *BoardRow) bool { return r.Street != rows[0].Street })
	if hasStreets {
		grid.Heads[1].Name = "街道"
	}
	var homes int64
	for i, r := range sortByPlace(rows) {
		homes += r.Homes
		place := r.Community
		if hasStreets {
			place = r.Street
		}
		var days any = ""
		if r.Since != nil && !slices.Contains(endedStages, r.Stage) {
			days = int64(max(now.Sub(r.Since.Start()), 0) / (24 * time.Hour))
		}
		next := cmp.Or(r.Next, &BoardStep{})
		grid.Rows = append(grid.Rows, slices.Concat([]any{int64(i + 1), place, r.Name, r.Homes, r.StageName, days},
			listLiftVoteCells(r.Bar), []any{shareCell(r.Paid), next.Title, next.nameOffice(), next.DueOn}))
	}
	grid.Rows = append(grid.Rows, []any{"合计", "", fmt.Sprintf("%d个单元", len(rows)), homes})
	if slices.ContainsFunc(rows, func(r *BoardRow) bool { return r.reported.Source == project.FromOutside }) {
		grid.Rows = append(grid.Rows, []any{"注", "", way.OutsideMark})
	}
	return grid
}

func listLiftVoteCells(b *ConsentBar) []any {
	if b == nil {
		return []any{"", "", "", "", "", "尚未征询"}
	}
	var roll any = ""
	if b.Roll > 0 {
		roll = b.Roll
	}
	agree := cellOf(b.Agree)
	if b.Agree == nil && b.Participating != nil {
		agree = "未计票"
	}
	return []any{"电梯", b.Label, roll, cellOf(b.Participating), agree, b.State}
}

// sortByPlace returns the rows sorted by street, community and name, so that their order does not imply a ranking.
func sortByPlace(rows []*BoardRow) []*BoardRow {
	return slices.SortedStableFunc(slices.Values(rows), func(a, b *BoardRow) int {
		return cmp.Or(cmp.Compare(a.Street, b.Street), cmp.Compare(a.Community, b.Community), cmp.Compare(a.Name, b.Name))
	})
}
