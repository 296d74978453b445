package reporting

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
)

// ConsentBar is the bar that shows residents' consent in a row of the progress board (进展表), whether it comes from a
// vote, a survey or an offline record (线下登记). It counts voters, not floor area; Roll is their total number.
type ConsentBar struct {
	Label         string               `json:"label" example:"业主表决" doc:"the name of the source or, in building_bars, of the building"`
	Source        project.Source       `json:"source,omitempty" enum:"@consent_source"`
	TargetID      string               `json:"target_id,omitempty" doc:"the id of the vote, survey or outside record"`
	Outcome       project.Outcome      `json:"outcome,omitempty" enum:"@consent_outcome"`
	State         string               `json:"state_words" example:"投票中"`
	Lacks         string               `json:"lacks,omitempty" example:"还差 7 户" doc:"what a running vote lacks for its quorum, as Chinese text"`
	Detail        string               `json:"detail,omitempty"`
	Roll          int64                `json:"roll,omitempty"`
	Unit          string               `json:"unit" example:"户业主" doc:"the measure word of the counts: 户业主 for owners, each with all her homes, or 户 for the dwellings that a poll or survey asks"`
	Participating *int64               `json:"participating,omitempty"`
	Agree         *int64               `json:"agree,omitempty"`
	Quorum        quantity.BasisPoints `json:"quorum_bp,omitempty" doc:"for a running vote: the share of the roll that must take part, in basis points"`

	running *BoardConsent // nil unless the source is a running vote
}

var sourceLabels = map[project.Source]string{project.FromVote: "业主表决", project.FromBuildings: "各栋",
	project.FromSurvey: "问卷", project.FromOutside: "线下登记"}

func newBar(label, unit string, r project.Result) *ConsentBar {
	bar := &ConsentBar{Label: label, Unit: unit, TargetID: r.ID, Outcome: r.Outcome, Roll: r.Roll,
		State: cmp.Or(project.OutcomeWords[r.Outcome], "未表决")}
	if (project.Consent{Result: r}).HasCount() {
		bar.Participating = &r.Participating
		bar.Agree = &r.Agree
	}
	return bar
}

// setBar sets the consent status of a row in the progress board (进展表), and the bar that shows its counts. If the
// consent comes from separate votes in an estate's buildings, it also adds a bar for each building.
func (s *Service) setBar(row *BoardRow, turnouts map[string]vote.Count) {
	c := addTurnout(*cmp.Or(row.asking, &row.shown), row.running, turnouts)
	row.reported = c
	row.ConsentState = c.State()
	if row.LiftPlanID == "" {
		row.ConsentGroup = c.Group(project.Stage(row.Stage))
	}
	if c.Source == "" {
		return
	}
	if !slices.Contains(endedStages, row.Stage) {
		row.Refusal = describeRefusal(c)
	}
	bar := newBar(sourceLabels[c.Source], c.Unit(), c.Result)
	bar.Source = c.Source
	bar.Detail = describeCount(c)
	if c.Source == project.FromVote && c.Matter == project.OnWillingness {
		bar.Label = "意愿征询"
	}
	if row.asking != nil && c.Outcome == project.Pending {
		bar.Participating = &row.asking.Participating
	}
	for _, m := range row.running {
		if m.ID == c.ID {
			s.setTurnout(bar, m, turnouts[m.ID])
		}
	}
	for _, b := range c.ByBuilding {
		result := b.Sealed
		if b.Running.ID != "" && result.Outcome != project.Passed {
			result = b.Running
		}
		row.BuildingBars = append(row.BuildingBars, newBar(b.Label, c.Unit(), result))
	}
	if c.Outcome == project.Pending && c.BuildingsPassed > 0 {
		bar.State = "部分通过"
	}
	row.Bar = bar
}

// describeRefusal returns a short reason why a vote or survey on residents' consent did not pass, such as 参与不足. It
// returns "" for any other outcome.
func describeRefusal(c project.Consent) string {
	approval := vote.Fraction(c.Approval)
	switch {
	case c.Outcome != project.NotPassed:
		return ""
	case c.Source == project.FromBuildings && len(c.Named) > 1:
		return c.Named[0] + "等未通过"
	case c.Source == project.FromBuildings:
		return c.Named[0] + "未通过"
	case !c.HasQuorum:
		return "参与不足"
	case approval.IsMissedBy(c.Agree, c.Participating):
		return "同意" + describeMiss(approval)
	case c.RollArea > 0 && approval.IsMissedBy(int64(c.AgreeArea), int64(c.ParticipatingArea)):
		return "同意面积" + describeMiss(approval)
	}
	return "未获通过" // failed against the whole roll, or according to an outside record's documents
}

func describeMiss(f vote.Fraction) string {
	switch {
	case !f.Strict:
		return fmt.Sprintf("不足%d/%d", f.Num, f.Den)
	case 2*f.Num == f.Den:
		return "未过半"
	}
	return fmt.Sprintf("未超过%d/%d", f.Num, f.Den)
}

// describeCount returns the Chinese detail text shown with an estate's or lift's consent result on the progress board
// (进展表), such as why it gives no verdict. It names the area only where that is what the quorum lacked.
func describeCount(c project.Consent) string {
	var parts []string
	switch {
	case c.Outcome == project.TooFew:
		parts = append(parts, fmt.Sprintf("%d 户作答，不到三分之二", c.Participating))
	case !c.HasCount() || c.HasQuorum:
	case c.RollArea > 0 && 3*c.ParticipatingArea < 2*c.RollArea:
		share := quantity.ShareOf(c.ParticipatingArea, c.RollArea)
		parts = append(parts, fmt.Sprintf("参与 %d 户，占面积 %s", c.Participating, share))
	default:
		parts = append(parts, fmt.Sprintf("参与 %d 户", c.Participating))
	}
	switch {
	case c.Source == project.FromOutside:
		parts = append(parts, "未经本系统计票") // the label says 线下登记
	case c.Outcome == project.Hidden:
		parts = append(parts, "问卷匿名")
	case c.Outcome == project.NotCounted:
		parts = append(parts, "匿名的同意无法核对，须实名再征询")
	case c.Source == project.FromVote && c.Roll == 0:
		parts = append(parts, "封存的结果未通过核验")
	}
	return strings.Join(parts, "；")
}

func (s *Service) setTurnout(bar *ConsentBar, m *model.Motion, turnout vote.Count) {
	c := s.newRunningConsent(m, turnout)
	quorum := m.Rule().Quorum

	bar.running = c
	bar.Participating = &turnout.Heads
	bar.Quorum = quantity.ShareOf(quorum.Num, quorum.Den)
	bar.State = c.stateWords()
	if m.HoldReason != "" {
		bar.State = c.holdWords()
	}
	if c.Status == model.StatusScheduled {
		bar.Detail = quantity.DateOf(m.OpensAt).Words() + "开始"
		return
	}
	switch {
	case c.LackingHeads > 0:
		bar.Lacks = fmt.Sprintf("还差 %d 户", c.LackingHeads)
	case c.LackingArea > 0:
		bar.Lacks = "面积还差 " + c.LackingArea.Grouped() + " ㎡"
	default:
		bar.Detail = "已达到参与比例"
	}
}
