package roster

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
)

// findingsHeading is the heading of the column of messages that Mark adds to a copy of the list. The importer ignores
// this column, so a corrected copy can be imported as it is.
const findingsHeading = "导入问题"

const (
	errorFill   = "FFC7CE"
	warningFill = "FFEB9C"
)

// openPassword is the default password with which Excel encrypts a protected file when the user gives none. Office
// programs open such files without asking.
const openPassword = "VelvetSweatshop"

// maxUnpacked is the maximum unzipped size, in bytes, of a workbook that Mark opens with excelize. It is also given to
// excelize as the size up to which sheets stay in memory. With its default, excelize would write large sheets to
// temporary files.
const maxUnpacked = 192 << 20

// Mark writes to w a copy of an owners' list workbook with the cells of the findings coloured, red for errors and
// yellow for warnings. An added column 导入问题 holds the messages. A list in another format is converted to .xlsx. It
// returns ErrUnreadable or ErrTooLarge if the file cannot be read.
func Mark(ctx context.Context, src io.ReaderAt, size int64, findings []Finding, w io.Writer) (err error) {
	margins, err := marginsOf(ctx, src, size, findings)
	if err != nil {
		return err
	}
	m := marker{styles: map[fill]int{}}
	err = recoverUnreadable(func() (err error) {
		m.file, err = excelize.OpenReader(io.NewSectionReader(src, 0, size), excelize.Options{
			Password: openPassword, UnzipSizeLimit: maxUnpacked, UnzipXMLSizeLimit: maxUnpacked,
		})
		return err
	})
	if err != nil { // not an .xlsx that excelize can open; copy only the cells
		if m.file, err = copyList(ctx, src, size); err != nil {
			return err
		}
	}
	defer func() { err = cmp.Or(err, m.file.Close()) }()
	bySheet := slicex.GroupBy(findings, func(f Finding) string { return f.Sheet })
	for sheet, margin := range margins {
		if err := recoverUnreadable(func() error { return m.markSheet(sheet, margin, bySheet[sheet]) }); err != nil {
			return fmt.Errorf("mark a sheet: %w", err)
		}
	}
	if err := m.file.Write(w, excelize.Options{}); err != nil {
		return fmt.Errorf("write the marked workbook: %w", err)
	}
	return nil
}

// recoverUnreadable calls the given function and turns a panic, which some damaged files cause in excelize, into
// ErrUnreadable.
func recoverUnreadable(do func() error) (err error) {
	defer func() {
		if recover() != nil {
			err = ErrUnreadable
		}
	}()
	return do()
}

// A margin locates the column of error messages (导入问题) that Mark adds to a copy of an owners' list. It holds the
// column's number (from 1), the row of its heading, and the rows that an earlier run of Mark filled in.
type margin struct {
	column int
	header int
	stale  []int
}

// marginsOf finds, for each sheet of an owners' list that has errors or warnings, the column in which to write those
// messages beside the rows.
func marginsOf(ctx context.Context, src io.ReaderAt, size int64, findings []Finding) (map[string]margin, error) {
	book, err := workbook.Open(ctx, src, size)
	if err != nil {
		return nil, err
	}
	margins := map[string]margin{}
	for _, sheet := range book.Sheets() {
		if !slices.ContainsFunc(findings, func(f Finding) bool { return f.Sheet == sheet }) {
			continue
		}
		g := &grid{name: sheet}
		if err := book.Rows(ctx, sheet, g.addRow); err != nil {
			return nil, err
		}
		margins[sheet] = marginOf(g)
	}
	return margins, nil
}

func marginOf(g *grid) margin {
	var m margin
	width, earlier := 0, -1
	for row := range g.rows {
		width = max(width, g.rowWidth(row))
		for i, c := range g.rows[row].Cells {
			if earlier < 0 && c.Text == findingsHeading {
				earlier = i
			}
		}
		if earlier >= 0 && hasContent(g.ownCell(row, earlier)) {
			m.stale = append(m.stale, g.rows[row].Number)
		}
	}
	if tables := tablesOf(g, func(int) (field, bool) { return unknown, false }); len(tables) > 0 {
		m.header = tables[0].header
	}
	m.column = width + 1
	if earlier >= 0 {
		m.column = earlier + 1
	}
	return m
}

type fill struct {
	style int
	color string
}

type marker struct {
	file   *excelize.File
	styles map[fill]int
}

func (m *marker) markSheet(sheet string, at margin, findings []Finding) error {
	for _, row := range at.stale {
		if err := m.writeText(sheet, at.column, row, ""); err != nil {
			return err
		}
	}
	column := workbook.ColumnLetters(at.column - 1)
	if err := m.file.SetColWidth(sheet, column, column, 44); err != nil {
		return fmt.Errorf("widen the column: %w", err)
	}
	if err := m.writeText(sheet, at.column, cmp.Or(at.header, 1), findingsHeading); err != nil {
		return err
	}
	sentences := map[int][]string{}
	for _, f := range findings {
		if f.Row < 1 || f.Row > excelize.TotalRows {
			continue
		}
		sentences[f.Row] = append(sentences[f.Row], f.Code.Message())
		if err := m.fillFinding(sheet, f); err != nil {
			return err
		}
	}
	for row, said := range sentences {
		if row == at.header {
			said = append([]string{findingsHeading}, said...)
		}
		if err := m.writeText(sheet, at.column, row, strings.Join(said, "；")); err != nil {
			return err
		}
	}
	return nil
}

// writeText writes a string into a cell, always as text and never as a formula.
func (m *marker) writeText(sheet string, column, row int, text string) error {
	cell, err := excelize.CoordinatesToCellName(column, row)
	if err == nil {
		err = m.file.SetCellStr(sheet, cell, text)
	}
	if err != nil {
		return fmt.Errorf("write into the margin: %w", err)
	}
	return nil
}

// fillFinding colours the cell of a finding and keeps the rest of its style.
func (m *marker) fillFinding(sheet string, f Finding) error {
	if f.Column == "" {
		return nil
	}
	cell := fmt.Sprintf("%s%d", f.Column, f.Row)
	old, err := m.file.GetCellStyle(sheet, cell)
	if err != nil {
		return fmt.Errorf("read a style: %w", err)
	}
	want := fill{style: old, color: warningFill}
	if f.Code.isError() {
		want.color = errorFill
	}
	style, known := m.styles[want]
	if !known {
		if style, err = m.filledStyle(want); err != nil {
			return err
		}
		m.styles[want] = style
	}
	if err := m.file.SetCellStyle(sheet, cell, cell, style); err != nil {
		return fmt.Errorf("fill a cell: %w", err)
	}
	return nil
}

func (m *marker) filledStyle(want fill) (int, error) {
	s, err := m.file.GetStyle(want.style)
	if err != nil || s == nil {
		s = &excelize.Style{}
	}
	s.Fill = excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{want.color}}
	style, err := m.file.NewStyle(s)
	if err != nil {
		return 0, fmt.Errorf("make a style: %w", err)
	}
	return style, nil
}
