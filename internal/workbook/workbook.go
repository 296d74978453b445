// Package workbook reads the tables that offices send, whatever program wrote
// them, as sheets of cells. It knows what a cell holds (a text, a number, a
// date), not what the table is about. Lists of owners, bank statements, hotline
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
)

// What can be told about a file as a whole.
var (
	ErrUnreadable = fault.New(fault.Invalid, "roster_unreadable", "文件无法读取：请用 Excel 或 WPS 打开，另存为 .xlsx 格式（不加密码）后再上传")
	ErrTooLarge   = fault.New(fault.TooLarge, "roster_too_large", "文件太大：请按小区分成几个文件后再上传")
)

// Kind says what a cell holds.
type Kind uint8

// Kinds of cells.
const (
	Empty  Kind = iota // nothing, or blanks only
	Text               // words as they were typed, without blanks around them
	Number             // a number; Text is its plain decimal form, with the zeros that a format like 0000 shows
	Date               // a day or an instant that the program keeps as a count of days; Text is that count
	Fault              // #VALUE!, #N/A; characters that cannot be read; or, without Text, a formula that has no result
)

// Cell is one cell. Format is the number format in words of the program
// (yyyy/m/d, m"月"d"日", 0000); it is empty for a text.
type Cell struct {
	Kind   Kind
	Strike Strike
	Text   string
	Format string
}

// faultWords are what programs show for a formula that went wrong.
var faultWords = []string{"#NULL!", "#DIV/0!", "#VALUE!", "#REF!", "#NAME?", "#NUM!", "#N/A"}

// quotedText are the ways in which programs write 0101 so that Excel leaves it a
// text: ="0101" and '0101.
var quotedText = regexp.MustCompile(`^(?:="(.*)"|'(\d.*))$`)

// textCell makes a cell of words. A character that could not be read makes it a
// fault: half a name is no name.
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

// Range is a merged range; all four are counted from 1 and belong to it.
type Range struct{ Top, Left, Bottom, Right int }

// Row is one row of a sheet. Number is the program's own, from 1. Cells[0] is
// column A. Merges are the merged ranges that touch the row; a merged range has
// its content in its first cell alone.
type Row struct {
	Number int
	Cells  []Cell
	Merges []Range

	Fields int  // of a line of a text file with separators, empty ones too; else 0
	padded bool // most lines of that file have as many, and end with a separator
}

// handOver gives the row to take if there is anything in it.
func (r Row) handOver(ctx context.Context, take func(Row) error) error {
	if r.Number%256 == 0 && ctx.Err() != nil {
		return ctx.Err()
	}
	if len(r.Cells) == 0 {
		return nil
	}
	return take(r)
}

// Book is an opened file.
type Book struct {
	tables       []table
	limits, used Limits
}

// A table is a sheet that somebody looking at the file can see.
type table struct {
	name string
	rows func(ctx context.Context, take func(Row) error) error
}

// Open finds out by its content what kind of file it is. Nothing is written to
// disk, and src must stay readable until Close. It refuses with ErrUnreadable
// and ErrTooLarge.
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

// Close lets go of what the book holds in memory.
func (b *Book) Close() error {
	b.tables = nil
	return nil
}

// Sheets names the visible sheets in order.
func (b *Book) Sheets() []string {
	names := make([]string, len(b.tables))
	for i, t := range b.tables {
		names[i] = t.name
	}
	return names
}

// Rows hands over the rows of a sheet that have any content, in order. An error
// of take stops it and is returned. It refuses with ErrUnreadable and
// ErrTooLarge, perhaps after some rows.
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

// Letters names a column (from 0) as spreadsheets do; empty for none.
func Letters(column int) string {
	name := ""
	for n := column + 1; n > 0; n = (n - 1) / 26 {
		name = string(rune('A'+(n-1)%26)) + name
	}
	return name
}
