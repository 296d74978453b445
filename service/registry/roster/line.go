package roster

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// A lineKind says what a row below the headings is.
type lineKind int

const (
	homeLine    lineKind = iota
	sectionLine          // says where the homes below it are: 1栋, 东试小区
	otherLine            // a total, a signature, a title, a line to be filled in
	strangeLine          // a line of its own between the homes that is not understood
)

// signatureInitials are the first characters of what signaturePattern matches.
const signatureInitials = "制填审复经核统负单联盖日注备说第以"

var (
	totalPattern     = regexp.MustCompile(`(合计|总计|小计|共计|累计)[:：]?[^a-z]{0,12}$`)
	signaturePattern = regexp.MustCompile(`^(制表|填表|填报|审核|复核|经办|核对|统计人|统计员|负责人|单位负责人|` +
		`联系人|盖章|单位\(盖章|单位[:：]|日期|制作|注:|注：|注\d|` +
		`备注:|说明:|填写说明|填表说明|第\d+页|以下空白|以上)`)
)

// classifyRow says what a row is. place is what a section line names.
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

// classifyLone judges a row in which a single cell says something.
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

// statedPlace reads a line such as 小区名称：金园小区, also over two cells.
func statedPlace(g *grid, row int, filled []int) (place, bool) {
	labelled := func(c int) bool {
		said := g.ownCell(row, c).Text
		return strings.Contains(said, ":") || strings.Contains(said, "：")
	}
	if !slices.ContainsFunc(filled, labelled) {
		return place{}, false
	}
	said := rowText(g, row, filled)
	var p place
	if m := saidEstate.FindStringSubmatch(said); m != nil {
		p.estate = rule.PlaceName(m[1])
	}
	if m := saidCommunity.FindStringSubmatch(said); m != nil {
		p.community = rule.PlaceName(m[1])
	}
	return p, p != place{}
}

// rowText is what a row says, cell after cell.
func rowText(g *grid, row int, filled []int) string {
	var b strings.Builder
	for _, c := range filled {
		b.WriteString(cellText(g.ownCell(row, c)))
		b.WriteByte(' ')
	}
	return strings.TrimSpace(b.String())
}

// looksLikeHome reports whether a row of several cells holds a home. What only
// comes down from merged cells or is written ahead (序号, 小区, 楼栋) is a line
// still to be filled in.
func (t *tableReader) looksLikeHome(filled []int) bool {
	for _, c := range filled {
		if t.isHomeColumn(c) || t.isOwnerColumn(c) || c == t.at[certificate] || c == t.at[area] || c == t.at[ownerNumber] {
			return true
		}
	}
	return false
}

// hasArea reports whether a row has a number in the column of areas.
func (t *tableReader) hasArea(row int) bool {
	_, err := rule.Area(cellText(t.grid.ownCell(row, t.at[area])))
	return err == nil
}

// isSummary reports whether a row sums up others: 合计, 1栋小计.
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
		words := c == t.at[note] || t.isOwnerColumn(c) || // where 张小计 may stand
			slices.ContainsFunc(t.postal, func(p postalColumn) bool { return p.index == c && c != t.at[address] })
		if totalPattern.MatchString(folded) && len([]rune(folded)) <= 20 && (!words || len([]rune(folded)) == 2) {
			return true
		}
	}
	return false
}

// isBelowList reports whether a row stands below the list and not in it: who made
// it, who signed, what the columns mean.
func (t *tableReader) isBelowList(row int, first string) bool {
	if !strings.ContainsAny(first[:min(len(first), 3)], signatureInitials) {
		return false
	}
	return signaturePattern.MatchString(rule.Fold(first)) && !t.hasArea(row)
}

// isNumbering reports whether a row only counts the columns: 1, 2, 3, …
func (t *tableReader) isNumbering(row int, filled []int) bool {
	for n, c := range filled {
		if cellText(t.grid.ownCell(row, c)) != strconv.Itoa(n+1) {
			return false
		}
	}
	return len(filled) >= 5
}
