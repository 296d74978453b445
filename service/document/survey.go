package document

import (
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
)

// SurveyReport holds a survey's statistics for printing.
type SurveyReport struct {
	Title, Audience, Period, Unit, Rule string // Rule says how 满意率 and 满意度得分 were computed
	Base, Responses                     int64
	Rate                                string
	Withheld                            string // why an anonymous survey has no figures, or empty
	// PhoneAnswers is the report's sentence about the answers that unverified residents gave on their phones, which count
	// once a clerk accepts them. It is empty if there were no such answers.
	PhoneAnswers string
	Estates      string         // the estates surveyed, for a survey of a community or street
	Entered      string         // a sentence on how many responses staff entered
	Consent      *SurveyConsent // nil if the survey has no consent question
	Questions    []SurveyQuestion
	Earlier      *SurveyRound // the earlier round to compare with; nil if none
	From         model.Provenance
}

// SurveyRound is an earlier round of a survey, with the changes in its figures since then.
type SurveyRound struct {
	Title, Period, Rate, Rule string // Rule says what is not compared and why
	Base, Responses           int64
	Few                       bool // one of the two rounds is anonymous and withholds its figures
	Changes                   []SurveyChange
}

// SurveyChange compares one figure between two rounds of a survey. For rates and percentages, the change is in
// percentage points.
type SurveyChange struct {
	Code, Label, Name  string
	Valid, ValidBefore int64
	Now, Before        string
	Change             int64 // in hundredths
}

// SurveyQuestion holds the statistics of one survey question.
type SurveyQuestion struct {
	Code, Type, Label       string
	Matrix, Row             string // for a matrix row: the matrix's question, and the row's own label
	Inline                  bool   // the question is a fill-in line after an option of the previous question
	Valid, Unknown, Missing int64
	Options                 []SurveyOption
	Marks                   []SurveyMark // summary figures, such as the satisfaction rate (满意率) and the mean
	Condition               string       // the condition under which the question was shown; empty if always

	IsGraded         bool // a satisfaction question; Marks holds the satisfaction rate and score
	HasUnknownOption bool // 不清楚 is one of the question's options
}

// SurveyOption is how often an option was chosen, or one bar of a Report's chart. Share is in 0.01 per cent.
type SurveyOption struct {
	Code, Label string
	N, Share    int64
	shareOnly   bool
}

// SurveyMark is a summary figure of a survey question, such as its mean or satisfaction rate.
type SurveyMark struct{ Name, Value string }

// CodedAnswers is a table of a survey's answers as codes, one response per row.
type CodedAnswers struct {
	Head []string
	Rows [][]string
}

func shareText(hundredths int64) string { return pointsText(hundredths) + "%" }

// SurveyBook writes a survey's statistics, its coded answers and the code book as .xlsx.
func SurveyBook(w io.Writer, r SurveyReport, c CodedAnswers) error {
	b := newBook(r.From)
	t := b.newSheet("统计结果", Head{"题号", 12}, Head{"题目", 40}, Head{"选项或指标", 30}, Head{"数量", 10}, Head{"占有效回答", 14},
		Head{"有效", 10}, Head{"不清楚", 10}, Head{"未作答", 10})
	t.addRow("", r.Title+"（"+r.Audience+"）", "应答户数", r.Base, "", "", "", "")
	t.addRow("", r.Rule, "收回", r.Responses, r.Rate, "", "", "")
	for _, q := range r.Questions {
		for _, o := range q.Options {
			t.addRow(q.Code, q.Label, o.Label, o.N, shareText(o.Share), q.Valid, q.Unknown, q.Missing)
		}
		for _, m := range q.Marks {
			t.addRow(q.Code, q.Label, m.Name, "", m.Value, q.Valid, q.Unknown, q.Missing)
		}
		if len(q.Options)+len(q.Marks) == 0 {
			t.addRow(q.Code, q.Label, "", "", "", q.Valid, q.Unknown, q.Missing)
		}
	}
	t.finishSheet()
	if r.Consent != nil {
		r.Consent.writeSheet(b)
	}
	if r.Earlier != nil {
		r.Earlier.writeSheet(b, r)
	}
	fields := slicex.Map(c.Head, func(head string) Head { return Head{SafeText(head), 14} })
	t = b.newSheet("编码数据", fields...)
	for _, row := range c.Rows {
		cells := slicex.Map(row, func(cell string) any { return cell })
		t.addRow(cells...)
	}
	t.finishSheet()
	t = b.newSheet("编码本", Head{"题号", 12}, Head{"题型", 14}, Head{"题目", 40}, Head{"编码", 20}, Head{"含义", 40},
		Head{"显示条件", 30})
	for _, q := range r.Questions {
		t.addRow(q.Code, q.Type, q.Label, "", "", q.Condition)
		for _, o := range q.Options {
			t.addRow(q.Code, q.Type, q.Label, o.Code, o.Label, "")
		}
	}
	t.addRow("", "", "", "unknown", "不清楚，不计入有效回答", "")
	t.addRow("", "", "", "（空）", "应答而未作答", "")
	t.addRow("", "", "", "NA", "按前面的回答未显示", "")
	t.finishSheet()
	writeAboutSheet(b, r.Title, r.From, r.Withheld+r.Entered+r.PhoneAnswers+r.Rule)
	return b.writeFile(w)
}

