package bank

import (
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

// maxInstalments limits the search for several bank transfers that add up to one receipt, which may mean that the money
// was recorded twice. At most this many transfers are tried in combination with the one being checked.
const maxInstalments = 10

// addsUp reports whether amounts[at] equals sum, or can be combined with other elements of amounts to make exactly sum.
// It is used to find bank transfers that are instalments of one receipt. To limit the search, the other elements are
// taken only from the first maxInstalments.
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

// canBePartOf reports whether the bank statement row may be one instalment of the receipt p. That happens when a clerk
// entered several bank transfers by hand as a single receipt.
func (r *Row) canBePartOf(p *payment, listings []listing) bool {
	return r.isNear(p) && !p.isTransfer() && r.OpenAmount() <= p.restFor(listings)
}

// canBePartOf reports whether the receipt p may be one instalment of the larger receipt whole. This detects money that
// is entered twice: once for each bank transfer, and once by hand as a total.
func (p *payment) canBePartOf(whole *payment) bool {
	return p.Amount < whole.Amount && p.isOfHome(whole) && p.isTransfer() && !whole.isTransfer() &&
		p.isNearReceipt(whole)
}

// listInstalments looks for money recorded twice: once as the total p, a receipt that a clerk typed in, and once as
// separate receipts for several bank transfers. It returns the given receipts that may be such instalments of p, and
// their amounts.
func (p *payment) listInstalments(all []*payment) (parts []*payment, amounts []quantity.Fen) {
	parts = slicex.Filter(all, func(other *payment) bool { return other.canBePartOf(p) })
	return parts, slicex.Map(parts, func(part *payment) quantity.Fen { return part.Amount })
}

// isPartOf reports whether p, the receipt for one bank transfer, looks like an instalment of a larger receipt that a
// clerk entered by hand (whole). That is the case if p and some of the home's other transfers add up to the larger
// amount. The argument all holds the receipts to search for those other transfers.
func (p *payment) isPartOf(whole *payment, all []*payment) bool {
	if !p.canBePartOf(whole) {
		return false
	}
	parts, amounts := whole.listInstalments(all)
	return addsUp(amounts, slices.Index(parts, p), whole.restFor(p.listings))
}

// pickRows returns those of the given bank statement rows that may be instalments of p, a receipt that a clerk entered
// by hand. A row qualifies if its amount not yet entered, alone or added to other bank transfers, makes up p's amount.
// Those other transfers may be further rows, or may already have a receipt in the slice "all". listings holds each
// transfer's occurrences in imported statements, by transaction id.
func (p *payment) pickRows(rows []*Row, listings map[string][]listing, all []*payment) (picked []*Row) {
	if len(rows) == 0 {
		return nil
	}
	amounts := slicex.Map(rows, func(r *Row) quantity.Fen { return r.OpenAmount() })
	_, entered := p.listInstalments(all)
	amounts = append(amounts, entered...)
	for i, r := range rows {
		if addsUp(amounts, i, p.restFor(listings[r.Movement.ID])) {
			picked = append(picked, r)
		}
	}
	return picked
}
