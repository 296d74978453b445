package workbook

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// This file reads HTML pages with tables, which property software and registries export as .xls. All tables of a page
// form one sheet, one below the other, as Excel shows them, because many programs write the heading as a separate
// table.

var sheetName = regexp.MustCompile(`<x:Name>([^<]+)</x:Name>`)

func openHTML(file *textFile) ([]table, error) {
	name := defaultSheetName
	tags := html.NewTokenizer(file.newReader())
	tags.SetMaxBuf(maxTag)
	for {
		switch tags.Next() {
		case html.ErrorToken:
			return nil, ErrUnreadable
		case html.CommentToken:
			if m := sheetName.FindSubmatch(tags.Raw()); m != nil {
				name = sheetTitle(html.UnescapeString(string(m[1])))
			}
		case html.StartTagToken:
			if tag, _ := tags.TagName(); string(tag) == "table" {
				rows := func(ctx context.Context, take func(Row) error) error {
					p := &htmlPage{take: func(r Row) error { return r.emit(ctx, take) }}
					return p.readPage(file.newReader())
				}
				return []table{{name: name, rows: rows}}, nil
			}
		default:
		}
	}
}

// sheetTitle removes the characters that Excel forbids in a sheet's name, and shortens the name.
func sheetTitle(name string) string {
	name = strings.Map(func(r rune) rune {
		if strings.ContainsRune(`:\/?*[]'`, r) {
			return ' '
		}
		return r
	}, name)
	letters := []rune(strings.TrimSpace(name))
	return cmp.Or(strings.TrimSpace(string(letters[:min(len(letters), 31)])), defaultSheetName)
}

// An htmlPage collects the rows and cells of an HTML page's tables.
type htmlPage struct {
	take   func(Row) error
	depth  int // the nesting depth of tables
	number int // the number of the current row
	inRow  bool
	passed bool // a table nested in the current row has ended
	cells  []Cell
	merges mergedRanges
	above  []Range // the merged ranges that extend into the current row from above

	inCell  bool
	column  int // the column of the current cell, or of the next one between cells, from 0
	next    int // the column after the current cell
	text    strings.Builder
	isValue bool   // the cell holds a number
	value   string // the cell's exact number, if an attribute holds it
	hidden  string // the open element whose text is not shown: script or style

	struck, inStrike bool // struck through by the cell's style; inside a strike element
	runs             runFonts
}

func (p *htmlPage) readPage(src io.Reader) error {
	tags := html.NewTokenizer(src)
	tags.SetMaxBuf(maxTag)
	for {
		var err error
		switch tags.Next() {
		case html.ErrorToken:
			if !errors.Is(tags.Err(), io.EOF) {
				return ErrUnreadable
			}
			return p.endRow()
		case html.TextToken:
			if p.inCell && p.hidden == "" {
				text := tags.Text()
				p.text.Write(text)
				p.runs |= runIn(p.inStrike, text)
			}
		case html.StartTagToken, html.SelfClosingTagToken:
			err = p.openTag(tags.Token())
		case html.EndTagToken:
			name, _ := tags.TagName()
			err = p.closeTag(string(name))
		default:
		}
		if err != nil {
			return err
		}
		if p.text.Len() > 4*maxField {
			return ErrUnreadable
		}
	}
}

func (p *htmlPage) openTag(tag html.Token) error {
	switch tag.Data {
	case "script", "style":
		p.hidden = tag.Data
	case "s", "strike", "del":
		p.inStrike = true
	case "br":
		p.text.WriteByte('\v')
	case "table":
		p.endCell()
		if p.depth++; p.depth > 1 && len(p.cells) > 0 {
			return ErrUnreadable // a nested table in a row that has other cells
		}
		return p.endTable()
	case "tr":
		if err := p.endRow(); err != nil {
			return err
		}
		p.beginRow()
	case "td", "th":
		p.endCell()
		if p.depth > 0 {
			return p.beginCell(tag.Attr)
		}
	}
	return nil
}

func (p *htmlPage) closeTag(name string) error {
	switch name {
	case p.hidden:
		p.hidden = ""
	case "s", "strike", "del":
		p.inStrike = false
	case "td", "th":
		p.endCell()
	case "tr":
		return p.endRow()
	case "table":
		p.depth = max(0, p.depth-1)
		if err := p.endTable(); err != nil {
			return err
		}
		p.passed = p.depth > 0
	}
	return nil
}

func (p *htmlPage) beginRow() {
	p.inRow, p.passed, p.column = true, false, 0
	p.number++
	p.above = p.merges.rangesAt(p.number)
}

