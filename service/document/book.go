package document

import (
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/xuri/excelize/v2"

	"gongdi/model"
	"gongdi/model/quantity"
)

// SafeText guards a text for a cell of a workbook or a CSV file. One that
// Excel or WPS could take for a formula, also after leading blanks and in
// full-width signs, gets an apostrophe in front, which both show as text.
// Every text that came from outside passes through it.
func SafeText(text string) string {
	start := strings.TrimLeft(text, " \u3000\u00a0")
	if start != "" && strings.ContainsRune("=+-@\t\r\n＝＋－＠", []rune(start)[0]) {
		return "'" + text
	}
	return text
}

// What a cell may hold beside a text, an int64, a quantity.Date and a time.Time.
type (
	squareMetres quantity.Area // shown with two decimals
	hundredths   int64         // shown with two decimals
	proportion   [2]int64      // part and base; a percentage rounded down
	yuan         quantity.Fen  // shown with two decimals
)

// A book is a workbook under way, written row by row so that long lists take
// little memory. Each printed page and the file's properties say from when its
// data are and who made it. The first failure is kept and given by finish.
type book struct {
	file   *excelize.File
	footer string
	styles struct{ head, text, count, area, percent, money, day, instant int }
	err    error
}

// How a day and an instant are shown; the cell keeps what Excel computes with.
const (
	dayFormat     = `yyyy"年"m"月"d"日"`
	instantFormat = dayFormat + " hh:mm"
)

func newBook(from model.Provenance) *book {
	b := &book{file: excelize.NewFile(), footer: pageFooter(from)}
	b.keepError(b.file.SetDocProps(fileProperties(from)))
	border := []excelize.Border{
		{Type: "left", Color: "999999", Style: 1}, {Type: "right", Color: "999999", Style: 1},
		{Type: "top", Color: "999999", Style: 1}, {Type: "bottom", Color: "999999", Style: 1}}
	middle := &excelize.Alignment{Horizontal: "center", Vertical: "center", WrapText: true}
	b.styles.head = b.newStyle(excelize.Style{Border: border, Alignment: middle, Font: &excelize.Font{Bold: true},
		Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"ECECEC"}}})
	b.styles.text = b.newStyle(excelize.Style{Border: border, NumFmt: 49,
		Alignment: &excelize.Alignment{Vertical: "center", WrapText: true}})
	b.styles.count = b.newStyle(excelize.Style{Border: border, Alignment: middle, NumFmt: 1})
	b.styles.area = b.newStyle(excelize.Style{Border: border, Alignment: middle, NumFmt: 4})
	b.styles.percent = b.newStyle(excelize.Style{Border: border, Alignment: middle, NumFmt: 10})
	b.styles.money = b.newStyle(excelize.Style{Border: border, Alignment: &excelize.Alignment{Horizontal: "right",
		Vertical: "center"}, NumFmt: 4})
	days, instants := dayFormat, instantFormat
	b.styles.day = b.newStyle(excelize.Style{Border: border, Alignment: middle, CustomNumFmt: &days})
	b.styles.instant = b.newStyle(excelize.Style{Border: border, Alignment: middle, CustomNumFmt: &instants})
	return b
}

// pageFooter names the sheet at the left of each printed page, numbers it, and says
// at the right from when its data are and who made it.
func pageFooter(from model.Provenance) string {
	const most = 100 // characters of a maker; all of a footer has at most 255
	by := []rune(from.By)
	words := provenanceText(model.Provenance{At: from.At, By: string(by[:min(len(by), most)])})
	return "&L&A&C第&P页/共&N页&R" + strings.ReplaceAll(words, "&", "&&")
}

func fileProperties(from model.Provenance) *excelize.DocProperties {
	at := from.At.UTC().Format(time.RFC3339)
	return &excelize.DocProperties{Creator: from.By, LastModifiedBy: from.By, Created: at, Modified: at}
}

