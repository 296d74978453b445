package projects

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
)

// zoneImport holds the data that an imported project ledger file gives for one renewal zone (片区), a group of projects
// that may share a budget.
type zoneImport struct {
	name   string
	stored zone
	rows   []*ledgerRow
	groups [][]*ledgerRow // the same rows, grouped as by listGroups
	// sums holds the total and the funding sources of the budget that the projects of the renewal zone (片区) share, as
	// far as the file gives them. Each key is the heading of the spreadsheet column for that amount, such as totalHead,
	// without the prefix 片区.
	sums map[string]quantity.Fen
	paid *int // the zone's payment progress; nil if the file gives none

	isComplete bool // the file contains all the zone's stored projects
	// isWhole is true if the imported file can be taken to describe the budget of the whole renewal zone (片区). Two
	// conditions must hold. First, the file contains all the zone's stored projects. Second, the file itself places in
	// the zone every project that already has its own total budget. It does so if the project's row names the zone, or
	// is grouped with another row (see listGroups).
	isWhole bool
	isSplit bool // the file ends the zone's shared budget
}

func (z *zoneImport) hasColumn(head string) bool {
	_, there := z.rows[0].heads[columnNamed(head)]
	return there
}

// getMember returns the stored project of an imported row if it already belongs to the row's renewal zone (片区),
// otherwise nil.
func (r *ledgerRow) getMember() *View {
	if r.old == nil || r.old.Zone != r.zone.name {
		return nil
	}
	return r.old
}

func (r *ledgerRow) hasStoredTotal() bool { return r.old != nil && r.old.Total > 0 }

// hasOnlyZoneMoney reports whether the stored project of an imported row has no total investment of its own, and relies
// on the shared budget of its renewal zone (片区).
func (r *ledgerRow) hasOnlyZoneMoney() bool {
	return r.getMember() != nil && !r.hasStoredTotal() && r.zone.stored.shared.Total > 0
}

// groupZones assigns the rows of an imported project ledger (项目台账) to renewal zones (片区), groups of estates that may
// share a budget. Where the file states one amount of money for several estates, it takes that amount out of their rows
// and adds it to the zone's budget, so that it counts once.
func (l *loader) groupZones() {
	zones := map[string]*zoneImport{}
	var inOrder []*zoneImport
	for _, group := range l.listGroups() {
		name := l.nameZone(group, zones)
		if name == "" {
			continue
		}
		for _, r := range group {
			own := cmp.Or(r.cellText(zoneHead), name)
			if zones[own] == nil {
				zones[own] = &zoneImport{name: own, stored: l.zones[own], sums: map[string]quantity.Fen{}}
				inOrder = append(inOrder, zones[own])
			}
			r.zone = zones[own]
			r.zone.rows = append(r.zone.rows, r)
			r.isGrouped = len(group) > 1 || r.cellText(zoneHead) != ""
			l.readZoneColumns(r)
		}
		z := group[0].zone
		z.groups = append(z.groups, slices.DeleteFunc(group, func(r *ledgerRow) bool { return r.zone != z }))
	}
	for _, z := range inOrder {
		z.checkCoverage()
		l.shareAmounts(z)
		l.readZonePaid(z)
	}
}

func (z *zoneImport) checkCoverage() {
	members := 0
	z.isWhole = true
	for _, r := range z.rows {
		if r.getMember() != nil {
			members++
		}
		z.isWhole = z.isWhole && (r.isGrouped || !r.hasStoredTotal())
	}
	z.isComplete = members == len(z.stored.members)
	z.isWhole = z.isWhole && z.isComplete
}

// listGroups groups the rows of an imported project ledger that have the same project number or share a merged amount
// cell. A row that was rejected as a duplicate is in no group.
func (l *loader) listGroups() (groups [][]*ledgerRow) {
	byNumber := map[string]int{}
	previous := -1
	for _, r := range l.rows {
		at, isRepeated := byNumber[r.number]
		switch {
		case r.fault != nil && r.fault.Code == "repeated":
			continue
		case previous >= 0 && len(r.merged) > 0:
			at = previous
		case !isRepeated || r.number == "":
			at = len(groups)
			groups = append(groups, nil)
		}
		groups[at] = append(groups[at], r)
		byNumber[r.number] = at
		l.estates[r.number] = append(l.estates[r.number], r.cellText(estateHead))
		previous = at
	}
	return groups
}

