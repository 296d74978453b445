package workbook

import (
	"cmp"
	"context"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	rule "gongdi/model/rule/roster"
)

// List describes the columns of one kind of imported spreadsheet, by their possible headings. F is the type of the
// program's field names.
type List[F comparable] struct {
	Headings map[F][]string // each field's headings, as NormalizeHeading returns them, the preferred ones first
	Needed   [][]F          // a header row must have a column for at least one field of each set

	// Guess, if not nil, chooses the field for a column whose heading is not in Headings and is not very long. It gets
	// the whole heading, normalised by rule.Fold. Such columns rank last.
	Guess func(heading string) (F, bool)
	// Grouped is for tables whose header has two rows: group names, and below them the parts of each group, such as 笔数
	// under 借方 in a bank statement. If it is false, a second row counts as part of the header only if all its headings
	// are known, or are units.
	Grouped bool
	// Named holds the field that the file's uploader has chosen for a column. This choice overrides the field that the
	// column's heading suggests.
	Named map[HeadedColumn]F
}

// Columns maps each field to the indexes (from 0) of the columns that hold it, the best-matching heading first.
type Columns[F comparable] map[F][]int

// Record is one data row of an imported spreadsheet, with the header that it belongs to.
type Record[F comparable] struct {
	Sheet   string
	Number  int
	Columns Columns[F]
	Cells   []Cell
	Header  *Header // the same for all rows below one header

	row  Row
	wide []Cell
}

// Header is the header of one table in a sheet.
type Header struct {
	Row      int      // the header's row number
	Headings []string // the heading of each column
	Groups   []string // the row above the headings, if it may name column groups; merged ranges fill all their cells
	Above    []string // the lines above the header that may be titles, including data rows with only one value

	fields int
}

// Finding is an import error or warning, as it is reported to staff. It usually concerns one spreadsheet cell or row.
type Finding struct {
	Sheet   string `json:"sheet"`
	Row     int    `json:"row"`
	Column  string `json:"column"`
	Cell    string `json:"cell,omitempty" doc:"the cell's address in spreadsheet notation, such as B7"`
	Code    string `json:"code"`
	Message string `json:"message"`

	Heading  string `json:"heading" doc:"the column's heading, as written in the imported file"`
	Value    string `json:"value" doc:"the content of the faulty cell, masked if it is personal data"`
	Estate   string `json:"estate,omitempty"`
	Label    string `json:"label" doc:"what the row is about, as the imported file names it, such as a home, a project or a ticket number"`
	Probably string `json:"probably" doc:"for an unknown column: its likely meaning, as a name that the import's columns option accepts"`
}

var (
	inBrackets   = regexp.MustCompile(`\([^()]*\)`)
	headingMarks = strings.NewReplacer("*", "", "★", "", "※", "", "必填", "", "选填", "", ":", "", "。", "", "!", "", "?", "",
		`"`, "", "'", "")
	unitBehind = regexp.MustCompile(`(?:m2|m²|平方米|平米|㎡|/|人民币|rmb)+$`)
	// scaleBehind matches a unit at the end of a heading that scales the column's numbers, such as 万元. UnitOf interprets
	// it.
	scaleBehind = regexp.MustCompile(`/?(?:单位)?(?:人民币)?(?:(?:[十百千]?[万亿]|[百千])(?:[美港欧日]?元|m2|平方米|平米|平方?)|` +
		`[十百千]?[万亿]|[美港欧日]元)$|/分$`)
)

// maxHeading is the maximum length of a column heading, in bytes.
const maxHeading = 200

// NormalizeHeading normalises a column heading for comparison. The first result is the heading without spaces, stars,
// bracketed text and a trailing unit of money or area, in uniform width and case. The second is the bracketed text,
// such as a unit. A heading wholly in brackets is read as if it had none. Both results are empty if the text is too
// long for a heading (maxHeading).
func NormalizeHeading(text string) (name, aside string) {
	if len(text) > maxHeading {
		return "", ""
	}
	s := headingMarks.Replace(rule.Fold(text))
	aside = strings.Join(inBrackets.FindAllString(s, -1), "")
	if outer := inBrackets.ReplaceAllString(s, ""); outer != "" {
		s = outer
	} else {
		s, aside = strings.Trim(s, "()"), ""
	}
	if strings.ContainsAny(s, "万亿千百元分") {
		s = cmp.Or(scaleBehind.ReplaceAllString(s, ""), s)
	}
	if amount, ok := strings.CutSuffix(s, "元"); ok && !strings.HasSuffix(amount, "单") { // 单元 is a stairwell
		s = amount
	}
	if short := unitBehind.ReplaceAllString(s, ""); short != "" {
		s = short
	}
	return s, strings.Trim(aside, "()")
}

// Read calls take for each non-empty row below a header, in every visible sheet, and returns the number of sheets that
// have a header. A header may have two rows, and a later header applies from its row on. A ditto mark, such as 同上, is
// replaced by the cell above it. Read returns the errors of Open and Rows; an error from take stops it and is returned.
func (l *List[F]) Read(ctx context.Context, src io.ReaderAt, size int64,
	take func(*Record[F]) error) (headers int, err error) {
	book, err := Open(ctx, src, size)
	if err != nil {
		return 0, err
	}
	book.limits = Small
	for _, sheet := range book.Sheets() {
		r := l.newReader(sheet)
		err := book.Rows(ctx, sheet, func(row Row) error {
			record := r.readRow(row)
			if record == nil {
				return nil
			}
			return take(record)
		})
		if err != nil {
			return headers, err
		}
		if r.columns != nil {
			headers++
		}
	}
	return headers, nil
}

