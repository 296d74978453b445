package document

import (
	"fmt"
	"slices"
	"strconv"

	"gongdi/model/quantity"
)

// A countedLine is one row of the table of a vote's totals: a count, and the denominator of its percentage.
type countedLine struct {
	name   string
	figure Figure
	base   Figure
	of     shareBase
}

// shareBase identifies the denominator of a percentage: none, the voter roll, or the participants.
type shareBase int

const (
	ofNothing shareBase = iota
	ofRoll
	ofParticipants
)

var baseWords = map[shareBase]string{ofNothing: "—", ofRoll: "名册", ofParticipants: "参与"}

// countedLines returns a vote's totals in printed order: on the voter roll, took part, agreed, opposed, abstained and
// invalid.
func (r *Result) countedLines() []countedLine {
	agree, oppose := "同意", "不同意"
	if r.Selection != nil {
		agree, oppose = "作出选择", "都不同意"
	}
	return []countedLine{
		{"名册", r.Roll, Figure{}, ofNothing},
		{"参与", r.Participating, r.Roll, ofRoll},
		{agree, r.Agree, r.Participating, ofParticipants},
		{oppose, r.Oppose, r.Participating, ofParticipants},
		{"弃权", r.Abstain, r.Participating, ofParticipants},
		{"无效", r.Invalid, r.Roll, ofRoll},
	}
}

// figureTable returns the table of a vote's totals, with their percentages. It counts voters and areas in an owners'
// vote, and only households in a willingness poll (意愿征询).
func (r *Result) figureTable() table {
	if r.isPoll() {
		return r.surveyFigures()
	}
	t := table{columns: []column{
		{"项目", 3, centred}, {"人数（人）", 3, centred}, {"人数占比", 3, centred},
		{"面积（㎡）", 4, centred}, {"面积占比", 3, centred}, {"占比的基数", 3, centred}}}
	for _, l := range r.countedLines() {
		t.rows = append(t.rows, []string{l.name,
			numberText(l.figure.Heads), percentText(l.figure.Heads, l.base.Heads),
			l.figure.Area.Grouped(), percentText(int64(l.figure.Area), int64(l.base.Area)), baseWords[l.of]})
	}
	return t
}

func (r *Result) surveyFigures() table {
	t := table{columns: []column{
		{"项目", 3, centred}, {"户数（户）", 3, centred}, {"占参与户数", 3, centred}, {"占全体户数", 3, centred}}}
	for _, l := range r.countedLines() {
		ofParticipating := "—"
		if l.of == ofParticipants {
			ofParticipating = percentText(l.figure.Heads, r.Participating.Heads)
		}
		t.rows = append(t.rows, []string{l.name, numberText(l.figure.Heads), ofParticipating,
			percentText(l.figure.Heads, r.Roll.Heads)})
	}
	return t
}

// A comparison is one check of a vote count against a threshold of the voting rule, as printed in the result.
type comparison struct {
	name, needed, reached string
	met                   bool
}

func (r *Result) compareWithRule() []comparison {
	if r.isPoll() {
		base, of := r.Participating, "参与"
		if r.AgreeOfRoll {
			base, of = r.Roll, "全体"
		}
		return []comparison{
			compareHeads("参与户数", "户", "全体", r.Quorum, [2]Figure{r.Roll, r.Participating}),
			compareHeads("同意户数", "户", of, r.Approval, [2]Figure{base, r.Agree}),
		}
	}
	quorum := []comparison{
		compareHeads("参与人数", "人", "名册", r.Quorum, [2]Figure{r.Roll, r.Participating}),
		compareAreas("参与面积", "名册", r.Quorum, [2]Figure{r.Roll, r.Participating}),
	}
	if r.Selection != nil { // Each option is compared separately.
		return quorum
	}
	return append(quorum,
		compareHeads("同意人数", "人", "参与", r.Approval, [2]Figure{r.Participating, r.Agree}),
		compareAreas("同意面积", "参与", r.Approval, [2]Figure{r.Participating, r.Agree}),
	)
}

