package document

import (
	"io"

	"gongdi/model"
	"gongdi/model/quantity"
)

// Head is the head of a list's column and its width in characters.
type Head struct {
	Name  string
	Width float64
}

// Metres is an area for a cell of a list; text where it is unknown.
func Metres(a *quantity.Area) any {
	if a == nil || *a == 0 {
		return ""
	}
	return squareMetres(*a)
}

// Yuan is money for a cell of a list; nothing for none.
func Yuan(f quantity.Fen) any {
	if f == 0 {
		return ""
	}
	return yuan(f)
}

// WriteList writes one list as .xlsx, row by row, so that a long one takes little
// memory: of texts, whole numbers, days, Metres and Yuan.
func WriteList(w io.Writer, name string, from model.Provenance, heads []Head,
	rows func(add func(cells ...any)) error) error {
	b := newBook(from)
	fields := make([]field, 0, len(heads))
	for _, h := range heads {
		fields = append(fields, field{h.Name, h.Width})
	}
	t := b.newSheet(name, fields...)
	b.keepError(rows(t.addRow))
	t.finishSheet()
	return b.writeFile(w)
}
