package workbook

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// maxPassage is the maximum size of a paragraph or a cell, in bytes.
const maxPassage = 256 << 10

// textAttributes are the attributes that can hold what somebody typed, such as a picture's description, a watermark or
// a value in the cache of a pivot table.
var textAttributes = []string{"v", "name", "descr", "alt", "title", "string", "prompt", "error", "display", "tooltip",
	"instr", "formatCode"}

// A passageReader collects the passages of one XML part of a Word or Excel file.
type passageReader struct {
	file        *officePackage
	owner, part string // the sheet that the part belongs to, if any, and the part's name in Chinese

	element string // the element whose text comes next; empty after an end tag
	// A paragraph's runs are joined, once with its tracked changes accepted and once with them rejected.
	accepted, rejected []byte
	isInserted         bool

	cell, cellKind string // the reference of the current cell or comment in a sheet, and the cell's type
	row, column    int    // in a sheet, or in the outermost Word table; from 1
	paragraphs     int    // those with words that have ended outside tables
	tables, depth  int    // the outermost Word tables that have begun, and the tables that are open
}

func (r *passageReader) visitToken(tags *xmlReader) error {
	switch tags.kind {
	case xmlOpen:
		return r.openElement(tags)
	case xmlEnd:
		return r.endElement(tags.name)
	case xmlText:
	}
	return r.addText(tags.text)
}

func (r *passageReader) openElement(tags *xmlReader) error {
	r.element = tags.name
	switch tags.name {
	case "p", "br", "cr", "tab", "noBreakHyphen", "rPh":
		r.accepted = append(r.accepted, ' ')
		r.rejected = append(r.rejected, ' ')
	case "ins":
		r.isInserted = true
	case "comment", "threadedComment":
		r.cell = tags.attribute("ref")
	case "row", "c":
		r.moveInSheet(tags)
	case "tbl", "tr", "tc":
		r.moveInTable(tags.name)
	}
	for _, a := range tags.attributes {
		if !slices.Contains(textAttributes, a.Name.Local) {
			continue
		}
		if err := r.emit(readValue(a.Value)); err != nil {
			return err
		}
	}
	return nil
}

func (r *passageReader) moveInSheet(tags *xmlReader) {
	ref := tags.attribute("r")
	if tags.name == "row" {
		r.row = cmp.Or(parseCount(ref), r.row+1)
		r.column = 0
		return
	}
	r.column = cmp.Or(columnOf(ref)+1, r.column+1)
	r.cell = ColumnLetters(r.column-1) + strconv.Itoa(r.row)
	r.cellKind = tags.attribute("t")
}

func (r *passageReader) moveInTable(element string) {
	if element == "tbl" {
		r.depth++
	}
	if r.depth != 1 {
		return
	}
	switch element {
	case "tbl":
		r.tables++
		r.row = 0
	case "tr":
		r.row++
		r.column = 0
	case "tc":
		r.column++
	}
}

// headerCode matches the codes for a font size or a style in the header or footer of a sheet.
var headerCode = regexp.MustCompile(`&(?:\d{1,2}|K[0-9A-Fa-f]{6})`)

func (r *passageReader) addText(text []byte) error {
	switch {
	case r.element == "t":
		r.accepted = append(r.accepted, text...)
		if !r.isInserted {
			r.rejected = append(r.rejected, text...)
		}
	case r.element == "delText":
		r.rejected = append(r.rejected, text...)
	case r.element == "v" && r.cellKind == "s":
		index := parseCount(string(text))
		if index >= len(r.file.texts) {
			return ErrUnreadable
		}
		r.file.isUsed[index] = true
		return r.emit(r.file.texts[index])
	case strings.HasSuffix(r.element, "Header"), strings.HasSuffix(r.element, "Footer"):
		return r.emit(string(text) + "\n|" + headerCode.ReplaceAllString(string(text), " "))
	default:
		return r.emit(readValue(string(text)))
	}
	if max(len(r.accepted), len(r.rejected)) > maxPassage {
		return ErrTooLarge
	}
	return nil
}

// readValue returns a stored value as it is shown: 5.2E+17 in figures, and a fraction without the long tail of digits
// that a calculation leaves. Any other text stays as it is.
func readValue(value string) string {
	if !strings.Contains(value, ".") {
		return value
	}
	number, err := strconv.ParseFloat(value, 64)
	if err != nil {
		return value
	}
	whole, _, _ := strings.Cut(plainNumber(number), ".")
	return whole
}

func (r *passageReader) endElement(name string) (err error) {
	r.element = ""
	switch name {
	case "ins":
		r.isInserted = false
	case "tbl":
		r.depth--
	case "p", "si", "text":
		return r.endParagraph()
	case "c", "comment", "threadedComment":
		err = r.endParagraph()
		r.cell = ""
		r.cellKind = ""
	}
	return err
}

func (r *passageReader) endParagraph() error {
	accepted := unescapeOffice(string(bytes.TrimSpace(r.accepted)))
	rejected := unescapeOffice(string(bytes.TrimSpace(r.rejected)))
	r.accepted = r.accepted[:0]
	r.rejected = r.rejected[:0]
	err := r.emit(accepted)
	if err == nil && rejected != accepted {
		err = r.file.take(Passage{Text: rejected, Place: func() string { return r.describePlace() + "修订前的文字" }})
	}
	if accepted != "" && r.depth == 0 {
		r.paragraphs++
	}
	return err
}

func (r *passageReader) emit(text string) error {
	if text == "" {
		return nil
	}
	return r.file.take(Passage{Text: text, Place: r.describePlace})
}

func (r *passageReader) describePlace() string {
	switch {
	case r.cell != "" && r.part == comments:
		return fmt.Sprintf("%s单元格 %.10s 的批注", r.owner, r.cell)
	case r.cell != "":
		return r.owner + "单元格 " + r.cell
	case r.part != mainText:
		return r.owner + r.part
	case r.depth > 0:
		return fmt.Sprintf("正文第 %d 个表格的第 %d 行第 %d 格", r.tables, r.row, r.column)
	}
	return fmt.Sprintf("正文第 %d 段", r.paragraphs+1)
}
