package funds

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/support/messages"
)

const (
	isReviewable = `SELECT COUNT(*) FROM ledgers l WHERE l.purpose_type = 'lift' AND l.purpose_id = ?
AND (? OR l.needs_settlement = 1 OR EXISTS (SELECT 1 FROM lift_settlements s WHERE s.plan_id = l.purpose_id))`
	lapseSettlement = `UPDATE lift_settlements SET lapsed_by = ?
WHERE plan_id = ? AND stage = 'confirmed' AND lapsed_by = '' AND lift_end <> ?`
)

// ReviewSettlement implements lifts.Pledges. It checks whether staff must make or redo a lift's settlement (结算), the
// final account that divides the cost among the homes, and stores the answer. If the confirmed settlement has become
// outdated or valid again, it normally notifies the homes that owe or are owed money.
//
// The argument "by" is the id of the lift plan, or of the annulment of its vote. If the lift project has ended or
// resumed since the settlement was made, it is stored as the cause, unless a cause is stored already.
func (s *Service) ReviewSettlement(tx *gorm.DB, state *lifts.State, by string) error {
	planID := state.Plan.Plan.ID
	ledgers, err := store.Value[int](tx, "the ledger of lift plan "+planID, isReviewable, planID, state.HasEnded())
	if err != nil || ledgers == 0 {
		return err
	}
	if err := s.LockLedger(tx, liftOf(planID)); err != nil {
		return err
	}
	if err := tx.Exec(lapseSettlement, by, planID, state.End()).Error; err != nil {
		return fmt.Errorf("end the settlement of lift plan %s: %w", planID, err)
	}
	a, err := s.readAccountIn(tx, &planState{state})
	if err != nil {
		return err
	}
	if changed, err := a.storeReview(tx); err != nil || !changed {
		return err
	}
	return s.notifyOfReview(tx, a)
}

// reviewLedger checks, after a lift's money has changed, whether the lift needs a new settlement (结算); see
// ReviewSettlement. It does nothing for an estate's ledger. The ledger must be locked.
func (s *Service) reviewLedger(tx *gorm.DB, of model.Purpose) error {
	if of.Type != model.ForLift {
		return nil
	}
	state, err := s.Lifts.StateIn(tx, of.ID, 0)
	if err != nil {
		return err
	}
	return s.ReviewSettlement(tx, state, of.ID)
}

// IsBalanced returns the SQL condition that a lift plan is marked as in force and settled (结算), with nothing left to
// pay or refund. Such a plan may lack the mark, because LockLedger clears it until the next review. planID is an SQL
// expression for the plan's id.
func IsBalanced(planID string) string {
	return `EXISTS (SELECT 1 FROM ledgers bl JOIN lift_plans bp ON bp.id = bl.purpose_id
WHERE bl.purpose_type = 'lift' AND bl.purpose_id = ` + planID + " AND bl.balanced_version = bp.version)"
}

// findBalancedVersion returns the plan's version if the lift is in force and settled with nothing left to pay or refund
// (see IsBalanced), and 0 otherwise. It also returns 0 in some doubtful cases, such as when a voucher awaits its check
// or the shares have changed since the settlement.
func (a *LiftAccount) findBalancedVersion() int {
	isFinal := a.Confirmed != nil && !a.Confirmed.Outdated && !a.Confirmed.IsReshared && a.unpaidBills() == 0
	isOpen := slices.ContainsFunc(a.pledges, func(p PledgeView) bool {
		return p.Standing.RefundDue > 0 || p.Standing.OpenBalance() != 0 || p.PropertyID != "" && p.MoneyToCome() > 0
	})
	if !isFinal || isOpen || sumFen(a.spent) == 0 || a.Waiting > 0 || !a.state.InForce() || a.IsSuspended() {
		return 0
	}
	return a.Plan().Version
}

