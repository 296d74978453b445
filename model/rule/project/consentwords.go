package project

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/model/rule/way"
)

// OutcomeWords maps each consent outcome except NoVote to its Chinese label.
//
//nolint:gosec // Passed is no password
var OutcomeWords = map[Outcome]string{Pending: "进行中", Passed: "通过", NotPassed: "未通过", Undetermined: "待定",
	Annulled: "已撤销", Replaced: "已被取代", Hidden: "不显示", NotCounted: "不计入", TooFew: "作答不足"}

var matterWords = map[Matter]string{OnWillingness: "意愿征询", OnScheme: "方案表决", OnLift: "电梯表决"}

// DescribeSource returns the Chinese name of the kind of vote or survey in which residents were asked to agree to a
// renewal, its scheme or a lift. An example is 方案表决 (vote on the scheme). The name is the same for a vote that was held
// offline (线下登记).
func (c Consent) DescribeSource() string {
	name := matterWords[c.Matter]
	switch c.Source {
	case FromSurvey:
		return "入户问卷"
	case FromBuildings:
		return "各栋" + name
	default:
		return name
	}
}

// Headline returns a short Chinese text that says how residents were asked to agree to a renewal, its scheme or a lift,
// and with what result. An example is 方案表决通过 (the vote on the scheme passed).
func (c Consent) Headline() string {
	if c.Outcome == Hidden {
		return "入户问卷匿名，结果不显示"
	}
	if c.Outcome == NotCounted {
		return "入户问卷匿名，同意不计入"
	}
	if c.IsDoubted {
		return "入户问卷有回答待核实"
	}
	if c.Outcome == TooFew {
		return "入户问卷作答不足三分之二，尚无结论"
	}
	if c.Source == FromOutside {
		return c.DescribeSource() + c.DescribeOutcome()
	}
	return c.DescribeSource() + OutcomeWords[c.Outcome]
}

// DescribeOutcome returns the Chinese label of the owners' consent outcome, for a table cell. Unless the outcome comes
// from a vote of the whole estate, a note in brackets says what it is based on, such as a survey.
func (c Consent) DescribeOutcome() string {
	switch c.Source {
	case FromBuildings:
		return OutcomeWords[c.Outcome] + "（" + c.DescribeFigures() + "）"
	case FromSurvey:
		return OutcomeWords[c.Outcome] + "（" + c.DescribeSource() + "）"
	case FromOutside:
		return OutcomeWords[c.Outcome] + "（" + way.OutsideMark + "）"
	default:
		return OutcomeWords[c.Outcome]
	}
}

// HasCount reports whether the number of agreeing homes is known and still valid.
func (c Consent) HasCount() bool {
	return c.Roll > 0 && slices.Contains([]Outcome{Passed, NotPassed, Undetermined, TooFew}, c.Outcome)
}

// Unit returns the measure word of the counts. An owners' vote counts owners (户业主), each with all her homes. A poll or
// survey counts each home that it asks (户).
func (c Consent) Unit() string {
	if c.Matter == OnWillingness {
		return "户"
	}
	return "户业主"
}

// DescribeFigures returns the counts as a short Chinese text, such as 同意 80/100 户. If they are unknown or not valid, as
// for an annulled vote, it names the outcome instead.
func (c Consent) DescribeFigures() string {
	switch {
	case c.Source == FromBuildings:
		return fmt.Sprintf("%d/%d 栋通过", c.BuildingsPassed, c.Buildings)
	case c.Outcome == TooFew:
		return fmt.Sprintf("作答 %d/%d 户，同意 %d 户", c.Participating, c.Roll, c.Agree)
	case c.HasCount() && c.Source == FromOutside:
		return fmt.Sprintf("同意 %d/%d %s（%s）", c.Agree, c.Roll, c.Unit(), way.OutsideMark)
	case c.HasCount():
		return fmt.Sprintf("同意 %d/%d %s", c.Agree, c.Roll, c.Unit())
	case c.Outcome == Hidden:
		return "结果不显示"
	}
	return OutcomeWords[c.Outcome]
}

//nolint:gosec // words of a finding
var lackWords = map[Outcome]string{Pending: "尚无结果", NotPassed: "没有通过", Undetermined: "结果待定", Annulled: "已撤销",
	Replaced: "已被新的决定取代"}

// DescribeLack returns a Chinese explanation of why an estate's residents do not count as having agreed to its renewal
// or to the renewal scheme. For example, the vote failed or is still running. It assumes that they were asked and that
// c has not passed.
func (c Consent) DescribeLack() string {
	name := "改造意愿征询"
	if c.Matter == OnScheme {
		name = "改造方案的表决"
	}
	switch {
	case c.Outcome == Hidden:
		return "匿名问卷不显示本小区的结果，不能作为改造意愿的依据；请发起意愿征询或实名问卷"
	case c.Outcome == NotCounted:
		return "匿名问卷的回答无法核对，其中的同意不能作为改造意愿的依据；请发起意愿征询或实名问卷"
	case c.Source == FromOutside && c.Outcome == Undetermined:
		return "有业主对" + name + "的线下登记提出异议，尚未答复"
	case c.Source == FromOutside:
		return name + lackWords[c.Outcome] + "（" + way.OutsideMark + "）"
	case c.IsDoubted:
		return "入户问卷有回答待核实，核实后才有结论"
	case c.Source == FromSurvey:
		return fmt.Sprintf("入户问卷作答的 %d 户中只有 %d 户同意改造，不足三分之二", c.Participating, c.Agree)
	case c.Source == FromBuildings && c.Outcome == Pending && len(c.Named) > 0:
		return name + "还差" + joinLabels(c.Named)
	case c.Source == FromBuildings && len(c.Named) > 0:
		return joinLabels(c.Named) + "的" + name + lackWords[c.Outcome]
	case c.Matter == OnWillingness && c.Outcome == Annulled:
		return name + "的结果已撤销"
	}
	return name + lackWords[c.Outcome]
}

// mostLabels is the maximum number of building labels listed in a text such as a step's title, so that the title fits
// on one line.
const mostLabels = 8

func joinLabels(labels []string) string {
	if len(labels) > mostLabels {
		return fmt.Sprintf("%s等 %d 栋", strings.Join(labels[:mostLabels], "、"), len(labels))
	}
	return strings.Join(labels, "、")
}
