package projects

import (
	"fmt"
	"slices"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
)

// shareAmounts works out which amounts of money in an imported project ledger are the shared budget of the renewal zone
// z (片区, a group of estates), rather than one estate's own money. It moves those amounts from the spreadsheet's rows
// into z, so that each is counted once. It recognises them by merged cells, by a value that is written once or repeated
// for several rows, or by a value that equals the zone's stored budget.
func (l *loader) shareAmounts(z *zoneImport) {
	isExported := z.hasColumn(zoneHead + totalHead)
	if !z.isWhole && !isExported {
		l.keepStoredSums(z)
	}
	for _, block := range z.listBlocks() {
		if !isExported {
			l.shareRepeated(block)
		}
	}
	l.shareMerged(z.rows)
	if isExported {
		return
	}
	if _, isSaid := z.sums[totalHead]; z.isWhole && !isSaid {
		l.splitOrKeep(z)
	}
	for _, r := range z.rows {
		l.warnOfEqualTotal(r)
	}
}

// listBlocks returns the sets of imported spreadsheet rows whose estates may share one budget within the renewal zone
// (片区). A set is either all the zone's rows, or rows linked by a common project number or a merged cell. The caller
// then checks whether the amounts in each set are per estate, or a single total for the whole set.
func (z *zoneImport) listBlocks() [][]*ledgerRow {
	blocks := slices.DeleteFunc(slices.Clone(z.groups), func(group []*ledgerRow) bool {
		isStored := slices.ContainsFunc(group, func(r *ledgerRow) bool { return r.getMember() != nil })
		return len(group) == 1 || isStored && !z.isWhole
	})
	canShare := len(z.rows) > 1 || z.rows[0].hasOnlyZoneMoney()
	if z.isWhole && canShare && len(blocks) <= 1 && hasOneAmount(z.rows, totalColumn) {
		return [][]*ledgerRow{z.rows}
	}
	return blocks
}

// hasOneAmount reports whether column i has no merged cells in the given ledger rows, and all its amounts above 0 are
// equal.
func hasOneAmount(rows []*ledgerRow, i int) bool {
	isMerged := slices.ContainsFunc(rows, func(r *ledgerRow) bool { return slices.Contains(r.merged, i) })
	return !isMerged && len(listAmounts(rows, i)) <= 1
}

// listAmounts returns the distinct amounts above 0 in column i of the rows.
func listAmounts(rows []*ledgerRow, i int) (amounts []int64) {
	for _, r := range rows {
		if n, _ := r.readAmount(i); n > 0 && !slices.Contains(amounts, n) {
			amounts = append(amounts, n)
		}
	}
	return amounts
}

// shareRepeated finds the amounts that an imported project ledger (项目台账) states for the given rows together, rather
// than for each estate, and passes them to shareAmount. A column can hold such an amount only if just one of the rows
// fills it in, or if all the filled-in cells are equal. It does nothing if the rows give different total investments,
// because each estate then has its own budget.
func (l *loader) shareRepeated(rows []*ledgerRow) {
	hasTotal := len(listAmounts(rows, totalColumn)) > 0
	if !hasOneAmount(rows, totalColumn) || !hasTotal && slices.ContainsFunc(rows, (*ledgerRow).hasStoredTotal) {
		return
	}
	for _, i := range amountColumns {
		if hasOneAmount(rows, i) && (hasTotal || columns[i].isMoney()) {
			l.shareAmount(rows, i)
		}
	}
}

func (l *loader) shareMerged(rows []*ledgerRow) {
	for _, i := range amountColumns {
		for from := 0; from < len(rows); {
			to := from + 1
			for to < len(rows) && slices.Contains(rows[to].merged, i) {
				to++
			}
			if to-from > 1 {
				l.shareAmount(rows[from:to], i)
			}
			from = to
		}
	}
}

