package funds

import (
	"context"

	"gongdi/internal/store"
)

// AwaitsExpenses is the SQL condition that the works of estate e are finished, while its ledger still holds money that
// residents paid. Expenses and refunds count once they are entered. Money that arrives later than the year after the
// works is taken to be for something else.
const AwaitsExpenses = `EXISTS (SELECT 1 FROM projects j CROSS JOIN project_dates d ON d.project_id = j.id
WHERE j.estate_id = e.id AND d.milestone IN ('finished', 'accepted', 'handed_over') AND d.actual <> ''
AND (SELECT SUM(CASE v.kind WHEN 'receipt' THEN v.amount ELSE -v.amount END) FROM vouchers v
  WHERE v.purpose_type = 'estate' AND v.purpose_id = e.id
  AND v.source IN ('cash', 'hpf', 'maintenance_fund', 'donation')
  AND (v.kind = 'receipt' AND v.stage = 'booked' AND SUBSTR(v.on_date, 1, 4) - SUBSTR(d.actual, 1, 4) <= 1
    OR v.kind IN ('refund', 'expense') AND v.stage IN ('entered', 'booked'))) > 0)`

// AwaitsExpensesIn reports whether the condition AwaitsExpenses holds for an estate.
func (s *Service) AwaitsExpensesIn(ctx context.Context, estateID string) (bool, error) {
	const query = "SELECT " + AwaitsExpenses + " FROM estates e WHERE e.id = ?"
	return store.Value[bool](s.DB.Read(ctx), "the unspent money of estate "+estateID, query, estateID)
}
