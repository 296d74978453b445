package surveys

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/width"

	"gongdi/internal/fault"
	"gongdi/internal/workbook"
	"gongdi/model/rule/opinion"
	"gongdi/service/document"
)

// ReadQuestionnaire parses the questions from a spreadsheet, and returns warnings about content that it did not import
// as written. It returns ErrNoHeader if there is no header row, ErrBadSheet naming up to 200 invalid cells, or an error
// from the workbook reader.
func ReadQuestionnaire(ctx context.Context, src io.ReaderAt, size int64) ([]opinion.Question, []SheetWarning, error) {
	r := sheetReader{refusal: ErrBadSheet}
	headers, err := questionnaires.Read(ctx, src, size, r.readLine)
	switch {
	case errors.Is(err, errReadBreak): // Too many questions already, so the rest was not read.
	case err != nil:
		return nil, nil, err
	case headers == 0:
		return nil, nil, ErrNoHeader
	}
	r.completeQuestions()
	r.tidyLabels()

	for _, f := range append(opinion.Check(r.questions, ""), opinion.CheckOneYes(r.questions, "")...) {
		r.placeFinding(f)
	}
	if len(r.refusal.Fields) > 0 {
		for _, w := range r.warnings { // an unknown heading may be the cause
			r.addFinding(w.Location, w.Message)
		}
		return nil, nil, r.refusal
	}
	if err := r.warnOfOtherSheets(ctx, src, size); err != nil {
		return nil, nil, err
	}
	return r.questions, r.warnings, nil
}

func (r *sheetReader) completeQuestions() {
	for i := range r.questions {
		r.tidyOptions(&r.questions[i], &r.places[i])
		if r.questions[i].Type == opinion.Satisfaction {
			r.readGrades(&r.questions[i], &r.places[i])
		}
	}
	r.generateCodes()
	for i := range r.questions {
		r.readCondition(i)
		if i == 0 {
			continue
		}
		completeBlock(&r.questions[i], &r.questions[i-1])
		// The options were copied from the matrix row above.
		if len(r.places[i].options) == 0 && len(r.questions[i].Options) > 0 {
			r.places[i].recoded = r.places[i-1].recoded
		}
	}
}

var questionnaires = func() workbook.List[column] {
	list := workbook.List[column]{Headings: map[column][]string{}, Needed: [][]column{{typeColumn}, {labelColumn}}}
	for c := range columns {
		name, _ := workbook.NormalizeHeading(heads[c].Name)
		list.Headings[c] = []string{name}
	}
	list.Guess = guessColumn
	return list
}()

// questionPlace records where a question is in the imported workbook, with its raw cell texts.
type questionPlace struct {
	sheet   string
	row     int
	at      workbook.Columns[column]
	options []optionPlace
	cells   [columns]string   // cell texts of the question's first row
	recoded map[string]string // maps each typed option code to its grade's code
}

type sheetReader struct {
	questions []opinion.Question
	places    []questionPlace
	refusal   *fault.Error
	warnings  []SheetWarning
	sheets    []string // names of the worksheets that have rows below a header

	isRenumbered bool // the typed question numbers may differ from ours, so a skip instruction may mislead
}

// cellText returns the text in column c of a row of an imported questionnaire.
//
// Questions may share a cell that is merged across several rows, so every row with a question's wording gets that
// cell's text. Question codes, option codes and the mark for an exclusive option are not shared in this way.
func cellText(row *workbook.Record[column], c column) string {
	cell := row.Cell(c)
	if row.Cell(labelColumn).Text != "" && c != optionCodeColumn && c != exclusiveColumn && c != codeColumn {
		cell = row.Shown(row.Column(c))
	}
	return document.PlainText(cell.TypedText())
}

func (r *sheetReader) readLine(row *workbook.Record[column]) error {
	r.checkCells(row)
	switch {
	case !r.beginsQuestion(row):
		r.warnOfStrayCells(row)
	case len(r.questions) > opinion.MostQuestions:
		return errReadBreak
	default:
		r.readQuestion(row)
	}
	r.readOptions(row)
	return nil
}

