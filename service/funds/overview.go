package funds

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
)

// SQL fragments that sum the valid pledges (认缴) made for one lift or one estate renewal. A pledge whose payments were
// all refunded is normally left out. It still counts if it is for a lift share that the home has signed for, and no
// other pledge has taken its place.
const (
	standingPledges = `WHERE p.purpose_type = ? AND p.purpose_id = ? AND p.stage <> 'withdrawn'
AND (p.id NOT IN (` + refundedPledges + `) OR p.gift = 0 AND p.property_id IN ? AND NOT ` + hasSuccessor + `)`

	sumOfPledges = "SELECT COUNT(DISTINCT p.id) AS pledges, COALESCE(SUM(t.amount), 0) AS pledged " + pricedParts
	bySource     = `SELECT t.source, t.amount AS pledged, COALESCE((SELECT SUM(l.debit - l.credit) FROM ledger_lines l
WHERE l.pledge_id = t.pledge_id AND l.account = 'assets' AND l.source = t.source), 0) AS paid ` + pricedParts
	pricedParts = "FROM pledges p CROSS JOIN pledge_parts t ON t.pledge_id = p.id AND t.amount > 0 "

	refundedPledges = `SELECT l.pledge_id FROM ledger_lines l
WHERE l.account = 'assets' AND l.pledge_id IN (SELECT k.pledge_id FROM ledger_lines k
  WHERE k.purpose_type = ? AND k.purpose_id = ? AND k.account = 'assets' AND k.credit > 0 AND k.pledge_id <> '')
GROUP BY l.pledge_id
HAVING SUM(CASE WHEN l.kind = 'receipt' THEN l.debit - l.credit ELSE 0 END) > 0 AND SUM(l.debit) = SUM(l.credit)`

	// whereNotLapsed is the SQL condition that a pledge to a lift plan has not lapsed (失效), provided that the plan has
	// not ended. The caller must check that.
	whereNotLapsed = ` AND (p.plan_version = ? OR p.property_id = '') AND (p.least_homes IS NULL OR p.least_homes <= ?)
AND p.lapse = '' AND (p.most IS NULL OR p.most >= COALESCE(
(SELECT s.fen + s.advance FROM lift_shares s WHERE s.plan_id = p.purpose_id AND s.version = p.plan_version
AND s.property_id = p.property_id), 0))`
)

// standingCondition returns the SQL WHERE clause and arguments that select the valid pledges to a lift or estate. It
// must agree with the rules of computePledgeState. The clause is empty if no pledge can be valid.
func (s *Service) standingCondition(db *gorm.DB, of model.Purpose) (where string, args []any, err error) {
	if of.Type != model.ForLift {
		return standingPledges, []any{of.Type, of.ID, of.Type, of.ID, []string{}}, nil
	}
	read, err := s.Lifts.StateIn(db, of.ID, 0)
	if err != nil {
		return "", nil, err
	}
	state := &planState{read}
	if state.HasEnded() {
		return "", nil, nil
	}
	signed := []string{}
	for i := range state.Homes {
		if id := state.Homes[i].Share.PropertyID; state.owesShare(id) {
			signed = append(signed, id)
		}
	}
	return standingPledges + whereNotLapsed, []any{of.Type, of.ID, of.Type, of.ID, signed, state.Plan.As.Version,
		state.CountPaying()}, nil
}

func (s *Service) standingSum(db *gorm.DB, of model.Purpose) (*Overview, error) {
	var o Overview
	if a, err := s.readAdjustedAccount(db, of); err != nil {
		return nil, err
	} else if a != nil {
		sums, pledges := a.sumPromised()
		for _, sum := range sums {
			o.Pledged, o.Pledges = o.Pledged+sum.Pledged, pledges
		}
		return &o, nil
	}
	where, args, err := s.standingCondition(db, of)
	if err != nil || where == "" {
		return &o, err
	}
	if err := db.Raw(sumOfPledges+where, args...).Row().Scan(&o.Pledges, &o.Pledged); err != nil {
		return nil, fmt.Errorf("add up the pledges to %s %s: %w", of.Type, of.ID, err)
	}
	return &o, nil
}

// SourcePledgeSum holds the amount pledged from one source, and the part of that amount that has been paid.
type SourcePledgeSum struct{ Pledged, Paid quantity.Fen }

// PledgedTo returns the sums of the valid pledges to a lift or estate, by source. An overpayment on one pledge does not
// count towards another.
func (s *Service) PledgedTo(ctx context.Context, of model.Purpose) (map[model.Source]SourcePledgeSum, error) {
	db := s.DB.Read(ctx)
	if a, err := s.readAdjustedAccount(db, of); err != nil {
		return nil, err
	} else if a != nil {
		sums, _ := a.sumPromised()
		return sums, nil
	}
	where, args, err := s.standingCondition(db, of)
	if err != nil || where == "" {
		return nil, err
	}
	var rows []struct {
		Source model.Source
		SourcePledgeSum
	}
	if err := db.Raw(bySource+where, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("add up the pledges to %s %s by source: %w", of.Type, of.ID, err)
	}
	out := map[model.Source]SourcePledgeSum{}
	for _, r := range rows {
		sum := out[r.Source]
		out[r.Source] = SourcePledgeSum{sum.Pledged + r.Pledged, sum.Paid + min(r.Paid, r.Pledged)}
	}
	return out, nil
}
