package projects

import (
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model/rule/roster"
)

// columnHeading is a column heading in an imported worksheet: its zero-based position, its text, and the column's unit
// of measurement, such as 万元. The unit is read from the headings or from the lines above them.
type columnHeading struct {
	at    int
	label string
	unit  workbook.Unit

	column int // index in columns; -1 if the heading is not recognised
	rank   int // of two headings that match the same column, the more exact one has the higher rank
}

// mayCountRows reports whether a heading says only 编号, without 项目, so that the column may hold row numbers instead of
// project numbers.
func (h columnHeading) mayCountRows() bool {
	return strings.Contains(h.label, "编号") && !strings.Contains(h.label, "项目")
}

// normalizeHead returns a heading in the form used for matching. It returns "" for a heading that is blank or only a
// unit.
func normalizeHead(head string) string {
	if workbook.IsUnit(head) || roster.IsBlank(head) {
		return ""
	}
	name, _ := workbook.NormalizeHeading(head)
	return strings.TrimSuffix(name, "%")
}

// unitOf returns a column's unit, taken from its heading, or else its group heading, or else the lines above the
// header.
func unitOf(m workbook.Measure, name, group string, above []string) workbook.Unit {
	return workbook.UnitOf(name, m).Or(workbook.UnitOf(group, m)).Or(workbook.UnitAbove(above, m))
}

var (
	numberColumn = columnNamed(numberHead)
	estateColumn = columnNamed(estateHead)
	yearColumn   = columnNamed(yearHead)
	totalColumn  = columnNamed(totalHead)
	paidColumn   = columnNamed(paidHead)
)

// amountColumns lists the indexes of the project ledger (项目台账) columns that can be imported and hold money, an area or
// a count. The columns for the shared budget of a renewal zone (片区) are left out.
var amountColumns = func() (places []int) {
	for i, c := range columns {
		if m := c.measure(); c.read != nil && !c.isShared() && m != 0 && m != workbook.Percent {
			places = append(places, i)
		}
	}
	return places
}()

func columnNamed(head string) int {
	return slices.IndexFunc(columns, func(c column) bool { return c.head == head })
}

var columnsByName = func() map[string]int {
	out := map[string]int{}
	for i, c := range slices.Backward(columns) { // If two columns share a name, the first one wins.
		for _, name := range append([]string{normalizeHead(c.head)}, c.also...) {
			out[name] = i
		}
	}
	return out
}()

// columnOf returns the index of the project ledger column that a heading means under its group heading (计划 under 开工, 中央
// under 资金来源), or -1 if there is none.
func columnOf(group, name string) int {
	if name == "" {
		name, group = group, ""
	}
	if group == "" || group == name {
		return columnByName(name)
	}
	bare := group
	for _, end := range []string{"时间", "日期", "资金"} {
		bare = strings.TrimSuffix(bare, end)
	}
	names := []string{group + name, bare + name, name + group, name + bare, name}
	switch {
	case slices.Contains([]string{"名称", "合计", "小计", "总计"}, name):
		names = append(names, group)
	case strings.Contains(group, "资金") || strings.Contains(group, "投资"):
		names = slices.Insert(names, 4, name+"资金") // Try this before the bare name: 原产权单位 alone names another column.
	}
	for _, one := range names {
		if i := columnByName(one); i >= 0 {
			isSpent := spentWords.MatchString(group) && !plannedHead.MatchString(name)
			if columns[i].isMoney() && columns[i].read != nil && isSpent {
				return -1
			}
			return i
		}
	}
	return -1
}

// ledgerReader parses an imported project ledger workbook row by row. In each worksheet it reads the title lines, then
// one or two header rows, then the rows of projects or work items.
type ledgerReader struct {
	out   *ledgerSheet
	found bool // a project ledger header was found in some worksheet

	sheet  string
	said   []string        // the lines above the header
	fields int             // number of fields in the header line of a text file
	last   []workbook.Cell // the resolved cells of the previous row, for ditto marks (同上)
	above  []string        // the previous row, or the header row, with merged ranges expanded
	row    int             // the row number of above
	before int             // index in out.odd at which this worksheet's warnings begin
	heads  map[int]columnHeading
	year   int  // year in the title or section heading above the next row; 0 if none
	second bool // whether the header has a second row
	works  map[string]int
}

func (r *ledgerReader) takeRow(sheet string, row workbook.Row, wide []workbook.Cell) error {
	if sheet != r.sheet {
		*r = ledgerReader{out: r.out, found: r.found, sheet: sheet, before: len(r.out.odd)}
	}
	switch {
	case r.works != nil:
		r.readWork(row, wide)
	case r.heads == nil:
		r.fields = row.Fields
		r.year = findSheetYear(sheet, r.said)
		r.considerHeader(row.Number, cellWords(row.Cells), cellWords(wide))
	case row.Number == r.row+1 && !r.second && r.isSecond(cellWords(row.Cells)):
		r.second, r.fields = true, max(r.fields, row.Fields)
		r.readHeader(row.Number, r.above, cellWords(row.Cells), cellWords(wide))
	case columnByName(normalizeHead(textAt(cellWords(row.Cells), r.heads[estateColumn].at))) == estateColumn:
		r.second = false // The header is repeated, as on each printed page.
		r.before = len(r.out.odd)
		r.considerHeader(row.Number, cellWords(row.Cells), cellWords(wide))
	default:
		return r.readProject(row, wide)
	}
	return nil
}