// beginsQuestion reports whether a row of the imported spreadsheet starts a new question, rather than continuing the
// previous one. A row that only adds an option may leave the question's cells empty or repeat them.
func (r *sheetReader) beginsQuestion(row *workbook.Record[column]) bool {
	var above questionPlace
	if len(r.places) > 0 {
		above = r.places[len(r.places)-1]
	}
	differs := func(c column) bool { return cellText(row, c) != "" && cellText(row, c) != above.cells[c] }
	if cellText(row, typeColumn)+cellText(row, labelColumn) == "" {
		return differs(codeColumn)
	}
	return !differs(optionColumn) || slices.ContainsFunc(
		[]column{codeColumn, typeColumn, labelColumn, sectionColumn, matrixColumn, ifColumn, equalsColumn}, differs)
}

func (r *sheetReader) readQuestion(row *workbook.Record[column]) {
	p := questionPlace{sheet: row.Sheet, row: row.Number, at: row.Columns}
	for c := range columns {
		p.cells[c] = cellText(row, c)
	}
	q := opinion.Question{
		Code: p.cells[codeColumn], Label: p.cells[labelColumn], Section: p.cells[sectionColumn],
		Unit: p.cells[unitColumn], Matrix: p.cells[matrixColumn], Required: r.readFlag(row, requiredColumn),
		Sensitive: r.readFlag(row, sensitiveColumn), Wish: r.readFlag(row, wishColumn),
		Consent: r.readFlag(row, consentColumn),
		Least:   r.readCount(&p, leastColumn), Most: r.readCount(&p, mostColumn),
		Min: parseBound(p.cells[minColumn]), Max: parseBound(p.cells[maxColumn]),
	}
	if p.cells[overallColumn] != "" {
		q.Overall = new(r.readFlag(row, overallColumn))
	}
	readType(&q, p.cells[typeColumn])
	if last := len(r.questions) - 1; last >= 0 && q.Type == "" && q.Matrix != "" && q.Matrix == r.questions[last].Matrix {
		q.Type = r.questions[last].Type
		q.Grades = r.questions[last].Grades
	}
	r.questions = append(r.questions, q)
	r.places = append(r.places, p)
}

func (r *sheetReader) readFlag(row *workbook.Record[column], c column) bool {
	text := cellText(row, c)
	yes, understood := parseFlag(c, text)
	if !understood {
		r.addFinding(cellLocation(row.Sheet, row.Column(c), row.Number), "看不懂"+quoteCell(text)+"：请填“是”“否”或留空")
	}
	return yes
}

func (r *sheetReader) readCount(p *questionPlace, c column) int {
	text := strings.TrimRight(width.Fold.String(p.cells[c]), "项个 ")
	if strings.Trim(text, "-—/无") == "" || text == "不限" {
		return 0
	}
	n, err := opinion.ParseDecimal(text)
	if err != nil || n%opinion.DecimalUnit != 0 {
		r.addFault(*p, p.row, c, "应为整数")
		return 0
	}
	return int(n / opinion.DecimalUnit)
}

var groupedNumber = regexp.MustCompile(`^-?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$`)

func parseBound(cell string) *opinion.Decimal {
	if strings.Trim(cell, "-—/无") == "" {
		return nil
	}
	text := width.Fold.String(cell)
	if groupedNumber.MatchString(text) {
		text = strings.ReplaceAll(text, ",", "")
	}
	bound, err := opinion.ParseDecimal(text)
	if err != nil {
		bound = opinion.NoDecimal
	}
	return &bound
}

// generateCodes generates codes for the questions and options that have none.
func (r *sheetReader) generateCodes() {
	for i := range r.questions {
		q := &r.questions[i]
		if q.Code == "" {
			q.Code = freeCode("q", i+1, func(code string) bool {
				return slices.ContainsFunc(r.questions, func(o opinion.Question) bool { return o.Code == code })
			})
		}
		for j := range q.Options {
			o := &q.Options[j]
			if o.Code != "" {
				continue
			}
			if q.Consent && o.Label == "同意" {
				o.Code = opinion.AgreeOption
				continue
			}
			o.Code = freeCode("o", j+1, func(code string) bool {
				return slices.ContainsFunc(q.Options, func(p opinion.Option) bool { return p.Code == code })
			})
		}
	}
}

