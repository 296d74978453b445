package bank

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

// The most days by which the dates of two records, such as a typed receipt and a bank statement row, may differ if they
// are to be taken for the same payment.
const (
	twinWithin  = 7  // cash may be deposited only after a holiday
	typedWithin = 31 // a receipt typed after its transfer often carries the date of typing
)

// PossibleDuplicate is a receipt that may be the same payment as a bank statement row or as another receipt.
type PossibleDuplicate struct {
	ID        string             `json:"id"`
	Stage     model.VoucherStage `json:"status" enum:"@voucher_status"`
	Label     string             `json:"label" doc:"the names of the receipt's estate and home"`
	Amount    quantity.Fen       `json:"amount_fen"`
	OnDate    quantity.Date      `json:"received_on" format:"date"`
	Reference string             `json:"reference"`
	IsPartial bool               `json:"partial,omitempty" doc:"true if the amounts match only when other transfers or receipts are added"`
	IsOther   bool               `json:"other,omitempty" doc:"true if a clerk has stated that this receipt is a different payment"`
}

// payment is a record of money received (到账), either awaiting its check or already booked, with the details needed to
// detect duplicates.
type payment struct {
	ID, PledgeID, PropertyID, EstateID string
	Estate, Home, Reference            string
	Stage                              model.VoucherStage
	Amount                             quantity.Fen
	OnDate                             quantity.Date
	Name                               string // the encrypted name of a contributor that is not a household

	payers   []string // name hashes of the home's owners, and of the contributor or the payer named by the bank
	listings []listing
}

// listing is one occurrence of a bank transaction in an imported statement.
type listing struct {
	VoucherID, MovementID, Reference, Payer, ListID string
	Amount                                          quantity.Fen
	OnDate                                          quantity.Date
}

func (p *payment) toTwin() PossibleDuplicate {
	return PossibleDuplicate{ID: p.ID, Stage: p.Stage, Label: p.Estate + p.Home, Amount: p.Amount, OnDate: p.OnDate,
		Reference: p.Reference}
}

// isDistinctFrom reports whether two bank transactions are certainly different transfers, rather than one transfer
// imported twice. l is a statement row of the first transaction, and listings are the statement rows of the second.
// They are different if they appear in the same statement, or if each has a unique bank reference (流水号). The references
// are not compared here, because addReceipts has already matched equal ones.
func (l listing) isDistinctFrom(listings []listing) bool {
	return slices.ContainsFunc(listings, func(other listing) bool {
		return l.ListID == other.ListID || isUniqueReference(l.Reference) && isUniqueReference(other.Reference)
	})
}

// restFor is used to check whether the receipt p already covers a certain bank transfer, whose statement rows are in
// listings. It returns how much of p's amount is left for that transfer, after deducting the transfers already matched
// to p that are clearly different ones (see isDistinctFrom).
func (p *payment) restFor(listings []listing) quantity.Fen {
	rest := p.Amount
	isCounted := map[string]bool{}
	for _, l := range p.listings {
		if !isCounted[l.MovementID] && l.isDistinctFrom(listings) {
			isCounted[l.MovementID] = true
			rest -= l.Amount
		}
	}
	return max(rest, 0)
}

// isTransfer reports whether a single transaction on an imported bank statement is known to cover the whole amount of
// the receipt p.
func (p *payment) isTransfer() bool {
	return slices.ContainsFunc(p.listings, func(l listing) bool { return l.Amount >= p.Amount })
}

// isNear reports whether a recorded receipt of money is dated close enough to day to be the same payment as a bank
// transfer made on that day.
func (p *payment) isNear(day quantity.Date) bool {
	if !p.isTransfer() {
		return p.OnDate >= day.AddDays(-twinWithin) && p.OnDate <= day.AddDays(typedWithin)
	}
	return slices.ContainsFunc(p.listings, func(l listing) bool { return isWithinAWeek(l.OnDate, day) })
}

// isNearReceipt reports whether two receipts are dated close enough to be the same payment. For a receipt that matches
// a transfer on a bank statement, the bank's date is used.
func (p *payment) isNearReceipt(other *payment) bool {
	switch {
	case other.isTransfer():
		return slices.ContainsFunc(other.listings, func(l listing) bool { return p.isNear(l.OnDate) })
	case p.isTransfer():
		return other.isNearReceipt(p)
	}
	return isWithinAWeek(p.OnDate, other.OnDate)
}

func isWithinAWeek(a, b quantity.Date) bool {
	return a >= b.AddDays(-twinWithin) && a <= b.AddDays(twinWithin)
}

