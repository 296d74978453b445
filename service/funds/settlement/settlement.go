// Package settlement proposes, confirms and prints a lift's final account (结算), and records the top-ups that homes
// accept. What a confirmed settlement means for pledges and refunds is computed by funds.LiftAccount.
package settlement

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/support/identity"
)

// Service manages the final accounts of lifts (结算), and the extra payments (补交) that they ask of homes.
type Service struct{ *funds.Service }

// Errors returned when a lift's final account (结算) cannot be confirmed or discarded.
var (
	ErrOwnSettlement = fault.New(fault.Forbidden, "own_settlement", "不能复核自己提交的结算，请另一位同事复核")
	ErrLedgerChanged = fault.New(fault.Conflict, "ledger_changed", "这份结算提交以后，台账、方案或者结算有变动，请重新结算")
	ErrVouchersWait  = fault.New(fault.Conflict, "settlement_vouchers_wait", "这部电梯还有待复核的凭证，请先复核或者退回，再确认结算")
	ErrSettled       = fault.New(fault.Conflict, "settlement_confirmed", "这份结算已经复核；如有错误，请重新结算")
)

// hasChangedSince reports whether a lift's proposed settlement (结算), passed as the second argument, is out of date. It
// compares the proposal with one computed afresh from the lift's current account a.
func hasChangedSince(a *funds.LiftAccount, then *model.LiftSettlement) (bool, error) {
	now, err := a.Settle(then.Basis.Unpaid)
	isZero := func(f quantity.Fen) bool { return f == 0 } // a new pledge alone changes nothing
	return now.Bookings != then.Bookings || now.LiftEnd != then.LiftEnd || now.PlanVersion != then.PlanVersion ||
		then.Struck || !slices.Equal(slices.DeleteFunc(now.Result.Parts, isZero),
		slices.DeleteFunc(slices.Clone(then.Result.Parts), isZero)), err
}

// PreviewSettlement computes a settlement and stores nothing.
func (s *Service) PreviewSettlement(ctx context.Context, planID string,
	unpaid quantity.Fen) (*funds.Settlement, error) {
	a, err := s.ReadLiftAccount(s.DB.Read(ctx), planID)
	if err != nil {
		return nil, err
	}
	row, err := a.Settle(unpaid)
	if err != nil {
		return nil, err
	}
	row.ComputedAt = s.Now()
	return a.BuildSettlement(row), nil
}

func moveSettlements(tx *gorm.DB, planID string, from, to model.SettlementStage) error {
	return store.Exec(tx, fmt.Sprintf("end the %s settlement of lift plan %s", from, planID),
		"UPDATE lift_settlements SET stage = ? WHERE plan_id = ? AND stage = ?", to, planID, from)
}

// ProposeSettlement computes a lift's settlement (结算) and stores it for a second person to confirm. It replaces any
// proposal that still awaits confirmation.
func (s *Service) ProposeSettlement(ctx context.Context, caller model.Caller, planID, reason string,
	unpaid quantity.Fen) (*funds.Settlement, error) {
	if reason = strings.TrimSpace(reason); reason == "" {
		return nil, fault.InvalidField("body.reason", "请写明结算事由")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*funds.Settlement, error) {
		a, err := s.LockLiftAccount(tx, planID)
		if err != nil {
			return nil, err
		}
		row, err := a.Settle(unpaid)
		if err != nil {
			return nil, err
		}
		if err := moveSettlements(tx, planID, model.SettlementProposed, model.SettlementDropped); err != nil {
			return nil, err
		}
		row.ID, row.Reason, row.ComputedBy, row.ComputedAt = store.NewID(), reason, caller.ID, s.Now()
		if err := tx.Create(&row).Error; err != nil {
			return nil, fmt.Errorf("store a settlement of lift plan %s: %w", planID, err)
		}
		return a.BuildSettlement(row),
			s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, a.Plan(), "propose_settlement", reason)
	})
}

func readSettlementRow(tx *gorm.DB, planID, id string) (*model.LiftSettlement, error) {
	return store.One[model.LiftSettlement](tx, "settlement "+id,
		"SELECT * FROM lift_settlements WHERE id = ? AND plan_id = ?", id, planID)
}

// FindSettlement returns a settlement of a plan in the caller's area.
func (s *Service) FindSettlement(ctx context.Context, caller model.Caller,
	planID, id string) (*model.LiftSettlement, error) {
	if _, err := s.Lifts.PlanOf(ctx, caller, planID); err != nil {
		return nil, err
	}
	return readSettlementRow(s.DB.Read(ctx), planID, id)
}

func (s *Service) lockProposal(tx *gorm.DB, of *model.LiftSettlement) (*funds.LiftAccount, error) {
	a, err := s.LockLiftAccount(tx, of.PlanID)
	if err != nil {
		return nil, err
	}
	switch row, err := readSettlementRow(tx, of.PlanID, of.ID); {
	case err != nil:
		return nil, err
	case row.Stage == model.SettlementConfirmed:
		return nil, ErrSettled
	case row.Stage != model.SettlementProposed:
		return nil, ErrLedgerChanged
	}
	return a, nil
}

// DropSettlement discards a proposed settlement (结算) that still awaits a second person's confirmation.
func (s *Service) DropSettlement(ctx context.Context, caller model.Caller, of *model.LiftSettlement) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		a, err := s.lockProposal(tx, of)
		if err != nil {
			return err
		}
		if err := moveSettlements(tx, of.PlanID, model.SettlementProposed, model.SettlementDropped); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, a.Plan(), "drop_settlement", "")
	})
}

