package projects

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
)

// zoneImport is what a file says of a zone.
type zoneImport struct {
	name string
	sums map[string]quantity.Fen // that its projects share, by the head of the project's own column
}

// groupZones finds the rows that belong together, and takes out of them the amounts that are not one estate's.
func (l *loader) groupZones() {
	zones := map[string]*zoneImport{}
	for _, group := range l.listGroups() {
		name := l.nameZone(group, zones)
		if name == "" {
			continue
		}
		for _, r := range group {
			own := cmp.Or(r.cellText(zoneHead), name)
			zones[own] = cmp.Or(zones[own], &zoneImport{name: own, sums: map[string]quantity.Fen{}})
			r.zone = zones[own]
		}
		for _, r := range group {
			l.readZoneColumns(r)
		}
		l.shareAmounts(group)
	}
}

// listGroups returns the rows in groups: those with one number, and those under one merged sum. A repetition of a
// number with its estate is in no group.
func (l *loader) listGroups() (groups [][]*ledgerRow) {
	byNumber := map[string]int{}
	previous := -1
	for i := range l.rows {
		r := &l.rows[i]
		number := l.numberOf(r)
		at, isRepeated := byNumber[number]
		switch {
		case previous >= 0 && len(r.merged) > 0:
			at = previous
		case !isRepeated || number == "":
			at = len(groups)
			groups = append(groups, nil)
		case slices.ContainsFunc(groups[at], r.hasSameEstate):
			continue
		}
		groups[at] = append(groups[at], r)
		byNumber[number] = at
		l.estates[number] = append(l.estates[number], r.cellText(estateHead))
		previous = at
	}
	return groups
}

func (r *ledgerRow) hasSameEstate(other *ledgerRow) bool {
	return r.cellText(estateHead) == other.cellText(estateHead) && r.cellText("社区") == other.cellText("社区")
}

// nameZone returns the zone that the file or the ledger has for a group. Several rows without one get their
// project's name or number, and a single row none.
func (l *loader) nameZone(group []*ledgerRow, taken map[string]*zoneImport) string {
	var given, stored string
	name := group[0].cellText("项目名称")
	for _, r := range group {
		given = cmp.Or(given, r.cellText(zoneHead))
		for _, v := range l.known[l.numberOf(r)] {
			if stored == "" || v.Estate == r.cellText(estateHead) && len(group) == 1 {
				stored = v.Zone
			}
		}
		if own := r.cellText("项目名称"); own != "" && own != name {
			name = ""
		}
	}
	if given != "" || stored != "" || len(group) == 1 {
		return cmp.Or(given, stored)
	}
	if name == "" || taken[name] != nil || l.budgets[name] != nil {
		name = l.numberOf(group[0]) + "片区"
	}
	l.addWarning(group[0], numberHead, "zone_formed",
		fmt.Sprintf("%d 个小区共用项目编号或合并单元格，各建一个项目，同属片区“%s”。如果是编号写重了，请改正后再导入", len(group), name))
	return name
}

// readZoneColumns reads the columns in which an exported ledger has a zone's money.
func (l *loader) readZoneColumns(r *ledgerRow) {
	for i, c := range columns {
		fen, isSound := r.readSum(i)
		if !c.isShared() || !isSound {
			continue
		}
		head := strings.TrimPrefix(c.head, zoneHead)
		if earlier, isSaid := r.zone.sums[head]; isSaid && earlier != fen {
			r.wrong[i] = "与同一片区前面填写的金额不一致"
			continue
		}
		r.zone.sums[head] = fen
	}
}

// readSum reads a cell of money; isSound is false if there is none, or it cannot be read.
func (r *ledgerRow) readSum(i int) (fen quantity.Fen, isSound bool) {
	cell, isSaid := r.cells[i]
	if !isSaid || !columns[i].isMoney() || r.wrong[i] != "" || r.overflows {
		return 0, false
	}
	wrong := readMoney(&rowImport{cell: cell, unit: r.heads[i].unit}, func(read quantity.Fen) { fen = read })
	return fen, wrong == ""
}

