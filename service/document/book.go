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

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
)

// SafeText escapes a text for a cell of a workbook or a CSV file, to prevent formula injection. It prefixes an
// apostrophe if Excel or WPS could take the text for a formula, even after leading blanks or with full-width signs.
// Pass all text from outside through it.
func SafeText(text string) string {
	start := strings.TrimLeft(text, " \u3000\u00a0")
	if start != "" && strings.ContainsRune("=+-@\t\r\n＝＋－＠", []rune(start)[0]) {
		return "'" + text
	}
	return text
}

// The types that a worksheet cell may hold besides string, int64, quantity.Date and time.Time.
type (
	squareMetres quantity.Area // an area, shown with two decimals
	hundredths   int64         // a number in units of 0.01, shown with two decimals
	proportion   [2]int64      // numerator and denominator, shown as a percentage rounded down
	yuan         quantity.Fen  // an amount in fen, shown in yuan with two decimals
)

// A book is an Excel workbook being written, row by row so that long lists take little memory. The page footer and the
// file's properties state the time of the data and the author. The first error is stored and returned when the book is
// finished.
type book struct {
	file   *excelize.File
	footer string
	styles struct{ head, text, count, area, percent, money, day, instant int }
	err    error
}

// Excel number formats for dates and times. The cell itself stores a value that Excel can calculate with.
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

// pageFooter returns the Excel footer code for printed pages: the worksheet's name on the left, the page number in the
// centre, and the time of the data and the author on the right.
func pageFooter(from model.Provenance) string {
	const most = 100 // characters of the author's name; Excel allows 255 for the whole footer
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

// A bookSheet is a worksheet that is being written.
type bookSheet struct {
	book   *book
	stream *excelize.StreamWriter
	widths []float64 // column widths, in characters
	row    int
}

// newSheet starts a worksheet whose header row is frozen and repeated on each printed page. The previous worksheet must
// be finished first.
func (b *book) newSheet(name string, fields ...Head) *bookSheet {
	return b.newGroupedSheet(name, nil, fields...)
}

// newGroupedSheet starts a worksheet. If groups is not empty, it holds a group name for each column, written in a row
// above the column headings.
func (b *book) newGroupedSheet(name string, groups []string, fields ...Head) *bookSheet {
	rows := 1
	if len(groups) > 0 {
		rows = 2
	}
	widths := make([]float64, len(fields))
	heads := make([]any, len(fields))
	for i, f := range fields {
		widths[i] = f.Width
		heads[i] = excelize.Cell{StyleID: b.styles.head, Value: f.Name}
	}
	t := b.beginSheet(name, rows, widths)
	if b.err == nil {
		t.writeGroups(groups)
		t.writeRow(heads)
	}
	return t
}

// beginSheet starts an empty worksheet whose first headRows rows are frozen and repeated on each printed page.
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

// writeGroups writes the row of column-group names, merging the cells of adjacent columns that have the same name.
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
	// Fixed height: a name spans several columns, so the first column's width cannot be used to measure it.
	t.setRow(cells, 2)
}

// cellName returns the Excel name, such as "B1", of the first-row cell in the zero-based column.
func cellName(column int) string {
	name, _ := excelize.CoordinatesToCellName(column+1, 1) //nolint:errcheck // of a column that is there
	return name
}

// addSheet adds a worksheet, or renames the default "Sheet1" that every new file starts with.
func (b *book) addSheet(name string) error {
	if list := b.file.GetSheetList(); len(list) == 1 && list[0] == "Sheet1" {
		return b.file.SetSheetName("Sheet1", name)
	}
	_, err := b.file.NewSheet(name)
	return err
}

// The largest total column widths, in characters, that print legibly on landscape A4 and A3.
const (
	widthOfA4    = 200.0
	widthOfA3    = 290.0
	labelColumns = 3 // leading columns that identify a row, repeated on each printed page
)

// setLayout sets a worksheet's print layout: landscape A4, or A3 if the worksheet is wide. A still wider worksheet
// spans several A3 pages, with its first columns repeated on each.
func (b *book) setLayout(name string, heads int, widths []float64) error {
	whole := sumWidths(widths)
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

// addRow writes a worksheet row. newCell styles each value according to its type.
func (t *bookSheet) addRow(values ...any) {
	cells := slicex.Map(values, func(v any) any { return t.book.newCell(v) })
	t.writeRow(cells)
}

// writeRow writes a row with the height that its wrapped texts need, because not every program computes the height when
// it opens a file. A row taller than Excel allows is spread over several rows, merged column by column.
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
		t.merge(i, 1, t.row-first+1)
	}
}

