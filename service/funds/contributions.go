package funds

import (
	"cmp"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/document"
)

// contribution is one payer's portion of one pledge: the amounts pledged and the vouchers.
type contribution struct {
	pledge   *PledgeView
	payer    model.Payer
	holds    bool // the payer is the pledge's holder, who owes the rest and gets any refund
	pledged  map[model.Source]quantity.Fen
	vouchers []model.Voucher
	others   quantity.Fen // for the holder: the net amount that earlier payers paid on the pledge
}

// splitPledge divides a pledge (认缴) among the people who paid on it, such as a home's seller and buyer. The person who
// now owes the pledge comes last. Each other payer counts as having pledged what they paid, up to the amount still
// pledged, and that person as having pledged the rest.
//
// The slice moved holds the pledge's booked receipts and refunds. h is the pledging home's household, or nil for
// another contributor, such as a company.
func splitPledge(p *PledgeView, h *household, moved []model.Voucher) []*contribution {
	holder := &contribution{pledge: p, holds: true, pledged: map[model.Source]quantity.Fen{}}
	for _, part := range p.Parts {
		if !p.Standing.isOver() {
			holder.pledged[part.Source] = part.Amount
		}
	}
	if h == nil {
		holder.vouchers = moved
		return []*contribution{holder}
	}
	holder.payer = h.holderOf(&p.Pledge)
	all := []*contribution{holder}
	for _, v := range moved {
		payer := h.payerOf(&p.Pledge, &v)
		at := slices.IndexFunc(all, func(c *contribution) bool { return c.payer == payer })
		if at < 0 {
			at, all = len(all), append(all, &contribution{pledge: p, payer: payer, pledged: map[model.Source]quantity.Fen{}})
		}
		all[at].vouchers = append(all[at].vouchers, v)
	}
	for _, c := range all[1:] {
		for source, net := range ownPayments(p, c.vouchers).Standing.BySource {
			c.pledged[source] = max(min(net, holder.pledged[source]), 0)
			holder.pledged[source] -= c.pledged[source]
			holder.others += net
		}
	}
	return append(all[1:], holder)
}

// isTakenOver reports whether this payer only inherited the pledge (认缴) with the home: a former owner made it, and this
// payer has paid nothing on it. There is one exception. A signed share of a lift's cost on which nobody has paid yet
// counts as the new owner's own pledge, so the result is false.
func (c *contribution) isTakenOver(h *household) bool {
	if h == nil || len(c.vouchers) > 0 || c.pledge.signed && c.pledge.Standing.Received == 0 {
		return false
	}
	promiser := h.promiserOf(&c.pledge.Pledge)
	return promiser != c.payer && !promiser.Overlaps(c.payer)
}

// isShownTo reports whether this payer's part of a pledge appears on the contribution certificates (出资证明) printed for
// the caller. A resident sees only their own part. Staff see every part, unless the payer merely took the pledge over
// with the home (see isTakenOver).
func (c *contribution) isShownTo(caller model.Caller, h *household) bool {
	if caller.Kind == model.StaffSession {
		return !c.isTakenOver(h)
	}
	return c.holds && h.isHolder(caller.ID, &c.pledge.Pledge) || h.isAccountOf(caller.ID, c.payer, &c.pledge.Pledge)
}

// groupContributions returns the contributions that the caller may see, grouped by home and payer.
func groupContributions(caller model.Caller, rows []PledgeView, homes map[string]*household,
	moved map[string][]model.Voucher) (groups [][]*contribution) {
	places := map[string]int{}
	for i := range rows {
		p, h := &rows[i], homes[rows[i].PropertyID]
		for _, c := range splitPledge(p, h, moved[p.ID]) {
			if !c.isShownTo(caller, h) {
				continue
			}
			key := cmp.Or(p.PropertyID, p.ID) + string(c.payer)
			if _, known := places[key]; !known {
				places[key], groups = len(groups), append(groups, nil)
			}
			groups[places[key]] = append(groups[places[key]], c)
		}
	}
	return groups
}

// sumContributions adds one payer's pledged, paid and refunded amounts to the certificate c. It reports whether there
// is any amount to certify.
func sumContributions(c *document.Certificate, of []*contribution) bool {
	parts := map[model.Source]*document.CertifiedPart{}
	for _, source := range model.SourceOrder {
		parts[source] = &document.CertifiedPart{Source: model.Sources[source], HousingFund: source == model.HousingFund}
	}
	for _, one := range of {
		if one.holds {
			c.RefundDue += one.pledge.OwedBack()
			c.PaidByOthers += one.others
		}
		for source, fen := range one.pledged {
			parts[source].Pledged += fen
		}
		for source, t := range ownPayments(one.pledge, one.vouchers).Standing.Takings {
			parts[source].Takings = parts[source].Plus(t)
		}
		for _, v := range one.vouchers {
			c.Vouchers = append(c.Vouchers, document.CertifiedVoucher{On: v.OnDate, Kind: nameVoucher(v.Kind, v.Source),
				Source: model.Sources[v.Source], Reference: v.Reference, Fen: v.Amount})
		}
	}
	for _, source := range model.SourceOrder {
		if p := parts[source]; p.Pledged > 0 || p.Takings != (collect.Takings{}) {
			c.Parts = append(c.Parts, *p)
		}
	}
	return len(c.Parts) > 0
}