// shareAmount removes a value in column i from the rows of an imported project ledger that state it as their joint
// total. An amount of money is moved from the rows to their renewal zone (片区), so that it counts once. A count or an
// area is dropped, because the registry of homes has each estate's own value.
func (l *loader) shareAmount(rows []*ledgerRow, i int) {
	at := slices.IndexFunc(rows, func(r *ledgerRow) bool { n, _ := r.readAmount(i); return n > 0 })
	if at < 0 {
		return
	}
	c := columns[i]
	z := rows[at].zone
	message := fmt.Sprintf("按 %d 个小区的合计处理，未录入；各小区按名册", len(rows))
	if n, _ := rows[at].readAmount(i); c.isMoney() {
		if _, isSaid := z.sums[c.head]; !isSaid && !z.isWhole {
			z.sums[c.head] = z.stored.shared.getSum(c.head)
		}
		z.sums[c.head] += quantity.Fen(n)
		message = fmt.Sprintf("%s 元按 %d 个小区共用录入，只计一次，不分到各小区。如果是各小区自己的投资，请各用一个项目编号、不写片区",
			quantity.Fen(n), len(rows))
	}
	l.addWarning(rows[at], c.head, "amount_merged", message)
	for _, r := range rows {
		r.giveToZone(i)
	}
}

// giveToZone marks the amount in column i of an imported project row as belonging to the whole renewal zone (片区,
// several estates), and removes it from the row. An invalid amount is left in place, so that readEntry reports it.
func (r *ledgerRow) giveToZone(i int) {
	if _, isSound := r.readAmount(i); isSound {
		delete(r.cells, i)
	}
	r.shared = append(r.shared, i)
}

// splitOrKeep decides, during a project ledger import, whether the projects of a renewal zone (片区) still share one
// budget. It looks at the projects that so far have only the shared budget. If the file gives each of them its own
// total investment, the shared budget is dropped. Otherwise the stored amounts are kept.
func (l *loader) splitOrKeep(z *zoneImport) {
	relying := slices.DeleteFunc(slices.Clone(z.rows), func(r *ledgerRow) bool { return !r.hasOnlyZoneMoney() })
	z.isSplit = len(relying) > 0 && !slices.ContainsFunc(relying, func(r *ledgerRow) bool {
		n, _ := r.readAmount(totalColumn)
		return n == 0 || quantity.Fen(n) == z.stored.shared.Total
	})
	if !z.isSplit {
		l.keepStoredSums(z)
		return
	}
	l.addWarning(relying[0], totalHead, "zone_split",
		fmt.Sprintf("各小区的投资不同，分别录入；“%s”原来共用的 %s 元不再计入", z.name, z.stored.shared.Total))
}

// keepStoredSums prevents an import of the project ledger (项目台账) from counting the stored, shared budget of a renewal
// zone (片区) again as one estate's own money. It removes two kinds of cell from the imported rows, each with a warning:
// those that repeat an amount of the shared budget, and those whose amount could be either the zone's or the estate's.
func (l *loader) keepStoredSums(z *zoneImport) {
	for _, r := range z.rows {
		for _, i := range amountColumns {
			c := columns[i]
			n, _ := r.readAmount(i)
			switch member := r.getMember(); {
			case n == 0, member != nil && toHundredths(c.show(member)) == n:
			case quantity.Fen(n) == z.stored.shared.getSum(c.head):
				l.addWarning(r, c.head, "amount_merged", fmt.Sprintf("这是“%s”共用的 %s 元，只计一次", z.name, quantity.Fen(n)))
				r.giveToZone(i)
			case r.hasOnlyZoneMoney() && z.hasColumn(totalHead) && (!z.isWhole || i == totalColumn):
				l.addWarning(r, c.head, "amount_unclear",
					"看不出是片区合计还是本小区的数，这一格未录入。请在小区页面的“工程”中修改，或导入写明片区全部小区的台账")
				delete(r.cells, i)
			}
		}
	}
}