func (t *bookSheet) setRow(cells []any, lines int) {
	t.row++
	t.book.keepError(t.stream.SetRow(fmt.Sprintf("A%d", t.row), cells,
		excelize.RowOpts{Height: float64(lines)*lineOfRow + 4}))
}

// merge merges a block of cells that starts at the zero-based column and ends in the last row written. The arguments
// columns and rows are its width and height.
func (t *bookSheet) merge(column, columns, rows int) {
	from, errFrom := excelize.CoordinatesToCellName(column+1, t.row-rows+1)
	to, errTo := excelize.CoordinatesToCellName(column+columns, t.row)
	t.book.keepError(errors.Join(errFrom, errTo, t.stream.MergeCell(from, to)))
}

// emptyCells returns cells with the same styles as the given ones but no values.
func emptyCells(cells []any) []any {
	return slicex.Map(cells, func(c any) any { return excelize.Cell{StyleID: c.(excelize.Cell).StyleID} })
}

const (
	lineOfRow  = 15.0 // height of one text line, in points
	linesOfRow = 27   // most text lines in a row; Excel limits a row to 409 points
)

// linesIn returns the number of lines that text takes in a column that is width characters wide.
func linesIn(text string, width float64) int {
	if float64(len(text)) < width-1 && !strings.Contains(text, "\n") { // No character is wider than its length in bytes.
		return 1
	}
	return len(inColumn(width).wrapText(text))
}

// inColumn returns the measure for wrapping text in a worksheet column of the given width. Widths are in digits, as in
// Excel; a Chinese character counts as 2.1.
func inColumn(width float64) measure {
	return measure{width: max(width-1, 3), of: func(r rune) float64 {
		if inWord(r) || r == ' ' {
			return 1
		}
		return 2.1
	}}
}

// writeAcrossColumns writes name in the first column and text merged across all other columns, on as many rows as the
// text needs.
func (t *bookSheet) writeAcrossColumns(name, text string) {
	if t.book.err != nil {
		return
	}
	whole := sumWidths(t.widths[1:])
	rows := []string{""}
	for i, l := range inColumn(whole).wrapText(SafeText(text)) {
		if i > 0 && i%linesOfRow == 0 {
			rows = append(rows, "")
		}
		rows[len(rows)-1] += l.text
		switch {
		case l.ends:
			rows[len(rows)-1] += "\n"
		case inWord([]rune(l.text)[len([]rune(l.text))-1]): // Restore the space at which the line was broken.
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
			t.merge(1, last, 1)
		}
		name = ""
	}
}

// newCell returns a cell with the value and the style for its type. Excel stores only binary floating point; the
// quotient of two integers is the double nearest to the decimal number, so 80.05 is stored and shown as 80.05.
func (b *book) newCell(value any) excelize.Cell {
	switch v := value.(type) {
	case squareMetres:
		return excelize.Cell{StyleID: b.styles.area, Value: float64(v) / 100}
	case yuan:
		return excelize.Cell{StyleID: b.styles.money, Value: float64(v) / 100}
	case TenThousandYuan:
		return excelize.Cell{StyleID: b.styles.money, Value: float64(v) / fenInTenThousand}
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

// instantCell returns a date or time cell in Shanghai time, or an empty cell for the zero time.
func (b *book) instantCell(style int, at time.Time) excelize.Cell {
	if at.IsZero() {
		return excelize.Cell{StyleID: b.styles.text, Value: ""}
	}
	return excelize.Cell{StyleID: style, Value: at.In(quantity.Shanghai)}
}

// writeFacts writes two rows: the time of the data and the author of the document.
func (t *bookSheet) writeFacts(from model.Provenance) {
	for _, f := range provenanceFacts(from) {
		t.addRow(f.name, f.value)
	}
}

// finishSheet flushes the worksheet's rows into the workbook.
func (t *bookSheet) finishSheet() {
	if t.book.err == nil {
		t.book.keepError(t.stream.Flush())
	}
}

// writeFile writes the workbook to w and releases its resources. It returns the first error met while building the
// workbook.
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
