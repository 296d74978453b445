package bank

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/registry"
)

// TwinCaution is shown with a row or a receipt that has a twin.
const TwinCaution = "可能与已登记的到账是同一笔"

// ListTwins returns, by voucher id, the receipts that may be the same payment: those of the same sum, within a few
// days, from the same home or payer.
func (s *Service) ListTwins(ctx context.Context, caller model.Caller, of []model.Voucher) (map[string][]Twin, error) {
	var ids, estates []string
	var days []quantity.Date
	var amounts []quantity.Fen
	for i := range of {
		if v := &of[i]; v.Kind == model.Receipt {
			ids = append(ids, v.ID)
			estates = append(estates, v.EstateID)
			days = append(days, v.OnDate)
			amounts = append(amounts, v.Amount)
		}
	}
	twins := map[string][]Twin{}
	if len(ids) == 0 {
		return twins, nil
	}
	db := s.DB.Read(ctx)
	all, err := s.readPayments(db, caller.AreaCode, days, " AND v.estate_id IN ? AND v.amount IN ?", estates, amounts)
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
		if slices.Contains(ids, p.ID) {
			twins[p.ID] = p.listTwins(all, said)
		}
	}
	return twins, nil
}

func (p *payment) listTwins(all []*payment, said answers) (twins []Twin) {
	for _, other := range all {
		if p.isTwinOf(other) {
			twin := other.toTwin()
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
	isSameHome := p.PledgeID == other.PledgeID || p.PropertyID != "" && p.PropertyID == other.PropertyID
	isSamePayer := slices.ContainsFunc(p.payers, func(name string) bool { return slices.Contains(other.payers, name) })
	isOneSlip := p.Reference == other.Reference // for two homes of the payer
	return (isSameHome || isSamePayer && !isOneSlip) && p.fits(other.OnDate, other.listings)
}

// paidPledges finds receipts by what a bank's row may say. Unlike openPledges it has those that are paid in full.
type paidPledges struct {
	*openPledges
	byPledge, byPayer map[string][]*payment
}

func newPaidPledges(open *openPledges, all []*payment) *paidPledges {
	paid := &paidPledges{newOpenPledges(), map[string][]*payment{}, map[string][]*payment{}}
	paid.estates = open.estates
	paid.shortNames = open.shortNames
	paid.homesOf = open.homesOf
	paid.byFormerDoor = open.byFormerDoor
	for _, p := range all {
		if paid.byPledge[p.PledgeID] == nil {
			pledge := &funds.Pledged{Pledge: model.Pledge{ID: p.PledgeID, PropertyID: p.PropertyID, EstateID: p.EstateID}}
			paid.addPledge(&openPledge{Pledged: pledge, whole: p.Amount, home: readLabel(p.Home), estate: foldNote(p.Estate)})
		}
		paid.byPledge[p.PledgeID] = append(paid.byPledge[p.PledgeID], p)
		for _, name := range p.payers {
			paid.byPayer[name] = append(paid.byPayer[name], p)
		}
	}
	return paid
}

// listRelated returns the receipts of a row's payer, and of the homes that the row may be for.
func (paid *paidPledges) listRelated(r *Row, payerIndex string) []*payment {
	related := slices.Clone(paid.byPayer[payerIndex])
	isPlaced := false // a door alone then does not point to its namesakes in other estates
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

// isNamed reports whether more than its sum speaks for a candidate, and the note does not rule it out.
func (c *Candidate) isNamed() bool {
	namesHome := func(why Reason) bool { return why != WhyAmount && why != WhyEstate }
	return !c.isRuledOut && slices.ContainsFunc(c.Reasons, namesHome)
}

// addTwins finds the twins of the open rows. A row with an unanswered twin is not preselected.
func (s *Service) addTwins(db *gorm.DB, area string, open *openPledges, rows []Row) error {
	ids := make([]string, len(rows))
	days := make([]quantity.Date, len(rows))
	for i := range rows {
		ids[i] = rows[i].Movement.ID
		days[i] = rows[i].Movement.OnDate
	}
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
	for i := range rows {
		if r := &rows[i]; r.Open() {
			related := paid.listRelated(r, registry.NameIndex(s.Vault, r.Payer))
			r.setTwins(slices.DeleteFunc(related, func(p *payment) bool { return !r.admits(p, listings[r.Movement.ID]) }), said)
		}
	}
	return nil
}

// admits reports whether a receipt can be the whole or a part of what is open of a row.
func (r *Row) admits(p *payment, listings []listing) bool {
	standsForIt := slices.ContainsFunc(r.Receipts, func(v Receipt) bool { return v.ID == p.ID })
	return !standsForIt && p.Amount <= r.OpenAmount() && p.fits(r.Movement.OnDate, listings)
}

// setTwins takes the receipts of a row's sum, or else all if they add up to it, as one transfer for two homes does.
func (r *Row) setTwins(related []*payment, said answers) {
	var sum quantity.Fen
	for _, p := range related {
		sum += p.Amount
	}
	for _, p := range related {
		if p.Amount == r.OpenAmount() || sum == r.OpenAmount() {
			twin := p.toTwin()
			twin.IsOther = said.saysOther(p.ID, r.Movement.ID)
			r.Twins = append(r.Twins, twin)
		}
	}
	if HasUnanswered(r.Twins) {
		r.Parts = nil
		for i := range r.Proposed {
			r.Proposed[i].doubt()
		}
	}
}

// HasUnanswered reports whether a clerk has yet to say if one of some twins is the same payment.
func HasUnanswered(twins []Twin) bool {
	return slices.ContainsFunc(twins, func(t Twin) bool { return !t.IsOther })
}
