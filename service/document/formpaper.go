package document

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model/rule/opinion"
)

// PaperForm is a questionnaire that is printed on the same paper as a motion's ballot (一户一表).
type PaperForm struct {
	Title, Intro string
	Questions    []opinion.Question
}

const (
	lineOfBlanks = 37 // number of underscores in a full-width answer line
	dontKnow     = "☐ 不清楚"
	fillIn       = "＿＿＿＿＿＿＿＿"
)

// drawForm draws a questionnaire with tick boxes. It tries to keep each question on the same page as its first boxes.
func (s *sheet) drawForm(f PaperForm) {
	s.skipHeight(6)
	s.needHeight(bodyLead * 5)
	s.drawPlain("请一并填写《" + f.Title + "》（打√或填写，不清楚的勾选“不清楚”）：")
	if f.Intro != "" {
		s.drawNote(f.Intro)
	}
	s.drawQuestions(f.Questions, false)
}

// drawQuestions draws numbered survey questions. If skips is true, a conditional question also says which question to
// skip to. Ballots are drawn without that hint, because their layout must not change: scans of ballots already printed
// are read by position.
func (s *sheet) drawQuestions(all []opinion.Question, skips bool) {
	section, numbers := "", opinion.Numbers(all)
	for i, n := 0, 1; i < len(all); n++ {
		q, block := &all[i], opinion.BlockAt(all, i)
		if q.Section != section {
			if section = q.Section; section != "" {
				s.drawSubheading(section)
			}
		}
		s.skipHeight(3)
		if hint := questionHint(all, i, skips); q.Matrix != "" {
			s.drawMatrix(fmt.Sprintf("%d. %s%s", n, q.Matrix, hint), block, numbers[i:])
		} else {
			s.drawQuestion(fmt.Sprintf("%d. %s%s", n, q.Label, hint), block)
		}
		i += len(block)
	}
}

func (s *sheet) plainHeight(text string) float64 {
	return bodyLead * float64(len(s.newMeasure(bodySize, textWidth, 0).wrapText(s.printableText(text))))
}

func (s *sheet) drawMatrix(label string, rows []opinion.Question, numbers []string) {
	t := table{columns: []column{{"项目", 2.8, flushLeft}}}
	for _, head := range listMatrixHeads(&rows[0]) {
		t.columns = append(t.columns, column{head, 1, centred})
	}
	boxes := slices.Repeat([]string{"☐"}, len(t.columns)-1)
	for i, q := range rows {
		t.rows = append(t.rows, append([]string{numbers[i] + " " + q.Label}, boxes...))
	}
	s.needHeight(s.plainHeight(label) + tableStart)
	for _, q := range rows {
		defer s.measureBand("answer:" + q.Code)()
	}
	s.drawPlain(label)
	s.drawTable(t)
}

func listMatrixHeads(q *opinion.Question) (heads []string) {
	heads = slicex.Map(q.Choices(), func(o opinion.Option) string { return o.Label })
	if q.UnknownOption == "" {
		heads = append(heads, "不清楚")
	}
	return heads
}

// tableStart is the height reserved for the header and first rows of a table, such as a matrix question's.
const tableStart = 8 * smallLead

// drawQuestion draws the survey question block[0]. If block has a second question, it is a follow-up to one option, and
// is drawn as a fill-in line after that option.
func (s *sheet) drawQuestion(label string, block []opinion.Question) {
	q := &block[0]
	s.needHeight(s.plainHeight(label) + bodyLead)
	defer s.measureBand("answer:" + q.Code)()
	s.drawPlain(label)
	if q.Sensitive {
		s.drawNote("　☐ 同意填写本题（涉及敏感个人信息，自愿填写；不勾选的不录入）")
	}
	switch {
	case q.Type == opinion.Text:
		s.drawPlain(strings.Repeat("＿", lineOfBlanks))
	case q.Type == opinion.Number || q.IsWideScale():
		s.drawChoices([]string{fillIn + " " + q.Unit, dontKnow})
	case q.Type == opinion.Ranking:
		s.drawChoices(boxedOptions("＿＿ ", block))
	default:
		s.drawChoices(boxedOptions("☐ ", block))
	}
}

func boxedOptions(mark string, block []opinion.Question) (out []string) {
	for _, o := range block[0].Choices() {
		text := mark + o.Label
		if o.Exclusive {
			text += "（选此项不选别的）"
		}
		if len(block) > 1 && block[1].ShowIf.Equals.Text == o.Code {
			text += "（" + block[1].Label + "）" + fillIn + fillIn
		}
		out = append(out, text)
	}
	if block[0].UnknownOption != "" {
		return out
	}
	return append(out, dontKnow)
}

// skipText returns the hint that tells respondents who do not meet the condition of question i where to continue.
func skipText(all []opinion.Question, i int) string {
	next := opinion.SkipTarget(all, i)
	if next == len(all) {
		return "，否则到此结束"
	}
	number, _, _ := strings.Cut(opinion.Numbers(all)[next], ".")
	return "，否则跳到第 " + number + " 题"
}

// questionHint returns the printed hint on who should answer question i, and how, or "" if none is needed. If skips is
// true, the hint of a conditional question also tells everybody else which question to go on to.
func questionHint(all []opinion.Question, i int, skips bool) string {
	q := &all[i]
	var hints []string
	if q.ShowIf != nil {
		hints = append(hints, opinion.FormatCondition(all, i)+"的填写")
		if skips {
			hints[0] += skipText(all, i)
		}
	}
	if q.Matrix != "" {
		hints = append(hints, "每行选一项")
	}
	if low, high := q.ScaleBounds(); q.IsWideScale() {
		hints = append(hints, fmt.Sprintf("%s 至 %s 的整数", low, high))
	}
	if q.Required {
		hints = append(hints, "必答")
	}
	several := "可多选"
	if q.Type == opinion.Ranking {
		several = "按先后填 1、2、3……"
	}
	if q.Type == opinion.Ranking || q.Type == opinion.Multiple {
		hints = append(hints, several+limitText(q))
	}
	if q.Type == opinion.Number && q.Min != nil && q.Max != nil {
		hints = append(hints, q.Min.String()+" 至 "+q.Max.String())
	}
	if len(hints) == 0 {
		return ""
	}
	return "（" + strings.Join(hints, "；") + "）"
}

func limitText(q *opinion.Question) (text string) {
	if q.Least > 0 {
		text = fmt.Sprintf("，至少 %d 项", q.Least)
	}
	if q.Most > 0 {
		text += fmt.Sprintf("，最多 %d 项", q.Most)
	}
	return text
}

// drawChoices draws labelled tick boxes in lines, never separating a box from its label.
func (s *sheet) drawChoices(texts []string) {
	const gap = 2 * bodySize
	m, x := s.newMeasure(s.size(), textWidth, 0), left+bodySize
	begun := false
	for _, text := range texts {
		text = s.printableText(text)
		width := m.textLength(text)
		if begun && x+width > left+textWidth {
			s.y, x, begun = s.y+s.lead(), left+bodySize, false
		}
		if width > textWidth-bodySize { // A choice longer than a line gets its own lines.
			m.width = textWidth - bodySize
			s.drawLines(left+bodySize, m, text, s.lead())
			continue
		}
		if !begun {
			s.needHeight(s.lead())
		}
		s.drawLine(x, s.y, s.lead(), text, textStyle{size: s.size()})
		x, begun = x+width+gap, true
	}
	if begun {
		s.y += s.lead()
	}
}
