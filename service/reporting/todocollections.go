package reporting

import (
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
)

// The queries that count pending tasks of fundraising collections (筹资).
const (
	collectionPlace = "SELECT c.id AS collection_id, c.title, e.id AS estate_id, e.name AS estate, "
	eachCollection  = collectionPlace + `1 AS count FROM collections c JOIN estates e ON e.id = c.estate_id
WHERE c.area_code BETWEEN @area AND `
	hasRemainder = `c.ended_at IS NOT NULL
AND (SELECT SUM(CASE v.kind WHEN 'receipt' THEN v.amount WHEN 'refund' THEN -v.amount ELSE 0 END)
  FROM collection_homes h JOIN vouchers v ON v.pledge_id = h.id
  WHERE h.collection_id = c.id AND v.stage = 'booked' AND v.source <> 'in_kind')
> (SELECT COALESCE(SUM(o.amount), 0) FROM collection_outlays o JOIN vouchers v ON v.id = o.voucher_id
  WHERE o.collection_id = c.id AND v.stage = 'booked' AND v.kind = 'expense')`
	owesOverpayment = `c.ended_at IS NOT NULL AND c.overpayments_first = 1
AND EXISTS (SELECT 1 FROM collection_homes h WHERE h.collection_id = c.id AND ` + dues.HasOverpayment + ")"

	collectionRefunds = eachCollection + "(" + hasRemainder + " OR " + owesOverpayment + ") ORDER BY e.name, c.id"
	collectionsPaused = eachCollection + "c.paused_by <> '' ORDER BY e.name, c.id"
	collectionAreas   = collectionPlace + `COUNT(*) AS count FROM collections c JOIN estates e ON e.id = c.estate_id
CROSS JOIN collection_homes h ON h.collection_id = c.id CROSS JOIN properties p ON p.id = h.property_id
WHERE c.area_code BETWEEN @area AND p.retired_at IS NULL AND ` + dues.HasChangedArea + `
GROUP BY c.id, c.title, e.id, e.name ORDER BY e.name, c.id`
	collectionsOverdue = collectionPlace + `c.due_on, 1 AS count, 1 AS overdue
FROM collections c JOIN estates e ON e.id = c.estate_id
WHERE c.area_code BETWEEN @area AND ` + dues.IsOverdue + " ORDER BY c.due_on, c.id"
)

// expensesAwaited selects the estates whose works are finished while their ledger still holds the residents' money.
const expensesAwaited = `SELECT e.id AS estate_id, e.name AS estate, 1 AS count FROM estates e
WHERE e.area_code BETWEEN @area AND ` + funds.AwaitsExpenses + " ORDER BY e.name, e.id"

// paymentsSaidPaid counts the pledges that residents have marked as paid (我交了) in the last model.SaidPaidDays days,
// except in collections that have begun to refund. They are grouped by the page on which staff enter the receipt: a
// collection's, a lift's or an estate's.
const paymentsSaidPaid = `SELECT g.collection_id, COALESCE(l.id, '') AS lift_plan_id,
COALESCE(l.unit_id, '') AS unit_id, COALESCE(c.title, l.unit_label, '') AS title, e.id AS estate_id, e.name AS estate,
COUNT(*) AS count
FROM pledges g CROSS JOIN estates e ON e.id = g.estate_id LEFT JOIN collections c ON c.id = g.collection_id
LEFT JOIN lift_plans l ON l.id = g.purpose_id
WHERE g.said_paid_on > @said_paid_after AND +g.area_code BETWEEN @area AND NOT ` + dues.HasBegunRefunds + `
GROUP BY g.collection_id, l.id, l.unit_id, c.title, l.unit_label, e.id, e.name
ORDER BY e.name, e.id, g.collection_id, l.id`
