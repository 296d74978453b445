package funds

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

const settledOrSpent = `SELECT plan_id FROM lift_settlements
UNION SELECT purpose_id FROM vouchers WHERE purpose_type = 'lift' AND kind = 'expense'`

// BackfillSettlements upgrades the lift settlements (结算) stored by earlier releases. From past change records (变更登记),
// such as annulled votes, it works out whether each lift had ended when it was settled, and whether the settlement has
// since become outdated. It also stores which lifts need settling or are balanced. It books nothing and sends no
// message.
func (s *Service) BackfillSettlements(ctx context.Context, history *endings.Service) error {
	var planIDs []string
	if err := s.DB.Read(ctx).Raw(settledOrSpent).Scan(&planIDs).Error; err != nil {
		return fmt.Errorf("list the lifts with settlements or expenses: %w", err)
	}
	for _, id := range planIDs {
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.backfillPlan(tx, history, id) }); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) backfillPlan(tx *gorm.DB, history *endings.Service, planID string) error {
	a, err := s.LockLiftAccount(tx, planID)
	if err != nil {
		return err
	}
	rows, err := store.All[model.LiftSettlement](tx, "the settlements of lift plan "+planID,
		"SELECT * FROM lift_settlements WHERE plan_id = ? AND lift_end IS NULL ORDER BY number", planID)
	if err != nil {
		return err
	}
	events, err := listEndingsOfPlan(tx, history, a.Plan())
	if err != nil {
		return err
	}
	for _, e := range events {
		replayEnding(e, rows)
	}
	for _, row := range rows {
		switch end := a.End(); {
		case row.GivenUp:
			row.LiftEnd = model.LiftEndWithdrawn
		case !row.Basis.InForce && (end == model.LiftEndVoteLost || end == model.LiftEndOtherVariant):
			row.LiftEnd = end // No change record (变更登记) dates these two outcomes, and without an agreement nobody owes anything.
		}
		err := tx.Exec("UPDATE lift_settlements SET lift_end = ?, lapsed_by = ?, struck = ? WHERE id = ?", row.LiftEnd,
			row.LapsedBy, row.Struck, row.ID).Error
		if err != nil {
			return fmt.Errorf("upgrade settlement %s: %w", row.ID, err)
		}
	}
	if a, err = s.readAccountIn(tx, a.state); err != nil {
		return err
	}
	_, err = a.storeReview(tx)
	return err
}

// listEndingsOfPlan returns the change records (变更登记) that annulled or replaced a lift plan's votes, or that
// invalidated signatures made on the plan with the account of a dead owner or an impostor.
func listEndingsOfPlan(tx *gorm.DB, history *endings.Service, plan *model.LiftPlan) ([]*endings.Run, error) {
	all, err := history.ListApplied(tx, []string{plan.EstateID}, voting.KindAnnulled, voting.KindReplaced,
		registry.KindStrike)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	ids, err := lifts.ListCitedIDs(tx, plan.ID)
	if err != nil {
		return nil, err
	}
	cited := map[string]bool{}
	for _, id := range ids {
		cited[id] = true
		switch m, err := motion.Read(tx, id); {
		case err == nil:
			cited[m.VoteID()] = true // a whole assembly can be annulled
		case !errors.Is(err, fault.ErrNotFound):
			return nil, err
		}
	}
	return slices.DeleteFunc(all, func(e *endings.Run) bool { return !cited[e.ID] && !cited[e.SubjectID] }), nil
}

// replayEnding fills in fields of a lift plan's old settlements (结算), to reflect the past change record e (变更登记). It
// updates rows in place; they must be sorted by settlement number.
//
// If e invalidated a signature, it sets Struck on the settlements computed before e took effect. If e annulled or
// replaced a vote, it sets LiftEnd on those computed while e was in effect. If such an e was not reverted, it also sets
// LapsedBy on the last confirmed settlement computed before e.
func replayEnding(e *endings.Run, rows []model.LiftSettlement) {
	var standing *model.LiftSettlement
	stands := e.Status == model.EndingEffective
	for i := range rows {
		row := &rows[i]
		isEarlier := !row.ComputedAt.After(*e.EffectiveAt)
		switch {
		case e.Kind == registry.KindStrike:
			row.Struck = row.Struck || isEarlier
		case isEarlier && row.Number > 0:
			standing = row
		case !isEarlier && (stands || !row.ComputedAt.After(e.RevertedAt())):
			row.LiftEnd = model.LiftEndVoteEnded
		}
	}
	if standing != nil && stands {
		standing.LapsedBy = cmp.Or(standing.LapsedBy, e.ID)
	}
}