// CodedCSV writes a survey's coded answers as a CSV file that Excel opens correctly: with a byte order mark, and with
// formula-like cells escaped.
func CodedCSV(w io.Writer, c CodedAnswers) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return fmt.Errorf("write a CSV: %w", err)
	}
	out := csv.NewWriter(w)
	out.UseCRLF = true
	for _, row := range append([][]string{c.Head}, c.Rows...) {
		safe := slicex.Map(row, guardNegative)
		if err := out.Write(safe); err != nil {
			return fmt.Errorf("write a CSV: %w", err)
		}
	}
	out.Flush()
	return out.Error()
}

// guardNegative escapes a cell like SafeText, but leaves negative numbers unchanged.
func guardNegative(cell string) string {
	if len(cell) > 1 && cell[0] == '-' && strings.Trim(cell[1:], "0123456789.") == "" {
		return cell
	}
	return SafeText(cell)
}

// SurveyPDF writes a survey's statistics as an A4 PDF report. Satisfaction questions and matrix questions are shown as
// tables, and other choice questions as bar charts.
func SurveyPDF(w io.Writer, r SurveyReport) error {
	subject := strings.TrimSuffix(strings.TrimSuffix(r.Title, "表"), "问卷")
	return writeSheet(w, subject+"结果报告", func(s *sheet) {
		s.drawTitle(subject, "结果报告")
		s.drawFacts(fact{"调查范围", r.Audience}, fact{"调查小区", r.Estates},
			fact{"调查时间", r.Period}, fact{"作答单位", r.Unit},
			fact{"应答与收回", "应答 " + baseText(r.Base, r.Responses, r.Rate)},
			fact{"录入情况", r.Entered}, fact{"手机作答", r.PhoneAnswers}, fact{"计算口径", r.Rule})
		if r.Withheld != "" {
			s.drawPlain(r.Withheld)
		} else if r.Consent != nil {
			s.drawSurveyConsent(r.Consent)
		}
		words := "各项占比以有效回答为基数，四舍五入保留两位小数；多选题和排序题各项占比之和可以超过 100%。" + provenanceText(r.From)
		graded := slices.DeleteFunc(slices.Clone(r.Questions), func(q SurveyQuestion) bool { return !q.IsGraded })
		rest := slices.DeleteFunc(slices.Clone(r.Questions), func(q SurveyQuestion) bool { return q.IsGraded })
		belowGrades := 0.0
		if len(rest) == 0 && r.Earlier == nil {
			belowGrades = smallLead/2 + s.sealedHeight(words)
		}
		s.drawGrades(graded, belowGrades)
		for len(rest) > 0 {
			q, n, below := rest[0], 1, 0.0
			for q.Matrix != "" && n < len(rest) && rest[n].Matrix == q.Matrix {
				n++
			}
			if n == len(rest) && r.Earlier == nil {
				below = smallLead/2 + s.sealedHeight(words)
			}
			switch {
			case q.Matrix != "":
				s.drawMatrixFigures(rest[:n], below)
			case q.Inline:
				note := fmt.Sprintf("%s的，有 %d 份写了具体内容。", q.Condition, q.Valid)
				s.keepTogether(s.noteHeight(note) + below)
				s.drawNote(note)
			default:
				s.drawQuestionFigures(q, below)
			}
			rest = rest[n:]
		}
		if r.Earlier != nil {
			s.drawRound(r, r.Earlier)
		}
		s.skipHeight(smallLead / 2)
		s.endingSealed(words, r.From.Unit, dayText(quantity.DateOf(r.From.At)))
	})
}