// warnOfEqualTotal warns if an imported row's total investment equals that of another project in the same renewal zone
// (片区), or equals the budget that the row's stored project shares. The import counts the row's total as the estate's
// own money. The equality suggests that it may really be one budget for several estates, which would then be counted
// twice.
func (l *loader) warnOfEqualTotal(r *ledgerRow) {
	n, _ := r.readAmount(totalColumn)
	inFile := func(other *ledgerRow) bool { m, _ := other.readAmount(totalColumn); return other != r && m == n }
	stored := func(m zoneMember) bool { return int64(m.Total) == n && (r.old == nil || m.ID != r.old.ID) }
	isEqual := slices.ContainsFunc(r.zone.rows, inFile) || slices.ContainsFunc(r.zone.stored.members, stored) ||
		r.old != nil && int64(r.old.Shared.Total) == n
	if n > 0 && isEqual {
		l.addWarning(r, totalHead, "amount_repeated",
			"片区里还有一笔相同的投资，这一笔按本小区自己的另计。如果是共用的，请把片区的全部小区写在一张表里导入，并合并这一格")
	}
}

// readZonePaid imports the payment progress (支付进度) of a renewal zone (片区). It does so only if the zone has a shared
// total, and the file contains all the zone's projects and gives a single value for the zone.
func (l *loader) readZonePaid(z *zoneImport) {
	i := paidColumn
	if z.hasColumn(zonePaidHead) || z.hasColumn("当前步骤") { // In a Gongdi export, 支付进度 is never the zone's.
		i = columnNamed(zonePaidHead)
	}
	written := slices.DeleteFunc(slices.Clone(z.rows), func(r *ledgerRow) bool {
		_, isSaid := r.cells[i]
		return !isSaid || i == paidColumn && r.isPaidMerged
	})
	if len(written) == 0 || z.toBudget().Total == 0 {
		return
	}
	r := written[0]
	n, isSound := r.readAmount(i)
	own, _ := r.readAmount(totalColumn)
	isOnce := len(written) == 1 && len(z.rows) > 1 && own == 0
	if i != paidColumn {
		isOnce = !slices.ContainsFunc(written, func(other *ledgerRow) bool { m, _ := other.readAmount(i); return m != n })
	}
	present := z.stored.findPaid()
	isPresent := present != nil && int64(*present) == n
	switch {
	case !isSound, isPresent && i != paidColumn:
	case isOnce && z.isComplete:
		z.paid = new(int(n))
		l.addWarning(r, columns[i].head, "zone_paid",
			fmt.Sprintf("%s 按整个“%s”的支付进度录入。如果只是一个小区的，请每行都填写", quantity.BasisPoints(n), z.name))
	case !isPresent && (i != paidColumn || z.stored.shared.Paid != nil):
		l.addWarning(r, columns[i].head, "zone_paid_kept", "片区的支付进度不变；要修改，请在小区页面的“工程”中填写，或导入片区的全部小区、只写一次")
	}
}

// readAmount returns the number in column i of a row, in hundredths of its unit. isSound is false if the cell is empty
// or invalid.
func (r *ledgerRow) readAmount(i int) (n int64, isSound bool) {
	cell, isSaid := r.cells[i]
	if !isSaid || r.wrong[i] != "" || r.overflows {
		return 0, false
	}
	m := columns[i].measure()
	n, err := cell.Hundredths(m, r.heads[i].unit)
	if err != nil || n < 0 || quantity.Fen(n) > quantity.MaxFen || m == workbook.Percent && n > project.AllDone {
		return 0, false
	}
	return n, true
}

// toHundredths converts a column's displayed amount, area or count to hundredths of its unit.
func toHundredths(shown any) int64 {
	switch v := shown.(type) {
	case quantity.Fen:
		return int64(v)
	case quantity.Area:
		return int64(v)
	case int64:
		return v * 100
	}
	return 0
}