func (b *book) newStyle(s excelize.Style) int {
	id, err := b.file.NewStyle(&s)
	b.keepError(err)
	return id
}

func (b *book) keepError(err error) {
	if b.err == nil {
		b.err = err
	}
}

// A tab is a sheet of a book under way.
type bookSheet struct {
	book   *book
	stream *excelize.StreamWriter
	widths []float64 // of the columns, in characters
	row    int
}

// A field is the head of a tab's column and its width in characters.
type field struct {
	head  string
	width float64
}

// newSheet begins a sheet: head frozen and repeated on each printed page, as many
// pages long as it needs. The tab before must be finished.
func (b *book) newSheet(name string, fields ...field) *bookSheet {
	return b.newGroupedSheet(name, nil, fields...)
}

// newGroupedSheet begins a sheet whose columns have, where groups names one for each, a
// row of groups above their heads.
func (b *book) newGroupedSheet(name string, groups []string, fields ...field) *bookSheet {
	rows := 1
	if len(groups) > 0 {
		rows = 2
	}
	widths := make([]float64, len(fields))
	heads := make([]any, len(fields))
	for i, f := range fields {
		widths[i] = f.width
		heads[i] = excelize.Cell{StyleID: b.styles.head, Value: f.head}
	}
	t := b.beginSheet(name, rows, widths)
	if b.err == nil {
		t.writeGroups(groups)
		t.writeRow(heads)
	}
	return t
}

// beginSheet begins an empty sheet whose first rows are frozen and repeated on each printed page.
func (b *book) beginSheet(name string, headRows int, widths []float64) *bookSheet {
	t := &bookSheet{book: b, widths: widths}
	if b.err != nil {
		return t
	}
	b.keepError(b.addSheet(name))
	b.keepError(b.setLayout(name, headRows, widths))
	stream, err := b.file.NewStreamWriter(name)
	b.keepError(err)
	t.stream = stream
	if b.err != nil {
		return t
	}
	for i, width := range widths {
		b.keepError(stream.SetColWidth(i+1, i+1, width))
	}
	b.keepError(stream.SetPanes(&excelize.Panes{Freeze: true, YSplit: headRows,
		TopLeftCell: fmt.Sprintf("A%d", headRows+1), ActivePane: "bottomLeft"}))
	return t
}

// writeGroups writes the names of groups, each over all its columns.
func (t *bookSheet) writeGroups(names []string) {
	if len(names) == 0 {
		return
	}
	cells := make([]any, len(names))
	for from := 0; from < len(names); {
		to := from
		for to+1 < len(names) && names[to+1] == names[from] {
			to++
		}
		for i := from; i <= to; i++ {
			cells[i] = excelize.Cell{StyleID: t.book.styles.head}
		}
		cells[from] = excelize.Cell{StyleID: t.book.styles.head, Value: names[from]}
		if to > from {
			t.book.keepError(t.stream.MergeCell(cellName(from), cellName(to)))
		}
		from = to + 1
	}
	t.setRow(cells, 2) // a name spans its columns, so the first one's width says nothing
}

// cellName names a cell of the first row by its column from 0.
func cellName(column int) string {
	name, _ := excelize.CoordinatesToCellName(column+1, 1) //nolint:errcheck // of a column that is there
	return name
}

// addSheet adds a sheet, or names the one that every new file begins with.
func (b *book) addSheet(name string) error {
	if list := b.file.GetSheetList(); len(list) == 1 && list[0] == "Sheet1" {
		return b.file.SetSheetName("Sheet1", name)
	}
	_, err := b.file.NewSheet(name)
	return err
}

// The widths, in characters, that are read with ease on paper across.
const (
	widthOfA4    = 200.0
	widthOfA3    = 290.0
	labelColumns = 3 // columns that say what a row is of, repeated on each page
)

