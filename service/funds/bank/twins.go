package bank

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/registry"
)

// TwinCaution is the warning shown with a bank statement row or a receipt that may duplicate an existing receipt.
const TwinCaution = "可能与已登记的到账是同一笔"

// ListTwins returns, by voucher id, the possible duplicates of the given receipts. A possible duplicate has the same
// amount, a close date and the same home or payer. Several transfers of a home that add up to one receipt count too.
func (s *Service) ListTwins(ctx context.Context, caller model.Caller,
	of []model.Voucher) (map[string][]PossibleDuplicate, error) {
	receipts := slices.DeleteFunc(slices.Clone(of), func(v model.Voucher) bool { return v.Kind != model.Receipt })
	twins := map[string][]PossibleDuplicate{}
	if len(receipts) == 0 {
		return twins, nil
	}
	db := s.DB.Read(ctx)
	all, err := s.readSimilar(db, caller.AreaCode, receipts)
	if err != nil {
		return nil, err
	}
	var records []string
	for _, p := range all {
		records = append(records, p.listRecordIDs()...)
	}
	said, err := readAnswers(db, records)
	if err != nil {
		return nil, err
	}
	for _, p := range all {
		if slices.ContainsFunc(receipts, func(v model.Voucher) bool { return v.ID == p.ID }) {
			twins[p.ID] = p.listTwins(all, said)
		}
	}
	return twins, nil
}

// readSimilar returns the given receipts of money that are entered or booked, together with the receipts that could be
// their duplicates. Contributions in kind are left out.
func (s *Service) readSimilar(db *gorm.DB, area string, receipts []model.Voucher) ([]*payment, error) {
	estates := slicex.Map(receipts, func(v model.Voucher) string { return v.EstateID })
	pledges := slicex.Map(receipts, func(v model.Voucher) string { return v.PledgeID })
	homes := slicex.Map(receipts, func(v model.Voucher) string { return v.PropertyID })
	days := slicex.Map(receipts, func(v model.Voucher) quantity.Date { return v.OnDate })
	amounts := slicex.Map(receipts, func(v model.Voucher) quantity.Fen { return v.Amount })
	const similar = " AND v.estate_id IN ? AND (v.amount IN ? OR v.pledge_id IN ? OR v.property_id IN ?)"
	return s.readPayments(db, area, days, similar, estates, amounts, pledges, homes)
}

func (p *payment) listTwins(all []*payment, said answers) (twins []PossibleDuplicate) {
	for _, other := range all {
		if p.isTwinOf(other) || p.isPartOf(other, all) || other.isPartOf(p, all) {
			twin := other.toTwin()
			twin.IsPartial = other.Amount != p.Amount
			twin.IsOther = said.saysOther(other.ID, p.listRecordIDs()...) || said.saysOther(p.ID, other.listRecordIDs()...)
			twins = append(twins, twin)
		}
	}
	return twins
}

func (p *payment) isTwinOf(other *payment) bool {
	if p.ID == other.ID || p.Amount != other.Amount || p.EstateID != other.EstateID {
		return false
	}
	isSamePayer := slices.ContainsFunc(p.payers, func(name string) bool { return slices.Contains(other.payers, name) })
	isOneSlip := p.Reference == other.Reference // one slip for two homes of the same payer
	return (p.isOfHome(other) || isSamePayer && !isOneSlip) && p.restFor(other.listings) == p.Amount &&
		p.isNearReceipt(other)
}

func (p *payment) isOfHome(other *payment) bool {
	return p.PledgeID == other.PledgeID || p.PropertyID != "" && p.PropertyID == other.PropertyID
}

// paidPledges is an index for finding the existing receipts that a bank statement row may duplicate. It holds those
// receipts by pledge and by payer. The embedded openPledges holds the pledges on which the receipts were entered,
// including fully paid ones, so that a row can be matched to those pledges.
type paidPledges struct {
	*openPledges
	byPledge, byPayer map[string][]*payment
}

func newPaidPledges(open *openPledges, all []*payment) *paidPledges {
	paid := &paidPledges{newOpenPledges(), map[string][]*payment{}, map[string][]*payment{}}
	paid.estates = open.estates
	paid.homesOf = open.homesOf
	paid.byFormerDoor = open.byFormerDoor
	for _, p := range all {
		if paid.byPledge[p.PledgeID] == nil {
			pledge := &funds.PledgeView{Pledge: model.Pledge{ID: p.PledgeID, PropertyID: p.PropertyID, EstateID: p.EstateID}}
			paid.addPledge(&openPledge{PledgeView: pledge, whole: p.Amount, home: readLabel(p.Home)})
		}
		paid.byPledge[p.PledgeID] = append(paid.byPledge[p.PledgeID], p)
		for _, name := range p.payers {
			paid.byPayer[name] = append(paid.byPayer[name], p)
		}
	}
	return paid
}

