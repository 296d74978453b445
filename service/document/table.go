package document

import (
	"slices"

	"gongdi/internal/slicex"
)

// The text alignments of a table column.
const (
	centred = iota
	flushLeft
	flushRight // for numbers, so that their digits line up
)

// A column describes a PDF table's column: its heading, its relative width, and its text alignment.
type column struct {
	head  string
	share float64
	stand int
}

// A table is a table to draw in a PDF. Its cells wrap and its header repeats on each page. A row is split only if it is
// taller than a page. Where they fit, the last two rows and the block that follows stay on one page, so that a total is
// not left alone.
type table struct {
	columns []column
	rows    [][]string
	below   float64 // height of the following block, which must share a page with the last rows
}

// withoutEmptyColumns returns the table without the columns that are empty in every row.
func (t table) withoutEmptyColumns() table {
	out := table{below: t.below, rows: make([][]string, len(t.rows))}
	for i, c := range t.columns {
		if !slices.ContainsFunc(t.rows, func(row []string) bool { return row[i] != "" }) {
			continue
		}
		out.columns = append(out.columns, c)
		for j, row := range t.rows {
			out.rows[j] = append(out.rows[j], row[i])
		}
	}
	return out
}

const cellPad = 3.5

func (s *sheet) cellSize() float64 { return smallSize * s.zoom }
func (s *sheet) cellLead() float64 { return smallLead * s.zoom }

// drawTable draws a table across the full text width.
func (s *sheet) drawTable(t table) {
	if len(t.rows) == 0 {
		return
	}
	widths := t.columnWidths()
	head := s.wrapCells(widths, t.listHeads())
	s.needHeight(s.rowHeight(head) + 3*s.cellLead())
	s.keepTogether(s.measureShortTable(t))
	s.drawGridRow(t, widths, head, true)
	for i, row := range t.rows {
		cells := s.wrapCells(widths, row)
		if i == len(t.rows)-2 {
			rest := s.rowHeight(cells) + s.rowHeight(s.wrapCells(widths, t.rows[i+1]))
			if t.below > 0 {
				rest += underTable + t.below
			}
			if s.heightLeft() < rest && rest <= bottom-top-s.rowHeight(head) {
				s.newPage()
				s.drawGridRow(t, widths, head, true)
			}
		}
		s.drawRow(t, widths, head, cells)
	}
	s.y += underTable
}

// measureShortTable returns the height of a table of up to two rows, including the block that must follow it, so that
// its header is never left alone on a page. It returns 0 for a longer table.
func (s *sheet) measureShortTable(t table) float64 {
	if len(t.rows) > 2 {
		return 0
	}
	widths := t.columnWidths()
	whole := s.rowHeight(s.wrapCells(widths, t.listHeads())) + underTable + t.below
	for _, row := range t.rows {
		whole += s.rowHeight(s.wrapCells(widths, row))
	}
	return whole
}

// underTable is the white space under a table.
const underTable = 8.0

func (t table) listHeads() []string {
	return slicex.Map(t.columns, func(c column) string { return c.head })
}

func (t table) columnWidths() []float64 {
	sum := 0.0
	for _, c := range t.columns {
		sum += c.share
	}
	return slicex.Map(t.columns, func(c column) float64 { return textWidth * c.share / sum })
}

// wrapCells breaks the texts of a row into lines.
func (s *sheet) wrapCells(widths []float64, row []string) [][]line {
	cells := make([][]line, len(widths))
	for i := range cells {
		text := ""
		if i < len(row) {
			text = s.printableText(row[i])
		}
		cells[i] = s.newMeasure(s.cellSize(), widths[i]-2*cellPad, 0).wrapText(text)
	}
	return cells
}

func mostLines(cells [][]line) int {
	n := 1
	for _, lines := range cells {
		n = max(n, len(lines))
	}
	return n
}

func (s *sheet) rowHeight(cells [][]line) float64 {
	return float64(mostLines(cells))*s.cellLead() + 2*cellPad
}

// drawRow draws a table row. If the row does not fit, it moves to a new page under a repeated header; a row taller than
// a page is split.
func (s *sheet) drawRow(t table, widths []float64, head, cells [][]line) {
	page := bottom - top - s.rowHeight(head)
	for {
		height := s.rowHeight(cells)
		if s.heightLeft() < height && (height <= page || s.heightLeft() < s.rowHeight(nil)+s.cellLead()) {
			s.newPage()
			s.drawGridRow(t, widths, head, true)
		}
		n := min(mostLines(cells), max(1, int((s.heightLeft()-2*cellPad)/s.cellLead())))
		part, rest := splitLines(cells, n)
		s.drawGridRow(t, widths, part, false)
		if rest == nil {
			return
		}
		cells = rest
	}
}

// splitLines splits each cell after its first n lines. rest is nil if no cell has more lines.
func splitLines(cells [][]line, n int) (part, rest [][]line) {
	if mostLines(cells) <= n {
		return cells, nil
	}
	part, rest = make([][]line, len(cells)), make([][]line, len(cells))
	for i, lines := range cells {
		at := min(n, len(lines))
		part[i], rest[i] = lines[:at], lines[at:]
	}
	return part, rest
}

// drawGridRow draws the cells of a row and moves below it.
func (s *sheet) drawGridRow(t table, widths []float64, cells [][]line, head bool) {
	if cells == nil { // the table has no header
		return
	}
	h := s.rowHeight(cells)
	x := left
	for i, lines := range cells {
		if head {
			s.drawShade(x, s.y, widths[i], h, 236)
		}
		s.drawFrame(x, s.y, widths[i], h, 0.5)
		y := s.y + (h-float64(len(lines))*s.cellLead())/2
		for _, l := range lines {
			m := s.newMeasure(s.cellSize(), 0, 0)
			at := x + cellPad
			switch {
			case head || t.columns[i].stand == centred:
				at = x + (widths[i]-m.textLength(l.text))/2
			case t.columns[i].stand == flushRight:
				at = x + widths[i] - cellPad - m.textLength(l.text)
			}
			s.drawLine(at, y, s.cellLead(), l.text, textStyle{size: s.cellSize()})
			y += s.cellLead()
		}
		x += widths[i]
	}
	s.y += h
}
