package projects

import (
	"slices"
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
)

// columnHeading is where a column stands in a sheet (from 0), what the sheet calls it, and the unit
// that the names and lines over it give.
type columnHeading struct {
	at    int
	label string
	unit  workbook.Unit
}

// normalizeHead is how a head is compared; a unit alone is no name.
func normalizeHead(head string) string {
	if workbook.IsUnit(head) || roster.IsBlank(head) {
		return ""
	}
	name, _ := workbook.Heading(head)
	return strings.TrimSuffix(name, "%")
}

// unitOf returns the unit of a column: the nearest of its name, its group and the lines above.
func unitOf(m workbook.Measure, name, group string, above []string) workbook.Unit {
	return workbook.UnitOf(name, m).Or(workbook.UnitOf(group, m)).Or(workbook.UnitAbove(above, m))
}

var numberColumn, estateColumn = columnNamed(numberHead), columnNamed(estateHead)

func columnNamed(head string) int {
	return slices.IndexFunc(columns, func(c column) bool { return c.head == head })
}

// columnByName is the column that goes by a name; -1 for none.
func columnByName(name string) int {
	if i, known := columnsByName[name]; known {
		return i
	}
	return -1
}

var columnsByName = func() map[string]int {
	out := map[string]int{}
	for i, c := range slices.Backward(columns) { // the first with a name has it
		for _, name := range append([]string{normalizeHead(c.head)}, c.also...) {
			out[name] = i
		}
	}
	return out
}()

// columnOf is the column that a name stands for under the name of its group
// (开工 over 计划, 资金来源 over 中央); -1 for none.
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
		names = slices.Insert(names, 4, name+"资金") // 原产权单位 is a name elsewhere
	}
	for _, one := range names {
		if i := columnByName(one); i >= 0 {
			if columns[i].isMoney() && columns[i].read != nil && slices.ContainsFunc(actualAmountWords,
				func(word string) bool { return strings.Contains(group, word) }) {
				return -1
			}
			return i
		}
	}
	return -1
}

// actualAmountWords are words of groups whose amounts came in or went out: they are not
// what was planned.
var actualAmountWords = []string{"到位", "支付", "完成", "下达"}

// ledgerReader goes through a workbook: above the names of each sheet, between
// two rows of names, and through the projects or works below.
type ledgerReader struct {
	out   *ledgerSheet
	found bool // a ledger, in any sheet

	sheet  string
	said   []string        // the lines above the names
	fields int             // of the line of names in a text file
	last   []workbook.Cell // what counted in the row before, for marks that repeat it
	above  []string        // the row before, or the names, with merged ranges spread
	row    int             // its number
	before int             // of out.odd, where this sheet's begin
	heads  map[int]columnHeading
	second bool // whether the names have a second row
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
		r.considerHeader(row.Number, cellWords(row.Cells), cellWords(wide))
	case row.Number == r.row+1 && !r.second && r.isSecond(cellWords(row.Cells)):
		r.second, r.fields = true, max(r.fields, row.Fields)
		r.readHeader(row.Number, r.above, cellWords(row.Cells), cellWords(wide))
	default:
		return r.readProject(row, wide)
	}
	return nil
}

func cellWords(cells []workbook.Cell) []string {
	out := make([]string, len(cells))
	for i, c := range cells {
		out[i] = c.Words()
	}
	return out
}

// considerHeader takes a row for names if it can be: under those of the row before,
// unless that is a title.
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

// isSecond reports whether the row below the names goes on with them: it names
// no project, and at least one column.
func (r *ledgerReader) isSecond(cells []string) bool {
	for _, i := range []int{numberColumn, estateColumn} {
		if at := r.heads[i].at; at < len(cells) && strings.TrimSpace(cells[at]) != "" {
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

// readHeader finds the columns of a row of names under their groups; one without the
// number and the estate is none.
func (r *ledgerReader) readHeader(row int, groups, cells, spread []string) bool {
	found, odd := map[int]columnHeading{}, []workbook.Finding(nil)
	if !slices.ContainsFunc(slices.Concat(groups, spread), func(text string) bool { return strings.Contains(text, "区") }) {
		return false // no column for the estate
	}
	for at := range max(len(groups), len(spread)) {
		over, text := textAt(groups, at), textAt(spread, at)
		if at > 0 && textAt(cells, at) == "" && text == textAt(spread, at-1) && over == textAt(groups, at-1) {
			continue // the same merged range
		}
		label := strings.Trim(strings.Join(slices.Compact([]string{over, text}), "／"), "／")
		i := columnOf(normalizeHead(over), normalizeHead(text))
		if _, again := found[i]; i < 0 || again {
			if label != "" && label != "序号" {
				odd = append(odd, headFinding(r.sheet, row, at, label, "column_unknown", "没有这一列，未录入"))
			}
			continue
		}
		h := columnHeading{at: at, label: label}
		if m := columns[i].measure(); m != 0 {
			h.unit = unitOf(m, text, over, r.said)
		}
		if columns[i].isMoney() && columns[i].read != nil && !h.unit.Written {
			odd = append(odd, headFinding(r.sheet, row, at, label, "unit_assumed", "没有写明单位，按元读取"))
		}
		found[i] = h
	}
	_, numbered := found[numberColumn]
	if _, named := found[estateColumn]; !numbered || !named {
		return false
	}
	r.heads, r.found = found, true
	r.out.odd = append(r.out.odd[:r.before], odd...)
	return true
}

// isSum reports whether a cell names a row of sums.
func isSum(text string) bool {
	return slices.Contains([]string{"合计", "总计", "小计", "total"}, strings.TrimSuffix(roster.Fold(text), ":"))
}

// cellShows reports whether a cell says what the ledger shows there.
func cellShows(c workbook.Cell, value any) bool {
	hundredths := func(n int64) bool {
		read, err := c.Hundredths(workbook.Count, workbook.Unit{})
		return err == nil && read == n
	}
	switch v := value.(type) {
	case quantity.Fen:
		return hundredths(int64(v))
	case int64:
		return hundredths(v * 100)
	case string:
		return cellText(c.Words()) == v
	}
	return false
}