// shareAmounts finds the amounts that stand for several rows of a group. A merged cell does. Without merged cells, as
// in a text file, so does one that is written once or alike in all rows, if the total is written that way too.
func (l *loader) shareAmounts(group []*ledgerRow) {
	_, isExported := group[0].heads[columnNamed(zoneHead+totalHead)]
	hasMerges := slices.ContainsFunc(group, func(r *ledgerRow) bool { return len(r.merged) > 0 })
	isUnmerged := len(group) > 1 && !isExported && !hasMerges && isWrittenOnce(group, columnNamed(totalHead))
	for i, c := range columns {
		if m := c.measure(); c.read == nil || c.isShared() || m == 0 || m == workbook.Percent {
			continue
		}
		if isUnmerged && isWrittenOnce(group, i) {
			l.shareAmount(group, i)
		}
		for from := 0; from < len(group); {
			to := from + 1
			for to < len(group) && slices.Contains(group[to].merged, i) {
				to++
			}
			if to-from > 1 {
				l.shareAmount(group[from:to], i)
			}
			from = to
		}
	}
}

// isWrittenOnce reports whether no row after the first has an amount of its own in a column.
func isWrittenOnce(rows []*ledgerRow, i int) bool {
	head := columns[i].head
	return !slices.ContainsFunc(rows[1:], func(r *ledgerRow) bool {
		return r.cellText(head) != "" && r.cellText(head) != rows[0].cellText(head)
	})
}

// shareAmount gives the first row's sum to the zone. A count or an area is left out, since the register has each
// estate's own.
func (l *loader) shareAmount(rows []*ledgerRow, i int) {
	first := rows[0]
	c := columns[i]
	fen, isSound := first.readSum(i)
	if first.cellText(c.head) == "" || c.isMoney() && !isSound { // readEntry names what is wrong
		return
	}
	message := fmt.Sprintf("按 %d 个小区的合计处理，未录入；各小区按名册", len(rows))
	if c.isMoney() {
		first.zone.sums[c.head] += fen
		message = fmt.Sprintf("%s 元按 %d 个小区共用录入，只计一次，不分到各小区。如果是各小区自己的投资，请各用一个项目编号、分别填写", fen, len(rows))
	}
	l.addWarning(first, c.head, "amount_merged", message)
	for _, r := range rows {
		delete(r.cells, i)
		r.shared = append(r.shared, i)
	}
}

// applyZone puts an entry into its row's zone, with the money that the file says the zone shares.
func (l *loader) applyZone(r ledgerRow, e *Entry) {
	if r.zone == nil {
		return
	}
	e.Zone = r.zone.name
	e.Shared = new(cmp.Or(l.budgets[e.Zone], &Budget{}).clone())
	if fen, isSaid := r.zone.sums[totalHead]; isSaid {
		e.Shared.Total = fen
	}
	if slices.Contains(r.shared, columnNamed(totalHead)) {
		e.Total = 0
	}
	for _, s := range model.InvestedSources {
		head := s.Name + "资金(元)"
		if fen, isSaid := r.zone.sums[head]; isSaid {
			e.Shared.Money[s.Source] = fen
		}
		if slices.Contains(r.shared, columnNamed(head)) {
			delete(e.Money, s.Source)
		}
	}
}

// findWorks returns the lines of works of a row. Where estates share a number, only lines that name the estate are its.
func (l *loader) findWorks(r ledgerRow, number string) (works []model.ProjectWork) {
	estates := l.estates[number]
	hasStray := false
	for _, line := range l.sheet.works[number] {
		if len(estates) == 1 && len(l.known[number]) <= 1 || line.estate == r.cellText(estateHead) {
			works = append(works, line.ProjectWork)
		} else if !slices.Contains(estates, line.estate) {
			hasStray = true
		}
	}
	if hasStray && r.cellText(estateHead) == estates[0] {
		l.addWarning(&r, numberHead, "works_shared", "几个小区共用这个编号，没有写明是哪个小区的改造内容未录入；请在“改造内容”表的“小区”列中写明")
	}
	return works
}