// setLayout prepares a sheet for printing: A4 across, a wide one A3, and one that
// is wider yet several of A3 beside each other, with its first columns on each.
func (b *book) setLayout(name string, heads int, widths []float64) error {
	whole := 0.0
	for _, w := range widths {
		whole += w
	}
	const a4, a3 = 9, 8
	size, across, wide, long, fit := a4, "landscape", 1, 0, true
	titles := fmt.Sprintf("'%s'!$1:$%d", name, heads)
	if whole > widthOfA4 {
		size = a3
	}
	if whole > widthOfA3 {
		wide = int(math.Ceil(whole / widthOfA3))
		titles = fmt.Sprintf("'%s'!$A:$%s,%s", name, strings.TrimRight(cellName(labelColumns-1), "1"), titles)
	}
	return errors.Join(
		b.file.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: &fit}),
		b.file.SetPageLayout(name, &excelize.PageLayoutOptions{Size: &size, Orientation: &across, FitToWidth: &wide,
			FitToHeight: &long}),
		b.file.SetHeaderFooter(name, &excelize.HeaderFooterOptions{OddFooter: b.footer}),
		b.file.SetDefinedName(&excelize.DefinedName{Name: "_xlnm.Print_Titles", RefersTo: titles, Scope: name}),
	)
}

// addRow writes a row of texts, whole numbers, areas, shares and days.
func (t *bookSheet) addRow(values ...any) {
	cells := make([]any, len(values))
	for i, v := range values {
		cells[i] = t.book.newCell(v)
	}
	t.writeRow(cells)
}

// writeRow sets a row as high as its texts are when they are wrapped: not every
// program measures them itself when it opens a file. One that is higher than
// Excel allows goes on in rows below, each column being one cell over them all.
func (t *bookSheet) writeRow(cells []any) {
	if t.book.err != nil {
		return
	}
	lines := 1
	for i, c := range cells {
		if text, ok := c.(excelize.Cell).Value.(string); ok && i < len(t.widths) {
			lines = max(lines, linesIn(text, t.widths[i]))
		}
	}
	first := t.row + 1
	for ; lines > linesOfRow; lines -= linesOfRow {
		t.setRow(cells, linesOfRow)
		cells = emptyCells(cells)
	}
	t.setRow(cells, lines)
	for i := 0; first < t.row && i < len(cells); i++ {
		from, errFrom := excelize.CoordinatesToCellName(i+1, first)
		to, errTo := excelize.CoordinatesToCellName(i+1, t.row)
		t.book.keepError(errors.Join(errFrom, errTo, t.stream.MergeCell(from, to)))
	}
}

func (t *bookSheet) setRow(cells []any, lines int) {
	t.row++
	t.book.keepError(t.stream.SetRow(fmt.Sprintf("A%d", t.row), cells,
		excelize.RowOpts{Height: float64(lines)*lineOfRow + 4}))
}

// emptyCells look like those given and hold nothing.
func emptyCells(cells []any) []any {
	out := make([]any, len(cells))
	for i, c := range cells {
		out[i] = excelize.Cell{StyleID: c.(excelize.Cell).StyleID}
	}
	return out
}

const (
	lineOfRow  = 15.0 // points
	linesOfRow = 27   // of a row, which Excel allows 409 points
)

// linesIn is how many lines a text takes in a column of so many characters.
func linesIn(text string, width float64) int {
	if float64(len(text)) < width-1 && !strings.Contains(text, "\n") { // no character is wider than its bytes are many
		return 1
	}
	return len(inColumn(width).wrapText(text))
}

// inColumn measures in digits, of which a Chinese character is a good two wide.
func inColumn(width float64) measure {
	return measure{width: max(width-1, 3), of: func(r rune) float64 {
		if inWord(r) || r == ' ' {
			return 1
		}
		return 2.1
	}}
}

