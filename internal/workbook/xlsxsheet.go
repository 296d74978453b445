package workbook

import (
	"cmp"
	"context"
	"strings"
)

// An xlsxSheet is one part of an xlsx that holds a sheet.
type xlsxSheet struct {
	book      *xlsx
	part      string
	merges    mergedRanges
	scanned   mergedRanges // all the sheet's merged ranges, collected before any row is read
	hasMerges bool         // false if the sheet certainly has no merged ranges
	number    int          // the number of the current row

	// column and the fields below it describe the spreadsheet cell that is being read.
	column  int // from 0
	style   int
	kind    string
	value   []byte
	formula bool
	inValue bool
	text    textReader
}

func (s *xlsxSheet) readRows(ctx context.Context, take func(Row) error) error {
	if s.book.parts[strings.ToLower(s.part)] == nil {
		return ErrUnreadable
	}
	s.merges = s.scanned
	var cells []Cell
	inside := false
	s.number = 0
	return s.book.readPart(s.part, maxUnpacked, func(tags *xmlReader) error {
		switch {
		case tags.name == "sheetData":
			inside = tags.kind == xmlOpen
		case !inside: // a row element outside sheetData belongs to a drawing
		case tags.name != "row":
			return s.visitTag(tags, &cells)
		case tags.kind == xmlOpen:
			return s.beginRow(tags)
		default:
			row := Row{Number: s.number, Cells: cells, Merges: s.merges.rangesAt(s.number)}
			cells = nil
			return row.emit(ctx, take)
		}
		return nil
	})
}

func (s *xlsxSheet) beginRow(tags *xmlReader) error {
	before := s.number
	if s.number++; tags.attribute("r") != "" {
		s.number = parseCount(tags.attribute("r"))
	}
	if s.column = -1; s.number <= before {
		return ErrUnreadable
	}
	return nil
}

// visitTag processes one XML token within a row. At the end of a cell, it stores that cell in cells at its column's
// index, unless the cell is empty or lies beyond maxColumns.
func (s *xlsxSheet) visitTag(tags *xmlReader, cells *[]Cell) error {
	s.text.visitTag(tags)
	switch {
	case tags.kind == xmlText:
		if s.inValue {
			s.value = tags.addText(s.value)
		}
	case tags.name == "v":
		s.inValue = tags.kind == xmlOpen
	case tags.name == "f":
		s.formula = true
	case tags.name != "c":
	case tags.kind == xmlOpen:
		before := s.column
		s.column++
		if ref := tags.attribute("r"); ref != "" {
			s.column = columnOf(ref)
		}
		if s.column <= before {
			return ErrUnreadable
		}
		s.style, s.kind = parseCount(tags.attribute("s")), cmp.Or(tags.attribute("t"), "n")
		s.value, s.formula = s.value[:0], false
	case s.column >= maxColumns:
		s.text.endText()
	default:
		cell, err := s.newCell()
		if err != nil {
			return err
		}
		if cell.Kind == Empty {
			return nil
		}
		if *cells == nil {
			*cells = make([]Cell, 0, max(s.column+1, 16))
		}
		for len(*cells) < s.column {
			*cells = append(*cells, Cell{})
		}
		*cells = append(*cells, cell)
	}
	return nil
}

func (s *xlsxSheet) newCell() (Cell, error) {
	var format numberFormat
	if s.style < len(s.book.formats) {
		format = s.book.formats[s.style]
	}
	switch s.kind {
	case "s":
		return s.sharedText(format)
	case "inlineStr":
		text, runs := s.text.endText()
		return textCell(text).withStrike(format.struck, runs), nil
	}
	cell, err := s.valueCell(format)
	return cell.withStrike(format.struck, cellFont), err
}

func (s *xlsxSheet) valueCell(format numberFormat) (Cell, error) {
	value := string(s.value)
	switch s.kind {
	case "n":
		if value == "" && s.formula {
			return Cell{Kind: Fault}, nil
		}
		return format.cellOfDigits(value, s.book.from1904)
	case "b":
		return truthCell(value), nil
	case "e":
		return Cell{Kind: Fault, Text: value}, nil
	case "d":
		return format.dateCell(value), nil
	}
	return textCell(unescapeOffice(value)), nil
}

func (s *xlsxSheet) sharedText(format numberFormat) (Cell, error) {
	if len(s.value) == 0 {
		return Cell{}, nil
	}
	index := parseCount(string(s.value))
	if index >= len(s.book.texts) || index == 0 && string(s.value) != "0" {
		return Cell{}, ErrUnreadable
	}
	return textCell(s.book.texts[index]).withStrike(format.struck, s.book.runs[index]), nil
}

// columnOf returns the column index (from 0) of a cell reference such as AB12, or -1 if it has no letters.
func columnOf(ref string) int {
	n := 0
	for _, c := range ref {
		if c < 'A' || c > 'Z' || n > 1<<20 {
			break
		}
		n = n*26 + int(c-'A') + 1
	}
	return n - 1
}

// rowOf returns the row number of a cell reference such as AB12.
func rowOf(ref string) int {
	return parseCount(strings.TrimLeft(ref, "ABCDEFGHIJKLMNOPQRSTUVWXYZ"))
}
