package document

import (
	"io"

	"gongdi/model"
)

// Grid is one worksheet: column headings and rows. Its cells take the same types as a report's cells.
type Grid struct {
	Name  string
	Heads []GridHead
	Rows  [][]any
}

// GridHead is a worksheet column's heading and its width in characters. Adjacent columns with the same Group share a
// group heading above them. Set Group on all of a grid's columns, or on none.
type GridHead struct {
	Group string
	Name  string
	Width float64
}

// WriteGrids writes the grids as the worksheets of an .xlsx file. Texts in the rows that could be taken for a formula
// are escaped. Headings are not.
func WriteGrids(w io.Writer, from model.Provenance, grids ...Grid) error {
	b := newBook(from)
	for _, g := range grids {
		b.addGrid(g)
	}
	return b.writeFile(w)
}

func (b *book) addGrid(g Grid) {
	var fields []Head
	var groups []string
	for _, h := range g.Heads {
		fields = append(fields, Head{h.Name, h.Width})
		if h.Group != "" {
			groups = append(groups, h.Group)
		}
	}
	t := b.newGroupedSheet(g.Name, groups, fields...)
	for _, row := range g.Rows {
		t.addFigures(row)
	}
	t.finishSheet()
}
