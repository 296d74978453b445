package roster

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// A lineKind classifies a row below the headings of a table.
type lineKind int

const (
	homeLine    lineKind = iota
	sectionLine          // a section heading that gives the location of the homes below it: 1栋, 东试小区
	otherLine            // an ignored row: a total, a signature, a title or an unfilled row
	strangeLine          // a single-cell row between the homes that is not understood
)

// signatureInitials holds the first character of every phrase that signaturePattern matches, for a quick pre-check.
const signatureInitials = "制填审复经核统负单联盖日注备说第以"

var (
	totalPattern     = regexp.MustCompile(`(合计|总计|小计|共计|累计)[:：]?[^a-z]{0,12}$`)
	signaturePattern = regexp.MustCompile(`^(制表|填表|填报|审核|复核|经办|核对|统计人|统计员|负责人|单位负责人|` +
		`联系人|盖章|单位\(盖章|单位[:：]|日期|制作|注:|注：|注\d|` +
		`备注:|说明:|填写说明|填表说明|第\d+页|以下空白|以上)`)
)

// classifyRow returns the kind of a row and, for a section heading, the place that it names.
func (t *tableReader) classifyRow(row int) (lineKind, place) {
	filled := t.grid.filledColumns(row, t.left, t.right)
	if len(filled) < 2 {
		if lone := t.grid.filledColumns(row, 0, t.grid.rowWidth(row)); len(lone) == 1 {
			filled = lone
		}
	}
	if len(filled) == 0 || row == t.first && t.isNumbering(row, filled) {
		return otherLine, place{}
	}
	first := cellText(t.grid.ownCell(row, filled[0]))
	if t.isSummary(row, filled) || t.isBelowList(row, first) {
		return otherLine, place{}
	}
	if len(filled) == 1 {
		return t.classifyLone(row, filled[0], first)
	}
	if p, ok := statedPlace(t.grid, row, filled); ok && !t.hasArea(row) {
		return sectionLine, p
	}
	if !t.looksLikeHome(filled) {
		return otherLine, place{}
	}
	return homeLine, place{}
}

// classifyLone decides what a row of an owners' list with only one non-empty cell is: a home, a section heading such as
// 1栋, a row to ignore, or a row that is not understood. For a section heading it also returns the place that the
// heading names.
func (t *tableReader) classifyLone(row, column int, said string) (lineKind, place) {
	c := t.grid.ownCell(row, column)
	if c.Kind != workbook.Text {
		if t.isHomeColumn(column) {
			return homeLine, place{}
		}
		return otherLine, place{}
	}
	if p, ok := placeOf(said, t.options.Stored); ok {
		return sectionLine, p
	}
	if p, ok := statedPlace(t.grid, row, []int{column}); ok {
		return sectionLine, p
	}
	m, merged := t.grid.mergedRange(row, column)
	wide := merged && m.Right-m.Left >= 2
	folded := rule.Fold(said)
	switch {
	case titlePattern.MatchString(folded) || len([]rune(folded)) > 24 && column != t.at[address]:
		return otherLine, place{}
	case wide || !t.isHomeColumn(column) && !t.isOwnerColumn(column):
		if row+1 < t.last && !strings.ContainsAny(folded, "。;；") && (wide || column == t.left) {
			return strangeLine, place{}
		}
		return otherLine, place{}
	}
	return homeLine, place{}
}

func (t *tableReader) isHomeColumn(column int) bool {
	return column == t.at[room] || column == t.at[address]
}

func (t *tableReader) isOwnerColumn(column int) bool {
	return slices.ContainsFunc(t.owners, func(o ownerColumns) bool {
		return slices.Contains(o.names, column) || slices.Contains(o.documents, column) || slices.Contains(o.phones, column)
	})
}

// statedPlace parses a row such as 小区名称：金园小区, which may be split over two cells, and reports whether it names a place.
func statedPlace(g *grid, row int, filled []int) (place, bool) {
	labelled := func(c int) bool {
		said := g.ownCell(row, c).Text
		return strings.Contains(said, ":") || strings.Contains(said, "：")
	}
	if !slices.ContainsFunc(filled, labelled) {
		return place{}, false
	}
	p := readLabelledPlace(rowText(g, row, filled))
	return p, p != place{}
}

// rowText returns the texts of the given cells of a row, joined by spaces.
func rowText(g *grid, row int, filled []int) string {
	texts := slicex.Map(filled, func(c int) string { return cellText(g.ownCell(row, c)) })
	return strings.TrimSpace(strings.Join(texts, " "))
}

// looksLikeHome reports whether a row of an owners' list describes a home, given the columns that are filled in it. A
// row in which only cells such as 序号, 小区 and 楼栋 are filled does not: it is an unused row of the template.
func (t *tableReader) looksLikeHome(filled []int) bool {
	return slices.ContainsFunc(filled, func(c int) bool {
		return t.isHomeColumn(c) || t.isOwnerColumn(c) || c == t.at[certificate] || c == t.at[area] || c == t.at[ownerNumber]
	})
}

// hasArea reports whether a row has a number in the column of areas.
func (t *tableReader) hasArea(row int) bool {
	_, err := rule.Area(cellText(t.grid.ownCell(row, t.at[area])))
	return err == nil
}

// isSummary reports whether a row is a total or subtotal, such as 合计 or 1栋小计.
func (t *tableReader) isSummary(row int, filled []int) bool {
	for _, c := range filled {
		said := cellText(t.grid.ownCell(row, c))
		if strings.EqualFold(said, "total") {
			return true
		}
		if !strings.Contains(said, "计") {
			continue
		}
		folded := rule.Fold(said)
		words := c == t.at[note] || t.isOwnerColumn(c) || // free text, where a name such as 张小计 may appear
			slices.ContainsFunc(t.postal, func(p postalColumn) bool { return p.index == c && c != t.at[address] })
		if totalPattern.MatchString(folded) && len([]rune(folded)) <= 20 && (!words || len([]rune(folded)) == 2) {
			return true
		}
	}
	return false
}

// isBelowList reports whether a row is a footer, such as the author, a signature or notes on the columns.
func (t *tableReader) isBelowList(row int, first string) bool {
	if !strings.ContainsAny(first[:min(len(first), 3)], signatureInitials) {
		return false
	}
	return signaturePattern.MatchString(rule.Fold(first)) && !t.hasArea(row)
}

// isNumbering reports whether a row merely numbers the columns: 1, 2, 3 and so on, up to at least 5.
func (t *tableReader) isNumbering(row int, filled []int) bool {
	for n, c := range filled {
		if cellText(t.grid.ownCell(row, c)) != strconv.Itoa(n+1) {
			return false
		}
	}
	return len(filled) >= 5
}