// IsDitto reports whether text is a ditto mark, such as 同上, which stands for the cell above.
func IsDitto(text string) bool {
	if len(text) > 12 {
		return false
	}
	switch rule.Compact(text) {
	case "同上", "〃", "″", `"`, "“", "”", "〞", "〝", "〟", "''", "′′", "’’", "‘‘", "々", "同前", "上同", "同上行", "同上户", "仝上", "仝",
		"``", "´´":
		return true
	}
	return false
}

// followDitto returns a copy of cells in which each ditto mark is replaced by the cell above it.
func followDitto(cells, above []Cell) []Cell {
	out := slices.Clone(cells)
	for i, c := range out {
		if c.Kind == Text && IsDitto(c.Text) {
			out[i] = Cell{}
			if i < len(above) {
				out[i] = above[i]
			}
		}
	}
	return out
}

// At returns the cell in a column (from 0). It returns an empty cell for a column outside the row, or for a cell with
// an error value.
func (r *Record[F]) At(column int) Cell {
	if column < 0 || column >= len(r.Cells) || r.Cells[column].Kind == Fault {
		return Cell{}
	}
	return r.Cells[column]
}

// Column returns the index (from 0) of the column from which a field is read in this row. If several columns hold the
// field, it takes the first non-blank one in the order of Columns, or the first one if all are blank. It returns -1 if
// the field has no column.
func (r *Record[F]) Column(field F) int {
	at := r.Columns[field]
	for _, i := range at {
		if !rule.IsBlank(r.At(i).Text) {
			return i
		}
	}
	if len(at) > 0 {
		return at[0]
	}
	return -1
}

// Cell returns the field's cell in this row.
func (r *Record[F]) Cell(field F) Cell { return r.At(r.Column(field)) }

// Text returns the text that was typed for a field in this row, or "" for an empty cell or a placeholder for an empty
// value. A label such as 1-1 that Excel turned into a date is restored where possible.
func (r *Record[F]) Text(field F) string {
	if c := r.Cell(field); !rule.IsBlank(c.Text) {
		return c.TypedText()
	}
	return ""
}

// TypedText returns the text that was typed into the cell, trimmed. A Date cell whose typed form cannot be recovered is
// formatted like 2026-01-31, if it holds a valid date.
func (c Cell) TypedText() string {
	if typed, whole := c.Typed(); whole {
		return strings.TrimSpace(typed)
	}
	if day, _, sound := c.Instant(time.UTC); c.Kind == Date && sound {
		return day.Format(time.DateOnly)
	}
	return strings.TrimSpace(c.Text)
}

// HeadingAt returns the heading of a column (from 0) in the file's own words. A unit from a row of units below the
// heading is appended in brackets.
func (r *Record[F]) HeadingAt(column int) string {
	return textAt(r.Header.Headings, column)
}

// GroupAt returns the text in the row above a column's heading, such as the name of a group of columns. It returns ""
// if the header has no such row (see Header.Groups).
func (r *Record[F]) GroupAt(column int) string { return textAt(r.Header.Groups, column) }

func textAt(texts []string, column int) string {
	if column < 0 || column >= len(texts) {
		return ""
	}
	return texts[column]
}

// Shown returns the cell in a column as a person sees it. Unlike At, it returns a formula's error value, and repeats
// the content of a merged range in each row of the range's first column.
func (r *Record[F]) Shown(column int) Cell {
	switch {
	case column >= 0 && column < len(r.Cells) && r.Cells[column].Kind != Empty:
		return r.Cells[column]
	case r.row.MergedFromAbove(column):
		return r.wide[column]
	}
	return Cell{}
}

// Overflows reports whether the row is a CSV line with more fields than its header, so that its cells may be under the
// wrong headings. numberColumns are the columns (from 0) that hold numbers, which a comma may have split in two. See
// Row.Overflows for the details.
func (r *Record[F]) Overflows(numberColumns ...int) bool {
	return r.row.Overflows(r.Header.fields, numberColumns...)
}

// Unnamed returns the columns that belong to no field, with or without a heading.
func (r *Record[F]) Unnamed() (columns []int) {
	named := map[int]bool{}
	for _, at := range r.Columns {
		for _, i := range at {
			named[i] = true
		}
	}
	for i := range max(len(r.Header.Headings), len(r.Cells)) {
		if !named[i] {
			columns = append(columns, i)
		}
	}
	return columns
}

// CellName returns the spreadsheet address, such as B7, of a column (from 0) and a row number. It returns "" for a
// negative column.
func CellName(column, row int) string {
	if column < 0 {
		return ""
	}
	return ColumnLetters(column) + strconv.Itoa(row)
}

// HasValue reports whether any of the fields has a non-blank value in this row.
func (r *Record[F]) HasValue(fields ...F) bool {
	return slices.ContainsFunc(fields, func(f F) bool { return r.Text(f) != "" })
}