// drawMatrixFigures draws the statistics of a survey's matrix question as two tables: the count of each option, and
// each row's number of valid answers with summary figures such as the mean.
func (s *sheet) drawMatrixFigures(rows []SurveyQuestion, below float64) {
	counts := table{columns: []column{{"项目", 2.4, flushLeft}}}
	for _, o := range rows[0].Options {
		counts.columns = append(counts.columns, column{o.Label, 1, centred})
	}
	figures := table{below: below, columns: []column{{"项目", 2.4, flushLeft}, {"有效", 0.7, centred},
		{"不清楚", 0.7, centred}, {"未作答", 0.7, centred}, {"指标", 3.3, flushLeft}}}
	const mostWithShares = 7 // the most columns that are still wide enough for 100.00%
	for _, q := range rows {
		cells, marks := []string{q.Row}, []string{}
		for _, o := range q.Options {
			cell := fmt.Sprint(o.N)
			if q.Valid > 0 && len(q.Options) <= mostWithShares {
				cell += "\n" + shareText(o.Share)
			}
			cells = append(cells, cell)
		}
		for _, m := range q.Marks {
			marks = append(marks, m.Name+" "+m.Value)
		}
		counts.rows = append(counts.rows, cells)
		figures.rows = append(figures.rows,
			[]string{q.Row, fmt.Sprint(q.Valid), fmt.Sprint(q.Unknown), fmt.Sprint(q.Missing), strings.Join(marks, "，")})
	}
	s.needHeight(s.headingHeight(rows[0].Matrix) + tableStart)
	s.drawHeading(rows[0].Matrix)
	s.drawTable(counts)
	s.drawTable(figures.withoutEmptyColumns())
}

// drawQuestionFigures draws the statistics of one survey question as a bar chart, on a single page if they fit. The
// argument below is the height of the following block, which is kept on the same page as the last bar.
func (s *sheet) drawQuestionFigures(q SurveyQuestion, below float64) {
	if q.Valid == 0 {
		const none = "没有有效回答。"
		s.keepTogether(s.headingHeight(q.Label) + s.noteHeight(none) + below)
		s.drawHeading(q.Label)
		s.drawNote(none)
		return
	}
	said := fmt.Sprintf("有效 %d 份；不清楚 %d 份、未作答 %d 份，均不计入基数。", q.Valid, q.Unknown, q.Missing)
	if q.HasUnknownOption {
		said = fmt.Sprintf("有效 %d 份；未作答 %d 份，不计入基数。", q.Valid, q.Missing)
	}
	marks := make([]string, 0, len(q.Marks))
	whole, end := s.headingHeight(q.Label)+s.noteHeight(said), below
	for _, m := range q.Marks {
		marks = append(marks, m.Name+"："+m.Value)
		end += s.plainHeight(m.Name + "：" + m.Value)
	}
	for _, o := range q.Options {
		whole += s.barHeight(o)
	}
	s.keepTogether(whole + end)
	s.drawHeading(q.Label)
	s.drawNote(said)
	for i, o := range q.Options {
		if i == len(q.Options)-1 {
			s.keepTogether(s.barHeight(o) + end)
		}
		s.drawBar(o)
	}
	for _, m := range marks {
		s.drawPlain(m)
	}
}

