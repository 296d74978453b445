package workbook

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/fault"
)

// ParseColumnNames parses a JSON object that assigns field names to column letters, for every sheet or for one: {"I":
// "area", "Sheet2!B": "room"}. Each field name must be among names. An empty text assigns none.
func ParseColumnNames(text string, names []string) (map[string]string, error) {
	if strings.TrimSpace(text) == "" {
		return nil, nil
	}
	var columns map[string]string
	if err := json.Unmarshal([]byte(text), &columns); err != nil {
		return nil, fault.InvalidField("query.columns", "请写明哪一列是什么内容，例如 I 列是电话")
	}
	for letters, word := range columns {
		if !slices.Contains(names, word) {
			return nil, fault.UnknownCode("query.columns", letters+" 列：没有这种内容，请从列表中选择", names)
		}
	}
	return columns, nil
}

// HeadedColumn identifies a spreadsheet column by its sheet, its index (from 0) and its heading.
type HeadedColumn struct {
	Sheet   string
	Index   int
	Heading string
}

// FoundHeading is one heading in the row that is, or most looks like, a sheet's header.
type FoundHeading struct {
	HeadedColumn
	Row   int
	Known bool // the heading maps to a field of the List
}

// errHeaderRead is a sentinel that stops reading a sheet once its header has been found.
var errHeaderRead = errors.New("the header is read")

// FindHeadings returns the column headings of each sheet, and whether the List knows them. A caller can then ask the
// uploader what the unknown columns hold, and put the answers in List.Named. If a sheet has no recognised header, the
// fullest row near its top that does not look like data is taken as the header. It returns the errors of Open and Rows.
func (l *List[F]) FindHeadings(ctx context.Context, src io.ReaderAt, size int64) (found []FoundHeading, err error) {
	book, err := Open(ctx, src, size)
	if err != nil {
		return nil, err
	}
	book.limits = Small
	for _, sheet := range book.Sheets() {
		r := l.newReader(sheet)
		header, err := r.findLikelyHeader(ctx, book)
		if err != nil {
			return nil, err
		}
		for i, text := range header.Headings {
			if text != "" {
				found = append(found, FoundHeading{HeadedColumn{sheet, i, text}, header.Row, r.columnNamed(text).known})
			}
		}
	}
	return found, nil
}

func (r *listReader[F]) findLikelyHeader(ctx context.Context, book *Book) (*Header, error) {
	likely := &Header{}
	widest := 1
	err := book.Rows(ctx, r.sheet, func(row Row) error {
		if r.readRow(row) != nil {
			return errHeaderRead
		}
		texts := textsOf(row.Cells)
		width := len(filledOf(texts))
		if row.Number <= maxLinesAbove && width > widest && !slices.ContainsFunc(texts, isData) {
			likely = &Header{Row: row.Number, Headings: texts}
			widest = width
		}
		return nil
	})
	if err != nil && !errors.Is(err, errHeaderRead) {
		return nil, err
	}
	return cmp.Or(r.header, likely), nil
}

// dataForm matches text that looks like data rather than a heading: a number, a serial number or a sentence.
var dataForm = regexp.MustCompile(`\p{Nd}{3}|^\p{Nd}+$|-\p{Nd}|[,。]`)

func isData(text string) bool {
	name, _ := NormalizeHeading(text)
	return len(text) > maxHeading || dataForm.MatchString(strings.Replace(name, "12345", "", 1))
}
