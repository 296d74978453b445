package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// A column is one column of a table and what its headings say.
type column struct {
	index   int    // from 0
	heading string // as the list writes it, the upper headings first
	word    string // its lowest heading as it is compared
	over    string // a heading above that says where the homes are: 1单元
	meaning
}

// A table is a block of a sheet under headings of its own. Several may stand
// below each other or side by side.
type table struct {
	header      int // the row that holds most of the headings, by its number
	above       int // where its headings begin, as an index of rows
	first, last int // its rows, as indexes; last is not one of them
	left, right int // its columns; right is not one of them
	columns     []column
	over        string // a heading over the whole table that says where its homes are
}

// tablesOf finds the tables of a sheet by their headings.
func tablesOf(g *grid, choice func(column int) (field, bool)) []table {
	var tables []table
	names := headingCache{}
	open := 0 // the first of the tables that still go on
	for row := 0; row < len(g.rows); row++ {
		if !mayBeHeader(g, row, names, choice) {
			continue
		}
		above, after := headerLines(g, row)
		columns := columnsOf(g, above, after, choice)
		withoutSummaries(columns)
		found := sideBySide(columns)
		found = slices.DeleteFunc(found, func(t table) bool { return !t.listsHomes() && !t.listsOwners() })
		if len(found) == 0 && !slices.ContainsFunc(columns, func(c column) bool {
			return c.field == room ||
				c.field == address
		}) {
			continue
		}
		for i := open; i < len(tables); i++ {
			tables[i].last = above
		}
		open = len(tables)
		if len(found) == 0 { // a table of tenants below the list
			continue
		}
		for _, t := range found {
			t.header, t.above, t.first, t.last = g.rows[fullestRow(g, above, after)].Number, above, after, len(g.rows)
			tables = append(tables, t)
		}
		row = after - 1
	}
	for i := range tables {
		tables[i].markTotals(g)
	}
	return tables
}

// markTotals ranks last the areas that are of a whole building or stairwell though their
// heading does not say so: 建筑面积 beside 房屋面积. What the caller has named stays.
func (t *table) markTotals(g *grid) {
	isArea := func(c column) bool { return c.field == area && c.kind.isHomes() }
	for i, c := range t.columns {
		isPart := func(o column) bool { return isArea(o) && o.index != c.index && t.isTotalOf(g, c.index, o.index) }
		if isArea(c) && c.rank >= 0 && t.hasColumn(isPart) {
			t.columns[i].rank = int(otherArea)
		}
	}
}

// largeHome is an area that few homes of an old estate reach, in 0.01 m².
const largeHome quantity.Area = 300_00

// isTotalOf reports whether one column holds totals of another in most of the first rows:
// the exact sum of several rows, or more than a home has and at least twice as much.
// An empty cell continues the total above it.
func (t *table) isTotalOf(g *grid, totals, parts int) bool {
	var total, sum quantity.Area
	rows, summed, fitting := 0, 0, 0
	for row := t.first; row < min(t.last, t.first+1000); row++ {
		if said, err := rule.Area(cellText(g.ownCell(row, totals))); err == nil && said != total {
			total, sum, summed = said, 0, 0
		}
		part, err := rule.Area(cellText(g.ownCell(row, parts)))
		if err != nil || part <= 0 {
			continue
		}
		rows, summed, sum = rows+1, summed+1, sum+part
		switch {
		case total > largeHome && total >= 2*part:
			fitting, sum, summed = fitting+1, 0, 0
		case sum == total && summed > 1:
			fitting, sum, summed = fitting+summed, 0, 0
		}
	}
	return fitting > 1 && 2*fitting > rows
}

// A headingCache remembers which texts are names of columns: most cells say
// what others have said.
type headingCache map[string]bool

func (names headingCache) hasHeading(text string) bool {
	is, seen := names[text]
	if !seen {
		is = meaningOf([]string{text}).field != unknown
		if len(names) < 10_000 {
			names[text] = is
		}
	}
	return is
}

// mayBeHeader reports whether a row holds names of columns and no data.
func mayBeHeader(g *grid, row int, names headingCache, choice func(int) (field, bool)) bool {
	known, filled, data := 0, 0, 0
	for i, c := range g.rows[row].Cells {
		said := cellText(c)
		if said == "" {
			continue
		}
		filled++
		if c.Kind != workbook.Text || manyDigits(said) {
			if data++; data > 2 && data > known {
				return false
			}
			continue
		}
		if _, chosen := choice(i); chosen || names.hasHeading(said) {
			known++
		} else if filled == 4 && known == 0 {
			return false
		}
	}
	return known >= 2 && known > data && 3*known >= filled
}

func manyDigits(s string) bool {
	digits := 0
	for _, r := range s {
		if unicode.IsDigit(r) {
			digits++
		}
	}
	return digits > 2 && 2*digits > len([]rune(s))
}

