package workbook

import (
	"bytes"
	"cmp"
	"context"
)

// This file reads workbooks in the XML format of Excel 2003 (SpreadsheetML), which programs name .xls or .xml.

// maxXMLWork limits the total bytes parsed in an Excel 2003 XML file, which is read once for each visible sheet.
const maxXMLWork = 1 << 30

// namedFormats maps the named number formats of Excel 2003 XML to format codes.
var namedFormats = map[string]string{
	"General Date": "yyyy/m/d h:mm", "Short Date": "yyyy/m/d", "Medium Date": "d-mmm-yy", "Long Date": `yyyy"年"m"月"d"日"`,
	"Short Time": "h:mm", "Medium Time": "h:mm AM/PM", "Long Time": "h:mm:ss", "General Number": generalFormat,
	"Fixed":    "0.00",
	"Standard": "#,##0.00", "Percent": "0.00%", "Scientific": "0.00E+00",
}

func openXML(file *textFile) ([]table, error) {
	formats := map[string]numberFormat{}
	var tables []table
	var hidden []bool
	style := ""
	tags := newXMLReader(file.newReader())
	for tags.nextToken() {
		switch {
		case tags.kind == xmlOpen && tags.name == "Style":
			style = tags.attribute("ID")
		case tags.kind == xmlOpen && tags.name == "NumberFormat":
			code := tags.attribute("Format")
			if named, ok := namedFormats[code]; ok {
				code = named
			}
			format := formatOf(0, code)
			format.struck = formats[style].struck
			formats[style] = format
		case tags.kind == xmlOpen && tags.name == "Font" && tags.attribute("StrikeThrough") == "1":
			format := formats[style]
			format.struck = true
			formats[style] = format
		case tags.kind == xmlOpen && tags.name == "Worksheet":
			s := &xmlSheet{file: file, formats: formats, index: len(tables)}
			tables = append(tables, table{name: sheetTitle(tags.attribute("Name")), rows: s.readRows})
			hidden = append(hidden, false)
		case tags.kind == xmlText && bytes.HasSuffix(tags.open, []byte("/WorksheetOptions/Visible")) && len(hidden) > 0:
			hidden[len(hidden)-1] = bytes.HasSuffix(tags.text, []byte("Hidden"))
		}
	}
	if tags.err != nil {
		return nil, ErrUnreadable
	}
	var visible []table
	for i, t := range tables {
		if !hidden[i] {
			visible = append(visible, t)
		}
	}
	if len(visible)*len(file.data) > maxXMLWork {
		return nil, ErrTooLarge
	}
	return visible, nil
}

// An xmlSheet reads one sheet of a workbook in the XML format of Excel 2003.
type xmlSheet struct {
	file    *textFile
	formats map[string]numberFormat
	index   int // among all sheets, hidden ones too
}

func (s *xmlSheet) readRows(ctx context.Context, take func(Row) error) error {
	tags := newXMLReader(s.file.newReader())
	row := xmlRow{sheet: s}
	sheet := -1
	for tags.nextToken() && sheet <= s.index {
		if tags.kind == xmlOpen && tags.name == "Worksheet" {
			sheet++
		}
		if sheet != s.index {
			continue
		}
		if err := row.visitTag(tags); err != nil {
			return err
		}
		if tags.kind != xmlEnd || tags.name != "Row" {
			continue
		}
		whole := Row{Number: row.number, Cells: row.cells, Merges: row.merges.rangesAt(row.number)}
		row.cells = nil
		if err := whole.emit(ctx, take); err != nil {
			return err
		}
	}
	if tags.err != nil {
		return ErrUnreadable
	}
	return nil
}

// An xmlRow gathers the cells of a row.
type xmlRow struct {
	sheet  *xmlSheet
	number int
	cells  []Cell
	merges mergedRanges

	above        []Range // the merged ranges that extend into this row from above
	column, next int     // the column indexes, from 0, of the current cell and of the next one
	after        int     // the default number of the next row
	style, kind  string
	text         []byte
	inData       bool
	inStrike     bool
	runs         runFonts
	inComment    bool // inside a cell's comment, which has its own Data element
}

func (r *xmlRow) visitTag(tags *xmlReader) error {
	opens := tags.kind == xmlOpen
	switch {
	case tags.kind == xmlText:
		if r.inData {
			r.text = tags.addText(r.text)
			r.runs |= runIn(r.inStrike, tags.text)
		}
	case tags.name == "S":
		r.inStrike = opens
	case tags.name == "Comment":
		r.inComment = opens
	case tags.name == "Data" && !r.inComment:
		if r.inData = opens; opens {
			r.kind = tags.attribute("Type")
		}
	case tags.name == "Row" && opens:
		before := r.number
		r.number, r.next = cmp.Or(parseCount(tags.attribute("Index")), max(r.after, 1)), 0
		if r.number <= before {
			return ErrUnreadable
		}
		r.after = r.number + 1 + parseCount(tags.attribute("Span"))
		r.above = r.merges.rangesAt(r.number)
	case tags.name == "Cell" && opens:
		r.column = cmp.Or(parseCount(tags.attribute("Index")), r.next+1) - 1
		if r.column < r.next || coversColumn(r.above, r.column) { // Excel refuses these too
			return ErrUnreadable
		}
		across, down := parseCount(tags.attribute("MergeAcross")), parseCount(tags.attribute("MergeDown"))
		r.next = r.column + 1 + across
		r.style, r.kind, r.text, r.runs = tags.attribute("StyleID"), "", r.text[:0], 0
		if across+down > 0 {
			return r.merges.addRange(Range{Top: r.number, Left: r.column + 1, Bottom: r.number + down, Right: r.next})
		}
	case tags.name == "Cell":
		cell, err := r.newCell()
		placeCell(&r.cells, r.column, cell.withStrike(r.sheet.formats[r.style].struck, r.runs))
		return err
	}
	return nil
}

func (r *xmlRow) newCell() (Cell, error) {
	format, text := r.sheet.formats[r.style], string(r.text)
	switch r.kind {
	case "Number":
		return format.cellOfDigits(text, false)
	case "DateTime":
		return format.dateCell(text), nil
	case "Boolean":
		return truthCell(text), nil
	case "Error":
		return Cell{Kind: Fault, Text: text}, nil
	}
	return textCell(text), nil
}
