package funds

import (
	"gongdi/internal/store"

	"gorm.io/gorm"
)

// hasSuccessor is the SQL condition that another pledge (认缴) has taken the place of the lift pledge p. That other
// pledge must be of the same home and plan version, and not withdrawn. Both must be shares of the cost, or both gifts,
// of the same giver if p names one. If the other pledge was fully refunded, it must also be newer than p.
//
// The condition matters when p was fully refunded. A home that has signed the cost agreement would be asked to pay p
// again, unless p has such a successor.
const hasSuccessor = `(p.purpose_type = 'lift' AND p.property_id <> '' AND EXISTS (SELECT 1 FROM pledges o
WHERE o.purpose_type = p.purpose_type AND o.purpose_id = p.purpose_id AND o.property_id = p.property_id
AND o.plan_version = p.plan_version AND o.id <> p.id AND o.stage <> 'withdrawn'
AND o.gift = p.gift AND (p.gift = 0 OR p.payer IN ('', o.payer))
AND (o.created_at > p.created_at OR o.created_at = p.created_at AND o.id > p.id OR NOT EXISTS (
  SELECT 1 FROM ledger_lines m WHERE m.pledge_id = o.id AND m.account = 'assets' GROUP BY m.pledge_id
  HAVING SUM(CASE WHEN m.kind = 'receipt' THEN m.debit - m.credit ELSE 0 END) > 0 AND SUM(m.debit) = SUM(m.credit)))))`

// markSuperseded sets sums.superseded on each lift pledge that was refunded in full and is replaced by another pledge
// of the same home (see hasSuccessor).
func markSuperseded(tx *gorm.DB, byPledge map[string]sums) error {
	var refunded []string
	for id, s := range byPledge {
		if s.in > 0 && s.in == s.back {
			refunded = append(refunded, id)
		}
	}
	const query = "SELECT p.id FROM pledges p WHERE p.id IN ? AND " + hasSuccessor
	ids, err := store.AllByIDs[string](tx, "the successors of refunded pledges", query, refunded)
	for _, id := range ids {
		s := byPledge[id]
		s.superseded = true
		byPledge[id] = s
	}
	return err
}
