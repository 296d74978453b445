package funds

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
)

const pledgesOfPlan = "purpose_type = 'lift' AND purpose_id = ? AND stage <> 'withdrawn'"

// StoreLapses implements lifts.Pledges. It finds the pledges that have lapsed (失效) in the lift plan's current state,
// stores the cause on each, and returns how many newly lapsed. by is the id of the plan or annulment that caused the
// lapse.
func (s *Service) StoreLapses(tx *gorm.DB, state *lifts.State, by string) (lapsed int, _ error) {
	if err := s.LockLedger(tx, liftOf(state.Plan.Plan.ID)); err != nil {
		return 0, err
	}
	rows, err := findPledges(tx, "lapse = '' AND "+pledgesOfPlan, state.Plan.Plan.ID)
	if err != nil {
		return 0, fmt.Errorf("list the pledges to lift plan %s: %w", state.Plan.Plan.ID, err)
	}
	for i := range rows { // The rows are the pledges of a single stairwell.
		cause := lapseOf(&rows[i], &planState{State: state})
		if cause == "" {
			continue
		}
		err := tx.Exec("UPDATE pledges SET lapse = ?, lapsed_by = ? WHERE id = ?", cause, by, rows[i].ID).Error
		if err != nil {
			return 0, fmt.Errorf("store the lapse of pledge %s: %w", rows[i].ID, err)
		}
		lapsed++
	}
	return lapsed, nil
}

const restorePledges = "UPDATE pledges SET lapse = '', lapsed_by = '' WHERE " + pledgesOfPlan + ` AND lapsed_by = ?
AND NOT EXISTS (SELECT 1 FROM vouchers v WHERE v.pledge_id = pledges.id AND v.kind = 'refund'
AND v.stage IN ('entered', 'booked') AND v.entered_at >= ?)`

// RestoreLapsed implements lifts.Pledges. It runs when the change record (变更登记) e is reverted. It restores the lift
// plan's pledges (认缴) that had lapsed (失效) because of e, except those with a refund since then, even a partial or
// unchecked one. It returns the ids of the homes that still have a lapsed pledge afterwards, not counting gifts.
func (s *Service) RestoreLapsed(tx *gorm.DB, p *lifts.Plan, e *model.Ending) (stayOut []string, _ error) {
	if err := s.LockLedger(tx, liftOf(p.Plan.ID)); err != nil {
		return nil, err
	}
	if err := tx.Exec(restorePledges, p.Plan.ID, e.ID, e.EffectiveAt).Error; err != nil {
		return nil, fmt.Errorf("restore the pledges to lift plan %s: %w", p.Plan.ID, err)
	}
	if err := s.restoreSettlement(tx, p.Plan.ID, e); err != nil {
		return nil, err
	}
	rows, err := findPledges(tx, "lapse <> '' AND property_id <> '' AND "+pledgesOfPlan, p.Plan.ID)
	if err != nil {
		return nil, fmt.Errorf("list the lapsed pledges to lift plan %s: %w", p.Plan.ID, err)
	}
	for i := range rows {
		if !rows[i].IsGift() {
			stayOut = append(stayOut, rows[i].PropertyID)
		}
	}
	return stayOut, nil
}

// resumeLapsed lets a contributor other than a household, such as a company, renew a lapsed (失效) pledge to a lift and
// keep the credit for what it has paid. The argument row is the new pledge, and parts are its amounts.
//
// It looks for a lapsed pledge of the same contributor on which something was paid, but no more than the new amounts.
// If there is one, it copies that pledge's id into row and returns true.
func (s *Service) resumeLapsed(tx *gorm.DB, row *model.Pledge, parts []model.PledgePart) (resumed bool, _ error) {
	if row.PurposeType != model.ForLift {
		return false, nil
	}
	all, err := s.earlierOf(tx, model.Purpose{Type: row.PurposeType, ID: row.PurposeID}, "")
	if err != nil {
		return false, err
	}
	name, err := s.Vault.Decrypt(PledgeName, row.Name)
	if err != nil {
		return false, fmt.Errorf("read who makes a pledge: %w", err)
	}
	for i := range all {
		old := &all[i]
		if old.Lapse == "" || old.Contributor != row.Contributor || old.sumPaid() == 0 || old.checkRaised(parts) != nil {
			continue
		}
		oldName, err := s.Vault.Decrypt(PledgeName, old.Name)
		if err != nil {
			return false, fmt.Errorf("read who made pledge %s: %w", old.ID, err)
		}
		if oldName == name {
			row.ID, row.CreatedAt = old.ID, old.CreatedAt
			return true, nil
		}
	}
	return false, nil
}

// CarryOver implements lifts.Pledges. It moves the valid pledges of the given homes to the new plan version p.
func (s *Service) CarryOver(tx *gorm.DB, p *lifts.Plan, homes []string) error {
	if err := s.LockLedger(tx, liftOf(p.Plan.ID)); err != nil {
		return err
	}
	return store.Exec(tx, "carry over the pledges to lift plan "+p.Plan.ID,
		"UPDATE pledges SET plan_version = ? WHERE lapse = '' AND property_id IN ? AND "+pledgesOfPlan, p.As.Version, homes,
		p.Plan.ID)
}

// FollowShares updates the homes' pledges (认缴) to match the lift plan p: each valid pledge gets the amount of its
// home's share (分摊额). Gifts are left alone. It reports whether any pledge changed. It implements lifts.Pledges.
func (s *Service) FollowShares(tx *gorm.DB, p *lifts.Plan) (changed bool, _ error) {
	if err := s.LockLedger(tx, liftOf(p.Plan.ID)); err != nil {
		return false, err
	}
	for _, own := range p.Shares {
		all, err := s.earlierOf(tx, liftOf(p.Plan.ID), own.PropertyID)
		if err != nil {
			return false, err
		}
		for _, old := range slices.DeleteFunc(all, func(old earlierPledge) bool {
			return old.IsGift() || old.Lapse != "" || old.Stage == model.PledgeWithdrawn
		}) {
			lowered, err := old.setShare(tx, own.Bill())
			if err != nil {
				return false, err
			}
			changed = changed || lowered
		}
	}
	return changed, nil
}

// setShare sets a pledge's amount to share, the home's share of the lift's cost, and reports whether that changed it.
// The payer and the due date stay unchanged.
func (old *earlierPledge) setShare(tx *gorm.DB, share quantity.Fen) (changed bool, _ error) {
	if sumParts(old.Parts) == share {
		return false, nil
	}
	return true, storeParts(tx, old.ID, old.spreadShare(share))
}

// storeParts replaces the stored parts of a pledge. It sets the pledge's id in each of the given parts.
func storeParts(tx *gorm.DB, pledgeID string, parts []model.PledgePart) error {
	if err := tx.Exec("DELETE FROM pledge_parts WHERE pledge_id = ?", pledgeID).Error; err != nil {
		return fmt.Errorf("replace the parts of pledge %s: %w", pledgeID, err)
	}
	for i := range parts {
		parts[i].PledgeID = pledgeID
	}
	return store.InsertAll(tx, parts)
}

// EverReceivedFor implements lifts.Pledges. It returns the amount received for a lift plan, without deducting refunds.
func (s *Service) EverReceivedFor(tx *gorm.DB, planID string) (received quantity.Fen, _ error) {
	return store.Value[quantity.Fen](tx, "the sum of the receipts of lift plan "+planID,
		receivedForPlan+" AND kind = 'receipt'", planID)
}
