package document

import (
	"fmt"

	"gongdi/model"
)

// isAssembly reports whether r is the result of an owners' assembly (业主大会), which votes on several motions (议题) at
// once. r then holds the data common to them, and Result.Questions holds each motion's wording, rule and counts.

func (r *Result) isAssembly() bool { return len(r.Questions) > 0 }

// hasSelection reports whether the motion, or any motion of an owners' assembly (业主大会), offers candidates or options to
// choose from.
func (r *Result) hasSelection() bool {
	for i := range r.Questions {
		if r.Questions[i].Selection != nil {
			return true
		}
	}
	return r.Selection != nil
}

func questionNumber(i int) string { return "议题" + chineseNumeral(int64(i+1)) }

// drawWording draws the full text of one motion (议题) of an owners' assembly, and the rule by which its votes are
// counted.
func (a *announcement) drawWording(q *Result) {
	a.drawFacts(append(q.ruleFacts(), fact{"全文", blankLines.ReplaceAllString(q.Text, "\n")})...)
	a.drawCitation(q)
}

// drawOutcomes draws one table with the outcome of each motion (议题) of an owners' assembly (业主大会).
func (a *announcement) drawOutcomes() {
	t := table{columns: []column{
		{"序号", 1, centred}, {"议题", 5, flushLeft}, {"参与（人）", 2, centred}, {"参与面积（㎡）", 3, centred},
		{"结果", 5, flushLeft},
	}}
	for i := range a.r.Questions {
		q := &a.r.Questions[i]
		verdict := q.outcomeText()
		if q.Selection != nil && q.Selection.Election && q.Outcome != Undetermined {
			verdict += "\n" + q.explainOutcome()
		}
		t.rows = append(t.rows, []string{
			chineseNumeral(int64(i + 1)), q.Title, numberText(q.Participating.Heads), q.Participating.Area.Grouped(), verdict,
		})
	}
	a.drawHeading("表决结果")
	a.drawPlain(fmt.Sprintf("名册共%d人，专有部分面积合计%s。", a.r.Roll.Heads, formatArea(a.r.Roll.Area)))
	a.drawTable(t)
	if a.r.Altered {
		a.drawParagraph(alteredText)
	}
}

// drawCounts draws the vote count of each motion (议题) of an owners' assembly (业主大会).
func (a *announcement) drawCounts() {
	a.drawHeading("各议题的计票")
	a.drawNote(percentNote)
	for i := range a.r.Questions {
		q := &a.r.Questions[i]
		a.drawSubheading(q.Title)
		a.drawParagraph("结果：" + q.outcomeText() + "。" + q.explainOutcome())
		a.drawFigures(q)
		if len(q.InvalidReasons) > 0 {
			a.drawTable(q.invalidReasons())
		}
		a.drawWording(q)
	}
}

// writeQuestions writes the outcomes of an owners' assembly (业主大会) on one worksheet, then a worksheet for each of its
// motions (议题).
func (b *book) writeQuestions(r *Result, from model.Provenance) {
	t := b.newSheet("结果", Head{"序号", 16}, Head{"议题", 40}, Head{"参与人数", 12}, Head{"参与面积（㎡）", 18},
		Head{"结果", 40})
	for i := range r.Questions {
		q := &r.Questions[i]
		t.addRow(questionNumber(i), q.Title, q.Participating.Heads, squareMetres(q.Participating.Area), q.outcomeText())
	}
	t.writeAcrossColumns("业主大会", r.Title)
	t.writeFacts(from)
	t.finishSheet()
	for i := range r.Questions {
		b.writeResult(questionNumber(i), &r.Questions[i], from)
	}
}

// partsOfAll returns the breakdown rows (buildings, stairwells or channels) that pick selects from a result. For an
// assembly it returns the rows of every question, each labelled with the question's number.
func (r *Result) partsOfAll(pick func(*Result) []BreakdownRow) []BreakdownRow {
	if !r.isAssembly() {
		return pick(r)
	}
	var all []BreakdownRow
	for i := range r.Questions {
		for _, p := range pick(&r.Questions[i]) {
			p.Label = questionNumber(i) + "：" + p.Label
			all = append(all, p)
		}
	}
	return all
}
