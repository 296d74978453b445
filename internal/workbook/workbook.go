// Package workbook reads the spreadsheets that offices send, whichever program wrote them, as sheets of cells. It knows
// a cell's type (text, number or date), but not what the table is about. Owners' lists, bank statements, hotline
// tickets, questionnaires and project ledgers are all read through it.
package workbook

import (
	"bytes"
	"context"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
)

// Errors about a spreadsheet file as a whole.
var (
	ErrUnreadable = fault.New(fault.Invalid, "roster_unreadable", "文件无法读取：请用 Excel 或 WPS 打开，另存为 .xlsx 格式（不加密码）后再上传")
	ErrTooLarge   = fault.New(fault.TooLarge, "roster_too_large", "文件太大：请按小区分成几个文件后再上传")
)

// Kind is the type of a cell's value.
type Kind uint8

// Kinds of cells.
const (
	Empty  Kind = iota // nothing, or blanks only
	Text               // text as it was typed, without surrounding spaces
	Number             // a number; Text is its plain decimal form, with the zeros that a format like 0000 shows
	Date               // a date or time; Text is Excel's serial number for it, a count of days
	// Fault is a cell that cannot be read. It holds an error value such as #VALUE! or #N/A, characters that cannot be
	// decoded, or a formula with no stored result. For such a formula, Text is empty.
	Fault
)

// Cell is one spreadsheet cell. Format is its number format code, such as yyyy/m/d, m"月"d"日" or 0000, and is empty for
// text.
type Cell struct {
	Kind   Kind
	Strike Strike
	Text   string
	Format string
}

// faultWords are the usual error values that spreadsheets show for a failed formula.
var faultWords = []string{"#NULL!", "#DIV/0!", "#VALUE!", "#REF!", "#NAME?", "#NUM!", "#N/A"}

// quotedText matches the forms ="0101" and '0101, with which programs make Excel treat 0101 as text.
var quotedText = regexp.MustCompile(`^(?:="(.*)"|'(\d.*))$`)

// textCell returns the cell for a text value. Text with an undecodable character becomes a Fault cell, because a partly
// lost name is unusable.
func textCell(text string) Cell {
	text = strings.TrimSpace(text)
	if text == "" {
		return Cell{}
	}
	if strings.ContainsRune(text, utf8.RuneError) || text[0] == '#' && slices.Contains(faultWords, text) {
		return Cell{Kind: Fault, Text: text}
	}
	if text[0] == '=' || text[0] == '\'' {
		if m := quotedText.FindStringSubmatch(text); m != nil {
			text = m[1] + m[2]
		}
	}
	return Cell{Kind: Text, Text: text}
}

func truthCell(value string) Cell {
	return textCell(map[string]string{"0": "FALSE", "1": "TRUE"}[value])
}

// Range is a range of merged cells. All four bounds count from 1 and are inclusive.
type Range struct{ Top, Left, Bottom, Right int }

// Row is one row of a sheet. Number is the row number that the spreadsheet shows, from 1. Cells[0] is column A. Merges
// are the merged ranges that cover the row; a merged range usually has its content only in its first cell.
type Row struct {
	Number int
	Cells  []Cell
	Merges []Range

	Fields int  // in a CSV file, the number of fields in the line, including empty ones; otherwise 0
	padded bool // Fields is the CSV file's most common count, and such lines end with a separator
}

// emit passes the row to take unless it is empty. If the row's number is a multiple of 256, it first checks whether ctx
// has ended.
func (r Row) emit(ctx context.Context, take func(Row) error) error {
	if r.Number%256 == 0 && ctx.Err() != nil {
		return ctx.Err()
	}
	if len(r.Cells) == 0 {
		return nil
	}
	return take(r)
}

// Book is an open spreadsheet file.
type Book struct {
	tables       []table
	limits, used Limits
}

// A table is one visible sheet of a spreadsheet file.
type table struct {
	name string
	rows func(ctx context.Context, take func(Row) error) error
}

// Open opens a spreadsheet file, and detects its format from its content. Nothing is written to disk, and src must stay
// readable while the Book is used. It returns ErrUnreadable or ErrTooLarge for a file that it cannot read.
func Open(_ context.Context, src io.ReaderAt, size int64) (*Book, error) {
	head := make([]byte, 8)
	if n, err := src.ReadAt(head, 0); err != nil && !errors.Is(err, io.EOF) || n == 0 {
		return nil, ErrUnreadable
	}
	if err := refuseBySignature(head); err != nil {
		return nil, err
	}
	open := openText
	switch {
	case bytes.HasPrefix(head, []byte("PK")):
		open = openXLSX
	case string(head) == "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1":
		open = openCompound
	}
	tables, err := open(src, size)
	if err != nil {
		return nil, err
	}
	if len(tables) == 0 {
		return nil, ErrUnreadable
	}
	return &Book{tables: tables, limits: Large}, nil
}

// Sheets returns the names of the visible sheets, in order.
func (b *Book) Sheets() []string {
	return slicex.Map(b.tables, func(t table) string { return t.name })
}

// Rows calls take for each non-empty row of a sheet, in order. An error from take stops it and is returned. It can
// return ErrUnreadable or ErrTooLarge, possibly after some rows.
func (b *Book) Rows(ctx context.Context, sheet string, take func(Row) error) error {
	for _, t := range b.tables {
		if t.name == sheet {
			return t.rows(ctx, func(row Row) error {
				if err := b.chargeRow(sheet, row); err != nil {
					return err
				}
				return take(row)
			})
		}
	}
	return nil
}

// ColumnLetters returns the spreadsheet letters of a column (from 0), such as A or AB. It returns "" for a negative
// column.
func ColumnLetters(column int) string {
	name := ""
	for n := column + 1; n > 0; n = (n - 1) / 26 {
		name = string(rune('A'+(n-1)%26)) + name
	}
	return name
}