const (
	standingPayments = `SELECT v.id, v.pledge_id, v.property_id, v.estate_id, v.reference, v.stage, v.amount, v.on_date,
e.name AS estate, p.label AS home, p.name FROM vouchers v CROSS JOIN pledges p ON p.id = v.pledge_id
CROSS JOIN estates e ON e.id = v.estate_id WHERE v.area_code BETWEEN ? AND v.kind = 'receipt' AND v.source <> 'in_kind'
AND ` + isStanding + " AND v.on_date BETWEEN ? AND ?"
	listingColumns      = "SELECT m.id AS movement_id, m.reference, m.payer, m.amount, m.on_date, r.list_id"
	joinRows            = " CROSS JOIN bank_rows r ON r.movement_id = m.id WHERE "
	listingsOfMovements = listingColumns + " FROM bank_movements m" + joinRows + "m.id IN ?"
	answersOfSubjects   = "SELECT * FROM twin_answers WHERE subject_id IN ?"
)

// listingsOfReceipts holds the queries that select the bank statement rows matched to the given receipt ids. There is
// one query for each way of matching: the receipt was entered from the statement, a clerk confirmed the match, or the
// reference number and amount agree.
var listingsOfReceipts = []string{
	listingColumns + ", b.voucher_id FROM bank_receipts b CROSS JOIN bank_movements m ON m.id = b.movement_id" +
		joinRows + "b.voucher_id IN ?",
	listingColumns + ", a.twin_id AS voucher_id FROM twin_answers a CROSS JOIN bank_movements m ON m.id = a.subject_id" +
		joinRows + "a.is_same AND a.twin_id IN ?",
	listingColumns + ", v.id AS voucher_id FROM vouchers v CROSS JOIN bank_movements m ON m.reference = v.reference" +
		joinRows + "LENGTH(v.reference) >= 8 AND m.amount = v.amount AND v.id IN ?",
}

// readPayments returns an area's receipts of money that are dated between or near the given days, whether already
// booked or still awaiting a second person's check (复核). narrow is extra SQL appended to the WHERE clause, and args are
// its arguments.
func (s *Service) readPayments(db *gorm.DB, area string, days []quantity.Date, narrow string,
	args ...any) ([]*payment, error) {
	const within = twinWithin + typedWithin
	near := []any{access.Area(area), slices.Min(days).AddDays(-within), slices.Max(days).AddDays(within)}
	var all []*payment
	if err := db.Raw(standingPayments+narrow+" ORDER BY v.id", slices.Concat(near, args)...).Scan(&all).Error; err != nil {
		return nil, fmt.Errorf("list the receipts of area %s: %w", area, err)
	}
	ids := slicex.Map(all, func(p *payment) string { return p.ID })
	for _, query := range listingsOfReceipts {
		found, err := groupRows(db, query, ids, func(l listing) string { return l.VoucherID })
		if err != nil {
			return nil, err
		}
		for _, p := range all {
			p.listings = append(p.listings, found[p.ID]...)
		}
	}
	return all, s.addPayerNames(db, all)
}

func (s *Service) addPayerNames(db *gorm.DB, all []*payment) error {
	homes := slicex.Map(all, func(p *payment) string { return p.PropertyID })
	owners, err := groupRows(db, "SELECT property_id, name_index FROM owners WHERE property_id IN ?", homes,
		func(o model.Owner) string { return o.PropertyID })
	if err != nil {
		return err
	}
	for _, p := range all {
		name, err := s.Vault.Decrypt(funds.PledgeName, p.Name)
		if err != nil {
			return fmt.Errorf("read who made pledge %s: %w", p.PledgeID, err)
		}
		if len(p.listings) > 0 {
			if name, err = s.Vault.Decrypt(bankPayer, p.listings[0].Payer); err != nil {
				return fmt.Errorf("read who paid: %w", err)
			}
		}
		p.payers = []string{registry.NameIndex(s.Vault, name)}
		for _, o := range owners[p.PropertyID] {
			p.payers = append(p.payers, o.NameIndex)
		}
		p.payers = slices.DeleteFunc(p.payers, func(index string) bool { return index == "" })
	}
	return nil
}

func readListings(db *gorm.DB, movementIDs []string) (map[string][]listing, error) {
	return groupRows(db, listingsOfMovements, movementIDs, func(l listing) string { return l.MovementID })
}

// answers holds clerks' decisions on whether two records are the same payment. The key is the id of the receipt or bank
// transaction that was suspected to be a duplicate.
type answers map[string][]model.TwinAnswer

func readAnswers(db *gorm.DB, subjectIDs []string) (answers, error) {
	return groupRows(db, answersOfSubjects, subjectIDs, func(a model.TwinAnswer) string { return a.SubjectID })
}

// saysOther reports whether a clerk has decided that the receipt with id twinID is not a duplicate of one of the
// records in subjectIDs. Those records are receipts or bank transactions, and a decision on any one of them is enough.
func (all answers) saysOther(twinID string, subjectIDs ...string) bool {
	return slices.ContainsFunc(subjectIDs, func(id string) bool {
		return slices.ContainsFunc(all[id], func(a model.TwinAnswer) bool { return a.TwinID == twinID && !a.IsSame })
	})
}

// listRecordIDs returns the id of the receipt and the ids of the bank transactions matched to it.
func (p *payment) listRecordIDs() []string {
	ids := []string{p.ID}
	for _, l := range p.listings {
		ids = append(ids, l.MovementID)
	}
	return ids
}