func cellWords(cells []workbook.Cell) []string {
	return slicex.Map(cells, workbook.Cell.TypedText)
}

// considerHeader tries to read a spreadsheet row as the column headings of a project ledger (项目台账) or of a list of work
// items. cells holds the row's texts. spread holds the same texts, with a merged cell's text repeated in each column
// that it covers. The row above may supply headings for groups of ledger columns, unless it is a title.
func (r *ledgerReader) considerHeader(row int, cells, spread []string) {
	if r.works = worksHead(cells); r.works != nil {
		return
	}
	var groups []string
	if r.row == row-1 && len(slices.Compact(slices.DeleteFunc(slices.Clone(r.above),
		func(text string) bool { return text == "" }))) > 1 {
		groups = r.above
	}
	if !r.readHeader(row, groups, cells, spread) {
		r.said = append(r.said[max(0, len(r.said)-20):], strings.Join(cells, " "))
	}
	r.above, r.row = spread, row
}

// isSecond reports whether the row below the header of an imported worksheet is a second header row. That is so if it
// holds no project number or estate name, and at least one known column heading.
func (r *ledgerReader) isSecond(cells []string) bool {
	for _, i := range []int{numberColumn, estateColumn} {
		h, there := r.heads[i]
		name := normalizeHead(textAt(cells, h.at))
		if there && name != "" && columnOf(normalizeHead(textAt(r.above, h.at)), name) != i {
			return false
		}
	}
	for at, text := range cells {
		if text != "" && columnOf(normalizeHead(textAt(r.above, at)), normalizeHead(text)) >= 0 {
			return true
		}
	}
	return false
}

func textAt(cells []string, at int) string {
	if at < len(cells) {
		return cells[at]
	}
	return ""
}

// readHeader reports whether a spreadsheet row is the header of a project ledger (项目台账), and if so stores which heading
// is which column. cells is the row, and spread is the same row with the text of merged cells repeated. groups holds
// the group headings above it.
func (r *ledgerReader) readHeader(row int, groups, cells, spread []string) bool {
	all := strings.Join(slices.Concat(groups, spread), " ")
	if !strings.ContainsAny(all, "区院") {
		return false // no column for the estate
	}
	var headings []columnHeading
	found := map[int]columnHeading{}
	for at := range max(len(groups), len(spread)) {
		over, text := textAt(groups, at), textAt(spread, at)
		if at > 0 && textAt(cells, at) == "" && text == textAt(spread, at-1) && over == textAt(groups, at-1) {
			continue // still in the same merged range
		}
		h := newHeading(at, over, text, all)
		if h.column >= 0 && columns[h.column].measure() != 0 {
			h.unit = unitOf(columns[h.column].measure(), text, over, r.said)
		}
		if earlier, again := found[h.column]; h.column >= 0 && (!again || earlier.rank < h.rank) {
			found[h.column] = h
		}
		headings = append(headings, h)
	}
	if !r.isLedger(found, all) {
		return false
	}
	r.heads, r.found = found, true
	r.out.odd = r.out.odd[:r.before]
	for _, h := range headings {
		if code, message := findHeadingDoubt(h, found); code != "" {
			r.out.odd = append(r.out.odd, headFinding(r.sheet, row, h.at, h.label, code, message))
		}
	}
	return true
}

// isLedger reports whether the columns found in an imported worksheet are enough for a project ledger (项目台账). There
// must be a column for the estate and one for the project number, year or total investment. If the worksheet's name or
// title states a year, any known second column will do. But if the headings (labels) suggest an owners' list (业主名册),
// the project number is required.
func (r *ledgerReader) isLedger(found map[int]columnHeading, labels string) bool {
	has := func(i int) bool { _, there := found[i]; return there }
	hasProjects := has(yearColumn) || has(totalColumn) || r.year != 0 && len(found) > 1
	return has(estateColumn) && (has(numberColumn) || hasProjects && !ownersHead.MatchString(labels))
}

func findHeadingDoubt(h columnHeading, found map[int]columnHeading) (code, message string) {
	switch taken, isKnown := found[h.column]; {
	case h.label == "" || normalizeHead(h.label) == "序号":
	case !isKnown && spentWords.MatchString(h.label) && strings.ContainsAny(h.label, "资金元"):
		return "column_unknown", "已到位、已支出的钱不是计划投资，未录入"
	case !isKnown:
		return "column_unknown", "没有这一列，未录入"
	case taken.at != h.at:
		return "column_unknown", "与“" + taken.label + "”是同一项，只录入那一列"
	case columns[h.column].isMoney() && columns[h.column].read != nil && !h.unit.Written:
		return "unit_assumed", "没有写明单位，按元读取"
	}
	return "", ""
}

// cellShows reports whether an imported cell has the same value as the project ledger shows.
func cellShows(c workbook.Cell, value any) bool {
	if text, isText := value.(string); isText {
		return cellText(c.TypedText()) == text
	}
	read, err := c.Hundredths(workbook.Count, workbook.Unit{})
	return err == nil && read == toHundredths(value)
}
