package roster

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strconv"

	"github.com/xuri/excelize/v2"

	"gongdi/internal/workbook"
)

// copyList converts the visible sheets of an owners' list to an .xlsx workbook, with the same cells in the same places,
// their number formats and merged ranges.
func copyList(ctx context.Context, src io.ReaderAt, size int64) (_ *excelize.File, err error) {
	book, err := workbook.Open(ctx, src, size)
	if err != nil {
		return nil, err
	}
	c := copier{file: excelize.NewFile(), styles: map[workbook.Cell]int{}}
	for i, sheet := range book.Sheets() {
		if i == 0 {
			err = c.file.SetSheetName("Sheet1", sheet)
		} else {
			_, err = c.file.NewSheet(sheet)
		}
		if err != nil {
			return nil, fmt.Errorf("name a sheet: %w", err)
		}
		c.sheet, c.merged = sheet, map[workbook.Range]bool{}
		if err := book.Rows(ctx, sheet, c.copyRow); err != nil {
			return nil, err
		}
	}
	return c.file, nil
}

type copier struct {
	file   *excelize.File
	styles map[workbook.Cell]int // style ids, keyed by number format and strikethrough
	sheet  string
	merged map[workbook.Range]bool
}

func (c *copier) copyRow(row workbook.Row) error {
	for i, cell := range row.Cells {
		if err := c.copyCell(workbook.ColumnLetters(i)+strconv.Itoa(row.Number), cell); err != nil {
			return fmt.Errorf("copy a cell: %w", err)
		}
	}
	for _, m := range row.Merges {
		if c.merged[m] {
			continue
		}
		c.merged[m] = true
		first := workbook.ColumnLetters(m.Left-1) + strconv.Itoa(m.Top)
		last := workbook.ColumnLetters(m.Right-1) + strconv.Itoa(m.Bottom)
		if err := c.file.MergeCell(c.sheet, first, last); err != nil {
			return fmt.Errorf("merge cells: %w", err)
		}
	}
	return nil
}

// copyCell copies one cell. Text is written as text, never as a formula, and a number keeps its value and format, so
// that the copy normally parses like the original. Text that is partly struck through becomes wholly struck through.
func (c *copier) copyCell(place string, cell workbook.Cell) error {
	set, look := c.file.SetCellDefault, excelize.Style{CustomNumFmt: &cell.Format}
	switch cell.Kind {
	case workbook.Empty:
		return nil
	case workbook.Text, workbook.Fault:
		if set, look.CustomNumFmt = c.file.SetCellStr, nil; cell.Strike == workbook.NotStruck {
			return set(c.sheet, place, cell.Text)
		}
	default:
	}
	if cell.Strike != workbook.NotStruck { // keep the strikethrough, or a former owner would look current
		look.Font = &excelize.Font{Strike: true}
	}
	key := workbook.Cell{Format: cell.Format, Strike: cell.Strike}
	style, known := c.styles[key]
	if !known {
		var err error
		if style, err = c.file.NewStyle(&look); err != nil {
			return err
		}
		c.styles[key] = style
	}
	return cmp.Or(set(c.sheet, place, cell.Text), c.file.SetCellStyle(c.sheet, place, place, style))
}