// ConfirmSettlement puts a lift's final account (结算) that another person proposed into effect, replacing the previous
// one. It books transfers between sources of money, such as cash and the housing fund, so that each source can pay its
// refunds. It then tells each home what it has to pay or gets back. It returns ErrVouchersWait while a voucher of the
// lift awaits its check.
func (s *Service) ConfirmSettlement(ctx context.Context, caller model.Caller, of *model.LiftSettlement,
	reason string) (*funds.Settlement, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*funds.Settlement, error) {
		a, err := s.lockProposal(tx, of)
		if err != nil {
			return nil, err
		}
		if err := identity.CheckDifferentPerson(caller, of.ComputedBy, ErrOwnSettlement); err != nil {
			return nil, err
		}
		if err := s.replaceSettlement(tx, a, of, caller.ID); err != nil {
			return nil, err
		}
		if a, err = s.BookSettlementTransfers(tx, a, of.ComputedBy, caller.ID); err != nil {
			return nil, err
		}
		for i := range a.Confirmed.Homes {
			line := &a.Confirmed.Homes[i]
			if err := s.NotifyOfBalance(tx, a, line, "电梯的账算好了，"+describeBalance(a, line)); err != nil {
				return nil, err
			}
		}
		return a.Confirmed, s.Audit.RecordOn(ctx, tx, caller, model.CheckFunds, a.Plan(), "confirm_settlement", reason)
	})
}

const lastNumber = "SELECT MAX(number) FROM lift_settlements WHERE plan_id = ?"

func (s *Service) replaceSettlement(tx *gorm.DB, a *funds.LiftAccount, row *model.LiftSettlement,
	staffID string) error {
	row, err := readSettlementRow(tx, row.PlanID, row.ID) // Read the row again under the lock.
	if err != nil {
		return err
	}
	switch changed, err := hasChangedSince(a, row); {
	case err != nil:
		return err
	case changed:
		return ErrLedgerChanged
	case a.Waiting > 0:
		return ErrVouchersWait
	}
	var last int
	if err := tx.Raw(lastNumber, row.PlanID).Scan(&last).Error; err != nil {
		return fmt.Errorf("number settlement %s: %w", row.ID, err)
	}
	if err := moveSettlements(tx, row.PlanID, model.SettlementConfirmed, model.SettlementReplaced); err != nil {
		return err
	}
	err = tx.Exec("UPDATE lift_settlements SET stage = ?, number = ?, confirmed_by = ?, confirmed_at = ? WHERE id = ?",
		model.SettlementConfirmed, last+1, staffID, s.Now(), row.ID).Error
	if err != nil {
		return fmt.Errorf("confirm settlement %s: %w", row.ID, err)
	}
	return carryTopUps(tx, a, a.BuildSettlement(*row))
}

func describeBalance(a *funds.LiftAccount, line *funds.SettledLine) string {
	switch balance := line.Balance(); {
	case line.IsPaused && a.IsSuspended():
		return "投票结果还定不下来，现在不用交钱"
	case line.IsPaused:
		return "您家没有重新签字，现在不用交钱"
	case balance < 0:
		return fmt.Sprintf("您家应退%s元", -balance)
	case line.Requested() > 0:
		return fmt.Sprintf("想请您家再补%s元，请看看同不同意", balance)
	case balance > 0:
		return fmt.Sprintf("您家应补%s元", balance)
	}
	return "您家不用补，也没有要退的"
}

// Settlements holds a lift's settlements (结算) and the account figures that staff need to propose a new one.
type Settlements struct {
	All      []*funds.Settlement // newest first, without discarded proposals
	Current  *funds.Settlement   // the confirmed settlement, even if outdated, with current payments; nil if there is none
	End      model.LiftEnd
	Held     quantity.Fen // money in the account
	Payable  quantity.Fen // the part of it that no waiting voucher takes
	Unpaid   quantity.Fen // the suggested amount of unpaid bills for the next settlement
	Bookings int
	Waiting  int // the number of unchecked vouchers, which no settlement includes
}

// ListSettlements returns the settlements of a lift.
func (s *Service) ListSettlements(ctx context.Context, planID string) (*Settlements, error) {
	db := s.DB.Read(ctx)
	a, err := s.ReadLiftAccount(db, planID)
	if err != nil {
		return nil, err
	}
	var rows []model.LiftSettlement
	err = db.Raw("SELECT * FROM lift_settlements WHERE plan_id = ? AND stage <> ? ORDER BY number > 0, number DESC",
		planID, model.SettlementDropped).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("list the settlements of lift plan %s: %w", planID, err)
	}
	out := &Settlements{Current: a.Confirmed, Held: a.SumHeld(), Unpaid: a.ProposeUnpaid(), Bookings: a.Bookings,
		Payable: a.SumPayable(), Waiting: a.Waiting, End: a.End()}
	for _, row := range rows {
		if row.Stage == model.SettlementProposed {
			if row.Outdated, err = hasChangedSince(a, &row); err != nil {
				return nil, err
			}
		}
		if row.Stage == model.SettlementConfirmed && a.Confirmed == nil {
			row.Stage = model.SettlementReplaced
		}
		one := a.BuildSettlement(row)
		if row.Stage == model.SettlementConfirmed {
			one.Outdated = a.Confirmed.Outdated
			one.Because = a.Confirmed.Because
		}
		out.All = append(out.All, one)
	}
	return out, nil
}
