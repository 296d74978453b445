package surveys

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// This file warns of content in a questionnaire's workbook that the import does not use.

// SheetWarning is a warning about part of an imported workbook, for example that it was ignored or was not imported
// exactly as written.
type SheetWarning struct {
	Location string `json:"location" doc:"the worksheet's name, with the cell or row, such as 问卷!C2"`
	Message  string `json:"message"`
}

func quoteCell(text string) string { return "“" + rule.Clean(text, 40) + "”" }

func cellLocation(sheet string, index, row int) string {
	return fmt.Sprintf("%s!%s%d", sheet, workbook.ColumnLetters(index), row)
}

func (r *sheetReader) warn(location, message string) {
	w := SheetWarning{location, message}
	switch {
	case len(r.warnings) > mostFindings, slices.Contains(r.warnings, w):
	case len(r.warnings) == mostFindings:
		r.warnings = append(r.warnings, SheetWarning{location, "提醒太多，从这里起不再列出"})
	default:
		r.warnings = append(r.warnings, w)
	}
}

// checkCells reports the cells of a row that belong to no known column or cannot be imported as written.
func (r *sheetReader) checkCells(row *workbook.Record[column]) {
	if !slices.Contains(r.sheets, row.Sheet) {
		r.sheets = append(r.sheets, row.Sheet)
		if above := strings.Join(row.Header.Above, " "); strings.TrimSpace(above) != "" {
			r.warn(row.Sheet, "表头上方的"+quoteCell(above)+"没有导入；标题和说明请在页面上填写")
		}
	}
	for _, i := range row.Unnamed() {
		if heading := row.HeadingAt(i); heading != "" {
			r.warn(cellLocation(row.Sheet, i, row.Header.Row), "不认识列名"+quoteCell(heading)+"，这一列没有导入")
		} else if text := row.Shown(i).TypedText(); text != "" {
			r.warn(cellLocation(row.Sheet, i, row.Number), "这一列没有列名，"+quoteCell(text)+"没有导入")
		}
	}
	for c := range columns {
		for _, i := range row.Columns[c] {
			r.checkCell(row, c, i)
		}
	}
}

func (r *sheetReader) checkCell(row *workbook.Record[column], c column, i int) {
	location := cellLocation(row.Sheet, i, row.Number)
	switch cell := row.At(i); {
	case row.Shown(i).Kind == workbook.Fault:
		r.addFinding(location, "公式出错或文字无法读取，请重新填写")
	case cell.Text == "":
	case c != optionColumn && cell.Text != row.Cell(c).Text:
		r.warn(location, "已经有一列“"+heads[c].Name+"”，"+quoteCell(cell.TypedText())+"没有导入")
	case cell.Strike == workbook.Struck:
		r.warn(location, quoteCell(cell.TypedText())+"划了删除线，仍然导入了；不需要的请删去")
	}
}

// warnOfStrayCells checks a row of an imported questionnaire that is not the first row of a question. It warns of cells
// that belong in a question's first row, because they are not imported. A cell that repeats the first row's value gets
// no warning.
func (r *sheetReader) warnOfStrayCells(row *workbook.Record[column]) {
	for c := range columns {
		text := cellText(row, c)
		if text == "" || c == optionColumn || c == optionCodeColumn || c == exclusiveColumn ||
			len(r.places) > 0 && text == r.places[len(r.places)-1].cells[c] {
			continue
		}
		r.warn(cellLocation(row.Sheet, row.Column(c), row.Number),
			heads[c].Name+"应填在题目的第一行，"+quoteCell(text)+"没有导入")
	}
}

// warnOfOtherSheets warns of each visible, non-empty worksheet that has no rows under a recognised header, except the
// sheet of instructions (填写说明).
func (r *sheetReader) warnOfOtherSheets(ctx context.Context, src io.ReaderAt, size int64) error {
	book, err := workbook.Open(ctx, src, size)
	if err != nil {
		return err
	}
	for _, sheet := range book.Sheets() {
		if sheet == "填写说明" || slices.Contains(r.sheets, sheet) {
			continue
		}
		err := book.Rows(ctx, sheet, func(workbook.Row) error { return errReadBreak })
		if errors.Is(err, errReadBreak) {
			r.warn(sheet, "这张工作表里没有找到题目（表头至少要有“题型”和“题目”），没有导入")
		} else if err != nil {
			return err
		}
	}
	return nil
}
