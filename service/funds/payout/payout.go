// Package payout says what an account, a source of money or a home can pay out: what is booked, less the expenses,
// refunds and reversals that await their second check (复核). Income that awaits its check adds nothing.
package payout

import (
	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// IsOutflow is the SQL condition that voucher v awaits its check and will take money out of its ledger. The reversal
// (冲销) of a receipt does; that of an expense or a refund is income.
const IsOutflow = `(+v.stage = 'entered' AND (v.kind IN ('expense', 'refund') OR v.kind = 'reversal'
AND EXISTS (SELECT 1 FROM vouchers undone WHERE undone.id = v.reverses AND undone.kind = 'receipt')))`

// IsBeingReversed is the SQL condition that the reversal of voucher v awaits its check.
const IsBeingReversed = `EXISTS (SELECT 1 FROM vouchers undoing WHERE undoing.slot = CONCAT('reversal|', v.id)
AND undoing.stage = 'entered')`

// Scope selects the money that Read adds up.
type Scope struct {
	Type      model.PurposeType
	LedgerIDs []string // lift plans or estates
	// PledgeID limits the result to what one payer has paid in and not got back, whether or not it is spent.
	PledgeID string
	Without  string // the id of a voucher to leave out, normally the one that is being checked
}

// Around returns the scope of a voucher's ledger without that voucher.
func Around(v *model.Voucher) Scope {
	return Scope{Type: v.PurposeType, LedgerIDs: []string{v.PurposeID}, Without: v.ID}
}

// Balance is the money of one source that a ledger holds for one collection (筹资), or outside any collection.
type Balance struct {
	LedgerID     string
	CollectionID string
	Source       model.Source
	Free         quantity.Fen // what can be paid out; negative if more awaits its check than is booked
	Waiting      quantity.Fen // the outflows that await their check, which Free no longer includes
}

// Balances is the money of a scope.
type Balances []Balance

// Of returns the total of one source.
func (all Balances) Of(source model.Source) Balance {
	return all.sum(func(b Balance) bool { return b.Source == source })
}

// Total returns the total of all sources of money. Labour and goods are not money.
func (all Balances) Total() Balance {
	return all.sum(func(b Balance) bool { return b.Source != model.InKind })
}

// Limit returns the total of one source, or that of all sources if that is no higher. It can be lower because a refund
// that awaits its check may draw on other sources than its own.
func (all Balances) Limit(source model.Source) Balance {
	own := all.Of(source)
	if total := all.Total(); source != model.InKind && total.Free <= own.Free {
		return total
	}
	return own
}

func (all Balances) sum(counts func(Balance) bool) (sum Balance) {
	for _, b := range slicex.Filter(all, counts) {
		sum.Free += b.Free
		sum.Waiting += b.Waiting
	}
	return sum
}

// A voucher counts for the collection of its pledge, if any. Rows in collection_outlays charge parts of it to another
// collection or source. A lift has no such rows, and books transfers between its sources instead.
const (
	counted = ` LEFT JOIN pledges p ON p.id = v.pledge_id WHERE v.purpose_type = @type AND v.purpose_id IN @ledgers
AND v.id <> @without AND (v.stage = 'booked' AND v.kind <> 'reversal' OR ` + IsOutflow + ")"
	vouchers = `SELECT v.purpose_id, v.stage, COALESCE(p.collection_id, '') AS collection_id, v.source,
CASE WHEN v.kind = 'receipt' THEN v.amount ELSE -v.amount END AS amount FROM vouchers v` + counted
	ofPledge = " AND v.pledge_id = @pledge"
	outlays  = ` FROM collections c JOIN collection_outlays o ON o.collection_id = c.id AND c.estate_id IN @ledgers
JOIN vouchers v ON v.id = o.voucher_id` + counted
	withOutlays = `
UNION ALL SELECT v.purpose_id, v.stage, COALESCE(p.collection_id, ''), v.source, o.amount` + outlays + `
UNION ALL SELECT v.purpose_id, v.stage, o.collection_id, o.source, -o.amount` + outlays
	withTransfers = `
UNION ALL SELECT v.purpose_id, v.stage, '', v.source, l.debit - l.credit FROM vouchers v
JOIN ledger_lines l ON l.voucher_id = v.id AND l.account = 'assets'
WHERE v.purpose_type = @type AND v.purpose_id IN @ledgers AND v.kind = 'reversal' AND v.reverses = ''`
)

// Read returns what can be paid out of a scope, by ledger, collection and source. A transaction that acts on the result
// must have locked the ledger.
func Read(tx *gorm.DB, of Scope) (Balances, error) {
	moved := vouchers
	switch {
	case of.PledgeID != "":
		moved += ofPledge
	case of.Type == model.ForLift:
		moved += withTransfers
	default:
		moved += withOutlays
	}
	query := `SELECT purpose_id AS ledger_id, collection_id, source, SUM(amount) AS free,
SUM(CASE WHEN stage = 'entered' THEN -amount ELSE 0 END) AS waiting
FROM (` + moved + ") moved GROUP BY purpose_id, collection_id, source ORDER BY 1, 2, 3"
	args := map[string]any{"type": of.Type, "ledgers": of.LedgerIDs, "pledge": of.PledgeID, "without": of.Without}
	return store.All[Balance](tx, "the money that can be paid out", query, args)
}
