package roster

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// A grid is one sheet as it was written: the rows that say something, in order.
type grid struct {
	name string
	rows []workbook.Row
}

// addRow takes the next row unless nothing is written in it.
func (g *grid) addRow(row workbook.Row) error {
	if slices.ContainsFunc(row.Cells, hasContent) {
		g.rows = append(g.rows, row)
	}
	return nil
}

// hasContent reports whether a cell holds more than blanks, an error value of the
// program, or a mark for «nothing».
func hasContent(c workbook.Cell) bool { return cellText(c) != "" }

// cellText is what a cell says. Leftovers of programs say nothing.
func cellText(c workbook.Cell) string {
	if c.Kind == workbook.Empty || c.Kind == workbook.Fault || rule.IsBlank(c.Text) {
		return ""
	}
	return c.Text
}

// ownCell is the cell in which something was typed; columns count from 0.
func (g *grid) ownCell(row, column int) workbook.Cell {
	if column < 0 || column >= len(g.rows[row].Cells) {
		return workbook.Cell{}
	}
	return g.rows[row].Cells[column]
}

// dropRow lets go of a row that has been read, unless it may hold what merged
// cells say further down.
func (g *grid) dropRow(row int) {
	if len(g.rows[row].Merges) == 0 {
		g.rows[row].Cells = nil
	}
}

// mergedRange is the merged range that covers a cell.
func (g *grid) mergedRange(row, column int) (workbook.Range, bool) {
	for _, m := range g.rows[row].Merges {
		if m.Left <= column+1 && column < m.Right {
			return m, true
		}
	}
	return workbook.Range{}, false
}

// firstCellOf is the first cell of a merged range, where its content is.
func (g *grid) firstCellOf(m workbook.Range) workbook.Cell {
	at, ok := slices.BinarySearchFunc(g.rows, m.Top, func(r workbook.Row, number int) int { return r.Number - number })
	if !ok {
		return workbook.Cell{}
	}
	return g.ownCell(at, m.Left-1)
}

// cellFromAbove is a cell, or the content of the merged range that comes down to it.
func (g *grid) cellFromAbove(row, column int) (c workbook.Cell, fromAbove bool) {
	if c = g.ownCell(row, column); hasContent(c) {
		return c, false
	}
	if m, ok := g.mergedRange(row, column); ok && m.Left == column+1 && m.Top < g.rows[row].Number {
		return g.firstCellOf(m), true
	}
	return c, false
}

// cellOverColumns is a cell, or the content of the merged range around it: the way in
// which headings stand over several columns.
func (g *grid) cellOverColumns(row, column int) string {
	if own := cellText(g.ownCell(row, column)); own != "" {
		return own
	}
	if m, ok := g.mergedRange(row, column); ok {
		return cellText(g.firstCellOf(m))
	}
	return ""
}

// filledColumns are the columns from first to last (not included) that say something
// in the row itself.
func (g *grid) filledColumns(row, first, last int) []int {
	last = min(last, len(g.rows[row].Cells))
	columns := make([]int, 0, max(0, last-first))
	for c := first; c < last; c++ {
		if hasContent(g.rows[row].Cells[c]) {
			columns = append(columns, c)
		}
	}
	return columns
}

// rowWidth is how many columns a row has, merged ones among them.
func (g *grid) rowWidth(row int) int {
	n := len(g.rows[row].Cells)
	for _, m := range g.rows[row].Merges {
		n = max(n, min(m.Right, 256))
	}
	return n
}

// A label (楼栋, 单元, 楼层, 房号) is never a count of days, which is what 1-1
// becomes in an ordinary cell.
var countOfDays = regexp.MustCompile(`^(3[6-9]|4[0-9]|5[0-4])[0-9]{3}(\.[0-9]+)?$`)

// writtenDate is what programs make of a date when they write it as a text.
var writtenDate = regexp.MustCompile(`^(19|20)[0-9]{2}[-./][0-9]{1,2}[-./][0-9]{1,2}([ T].*)?$`)

// typedLabel gives a label as somebody typed it; false when a program has made
// a date of it that cannot be had back.
func typedLabel(c workbook.Cell, f field) (string, bool) {
	typed, ok := c.Typed()
	if !ok || writtenDate.MatchString(typed) {
		return "", false
	}
	if digits := strings.TrimSpace(typed); countOfDays.MatchString(digits) {
		return typed, f == room && plausibleRoom(digits)
	}
	return typed, true
}

// plausibleRoom tells the room 40302 (building 4, floor 3, second door) from
// a day: no floor above the thirty-fifth, no fortieth door.
func plausibleRoom(digits string) bool {
	floor, _ := strconv.Atoi(digits[1:3])
	door, _ := strconv.Atoi(digits[3:5])
	return len(digits) == 5 && floor <= 35 && door < 40
}

// plainText is a cell that may hold a date, in words.
func plainText(c workbook.Cell) string {
	if day, _, sound := c.Instant(time.UTC); c.Kind == workbook.Date && sound {
		return day.Format(time.DateOnly)
	}
	return cellText(c)
}