// nameZone returns the name of the renewal zone (片区) for a group of rows in an imported project ledger. It uses the
// zone name given in the file, or else the zone name of the matching stored projects. If neither exists, a group of one
// row gets "". A larger group then gets a name made from its project name, its project number or its first estate.
func (l *loader) nameZone(group []*ledgerRow, taken map[string]*zoneImport) string {
	var given, stored, ofNumber string
	first := group[0]
	name := first.cellText("项目名称")
	for _, r := range group {
		given = cmp.Or(given, r.cellText(zoneHead))
		if r.old != nil {
			stored = cmp.Or(stored, r.old.Zone)
		}
		for _, v := range l.known[r.number] {
			if r.old == nil || len(group) > 1 {
				ofNumber = cmp.Or(ofNumber, v.Zone)
			}
		}
		if own := r.cellText("项目名称"); own != "" && own != name {
			name = ""
		}
	}
	if known := cmp.Or(given, stored, ofNumber); known != "" || len(group) == 1 {
		return known
	}
	isTaken := func(name string) bool { return name == "" || taken[name] != nil || len(l.zones[name].members) > 0 }
	for n := 1; isTaken(name); n++ {
		name = cmp.Or(first.number, first.cellText(estateHead)) + "片区"
		if n > 1 {
			name += fmt.Sprint(n)
		}
	}
	l.addWarning(first, estateHead, "zone_formed",
		fmt.Sprintf("%d 个小区共用项目编号或合并单元格，各建一个项目，同属片区“%s”。如果是编号写重了，请改正后再导入", len(group), name))
	return name
}

// readZoneColumns reads an imported row's columns for the shared budget of its renewal zone (片区). Files exported by
// Gongdi have such columns.
func (l *loader) readZoneColumns(r *ledgerRow) {
	for i, c := range columns {
		if !c.isShared() {
			continue
		}
		n, isSound := r.readAmount(i)
		if !isSound {
			continue
		}
		fen := quantity.Fen(n)
		head := strings.TrimPrefix(c.head, zoneHead)
		if earlier, isSaid := r.zone.sums[head]; isSaid && earlier != fen {
			r.wrong[i] = "与同一片区前面填写的金额不一致"
			continue
		}
		r.zone.sums[head] = fen
	}
}

// toBudget returns the shared budget that the import gives the renewal zone (片区): the file's values applied to the
// stored budget, or to an empty one if z.isSplit is set.
func (z *zoneImport) toBudget() *Budget {
	b := z.stored.shared.clone()
	if z.isSplit {
		b = Budget{}.clone()
	}
	b.Paid = cmp.Or(z.paid, b.Paid)
	if fen, isSaid := z.sums[totalHead]; isSaid {
		b.Total = fen
	}
	for _, s := range model.InvestedSources {
		if fen, isSaid := z.sums[s.Name+"资金(元)"]; isSaid {
			b.Money[s.Source] = fen
		}
	}
	return &b
}

// finishZones updates the payment progress (支付进度) of the renewal zones (片区) once the last row of a project ledger file
// is imported, so that the order of the rows makes no difference. A value that readZonePaid took from the file is kept,
// even if the file also changed the progress of the zone's projects.
func (l *loader) finishZones() error {
	var given []string
	for _, r := range l.rows {
		if r.zone != nil && r.zone.paid != nil {
			given = append(given, r.zone.name)
		}
	}
	zones, err := readZones(l.tx, given)
	if err != nil {
		return err
	}
	for key, z := range zones {
		if !z.isOutdated || !z.liesWithin(l.caller.AreaCode) {
			continue
		}
		if err := l.storeZonePaid(l.tx, key, z.shared.Total, z.shared.Paid); err != nil {
			return err
		}
	}
	return l.adoptAgreedPaid(l.tx, slices.Collect(maps.Keys(l.zones))...)
}

// applyZone copies the renewal zone (片区) of an imported spreadsheet row into e, the project data that will be saved for
// that row. It sets the zone's name and the budget that the zone's projects share. If an amount in the row turned out
// to belong to the whole zone, it clears the project's own amount for that column, so that the money is not counted
// twice.
func (r *ledgerRow) applyZone(e *Entry) {
	if r.zone == nil {
		return
	}
	e.Zone = r.zone.name
	e.Shared = r.zone.toBudget()
	if slices.Contains(r.shared, totalColumn) {
		e.Total = 0
	}
	for _, s := range model.InvestedSources {
		if slices.Contains(r.shared, columnNamed(s.Name+"资金(元)")) {
			delete(e.Money, s.Source)
		}
	}
}

// findWorks returns the work items for an imported row. If several estates share a project number, it returns only the
// items that name the row's estate.
func (l *loader) findWorks(r *ledgerRow) (works []model.ProjectWork) {
	number := r.number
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
		l.addWarning(r, numberHead, "works_shared", "几个小区共用这个编号，没有写明是哪个小区的改造内容未录入；请在“改造内容”表的“小区”列中写明")
	}
	return works
}
