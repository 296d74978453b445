package bank

import (
	"slices"

	"gongdi/model/quantity"
)

// maxInstalments is the most transfers of a home whose sums are compared with one receipt.
const maxInstalments = 10

// addsUp reports whether the amount at an index, alone or with some of the others, makes a sum.
func addsUp(amounts []quantity.Fen, at int, sum quantity.Fen) bool {
	reached := []quantity.Fen{amounts[at]}
	for i, amount := range amounts[:min(len(amounts), maxInstalments)] {
		if i == at {
			continue
		}
		for _, before := range reached {
			if before+amount <= sum {
				reached = append(reached, before+amount)
			}
		}
	}
	return slices.Contains(reached, sum)
}

// canBePartOf reports whether a row can be one of several transfers that a clerk has typed as one receipt.
func (r *Row) canBePartOf(p *payment, listings []listing) bool {
	return r.isNear(p) && !p.isTransfer() && r.OpenAmount() <= p.restFor(listings)
}

// canBePartOf reports the same of a receipt that was entered from a bank's row.
func (p *payment) canBePartOf(whole *payment) bool {
	return p.Amount < whole.Amount && p.isOfHome(whole) && p.isTransfer() && !whole.isTransfer() &&
		p.isNearReceipt(whole)
}

// listInstalments returns the receipts that can be parts of a typed one, and their amounts.
func (p *payment) listInstalments(all []*payment) (parts []*payment, amounts []quantity.Fen) {
	for _, other := range all {
		if other.canBePartOf(p) {
			parts = append(parts, other)
			amounts = append(amounts, other.Amount)
		}
	}
	return parts, amounts
}

// isPartOf reports whether a receipt, with other transfers of its home, adds up to a typed one.
func (p *payment) isPartOf(whole *payment, all []*payment) bool {
	if !p.canBePartOf(whole) {
		return false
	}
	parts, amounts := whole.listInstalments(all)
	return addsUp(amounts, slices.Index(parts, p), whole.restFor(p.listings))
}

// pickRows returns those of some open rows that add up to a typed receipt, with each other or with the transfers that
// were entered from earlier lists.
func (p *payment) pickRows(rows []*Row, listings map[string][]listing, all []*payment) (picked []*Row) {
	if len(rows) == 0 {
		return nil
	}
	var amounts []quantity.Fen
	for _, r := range rows {
		amounts = append(amounts, r.OpenAmount())
	}
	_, entered := p.listInstalments(all)
	amounts = append(amounts, entered...)
	for i, r := range rows {
		if addsUp(amounts, i, p.restFor(listings[r.Movement.ID])) {
			picked = append(picked, r)
		}
	}
	return picked
}
