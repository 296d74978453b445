package funds

import (
	"cmp"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
)

// contribution is what one payer has of one pledge.
type contribution struct {
	pledge   *Pledged
	payer    model.Payer
	holds    bool // owes the rest and gets refunds
	pledged  map[model.Source]quantity.Fen
	vouchers []model.Voucher
	others   quantity.Fen // of a holder: what earlier payers left in the account
}

// splitPledge divides a pledge among its payers, the holder last. What others paid counts as pledged by them, and
// the rest as the holder's. h is nil for other contributors than households.
func splitPledge(p *Pledged, h *household, moved []model.Voucher) []*contribution {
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

// isTakenOver reports whether its payer has neither promised nor paid anything, but only bought the home.
// A signed share on which nobody has paid is simply the buyer's.
func (c *contribution) isTakenOver(h *household) bool {
	if h == nil || len(c.vouchers) > 0 || c.pledge.signed && c.pledge.Standing.Received == 0 {
		return false
	}
	promiser := h.promiserOf(&c.pledge.Pledge)
	return promiser != c.payer && !promiser.Overlaps(c.payer)
}

// isShownTo leaves a buyer who has paid nothing out of the office's print, and others' money out of a resident's.
func (c *contribution) isShownTo(caller model.Caller, h *household) bool {
	if caller.Kind == model.StaffSession {
		return !c.isTakenOver(h)
	}
	return c.holds && h.isHolder(caller.ID, &c.pledge.Pledge) || h.isAccountOf(caller.ID, c.payer, &c.pledge.Pledge)
}

// groupContributions collects what the caller may see by home and payer.
func groupContributions(caller model.Caller, rows []Pledged, homes map[string]*household,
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

// sumContributions adds up what one payer has pledged and paid; nothing of either is not certified.
func sumContributions(c *document.Certificate, of []*contribution) bool {
	parts := map[model.Source]*document.CertifiedPart{}
	for _, source := range model.SourceOrder {
		parts[source] = &document.CertifiedPart{Source: model.Sources[source], HousingFund: source == model.HousingFund}
	}
	for _, one := range of {
		if one.holds {
			c.RefundDue, c.PaidByOthers = c.RefundDue+one.pledge.Standing.RefundDue, c.PaidByOthers+one.others
		}
		for source, fen := range one.pledged {
			parts[source].Pledged += fen
		}
		for _, v := range one.vouchers {
			if v.Kind == model.Receipt {
				parts[v.Source].In += v.Amount
			} else {
				parts[v.Source].Back += v.Amount
			}
			c.Vouchers = append(c.Vouchers, document.CertifiedVoucher{On: v.OnDate, Kind: VoucherWords[v.Kind],
				Source: model.Sources[v.Source], Reference: v.Reference, Fen: v.Amount})
		}
	}
	for _, source := range model.SourceOrder {
		if p := parts[source]; p.Pledged+p.In+p.Back > 0 {
			c.Parts = append(c.Parts, *p)
		}
	}
	return len(c.Parts) > 0
}
