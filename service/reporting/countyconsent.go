package reporting

import (
	"fmt"
	"strings"

	"gongdi/model/rule/project"
	"gongdi/service/document"
)

// newSourceCell names the source of a row's consent on the county's sheet.
func (r *BoardRow) newSourceCell() sheetCell {
	cell := sheetCell{Value: "业主表决"}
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

// newCountCell returns the figure that the board shows for a row's consent, with the same base.
func (r *BoardRow) newCountCell() sheetCell {
	switch bar := r.Bar; {
	case r.reported.Source == project.FromBuildings:
		return sheetCell{Value: fmt.Sprintf("%d/%d栋", r.reported.BuildingsPassed, r.reported.Buildings),
			Below: "各栋分别表决", Look: document.Strong}
	case bar == nil || bar.Participating == nil:
		return sheetCell{Value: notKnown}
	case bar.Agree == nil:
		return sheetCell{Value: "未计票", Below: fmt.Sprintf("参与%d/%d%s", *bar.Participating, bar.Roll, bar.Unit)}
	case !r.reported.HasQuorum:
		return sheetCell{Value: fmt.Sprintf("%d/%d%s", *bar.Agree, bar.Roll, bar.Unit), Look: document.Strong,
			Below: fmt.Sprintf("参与%d户", *bar.Participating)}
	default:
		return sheetCell{Value: fmt.Sprintf("%d/%d%s", *bar.Agree, bar.Roll, bar.Unit), Look: document.Strong}
	}
}

// listCountCells returns a row's roll, participants and agreement as numbers.
func (r *BoardRow) listCountCells() []sheetCell {
	cells := []sheetCell{{Value: notKnown}, {Value: notKnown}, {Value: notKnown}}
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

// newGroupsCell counts the estates of each consent group, with the two that have passed on its first line. The rare
// groups are named only if they have an estate, on a line of their own.
func newGroupsCell(groups map[project.ConsentGroup]int) sheetCell {
	var usual, rare []string
	for _, group := range project.ConsentGroups {
		count := fmt.Sprintf("%s%d个", project.ConsentGroupWords[group], groups[group])
		switch {
		case group != project.GroupUnrecorded && group != project.GroupStopped:
			usual = append(usual, count)
		case groups[group] > 0:
			rare = append(rare, count)
		}
	}
	below := strings.TrimSpace(strings.Join(usual[2:], "，") + "\n" + strings.Join(rare, "，"))
	return sheetCell{Value: strings.Join(usual[:2], "，"), Below: below, Covers: 2}
}

// newResultCell says whether the residents have consented, with a detail below it where needed.
func (r *BoardRow) newResultCell() sheetCell {
	words := project.ConsentStateWords[r.ConsentState]
	cell := sheetCell{Value: words, Look: resultLooks[r.ConsentState]}
	switch c := r.reported; {
	case c.Source == "" && r.ConsentGroup == project.GroupNotAsked:
		cell.Value = "尚未征询"
	case c.Source == "":
		cell.Value = project.ConsentGroupWords[project.GroupUnrecorded]
	case r.DoubtedID != "":
		cell.Below = "须核查"
	case c.Outcome == project.NotPassed:
		cell.Below = describeRefusal(c)
	case c.Source == project.FromBuildings && c.Outcome == project.Pending && c.BuildingsPassed == 0:
	case c.IsVoid():
		cell.Below = "匿名，" + r.Bar.State
	case r.Bar != nil && r.Bar.State != words:
		cell.Below = r.Bar.State
	}
	return cell
}