// headerLines says where the headings begin and where the data does, around a
// row that holds some of them.
func headerLines(g *grid, row int) (above, after int) {
	above, after = row, row+1
	for above > 0 && row-above < 2 && isGroupRow(g, above-1, above) {
		above--
	}
	for after < len(g.rows) && after-row < 3 && headerContinues(g, row, after) {
		after++
	}
	return above, after
}

// isGroupRow reports whether a row above holds headings over several columns.
func isGroupRow(g *grid, row, below int) bool {
	filled := g.filledColumns(row, 0, g.rowWidth(row))
	if g.rows[row].Number != g.rows[below].Number-1 || len(filled) == 0 {
		return false
	}
	width := len(g.filledColumns(below, 0, g.rowWidth(below)))
	for _, c := range filled {
		cell := g.ownCell(row, c)
		if cell.Kind != workbook.Text || strings.ContainsAny(cell.Text, ":：") || manyDigits(cell.Text) ||
			titlePattern.MatchString(rule.Fold(cell.Text)) || strings.IndexFunc(cell.Text, unicode.IsLetter) < 0 {
			return false
		}
		if m, ok := g.mergedRange(row, c); ok && len(filled) == 1 && m.Right-m.Left+1 >= width {
			return false // a title
		}
	}
	return len(filled) > 1 || filled[0] > 0
}

// headerContinues reports whether a row below a heading holds headings too: merged
// cells reach down to it, or it only holds names of columns.
func headerContinues(g *grid, header, row int) bool {
	if g.rows[row].Number > g.rows[header].Number+3 {
		return false
	}
	for _, m := range g.rows[row].Merges {
		if m.Top <= g.rows[header].Number && m.Bottom >= g.rows[row].Number {
			return true
		}
	}
	filled := g.filledColumns(row, 0, g.rowWidth(row))
	known := 0
	for _, c := range filled {
		cell := g.ownCell(row, c)
		if cell.Kind != workbook.Text || manyDigits(cell.Text) {
			return false
		}
		upper := cmp.Or(g.cellOverColumns(row-1, c), besideGroup(g, row-1, c))
		if meaningOf([]string{cell.Text}).field != unknown || meaningOf([]string{upper, cell.Text}).field != unknown {
			known++
		}
	}
	return len(filled) > 1 && 3*known >= 2*len(filled) && g.rows[row].Number == g.rows[row-1].Number+1
}

// fullestRow is the header's row that says most.
func fullestRow(g *grid, above, after int) int {
	best := above
	for row := above; row < after; row++ {
		if len(g.filledColumns(row, 0, g.rowWidth(row))) > len(g.filledColumns(best, 0, g.rowWidth(best))) {
			best = row
		}
	}
	return best
}

// columnsOf reads the headings of every column from the top down.
func columnsOf(g *grid, above, after int, choice func(int) (field, bool)) []column {
	width := 0
	for row := above; row < after; row++ {
		width = max(width, g.rowWidth(row))
	}
	var columns []column
	for i := range width {
		var path []string
		over := ""
		for row := above; row < after; row++ {
			said := g.cellOverColumns(row, i)
			if said == "" && row < after-1 {
				said = besideGroup(g, row, i)
			}
			if row < after-1 && isPlace(said) {
				over = said
			} else if said != "" && (len(path) == 0 || path[len(path)-1] != said) {
				path = append(path, said)
			}
		}
		c := column{index: i, heading: strings.Join(path, " "), over: over, meaning: meaningOf(path)}
		if f, ok := choice(i); ok {
			c.meaning = meaning{field: f, rank: -1}
			if f == owner {
				c.who = holder
			}
			if f == area {
				c.kind = plainArea
			}
		}
		if len(path) > 0 {
			c.word, _ = workbook.Heading(path[len(path)-1])
		}
		columns = append(columns, c)
	}
	return columns
}

// isPlace reports whether a heading says where the homes below it are.
func isPlace(said string) bool {
	if said == "" || meaningOf([]string{said}).field != unknown {
		return false
	}
	_, ok := placeOf(said, nil)
	return ok
}

// besideGroup gives the heading over several columns that stands in the first
// of them without merged cells.
func besideGroup(g *grid, row, column int) string {
	if cellText(g.ownCell(row+1, column)) == "" {
		return ""
	}
	for c := column - 1; c >= 0; c-- {
		said := cellText(g.ownCell(row, c))
		if cellText(g.ownCell(row+1, c)) == "" {
			return ""
		}
		if said != "" {
			word, _ := workbook.Heading(said)
			field := meaningOf([]string{said}).field
			if field == owner || field == area || roleEnd.MatchString(word) || personWord.MatchString(word) {
				return said
			}
			return ""
		}
	}
	return ""
}