// compareHeads returns a table row that compares a number of voters with the threshold q, a fraction such as two
// thirds. pair[0] is the whole to which the fraction applies, and pair[1] is the count reached. The three strings are
// printed: name labels the row, unit is 人 or 户, and the argument "of" names the whole, such as 名册 (the voter roll).
func compareHeads(name, unit, of string, q Requirement, pair [2]Figure) comparison {
	needed := "—"
	if base := pair[0].Heads; base > 0 {
		needed = fmt.Sprintf("%s%d%s的%s，即%d%s", of, base, unit, q.Ratio, q.Ratio.leastNumber(base), unit)
	}
	return comparison{name, needed, numberText(pair[1].Heads) + unit, q.HeadsMet}
}

// compareAreas returns a table row that compares a floor area with the threshold q, a fraction such as two thirds, to
// 0.01 m². pair[0] is the whole to which the fraction applies, and pair[1] holds the area reached. The two strings are
// printed: name labels the row, and the argument "of" names the whole, such as 名册 (the voter roll).
func compareAreas(name, of string, q Requirement, pair [2]Figure) comparison {
	needed := "—"
	if base := pair[0].Area; base > 0 {
		needed = fmt.Sprintf("%s%s的%s，即%s", of, formatArea(base), q.Ratio,
			formatArea(quantity.Area(q.Ratio.leastNumber(int64(base)))))
	}
	return comparison{name, needed, formatArea(pair[1].Area), q.AreaMet}
}

func metText(ok bool) string {
	if ok {
		return "达到"
	}
	return "未达到"
}

// requirementTable returns the table that compares the required thresholds with the actual counts (应达到, 实际, 达到/未达到).
// For an owners' vote with options or candidates, it has only the thresholds for participation.
func (r *Result) requirementTable() table {
	t := table{columns: []column{{"比较项目", 3, centred}, {"应达到", 8, centred}, {"实际", 4, centred}, {"结论", 2, centred}}}
	for _, c := range r.compareWithRule() {
		t.rows = append(t.rows, []string{c.name, c.needed, c.reached, metText(c.met)})
	}
	return t
}

// partTable returns the table of a vote's turnout by building, stairwell or channel. Columns for the number of eligible
// voters and the turnout rate appear only if some row has that number. The table does not show how people voted: if few
// homes made a choice, their total floor area could identify them.
func (r *Result) partTable(head string, parts []BreakdownRow) table {
	rolled := slices.ContainsFunc(parts, func(p BreakdownRow) bool { return p.Roll.Heads > 0 })
	t := table{columns: []column{{head, 4, centred}}}
	if rolled {
		t.columns = append(t.columns, column{"名册", 4, centred}, column{"参与", 4, centred}, column{"参与率", 4, centred})
	} else {
		t.columns = append(t.columns, column{"参与", 4, centred})
	}
	for _, p := range parts {
		row := []string{p.Label, r.figureText(p.Roll), r.figureText(p.Participating), r.participationRate(p)}
		if p.Withheld {
			row[2], row[3] = "不公布", "—"
		}
		if !rolled {
			row = []string{row[0], row[2]}
		}
		t.rows = append(t.rows, row)
	}
	return t
}

// figureText formats the number of voters and, in an owners' vote, their area on a second line.
func (r *Result) figureText(f Figure) string {
	if r.isPoll() {
		return numberText(f.Heads)
	}
	return numberText(f.Heads) + "\n" + f.Area.Grouped()
}

func (r *Result) participationRate(p BreakdownRow) string {
	rate := percentText(p.Participating.Heads, p.Roll.Heads)
	if r.isPoll() {
		return rate
	}
	return rate + "\n" + percentText(int64(p.Participating.Area), int64(p.Roll.Area))
}

func (r *Result) invalidReasons() table {
	t := table{columns: []column{{"无效的原因", 6, flushLeft}, {"人数（人）", 2, centred}, {"面积（㎡）", 3, centred}}}
	if r.isPoll() {
		t.columns = []column{{"无效的原因", 6, flushLeft}, {"户数（户）", 2, centred}}
	}
	for _, reason := range r.InvalidReasons {
		t.rows = append(t.rows, []string{reason.Label, numberText(reason.Heads), reason.Area.Grouped()})
	}
	return t
}

func numberText(n int64) string { return strconv.FormatInt(n, 10) }