// drawRound draws the section that compares the survey's figures with those of the earlier round e. It has no table if
// e.Few is set.
func (s *sheet) drawRound(now SurveyReport, e *SurveyRound) {
	s.needHeight(8 * bodyLead)
	s.drawHeading("与上一轮比较")
	s.drawNote("本轮" + now.Period + "，应答 " + baseText(now.Base, now.Responses, now.Rate) + "；上一轮《" + e.Title + "》" +
		e.Period + "，应答 " + baseText(e.Base, e.Responses, e.Rate) + "。" + e.Rule)
	if e.Few {
		s.drawPlain("其中一轮是匿名问卷，还没有截止或不足五份，不作比较。")
		return
	}
	t := table{columns: []column{{"题目", 34, flushLeft}, {"指标或选项", 22, flushLeft}, {"上一轮", 13, centred},
		{"本轮", 13, centred}, {"变化", 11, centred}, {"有效（上一轮／本轮）", 17, centred}}}
	for _, c := range e.Changes {
		t.rows = append(t.rows, []string{c.Label, c.Name, c.Before, c.Now, signedPoints(c.Change),
			fmt.Sprintf("%d／%d", c.ValidBefore, c.Valid)})
	}
	s.drawTable(t)
	s.drawNote("按题号和题型都相同的题比较，分值范围或满意度分级不同的不比较；变化为本轮减上一轮，比率和占比的变化为百分点。")
}

func signedPoints(h int64) string {
	if h > 0 {
		return "+" + pointsText(h)
	}
	return pointsText(h)
}

func baseText(base, responses int64, rate string) string {
	if rate == "" {
		return fmt.Sprintf("%d 户，收回 %d 份，多于户数，不计算应答率", base, responses)
	}
	return fmt.Sprintf("%d 户，收回 %d 份，应答率 %s", base, responses, rate)
}

func (e *SurveyRound) writeSheet(b *book, now SurveyReport) {
	t := b.newSheet("两轮比较", Head{"题号", 12}, Head{"题目", 40}, Head{"指标或选项", 30}, Head{"上一轮", 12}, Head{"本轮", 12},
		Head{"变化（百分点或分）", 18}, Head{"上一轮有效", 12}, Head{"本轮有效", 12})
	t.addRow("", e.Title+"（"+e.Period+"）", "上一轮应答", baseText(e.Base, e.Responses, e.Rate), "", "", "", "")
	t.addRow("", now.Title+"（"+now.Period+"）", "本轮应答", "", baseText(now.Base, now.Responses, now.Rate), "", "", "")
	if e.Rule != "" || e.Few {
		t.addRow("", e.Rule, map[bool]string{true: "其中一轮还没有截止或不足五份，不作比较", false: ""}[e.Few], "", "", "", "", "")
	}
	for _, c := range e.Changes {
		t.addRow(c.Code, c.Label, c.Name, c.Before, c.Now, hundredths(c.Change), c.ValidBefore, c.Valid)
	}
	t.finishSheet()
}

const barName, barFigures = 150.0, 92.0

// barLines returns a bar's label, wrapped to the space beside the bar.
func (s *sheet) barLines(o SurveyOption) []line {
	return s.newMeasure(smallSize, barName-6, 0).wrapText(s.printableText(o.Label))
}

func (s *sheet) barHeight(o SurveyOption) float64 {
	return float64(max(len(s.barLines(o)), 1))*smallLead + 4
}

func (s *sheet) barsHeight(options []SurveyOption) (whole float64) {
	for _, o := range options {
		whole += s.barHeight(o)
	}
	return whole
}

// drawBars draws a bar chart, on a single page if it fits.
func (s *sheet) drawBars(options []SurveyOption) {
	s.keepTogether(s.barsHeight(options))
	for _, o := range options {
		s.drawBar(o)
	}
}

// drawBar draws one labelled bar of a chart, such as how often an option was chosen.
func (s *sheet) drawBar(o SurveyOption) {
	height := s.barHeight(o)
	s.needHeight(height)
	for i, l := range s.barLines(o) {
		s.drawLine(left, s.y+float64(i)*smallLead, smallLead, l.text, textStyle{size: smallSize})
	}
	room := textWidth - barName - barFigures
	s.drawShade(left+barName, s.y+2, room, smallLead-4, 240)
	if o.Share > 0 {
		s.drawShade(left+barName, s.y+2, room*min(float64(o.Share)/10_000, 1), smallLead-4, 120)
	}
	figures := shareText(o.Share)
	if !o.shareOnly {
		figures = fmt.Sprintf("%d（%s）", o.N, figures)
	}
	s.drawLine(left+barName+room+6, s.y, smallLead, figures, textStyle{size: smallSize})
	s.y += height
}
