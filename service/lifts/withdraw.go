package lifts

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/figurelog"
	"gongdi/service/support/identity"
)

// ErrSecondPersonNeeded means that a request to withdraw a lift plan was stored, and takes effect only when a second
// person confirms it.
var ErrSecondPersonNeeded = fault.New(fault.Conflict, "second_person_needed", "这个方案已经收了钱。撤回申请已记下，另一位同事确认后生效")

// Withdraw withdraws a lift plan and notifies the stairwell; its agreement no longer binds anyone. If money has been
// received and not fully refunded, the first call only stores the request and returns ErrSecondPersonNeeded, and a
// second person must repeat it.
func (s *Service) Withdraw(ctx context.Context, caller model.Caller, id, reason string) error {
	waits, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (bool, error) {
		p, err := s.lockPlan(tx, id)
		if err != nil {
			return false, err
		}
		received, err := s.Pledges.LockReceived(tx, id)
		if err != nil {
			return false, err
		}
		next := "签过的字不再有效，不用交钱了。"
		if received > 0 {
			next = "交过的钱，扣掉已经花的，按比例退还，请找社区办理。"
			switch err := checkSecondPerson(tx, caller, p); {
			case errors.Is(err, ErrSecondPersonNeeded):
				return true, s.requestWithdrawal(ctx, tx, caller, p, reason)
			case err != nil:
				return false, err
			}
		}
		if err := s.storeWithdrawal(tx, caller, p, reason); err != nil {
			return false, err
		}
		if err := s.withdrawPlan(tx, p, "原因："+reason+"\n"+next); err != nil {
			return false, err
		}
		return false, s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, p, "withdraw", reason)
	})
	if err == nil && waits {
		return ErrSecondPersonNeeded
	}
	return err
}

func (s *Service) withdrawPlan(tx *gorm.DB, p *model.LiftPlan, details string) error {
	present, err := readVersion(tx, p, 0)
	if err != nil {
		return err
	}
	err = tx.Exec("UPDATE lift_plans SET stage = 'withdrawn', updated_at = ? WHERE id = ?", s.Now(), p.ID).Error
	if err != nil {
		return fmt.Errorf("withdraw lift plan %s: %w", p.ID, err)
	}
	if err := figurelog.RecordPurpose(tx, model.Purpose{Type: model.ForLift, ID: p.ID}); err != nil {
		return err
	}
	state, err := s.StateIn(tx, p.ID, 0)
	if err != nil {
		return err
	}
	if err := s.Pledges.ReviewSettlement(tx, state, p.ID); err != nil {
		return err
	}
	// The withdrawn plan may have kept other plans from coming into force.
	if err := s.reconcile(tx, p.UnitID, ""); err != nil {
		return err
	}
	return s.notifyUnit(tx, present, "装电梯的方案撤回了："+present.As.Title+"\n"+details)
}

func checkSecondPerson(tx *gorm.DB, caller model.Caller, p *model.LiftPlan) error {
	switch first, err := findWithdrawal(tx, p); {
	case err != nil:
		return err
	case first == nil:
		return ErrSecondPersonNeeded
	default:
		return identity.CheckDifferentPerson(caller, first.RequestedBy, ErrSecondPersonNeeded)
	}
}

// storeWithdrawal stores a withdrawal or the request for one, in place of any earlier request.
func (s *Service) storeWithdrawal(tx *gorm.DB, caller model.Caller, p *model.LiftPlan, reason string) error {
	row := model.LiftWithdrawal{PlanID: p.ID, Version: p.Version, Reason: reason, RequestedBy: caller.ID,
		RequestedAt: s.Now()}
	return store.Upsert(tx, "store the withdrawal of lift plan "+p.ID, &row)
}

func (s *Service) requestWithdrawal(ctx context.Context, tx *gorm.DB, caller model.Caller, p *model.LiftPlan,
	reason string) error {
	if err := s.storeWithdrawal(tx, caller, p, reason); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, p, "request_withdrawal", reason)
}

// FindWithdrawal returns the request to withdraw a lift plan that awaits a second person, or nil. A new plan version
// cancels the request.
func (s *Service) FindWithdrawal(ctx context.Context, p *model.LiftPlan) (*model.LiftWithdrawal, error) {
	return findWithdrawal(s.DB.Read(ctx), p)
}

func findWithdrawal(tx *gorm.DB, p *model.LiftPlan) (*model.LiftWithdrawal, error) {
	if p.Stage != model.LiftOpen {
		return nil, nil
	}
	return store.First[model.LiftWithdrawal](tx, "the withdrawal of lift plan "+p.ID,
		"SELECT * FROM lift_withdrawals WHERE plan_id = ? AND version = ?", p.ID, p.Version)
}

// WithdrawnPlan is a lift plan that was withdrawn.
type WithdrawnPlan struct {
	ID, UnitID  string
	Reason      string // empty if a release up to 0.7.0 withdrew a plan that had no money
	WithdrawnAt time.Time
}

const withdrawnPlans = `SELECT p.id, p.unit_id, COALESCE(w.reason, '') AS reason, p.updated_at AS withdrawn_at
FROM lift_plans p LEFT JOIN lift_withdrawals w ON w.plan_id = p.id AND w.version = p.version
WHERE p.unit_id IN ? AND p.stage = 'withdrawn' ORDER BY p.updated_at DESC, p.id DESC`

// ListWithdrawn returns the withdrawn lift plans of some stairwells, the latest first.
func (s *Service) ListWithdrawn(ctx context.Context, unitIDs ...string) (plans []WithdrawnPlan, _ error) {
	return store.All[WithdrawnPlan](s.DB.Read(ctx), "the withdrawn lift plans", withdrawnPlans, unitIDs)
}

// DropWithdrawal discards a pending request to withdraw a lift plan; the plan stays open.
func (s *Service) DropWithdrawal(ctx context.Context, caller model.Caller, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		p, err := s.lockPlan(tx, id)
		if err != nil {
			return err
		}
		if err := tx.Exec("DELETE FROM lift_withdrawals WHERE plan_id = ?", id).Error; err != nil {
			return fmt.Errorf("drop the withdrawal of lift plan %s: %w", id, err)
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, p, "drop_withdrawal", "")
	})
}
