package document

import (
	"io"

	"gongdi/model"
)

// Grid is a sheet of rows under a head, of what a report's cells may be.
type Grid struct {
	Name  string
	Heads []GridHead
	Rows  [][]any
}

// GridHead is a column's name and its width in characters. Neighbours of one
// group stand under its name.
type GridHead struct {
	Group string
	Name  string
	Width float64
}

// WriteGrids writes sheets as .xlsx; texts that a sheet could take for a formula are
// guarded.
func WriteGrids(w io.Writer, from model.Provenance, grids ...Grid) error {
	b := newBook(from)
	for _, g := range grids {
		b.addGrid(g)
	}
	return b.writeFile(w)
}

func (b *book) addGrid(g Grid) {
	var fields []field
	var groups []string
	for _, h := range g.Heads {
		fields = append(fields, field{h.Name, h.Width})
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