func freeCode(letter string, n int, taken func(string) bool) string {
	for ; ; n++ {
		if code := letter + strconv.Itoa(n); !taken(code) {
			return code
		}
	}
}

// readCondition parses the display condition of question i. The condition may name the earlier question and its option
// by their text instead of their codes.
func (r *sheetReader) readCondition(i int) {
	p, q := &r.places[i], &r.questions[i]
	ifWhat := p.cells[ifColumn]
	how := p.cells[equalsColumn]
	switch {
	case ifWhat == "" && how == "":
		return
	case ifWhat == "":
		r.addFault(*p, p.row, ifColumn, "请填写前面那道题的题号")
		return
	}
	q.ShowIf = &opinion.Condition{Question: ifWhat, Equals: opinion.Value{Kind: opinion.Word, Text: how}}
	j := slices.IndexFunc(r.questions, func(o opinion.Question) bool { return o.Code == ifWhat })
	if j < 0 {
		j = slices.IndexFunc(r.questions, func(o opinion.Question) bool { return o.Label == ifWhat })
	}
	if j < 0 {
		return
	}
	q.ShowIf = parseCondition(&r.questions[j], r.places[j].recodeAnswers(how))
}

func answerOf(q *opinion.Question, how string) opinion.Value {
	word := opinion.Value{Kind: opinion.Word, Text: how}
	choices := q.Choices()
	switch {
	case how == opinion.Unknown:
		return word
	case q.Type == opinion.YesNo && (isYes(how) || isNo(how)):
		return opinion.Value{Kind: opinion.Flag, Yes: isYes(how)}
	case q.Type == opinion.Scale || q.Type == opinion.Number:
		if n, err := opinion.ParseDecimal(width.Fold.String(how)); err == nil {
			return opinion.Value{Kind: opinion.Numeral, Number: n}
		}
	}
	if slices.ContainsFunc(choices, func(o opinion.Option) bool { return o.Code == how }) {
		return word
	}
	for _, o := range slices.Concat(choices, q.Options) {
		if o.Label == trimTickBox(how) {
			word.Text = o.Code
			return word
		}
	}
	if how == "不清楚" {
		word.Text = opinion.Unknown
	}
	return word
}

var foundAt = regexp.MustCompile(`^\[(\d+)\](?:\.options\[(\d+)\])?\.?(.*)$`)

var columnOf = map[string]column{
	"code": codeColumn, "label": labelColumn, "type": typeColumn, "section": sectionColumn, "options": optionColumn,
	"required": requiredColumn,
	"least":    leastColumn, "most": mostColumn, "min": minColumn, "max": maxColumn, "wish": wishColumn,
	"show_if.question": ifColumn, "show_if.equals": equalsColumn,
	"matrix": matrixColumn, "inline": typeColumn, "grades": typeColumn, "exclusive": exclusiveColumn,
	"consent": consentColumn, "overall": overallColumn,
}

// placeFinding records a validation error in the workbook row of the question or option that caused it, or for the
// whole file if it concerns no single question.
func (r *sheetReader) placeFinding(f opinion.InvalidField) {
	m := foundAt.FindStringSubmatch(f.Location)
	if m == nil {
		r.addFinding("body.file", f.Message)
		return
	}
	i, err := strconv.Atoi(m[1])
	if err != nil || i >= len(r.places) {
		r.addFinding("body.file", f.Message)
		return
	}
	p, c := r.places[i], columnOf[m[3]]
	if j, err := strconv.Atoi(m[2]); err == nil && j < len(p.options) {
		ofOption := map[column]column{codeColumn: optionCodeColumn, labelColumn: optionColumn}
		r.addFault(p, p.options[j].row, cmp.Or(ofOption[c], c), f.Message)
		return
	}
	r.addFault(p, p.row, c, f.Message)
}

func (r *sheetReader) addFault(p questionPlace, row int, c column, message string) {
	i := -1
	if at := p.at[c]; len(at) > 0 {
		i = at[0]
	} else {
		message = fmt.Sprintf("%s：%s", heads[c].Name, message)
	}
	r.addFinding(cellLocation(p.sheet, i, row), message)
}

func (r *sheetReader) addFinding(location, message string) {
	if len(r.refusal.Fields) < mostFindings {
		r.refusal = r.refusal.At(location, message)
	}
}