// writeAcrossColumns writes a text under a name over all further columns, on as many rows
// as it needs.
func (t *bookSheet) writeAcrossColumns(name, text string) {
	if t.book.err != nil {
		return
	}
	whole := 0.0
	for _, w := range t.widths[1:] {
		whole += w
	}
	rows := []string{""}
	for i, l := range inColumn(whole).wrapText(SafeText(text)) {
		if i > 0 && i%linesOfRow == 0 {
			rows = append(rows, "")
		}
		rows[len(rows)-1] += l.text
		switch {
		case l.ends:
			rows[len(rows)-1] += "\n"
		case inWord([]rune(l.text)[len([]rune(l.text))-1]): // the blank at which it broke
			rows[len(rows)-1] += " "
		}
	}
	last := len(t.widths) - 1
	for _, row := range rows {
		row = strings.TrimSuffix(row, "\n")
		cells := make([]any, len(t.widths))
		for i := range cells {
			cells[i] = excelize.Cell{StyleID: t.book.styles.text}
		}
		cells[0], cells[1] = t.book.newCell(name), t.book.newCell(row)
		t.setRow(cells, min(len(inColumn(whole).wrapText(row)), linesOfRow))
		if last > 1 {
			from, errFrom := excelize.CoordinatesToCellName(2, t.row)
			to, errTo := excelize.CoordinatesToCellName(last+1, t.row)
			t.book.keepError(errors.Join(errFrom, errTo, t.stream.MergeCell(from, to)))
		}
		name = ""
	}
}

// newCell gives a value its form. Excel knows only binary floating point; the
// quotient of two whole numbers is the double nearest to the decimal number,
// so that 80.05 is stored and shown as 80.05.
func (b *book) newCell(value any) excelize.Cell {
	switch v := value.(type) {
	case squareMetres:
		return excelize.Cell{StyleID: b.styles.area, Value: float64(v) / 100}
	case yuan:
		return excelize.Cell{StyleID: b.styles.money, Value: float64(v) / 100}
	case hundredths:
		return excelize.Cell{StyleID: b.styles.area, Value: float64(v) / 100}
	case proportion:
		n, ok := basisPoints(v[0], v[1])
		if !ok {
			return excelize.Cell{StyleID: b.styles.percent, Value: "—"}
		}
		return excelize.Cell{StyleID: b.styles.percent, Value: float64(n) / 10000}
	case int64:
		return excelize.Cell{StyleID: b.styles.count, Value: v}
	case quantity.Date:
		return b.instantCell(b.styles.day, v.Start())
	case time.Time:
		return b.instantCell(b.styles.instant, v)
	default:
		text := SafeText(fmt.Sprint(v))
		if len(utf16.Encode([]rune(text))) > excelize.TotalCellChars {
			b.keepError(errors.New("a text longer than a cell can hold"))
		}
		return excelize.Cell{StyleID: b.styles.text, Value: text}
	}
}

// instantCell is a day or an instant as a sheet keeps it, in Shanghai's hours; an
// empty cell for none.
func (b *book) instantCell(style int, at time.Time) excelize.Cell {
	if at.IsZero() {
		return excelize.Cell{StyleID: b.styles.text, Value: ""}
	}
	return excelize.Cell{StyleID: style, Value: at.In(quantity.Shanghai)}
}

// writeFacts writes from when the data are and who made the paper, a row each.
func (t *bookSheet) writeFacts(from model.Provenance) {
	for _, f := range provenanceFacts(from) {
		t.addRow(f.name, f.value)
	}
}

// finishSheet finishes a sheet.
func (t *bookSheet) finishSheet() {
	if t.book.err == nil {
		t.book.keepError(t.stream.Flush())
	}
}

// writeFile writes the file and gives back what the book held.
func (b *book) writeFile(w io.Writer) error {
	if b.err == nil {
		_, b.err = b.file.WriteTo(w)
	}
	b.keepError(b.file.Close())
	if b.err != nil {
		return fmt.Errorf("write workbook: %w", b.err)
	}
	return nil
}
