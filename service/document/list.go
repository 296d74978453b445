package document

import (
	"io"

	"gongdi/model"
	"gongdi/model/quantity"
)

// Head is the heading of a worksheet column and its width in characters.
type Head struct {
	Name  string
	Width float64
}

// Metres converts an area to a cell value for WriteList. It returns an empty cell if the area is nil or zero.
func Metres(a *quantity.Area) any {
	if a == nil || *a == 0 {
		return ""
	}
	return squareMetres(*a)
}

// Yuan converts an amount of money to a cell value for WriteList. It returns an empty cell for zero.
func Yuan(f quantity.Fen) any {
	if f == 0 {
		return ""
	}
	return yuan(f)
}

// WriteList writes one list as .xlsx, row by row, so that a long list takes little memory. Cells may be texts, int64
// numbers, dates, or values from Metres and Yuan.
func WriteList(w io.Writer, name string, from model.Provenance, heads []Head,
	rows func(add func(cells ...any)) error) error {
	b := newBook(from)
	t := b.newSheet(name, heads...)
	b.keepError(rows(t.addRow))
	t.finishSheet()
	return b.writeFile(w)
}