func (p *htmlPage) beginCell(attributes []html.Attribute) error {
	if !p.inRow {
		passed := p.passed
		p.beginRow()
		p.passed = passed
	}
	for coversColumn(p.above, p.column) {
		p.column++
	}
	p.inCell, p.isValue, p.value = true, false, ""
	p.struck, p.inStrike, p.runs = false, false, 0
	across, down := 1, 1
	for _, a := range attributes {
		switch a.Key {
		case "style":
			p.struck = strings.Contains(a.Val, "line-through")
		case "colspan":
			across = spanOf(a.Val, maxColumns)
		case "rowspan":
			down = spanOf(a.Val, 1<<16)
		case "x:num", "sdval": // Excel's and LibreOffice's attributes for the exact number
			p.isValue, p.value = true, a.Val
		}
	}
	p.next = p.column + across
	if across > 1 || down > 1 {
		return p.merges.addRange(Range{Top: p.number, Left: p.column + 1, Bottom: p.number + down - 1, Right: p.next})
	}
	return nil
}

func spanOf(value string, most int) int {
	n, err := strconv.Atoi(strings.TrimSpace(value))
	if err != nil {
		return 1
	}
	return min(max(n, 1), most)
}

func (p *htmlPage) endCell() {
	if !p.inCell {
		return
	}
	p.inCell = false
	words := strings.Split(p.text.String(), "\v")
	for i, w := range words {
		words[i] = strings.Join(strings.Fields(w), " ")
	}
	p.text.Reset()
	cell := p.newCell(strings.Trim(strings.Join(words, "\n"), "\n"))
	placeCell(&p.cells, p.column, cell.withStrike(p.struck, p.runs))
	p.column = p.next
}

// newCell converts an HTML table cell's displayed text to a Cell. HTML written by Excel may hold the exact number in an
// attribute, which prevails over a rounded text: 5.22424E+17 may stand for 522424195001010008, and 63 for 62.85.
func (p *htmlPage) newCell(text string) Cell {
	if !p.isValue {
		return textCell(text)
	}
	if isDigits(text) && !isRoundedFrom(text, p.value) {
		return Cell{Kind: Number, Text: text, Format: generalFormat}
	}
	digits := strings.ReplaceAll(text, ",", "")
	commasGroup := p.value != "" || digits == text || grouped.MatchString(strings.TrimPrefix(text, "-"))
	_, err := strconv.ParseFloat(digits, 64)
	isPlain := err == nil && commasGroup
	isTooWide := p.value != "" && strings.HasPrefix(text, "##")
	if isPlain || isTooWide {
		if cell, err := (numberFormat{}).cellOfDigits(cmp.Or(p.value, digits), false); err == nil {
			return cell
		}
	}
	return restoreDecimals(text, p.value)
}

// isRoundedFrom reports whether the digits shown differ from the exact value. Digits that only add leading zeros, or
// that are more than a spreadsheet's number holds, do not.
func isRoundedFrom(digits, value string) bool {
	exact, err := strconv.ParseFloat(value, 64)
	return err == nil && len(digits) <= 15 && strings.TrimLeft(plainNumber(exact), "0") != strings.TrimLeft(digits, "0")
}

// numberWithUnit matches a number with text around it, such as ¥4,800 or 12.5万元. Group 3 holds its decimals.
var numberWithUnit = regexp.MustCompile(`^([^0-9]*)([0-9][0-9,]*(?:\.([0-9]+))?)([^0-9]*)$`)

// restoreDecimals returns the cell for a text such as 12.5万元 or 85%, with its rounded number replaced by the exact
// value. A text that does not show that value, such as a date, stays as it is.
func restoreDecimals(text, value string) Cell {
	parts := numberWithUnit.FindStringSubmatch(text)
	exact, err := strconv.ParseFloat(value, 64)
	if parts == nil || err != nil {
		return textCell(text)
	}
	shown, err := strconv.ParseFloat(strings.ReplaceAll(parts[2], ",", ""), 64)
	if err != nil {
		return textCell(text)
	}
	isShown := func(number float64) bool { return math.Abs(number-shown) <= 0.501*math.Pow10(-len(parts[3])) }
	size := math.Abs(exact)
	if parts[4] == "%" && isShown(size*100) {
		return formatOf(0, "0%").cellOfNumber(exact, false)
	}
	// A number format may show yuan as 万元.
	for _, number := range []float64{size, size / math.Pow10(parseUnit(parts[4], Money).Power)} {
		if isShown(number) && number != shown {
			return textCell(parts[1] + plainNumber(number) + parts[4])
		}
	}
	return textCell(text)
}

func (p *htmlPage) endRow() error {
	p.endCell()
	row := Row{Number: p.number, Cells: p.cells}
	p.inRow, p.cells = false, nil
	if len(row.Cells) > 0 && p.passed {
		return ErrUnreadable // a nested table in a row that has other cells
	}
	row.Merges = p.merges.rangesAt(row.Number)
	return p.take(row)
}

func (p *htmlPage) endTable() error {
	err := p.endRow()
	p.merges = mergedRanges{}
	return err
}