// storeReview stores whether the lift needs a settlement (结算) and whether its account is balanced, for the clerks' task
// list (今日待办). It also updates the confirmed settlement's "outdated" flag, and reports whether that flag changed.
func (a *LiftAccount) storeReview(tx *gorm.DB) (changed bool, _ error) {
	err := tx.Exec(`UPDATE ledgers SET needs_settlement = ?, balanced_version = ?
WHERE purpose_type = 'lift' AND purpose_id = ?`, a.needsSettlement(), a.findBalancedVersion(), a.planID()).Error
	if err != nil {
		return false, fmt.Errorf("review the ledger of lift plan %s: %w", a.planID(), err)
	}
	if a.Confirmed == nil {
		return false, nil
	}
	done := tx.Exec("UPDATE lift_settlements SET outdated = ? WHERE id = ? AND outdated <> ?", a.isOutdated(),
		a.Confirmed.ID, a.isOutdated())
	if done.Error != nil {
		return false, fmt.Errorf("review settlement %s: %w", a.Confirmed.ID, done.Error)
	}
	return done.RowsAffected > 0, nil
}

// notifyOfReview tells the homes that still owe or are owed money that a lift's settlement (结算) has become outdated, or
// valid again. They need to know, because the last message that they received stated an amount. A home whose payment
// stays paused is not told that the settlement is valid again.
func (s *Service) notifyOfReview(tx *gorm.DB, a *LiftAccount) error {
	text := "电梯的账不用重算了，请看看您家现在的数"
	if a.isOutdated() {
		text = "电梯的账要重新算，上次算的数先不作数"
	}
	for i := range a.Confirmed.Homes {
		line := &a.Confirmed.Homes[i]
		if line.Balance() == 0 || line.IsPaused && !a.isOutdated() {
			continue
		}
		if err := s.NotifyOfBalance(tx, a, line, text); err != nil {
			return err
		}
	}
	return nil
}

// NotifyOfBalance sends a message about one home's line in a lift's final account (结算). It goes to the residents who
// must pay what that home still owes, or who receive its refund.
func (s *Service) NotifyOfBalance(tx *gorm.DB, a *LiftAccount, line *SettledLine, text string) error {
	p := a.FindPledge(line.PledgeID)
	if p == nil {
		return nil
	}
	return s.NotifyHolders(tx, &p.Pledge, messages.Notification{
		Kind: "lift", AboutType: "pledge", AboutID: p.ID, PushText: "电梯的账有新消息，请看一看",
		Text: text + "\n" + p.Label + "。手机上不收钱，也不会问您的银行密码。",
	})
}

// restoreSettlement runs when the annulment of a lift's vote is reverted. If the annulment had made a final account
// (结算) of the lift outdated, it reinstates that account in place of any account confirmed since. If homes agreed to pay
// extra (补交) after the annulment, those agreements do not carry over.
func (s *Service) restoreSettlement(tx *gorm.DB, planID string, annulment *model.Ending) error {
	ids, err := store.All[string](tx, "the earlier settlement of lift plan "+planID,
		"SELECT id FROM lift_settlements WHERE plan_id = ? AND lapsed_by = ? ORDER BY number", planID, annulment.ID)
	if err != nil {
		return err
	}
	if len(ids) == 0 {
		const revoke = `UPDATE top_ups SET revoked_at = ? WHERE revoked_at IS NULL AND accepted_on >= ?
AND settlement_id IN (SELECT id FROM lift_settlements WHERE plan_id = ? AND confirmed_at >= ?)`
		since := *annulment.EffectiveAt
		return tx.Exec(revoke, s.Now(), quantity.DateOf(since), planID, since).Error
	}
	const replace = `UPDATE lift_settlements SET stage = 'replaced', outdated = 1
WHERE plan_id = ? AND stage = 'confirmed'`
	if err := tx.Exec(replace, planID).Error; err != nil {
		return fmt.Errorf("replace the settlement of lift plan %s: %w", planID, err)
	}
	return store.Exec(tx, "restore settlement "+ids[0],
		"UPDATE lift_settlements SET stage = 'confirmed', lapsed_by = '' WHERE id = ?", ids[0])
}
