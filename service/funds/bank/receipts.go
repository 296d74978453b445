package bank

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds/payout"
)

// Receipt is an entered or booked voucher that covers all or part of a bank transaction.
type Receipt struct {
	ID, PledgeID, Label, AreaCode, Reference string
	MovementID                               string // empty if the receipt was entered by hand
	Stage                                    model.VoucherStage
	Amount                                   quantity.Fen
	IsSame                                   bool // a clerk has confirmed that the receipt is this bank transaction
}

// Receipts lists the payment receipts (收款凭证) that staff have entered for one bank transaction.
type Receipts []Receipt

// subtractFrom returns the part of an incoming bank transaction that the receipts do not cover. It returns 0 for an
// outgoing one.
func (all Receipts) subtractFrom(m *model.BankMovement) quantity.Fen {
	if m.Direction != model.MoneyIn {
		return 0
	}
	covered := slicex.Sum(all, func(r Receipt) quantity.Fen { return r.Amount })
	return max(m.Amount-covered, 0)
}

// Stage returns VoucherEntered if any receipt awaits its second check, and VoucherBooked otherwise.
func (all Receipts) Stage() model.VoucherStage {
	if slices.ContainsFunc(all, func(r Receipt) bool { return r.Stage == model.VoucherEntered }) {
		return model.VoucherEntered
	}
	return model.VoucherBooked
}

const (
	// isStanding is the SQL condition that receipt v covers its payment. One that is being reversed does not, so that the
	// payment can be entered for the right home meanwhile.
	isStanding      = "+v.stage IN ('entered', 'booked') AND NOT " + payout.IsBeingReversed
	receiptColumns  = "SELECT v.id, v.pledge_id, v.reference, v.stage, v.amount, v.area_code, p.label"
	receiptsOfLists = receiptColumns + `, b.movement_id FROM bank_receipts b JOIN vouchers v ON v.id = b.voucher_id
JOIN pledges p ON p.id = v.pledge_id WHERE b.movement_id IN ? AND ` + isStanding + " ORDER BY v.id"
	receiptsByAnswer = receiptColumns + `, a.subject_id AS movement_id, a.is_same FROM twin_answers a
JOIN vouchers v ON v.id = a.twin_id JOIN pledges p ON p.id = v.pledge_id
WHERE a.subject_id IN ? AND a.is_same AND ` + isStanding + " ORDER BY v.id"
	receiptsByHand = receiptColumns + ` FROM vouchers v JOIN pledges p ON p.id = v.pledge_id
WHERE v.reference IN ? AND v.kind = 'receipt' AND ` + isStanding + `
AND NOT EXISTS (SELECT 1 FROM bank_receipts b WHERE b.voucher_id = v.id) ORDER BY v.id`
	movementsByReference = `SELECT id, reference, amount, payer_index FROM bank_movements
WHERE reference IN ? AND direction = 'in'`
)

// groupRows runs a query for the given keys in batches, and groups the resulting rows by keyOf.
func groupRows[T any](db *gorm.DB, query string, keys []string, keyOf func(T) string) (map[string][]T, error) {
	keys = slices.Compact(slices.Sorted(slices.Values(keys)))
	rows, err := store.AllByIDs[T](db, "what is stored of a bank's list", query, keys)
	return slicex.GroupBy(rows, keyOf), err
}

// addReceipts sets the Receipts of each incoming bank statement row to the receipt vouchers that already record its
// payment. These are:
//   - receipts entered from this transaction, in this or another statement;
//   - receipts that a clerk confirmed to be the same payment;
//   - hand-entered receipts with the transaction's unique bank reference and the same or, in some cases, a smaller
//     amount (see pickReceipts).
func addReceipts(db *gorm.DB, rows []Row) error {
	var ids, references []string
	for i := range rows {
		m := &rows[i].Movement
		ids = append(ids, m.ID)
		if isUniqueReference(m.Reference) {
			references = append(references, m.Reference)
		}
	}
	namesakes, err := groupRows(db, movementsByReference, references,
		func(m model.BankMovement) string { return m.Reference })
	if err != nil {
		return err
	}
	for _, movements := range namesakes {
		for i := range movements {
			ids = append(ids, movements[i].ID)
		}
	}
	ofLists, err := groupRows(db, receiptsOfLists, ids, func(r Receipt) string { return r.MovementID })
	if err != nil {
		return err
	}
	byAnswer, err := groupRows(db, receiptsByAnswer, ids, func(r Receipt) string { return r.MovementID })
	if err != nil {
		return err
	}
	for id, receipts := range byAnswer {
		ofLists[id] = append(ofLists[id], receipts...)
	}
	byHand, err := groupRows(db, receiptsByHand, references, func(r Receipt) string { return r.Reference })
	if err != nil {
		return err
	}
	for i := range rows {
		if m := &rows[i].Movement; m.Direction == model.MoneyIn {
			rows[i].Receipts = pickReceipts(m, namesakes[m.Reference], ofLists, byHand[m.Reference])
		}
	}
	return nil
}

// pickReceipts returns the receipts that already record the bank transaction m. These are:
//   - the receipts linked to m, or to a second import of m: a transaction with the same bank reference and amount, and
//     no different payer;
//   - hand-entered receipts with m's reference and amount;
//   - hand-entered receipts with m's reference and a smaller amount, unless the bank used that reference for a batch of
//     different transfers.
//
// namesakes holds the transactions with m's reference, and byHand the hand-entered receipts with it. ofLists holds the
// receipts linked to each transaction, by transaction id.
func pickReceipts(m *model.BankMovement, namesakes []model.BankMovement, ofLists map[string][]Receipt,
	byHand []Receipt) Receipts {
	found := slices.Clone(ofLists[m.ID])
	isBatch := false
	for i := range namesakes {
		other := &namesakes[i]
		switch {
		case other.ID == m.ID:
		case other.Amount == m.Amount && (other.PayerIndex == "" || m.PayerIndex == "" || other.PayerIndex == m.PayerIndex):
			found = append(found, ofLists[other.ID]...)
		default:
			isBatch = true
		}
	}
	for _, r := range byHand {
		if r.Amount == m.Amount || r.Amount < m.Amount && !isBatch {
			found = append(found, r)
		}
	}
	return found
}
