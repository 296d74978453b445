package dues

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model/quantity"
)

// EstateSum holds the totals of an estate's open and closed collections (筹资).
type EstateSum struct {
	EstateID string
	Asked    quantity.Fen
	Counted  quantity.Fen // the sum of each home's payments up to the amount asked, as in collect.Progress
}

// countedOfHomes is the SQL sum of what the homes h of a fund-raising collection (筹资) have paid. It counts booked
// payments, less refunds made while the collection was running, and each home only up to the amount asked of it.
const countedOfHomes = `COALESCE(SUM((SELECT CASE WHEN ` + netPayment + ` > h.asked THEN h.asked
ELSE ` + netPayment + ` END FROM vouchers v WHERE v.pledge_id = h.id AND v.stage = 'booked')), 0)`

const sumsOfEstates = `SELECT c.estate_id, SUM(h.asked) AS asked, ` + countedOfHomes + ` AS counted
FROM collections c JOIN collection_homes h ON h.collection_id = c.id JOIN properties p ON p.id = h.property_id
WHERE c.estate_id IN ? AND c.stage IN ('open', 'closed') AND ` + isStillAsked + ` GROUP BY c.estate_id`

const netPayment = `SUM(CASE WHEN v.kind = 'receipt' THEN v.amount
WHEN v.kind = 'refund' AND NOT ` + isRemainder + ` THEN -v.amount ELSE 0 END)`

// SumEstates returns the collection totals of the given estates, by estate id, in one SQL statement.
func SumEstates(db *gorm.DB, estateIDs []string) (map[string]EstateSum, error) {
	rows, err := store.All[EstateSum](db, fmt.Sprintf("the sum of the collections of %d estates", len(estateIDs)),
		sumsOfEstates, estateIDs)
	return slicex.KeyBy(rows, func(row EstateSum) string { return row.EstateID }), err
}

// HasOverpayment is the SQL condition that a home (alias h) has paid more to a collection (筹资) than it was asked for,
// and the excess is not yet refunded. It is false if the home gave only labour or goods.
const HasOverpayment = `COALESCE((SELECT SUM(` + signedAmount + `) > h.asked
AND SUM(CASE WHEN v.source = 'in_kind' THEN 0 ELSE ` + signedAmount + ` END) > 0
FROM vouchers v WHERE v.pledge_id = h.id AND v.stage = 'booked'), FALSE)`

const signedAmount = "CASE v.kind WHEN 'receipt' THEN v.amount WHEN 'refund' THEN -v.amount ELSE 0 END"
