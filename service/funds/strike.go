package funds

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/funds/dues"
	"gongdi/service/support/endings"
)

// StrikePledge withdraws a pledge (认缴) that was ruled invalid (作废) because the home did not really make it. Payments on
// the pledge stay booked. A pledge for a share of a lift's cost is not withdrawn if the home has since signed the cost
// agreement. If the pledge belongs to a fundraising collection (筹资), the promised amount is set to 0, but the
// collection still asks the home for the same amount as before.
func (s *Service) StrikePledge(r *endings.Run, pledgeID string) error {
	row, err := readPledge(r.Tx, pledgeByID, pledgeID)
	if err != nil {
		return err
	}
	if err := s.LockLedger(r.Tx, model.Purpose{Type: row.PurposeType, ID: row.PurposeID}); err != nil {
		return err
	}
	asked, err := dues.FindAskedPledges(r.Tx, row.ID)
	if err != nil {
		return err
	}
	if home := asked[row.ID]; home != nil {
		r.Describe("本户对“%s”的认缴作废；应出的金额和已到账的款项不变", home.Title)
		return s.SetPromise(r.Tx, &home.Collection, row.ID, 0)
	}
	p, state, err := s.readPledgeState(r.Tx, row)
	if err != nil {
		return err
	}
	if state.binds(row) {
		r.Describe("本户此后签了电梯协议，分摊款以协议为准，只作标记")
		return nil
	}
	if p.IsUnpriced() {
		r.Describe("本户%s的认缴撤回", p.describeOffer())
	} else {
		r.Describe("本户答应出的 %s 元撤回，不再催缴", p.Standing.Pledged)
	}
	if err := withdrawPledge(r.Tx, row.ID, r.Now); err != nil {
		return err
	}
	err = s.reviewLedger(r.Tx, model.Purpose{Type: row.PurposeType, ID: row.PurposeID})
	if err != nil || p.Standing.Received == p.Standing.Refunded {
		return err
	}
	return addPledgeTask(r, row, row.Label+"作废的出资已有款项到账，请核实交款人后退还")
}

// StrikeTopUp revokes a home's agreement to pay extra for a lift (补交), after that agreement was ruled invalid (作废). It
// also revokes the copies of the agreement that were carried into the lift's later final accounts (结算), and marks the
// lift's final accounts as outdated.
func (s *Service) StrikeTopUp(r *endings.Run, a *model.Act) error {
	const revoke = `UPDATE top_ups SET revoked_at = ? WHERE revoked_at IS NULL AND pledge_id = ? AND paper_id = ?
AND resident_id = ? AND accepted_on = ?`
	if err := s.OutdateSettlement(r, a.PlanID); err != nil {
		return err
	}
	if err := r.Tx.Exec(revoke, r.Now, a.PledgeID, a.PaperID, a.ResidentID, a.Day).Error; err != nil {
		return fmt.Errorf("revoke the top-up of pledge %s: %w", a.PledgeID, err)
	}
	r.Describe("本户同意补缴的记录作废，超出协议的部分不再催缴")
	return nil
}

// OutdateSettlement implements lifts.Pledges. It marks a lift's settlements (结算) as needing to be recomputed. It also
// marks the settlements that a newer settlement has replaced, because they may be reinstated later.
func (s *Service) OutdateSettlement(r *endings.Run, planID string) error {
	if err := s.LockLedger(r.Tx, liftOf(planID)); err != nil {
		return err
	}
	done := r.Tx.Exec("UPDATE lift_settlements SET struck = 1 WHERE plan_id = ? AND stage <> 'dropped' AND struck = 0",
		planID)
	if done.Error != nil {
		return fmt.Errorf("outdate the settlements of lift plan %s: %w", planID, done.Error)
	}
	if done.RowsAffected > 0 {
		r.Describe("电梯的结算须重新计算；此前不按它催缴或退款")
	}
	return s.reviewLedger(r.Tx, liftOf(planID))
}

// dropDoubted returns the pledges without the disputed ones (待核实): those for which staff are still verifying whether
// the owner really pledged, signed or agreed to pay extra (补交).
func (s *Service) dropDoubted(tx *gorm.DB, pledges []PledgeView) ([]PledgeView, error) {
	var acts []*model.Act
	for estateID := range slicex.GroupBy(pledges, func(p PledgeView) string { return p.EstateID }) {
		ofEstate, err := s.ListDoubtedActs(tx, estateID)
		if err != nil {
			return nil, err
		}
		acts = append(acts, ofEstate...)
	}
	return slices.DeleteFunc(slices.Clone(pledges), func(p PledgeView) bool {
		return slices.ContainsFunc(acts, func(a *model.Act) bool {
			isItsSignature := a.Kind == model.ActSignature && a.PlanID == p.PurposeID && a.PropertyID == p.PropertyID
			return a.PledgeID == p.ID || isItsSignature && !p.IsGift()
		})
	}), nil
}