// sideBySide parts the columns where the same headings come again, the room's
// among them. What stands before the first of them (楼栋) belongs to each.
func sideBySide(columns []column) []table {
	alike := withSynonymsAlike(columns)
	starts := tableStarts(alike)
	shared := 0
	for len(starts) > 1 && shared < starts[1] && !hasWord(alike[starts[1]:], alike[shared].word) {
		shared++
	}
	var tables []table
	for n, start := range starts {
		t := table{left: start, right: maxColumns}
		if n+1 < len(starts) {
			t.right = starts[n+1]
		}
		if n > 0 {
			for _, c := range columns[:shared] {
				if c.field >= community && c.field <= floor {
					t.columns = append(t.columns, c)
				}
			}
		}
		for _, c := range columns[t.left:min(t.right, len(columns))] {
			t.columns = append(t.columns, c)
			t.over = cmp.Or(t.over, c.over)
		}
		tables = append(tables, t)
	}
	return tables
}

// withSynonymsAlike gives the columns of one field one word (房号 and 室号), where room, owner
// and area come twice or more, each time in the same order.
func withSynonymsAlike(columns []column) []column {
	var order []field
	for _, c := range columns {
		if c.field == room || c.field == area && c.kind.isHomes() || c.field == owner && c.who != somebody {
			order = append(order, c.field)
		}
	}
	const n = 3
	if order = slices.Compact(order); len(order) < 2*n || !slices.Equal(order[:n], order[n:2*n]) {
		return columns
	}
	alike := slices.Clone(columns)
	for i, c := range columns {
		if c.field != unknown && c.who != somebody && (i == 0 || columns[i-1].field != c.field) {
			alike[i].word = columns[slices.IndexFunc(columns, func(o column) bool { return o.field == c.field })].word
		}
	}
	return alike
}

// tableStarts are the columns in which tables begin: the first, and each from
// which at least two headings come again.
func tableStarts(columns []column) []int {
	starts := []int{0}
	for i, c := range columns {
		begin := starts[len(starts)-1]
		if c.who == somebody || c.field != room && c.field != address || !hasWord(columns[begin:i], c.word) {
			continue
		}
		start := i
		for j := i - 1; j > begin; j-- {
			if columns[j].word == "" {
				continue
			}
			if !hasWord(columns[begin:j], columns[j].word) {
				break
			}
			start = j
		}
		if countRepeated(columns[begin:start], columns[start:]) >= 2 {
			starts = append(starts, start)
		}
	}
	return starts
}

// maxColumns is where the last table of a line ends at the latest.
const maxColumns = 256

func hasWord(columns []column, word string) bool {
	return word != "" && slices.ContainsFunc(columns, func(c column) bool { return c.word == word })
}

// countRepeated counts the headings that come again behind.
func countRepeated(columns, behind []column) int {
	words := map[string]bool{}
	for _, c := range behind {
		if hasWord(columns, c.word) {
			words[c.word] = true
		}
	}
	return len(words)
}

// withoutSummaries takes away what the headings of a block mean that stands
// behind an empty column and counts homes: 楼栋, 户数, 总面积.
func withoutSummaries(columns []column) {
	for start := 0; start < len(columns); {
		end := start
		for end < len(columns) && columns[end].heading != "" {
			end++
		}
		block := columns[start:end]
		counts := slices.ContainsFunc(block, func(c column) bool {
			return c.field == unknown &&
				countWord.MatchString(c.word)
		})
		homes := slices.ContainsFunc(block, func(c column) bool {
			return c.field == room || c.field == address ||
				c.field == owner
		})
		for i := range block {
			if start > 0 && counts && !homes {
				block[i].meaning = meaning{}
			}
		}
		start = end + 1
	}
}

var countWord = regexp.MustCompile(`(户|套|人|栋|房|总|间)数|数量|合计|占比|率$`)

func (t *table) hasColumn(match func(column) bool) bool { return slices.ContainsFunc(t.columns, match) }

// listsHomes reports whether the table names homes, or at least both their
// owners and areas: a list of people to call, or of tenants beside the list of
// owners, is no list of homes.
func (t *table) listsHomes() bool {
	fields := map[field]bool{}
	for _, c := range t.columns {
		if !slices.Contains([]field{unknown, serial, note, occupancy, postal}, c.field) &&
			c.who != somebody && c.kind.isHomes() {
			fields[c.field] = true
		}
	}
	if fields[owner] && fields[area] {
		return true
	}
	others := t.hasColumn(func(c column) bool { return c.who == somebody })
	return len(fields) > 1 && (fields[room] || fields[address]) && (fields[owner] || fields[area] || !others)
}

// listsOwners reports whether the table lists people by numbers, for homes that
// another sheet lists.
func (t *table) listsOwners() bool {
	number := func(c column) bool { return c.field == ownerNumber || c.field == serial }
	return !t.listsHomes() && t.hasColumn(number) &&
		t.hasColumn(func(c column) bool { return c.field == owner && c.who != somebody })
}

var titlePattern = regexp.MustCompile(`(名册|名单|清册|信息表|登记表|一览表|统计表|明细表|花名册|台账|清单|[总字名见底查费示认决况]表)(\(.*\))?$`)
