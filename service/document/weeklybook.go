package document

import (
	"io"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

// weeklyHeadRows is the number of header rows in the weekly progress worksheet: the title, the reporting office with
// the date, the summary figures, and two rows of column headings.
const weeklyHeadRows = 5

// weeklySheet writes a weekly table into a workbook.
type weeklySheet struct {
	*bookSheet
	table *Weekly
}

// WeeklyBook writes an .xlsx file. Its first worksheet holds table, such as the weekly progress table (进展表). Then comes
// one worksheet for each element of grids, and last the worksheets of the report details.
func WeeklyBook(w io.Writer, table *Weekly, grids []Grid, details Report) error {
	b := newBook(table.From)
	widths := table.measureColumns(inColumn(0), 1)
	for i := range widths {
		widths[i] = min(max(widths[i]+2, 7), 26)
	}
	s := weeklySheet{bookSheet: b.beginSheet(table.Sheet, weeklyHeadRows, widths), table: table}
	if b.err == nil {
		s.write()
	}
	for _, g := range grids {
		b.addGrid(g)
	}
	b.addReport(details)
	return b.writeFile(w)
}

func (s weeklySheet) write() {
	s.writeCaption()
	s.writeHeads()
	hasMark := false
	for _, row := range s.table.Rows {
		s.writeCells(row)
		hasMark = hasMark || slices.ContainsFunc(row, isMarked)
	}
	s.writeCells(s.table.Totals)
	if hasMark {
		s.setRow([]any{s.table.Footnote}, 1)
	}
	for _, note := range s.table.Notes {
		s.writeAcrossColumns("说明", note)
	}
	s.finishSheet()
}

func (s weeklySheet) writeCaption() {
	title := s.book.newStyle(excelize.Style{Font: &excelize.Font{Bold: true, Size: 18},
		Alignment: &excelize.Alignment{Horizontal: "center", Vertical: "center"}})
	s.setRow([]any{excelize.Cell{StyleID: title, Value: SafeText(s.table.Title)}}, 2)
	s.merge(0, s.table.Printed, 1)

	line := make([]any, s.table.Printed)
	line[0] = s.table.describeUnit()
	line[len(line)-3] = s.table.describeDate()
	s.setRow(line, 1)

	var counts []any
	for i, c := range s.table.Counts {
		counts = append(counts, s.newHead(c.Label), s.book.newCell(inBook(c.Value)))
		if _, isRate := c.Value.(Share); i == 0 || isRate {
			counts = append(counts, s.book.newCell(c.Unit))
		}
	}
	s.setRow(counts, min(len(counts)+1, 2))
}

func (s weeklySheet) newHead(text string) excelize.Cell {
	return excelize.Cell{StyleID: s.book.styles.head, Value: strings.TrimSpace(text)}
}

// writeHeads writes the two rows of column headings. The lower row holds every column's name, even where it is merged
// with the upper row.
func (s weeklySheet) writeHeads() {
	var upper, lower []any
	for _, h := range s.table.Heads {
		name := s.newHead(strings.ReplaceAll(h.Name, "\n", "") + "\n" + h.Base)
		lower = append(lower, name)
		if h.Group != "" {
			name = s.newHead(h.Group)
		}
		upper = append(upper, name)
	}
	s.setRow(upper, 1)
	for i := range s.table.Heads {
		if n := s.table.countGroup(i); n > 1 {
			s.merge(i, n, 1)
		}
	}
	s.setRow(lower, 2)
	for i, h := range s.table.Heads {
		if h.Group == "" {
			s.merge(i, 1, 2)
		}
	}
}

func (s weeklySheet) writeCells(row []WeeklyCell) {
	cells := make([]any, len(row))
	lines := 1
	for i, c := range row {
		if _, isText := c.Value.(string); !isText && c.Value != nil {
			cells[i] = s.book.newCell(inBook(c.Value))
			continue
		}
		text := strings.TrimSpace(c.text() + "\n" + c.Below)
		cell := s.book.newCell(text)
		if !s.table.Heads[i].IsText {
			cell.StyleID = s.book.styles.count // centred
		}
		cells[i] = cell
		lines = max(lines, linesIn(text, sumWidths(s.widths[i:i+1+c.Covers])))
	}
	s.setRow(cells, min(lines, linesOfRow))
	for i, c := range row {
		if c.Covers > 0 {
			s.merge(i, 1+c.Covers, 1)
		}
	}
}