// listRelated returns the existing receipts that a bank statement row might duplicate: those from the same payer, and
// those of the homes that the row may be paying for.
func (paid *paidPledges) listRelated(r *Row, payerIndex string) []*payment {
	related := slices.Clone(paid.byPayer[payerIndex])
	// true if the row's home is known by remittance code or name; the same door number in another estate is then ignored
	isPlaced := false
	if len(r.Proposed) > 0 && r.Proposed[0].isNamed() {
		best := &r.Proposed[0]
		isPlaced = best.Sure == SureHigh && (slices.Contains(best.Reasons, WhyCode) || slices.Contains(best.Reasons, WhyName))
		related = append(related, paid.byPledge[best.Pledge.ID]...)
		for _, p := range paid.byProperty[best.Pledge.PropertyID] {
			related = append(related, paid.byPledge[p.ID]...)
		}
	}
	for _, c := range paid.proposePledges(&r.Movement, r.Payer, r.Words, nil) {
		if slices.Contains(c.Reasons, WhyCode) || !isPlaced && c.isNamed() {
			related = append(related, paid.byPledge[c.Pledge.ID]...)
		}
	}
	slices.SortFunc(related, func(a, b *payment) int { return cmp.Compare(a.ID, b.ID) })
	return slices.Compact(related)
}

// isNamed reports whether a bank statement row points specifically to this candidate pledge. A matching amount or
// estate alone is not enough. It is false if the transfer's remark rules the pledge out.
func (c *Candidate) isNamed() bool {
	namesHome := func(why Reason) bool { return why != WhyAmount && why != WhyEstate }
	return !c.isRuledOut && slices.ContainsFunc(c.Reasons, namesHome)
}

// addTwins guards against entering a payment twice. For each bank statement row that is not yet fully entered, it sets
// Twins to the existing receipts that may be the same payment. While such a receipt awaits a clerk's decision, no
// pledge is preselected as the row's match.
func (s *Service) addTwins(db *gorm.DB, area string, open *openPledges, rows []Row) error {
	ids := slicex.Map(rows, func(r Row) string { return r.Movement.ID })
	days := slicex.Map(rows, func(r Row) quantity.Date { return r.Movement.OnDate })
	all, err := s.readPayments(db, area, days, "")
	if err != nil || len(all) == 0 {
		return err
	}
	listings, err := readListings(db, ids)
	if err != nil {
		return err
	}
	said, err := readAnswers(db, ids)
	if err != nil {
		return err
	}
	paid := newPaidPledges(open, all)
	rowsWithin := map[*payment][]*Row{}
	for i := range rows {
		r := &rows[i]
		if !r.Open() {
			continue
		}
		var within []*payment
		for _, p := range paid.listRelated(r, registry.NameIndex(s.Vault, r.Payer)) {
			switch {
			case r.canHold(p, listings[r.Movement.ID]):
				within = append(within, p)
			case r.canBePartOf(p, listings[r.Movement.ID]):
				rowsWithin[p] = append(rowsWithin[p], r)
			}
		}
		r.addTwinsWithin(within, said)
	}
	for _, p := range all {
		for _, r := range p.pickRows(rowsWithin[p], listings, all) {
			r.addTwin(p, said)
		}
	}
	return nil
}

// isNear reports whether the recorded payment p is worth checking as a duplicate of this bank statement row. That is so
// if their dates are close, the row is not yet fully entered, and p is not already linked to the row.
func (r *Row) isNear(p *payment) bool {
	standsForIt := slices.ContainsFunc(r.Receipts, func(v Receipt) bool { return v.ID == p.ID })
	return r.Open() && !standsForIt && p.isNear(r.Movement.OnDate)
}

// canHold reports whether the existing receipt p may have been entered for the bank statement row r, or for a part of
// it. Their dates must be close, and p must not exceed r's amount that has no receipt yet. p must also not be matched
// to a clearly different transfer. listings holds the occurrences of r's transaction in imported statements.
func (r *Row) canHold(p *payment, listings []listing) bool {
	return r.isNear(p) && p.Amount <= r.OpenAmount() && p.restFor(listings) == p.Amount
}

// addTwinsWithin adds to r.Twins, the possible duplicates of a bank statement row, those of the given receipts that may
// already record the row's payment. It takes the part of the row's amount that has no receipt yet, and adds:
//   - any receipt for exactly that amount;
//   - all the receipts, if they add up to it, as with one transfer for two homes;
//   - the receipts dated within a week of the row, if those add up to it.
//
// The last argument holds clerks' earlier decisions on possible duplicates.
func (r *Row) addTwinsWithin(within []*payment, said answers) {
	amountOf := func(p *payment) quantity.Fen { return p.Amount }
	isOfWeek := func(p *payment) bool { return isWithinAWeek(p.OnDate, r.Movement.OnDate) }
	sum := slicex.Sum(within, amountOf)
	sumOfWeek := slicex.Sum(slicex.Filter(within, isOfWeek), amountOf)
	for _, p := range within {
		if p.Amount == r.OpenAmount() || sum == r.OpenAmount() || isOfWeek(p) && sumOfWeek == r.OpenAmount() {
			r.addTwin(p, said)
		}
	}
}

func (r *Row) addTwin(p *payment, said answers) {
	twin := p.toTwin()
	twin.IsPartial = p.Amount != r.OpenAmount()
	twin.IsOther = said.saysOther(p.ID, r.Movement.ID)
	r.Twins = append(r.Twins, twin)
	if twin.IsOther {
		return
	}
	r.Parts = nil
	for i := range r.Proposed {
		r.Proposed[i].lowerCertainty()
	}
}

// HasUnanswered reports whether any of the possible duplicates has not yet been declared a different payment by a
// clerk.
func HasUnanswered(twins []PossibleDuplicate) bool {
	return slices.ContainsFunc(twins, func(t PossibleDuplicate) bool { return !t.IsOther })
}
