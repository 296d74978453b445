package document

import (
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
)

// Weekly is a table for the weekly meeting (进展表) or for the county. The print and the workbook show the same cells.
type Weekly struct {
	Title     string
	Sheet     string // its name in a workbook
	IsSealed  bool   // printed in portrait and larger, with room for the seal below
	From      model.Provenance
	Telephone string        // may be empty
	Counts    []WeeklyCount // the first is the whole; may be empty
	Heads     []WeeklyHead
	Printed   int            // how many of the columns are printed; only the workbook has the others
	Rows      [][]WeeklyCell // one cell for each head
	Totals    []WeeklyCell
	Footnote  string   // explains the Marked cells
	Notes     []string // below the table
}

// WeeklyCount is a figure above the table, such as 通过 4 个.
type WeeklyCount struct {
	Label string
	Value any // an int64 or a Share
	Unit  string
}

// WeeklyHead is the head of a column. Neighbours with the same group stand under its name.
type WeeklyHead struct {
	Group, Name string
	Base        string // of a rate
	IsText      bool   // its cells are set flush left
}

// WeeklyCell is a value, as a ReportPart has them, above a line of small print. The workbook leaves that line out
// below a number.
type WeeklyCell struct {
	Value  any
	Below  string
	Covers int // how many of the next cells it hides
	Look   WeeklyLook
}

// WeeklyLook is how a cell stands out.
type WeeklyLook int

// The looks besides the plain one.
const (
	Strong   WeeklyLook = iota + 1
	Inverted            // white on black
	Marked              // its small print refers to the footnote
)

func (c WeeklyCell) text() string {
	if c.Value == nil {
		return ""
	}
	return printedValue(c.Value)
}

func (h WeeklyHead) asCell() WeeklyCell {
	return WeeklyCell{Value: h.Name, Below: h.Base, Look: Strong}
}

// countGroup returns how many columns the group has that begins at a column; 0 if none begins there.
func (t *Weekly) countGroup(column int) int {
	group := t.Heads[column].Group
	if group == "" || column > 0 && t.Heads[column-1].Group == group {
		return 0
	}
	n := 1
	for column+n < len(t.Heads) && t.Heads[column+n].Group == group {
		n++
	}
	return n
}

// measureColumns returns the width at which no cell of a column wraps. small is the size of small print, as a part of
// that of the measure.
func (t *Weekly) measureColumns(m measure, small float64) []float64 {
	widths := make([]float64, len(t.Heads))
	widen := func(column int, c WeeklyCell) {
		if c.Covers > 0 {
			return
		}
		for line := range strings.SplitSeq(c.text(), "\n") {
			widths[column] = max(widths[column], m.textLength(line))
		}
		widths[column] = max(widths[column], small*m.textLength(c.Below))
	}
	for i, h := range t.Heads {
		widen(i, h.asCell())
		widen(i, t.Totals[i])
		for _, row := range t.Rows {
			widen(i, row[i])
		}
	}
	return widths
}

func (t *Weekly) describeUnit() string { return "填报单位（盖章）：" + t.From.Unit }

func (t *Weekly) describeDate() string { return "截至" + quantity.InstantWords(t.From.At) }

func isMarked(c WeeklyCell) bool { return c.Look == Marked }
