package document

import (
	"io"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
)

// WriteQuestionnaire writes a questionnaire as a workbook that can be edited and imported again. One worksheet holds
// the rows under the column headings, and another the instructions.
func WriteQuestionnaire(w io.Writer, columns []Head, rows [][]string, notes []string,
	from model.Provenance) error {
	b := newBook(from)
	t := b.newSheet("问卷", columns...)
	for _, row := range rows {
		cells := slicex.Map(row, func(cell string) any { return cell })
		t.addRow(cells...)
	}
	t.finishSheet()
	t = b.newSheet("填写说明", Head{"填写说明", 110})
	for _, note := range notes {
		t.addRow(note)
	}
	t.finishSheet()
	return b.writeFile(w)
}

// PlainText reverses SafeText: it returns a cell's text without the apostrophe that SafeText added.
func PlainText(cell string) string {
	if text, guarded := strings.CutPrefix(cell, "'"); guarded && SafeText(text) == cell {
		return text
	}
	return cell
}
