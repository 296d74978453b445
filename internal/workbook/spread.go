package workbook

import (
	"context"
	"io"
	"slices"
)

// ReadWithMerges calls take for each non-empty row of all visible sheets, within the Small limits. The callback also
// gets the row's cells with the content of each merged range repeated in the range's empty cells. It returns the errors
// of Open and Rows; an error from take stops it and is returned.
func ReadWithMerges(ctx context.Context, src io.ReaderAt, size int64,
	take func(sheet string, row Row, wide []Cell) error) error {
	book, err := Open(ctx, src, size)
	if err != nil {
		return err
	}
	book.limits = Small
	for _, sheet := range book.Sheets() {
		merged := map[Range]Cell{} // the content of the merged ranges seen so far
		if err := book.Rows(ctx, sheet, func(row Row) error {
			return take(sheet, row,
				row.spreadMerged(merged))
		}); err != nil {
			return err
		}
	}
	return nil
}

// MergedFromAbove reports whether a merged range from an earlier row extends into this row and has its first column at
// the given index (from 0).
func (r Row) MergedFromAbove(column int) bool {
	return slices.ContainsFunc(r.Merges, func(m Range) bool { return m.Left == column+1 && m.Top < r.Number })
}

func (r Row) spreadMerged(merged map[Range]Cell) []Cell {
	wide := append([]Cell{}, r.Cells...)
	for _, m := range r.Merges {
		if m.Top == r.Number && m.Left <= len(r.Cells) {
			merged[m] = r.Cells[m.Left-1]
		}
		for len(wide) < min(m.Right, maxColumns) {
			wide = append(wide, Cell{})
		}
		for i := m.Left - 1; i < min(m.Right, maxColumns); i++ {
			if wide[i].Kind == Empty {
				wide[i] = merged[m]
			}
		}
	}
	return wide
}
