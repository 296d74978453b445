package funds

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

// ErrNoRaiseMotion means that no owners' vote has approved refilling the maintenance fund (续筹).
var ErrNoRaiseMotion = fault.New(fault.Conflict, "raise_motion_needed", "续筹、补建维修资金须先经有关业主表决通过（特别事项：筹集维修资金）")

// RaiseEntry is the input for a payment into a home's maintenance fund account (续筹).
type RaiseEntry struct {
	Entry
	MotionID string // the authorising vote; empty means the newest one that passed
}

// Raise enters money that the owner of a home paid to refill the maintenance fund (续筹). The amount is added to the
// home's balance once a second person has checked the entry. It returns ErrNoRaiseMotion unless the owners concerned
// have approved the refill in a vote with the special majority.
//
// Law: Civil Code art. 278 para. 1 (6).
func (s *Service) Raise(ctx context.Context, caller model.Caller, propertyID string,
	e RaiseEntry) (*model.FundRaise, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.FundRaise, error) {
		if err := registry.CheckNotRetired(s.DB, tx, propertyID); err != nil {
			return nil, err
		}
		r := s.newRaise(caller, propertyID, e.Entry)
		err := tx.Raw("SELECT e.id, e.area_code FROM properties p JOIN estates e ON e.id = p.estate_id WHERE p.id = ?",
			propertyID).Row().Scan(&r.EstateID, &r.AreaCode)
		if err != nil {
			return nil, fmt.Errorf("find home %s: %w", propertyID, err)
		}
		if err := s.checkPastDay("body.received_on", e.OnDate); err != nil {
			return nil, err
		}
		if e.MotionID != "" {
			m, err := motion.Read(tx, e.MotionID)
			if err != nil && !errors.Is(err, fault.ErrNotFound) {
				return nil, err
			}
			if m == nil || m.Kind != model.Special || m.Subject != "fund_raise" || m.EstateID != r.EstateID {
				return nil, fault.InvalidField("body.motion_id", "应为本小区筹集维修资金的表决（特别事项）")
			}
		}
		if r.MotionID, err = s.raiseMotion(tx, propertyID, e.MotionID); err != nil {
			return nil, err
		}
		return r, s.saveRaise(ctx, tx, caller, r)
	})
}

// raiseMotion returns the id of the passed owners' vote that allows a home's maintenance fund to be refilled (续筹), or
// ErrNoRaiseMotion. The last argument, unless it is empty, restricts the search to the vote with that id.
func (s *Service) raiseMotion(tx *gorm.DB, propertyID, only string) (string, error) {
	return s.passedMotion(tx, propertyID, model.Special, "fund_raise",
		func(d voting.Decided) bool { return only == "" || d.Motion.ID == only }, ErrNoRaiseMotion)
}

func (s *Service) newRaise(caller model.Caller, propertyID string, e Entry) *model.FundRaise {
	return &model.FundRaise{
		ID: store.NewID(), Slot: propertyID + "|" + e.Reference, PropertyID: propertyID, Amount: e.Amount, OnDate: e.OnDate,
		Reference: e.Reference,
		Note:      e.Note, Stage: model.VoucherEntered, EnteredBy: caller.ID, EnteredAt: s.Now(),
	}
}

func (s *Service) saveRaise(ctx context.Context, tx *gorm.DB, caller model.Caller, r *model.FundRaise) error {
	if err := store.CreateIfMissing(tx, "keep money for home "+r.PropertyID, r); err != nil {
		return err
	}
	var kept string
	if err := tx.Raw("SELECT id FROM fund_raises WHERE slot = ?", r.Slot).Scan(&kept).Error; err != nil {
		return fmt.Errorf("keep money for home %s: %w", r.PropertyID, err)
	}
	if kept != r.ID {
		return ErrKnownReceipt.WithExtra("id", kept)
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, aboutRaise(r.ID).In(r.AreaCode), "enter", "")
}

func aboutRaise(id string) model.About { return model.About{Type: "fund_raise", ID: id} }

const raiseByID = "SELECT * FROM fund_raises WHERE id = ?"

func raiseIn(tx *gorm.DB, query, id string) (*model.FundRaise, error) {
	return store.One[model.FundRaise](tx, "raised money "+id, query, id)
}

// RaiseOf returns a payment into a maintenance fund (续筹) by id. It returns fault.ErrNotFound if the entry lies outside
// the caller's area.
func (s *Service) RaiseOf(ctx context.Context, caller model.Caller, id string) (*model.FundRaise, error) {
	r, err := raiseIn(s.DB.Read(ctx), raiseByID, id)
	if err == nil && !caller.Covers(r.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return r, err
}

// Raises returns the payments into a home's maintenance fund account, oldest first.
func (s *Service) Raises(ctx context.Context, propertyID string) ([]model.FundRaise, error) {
	return store.All[model.FundRaise](s.DB.Read(ctx), "the refills of home "+propertyID,
		"SELECT * FROM fund_raises WHERE property_id = ? ORDER BY entered_at, id", propertyID)
}

// CheckRaise performs the second person's check (复核) of a payment into a home's maintenance fund (续筹), and books it. It
// adds the amount to the home's balance, or subtracts it for a reversal. The entry's row is locked, so that it cannot
// be booked twice.
func (s *Service) CheckRaise(ctx context.Context, caller model.Caller, id string) (*model.FundRaise, error) {
	return s.decideRaiseInTx(ctx, caller, id, "check", "",
		func(tx *gorm.DB, r *model.FundRaise) (*model.FundRaise, error) {
			if r.Stage != model.VoucherEntered {
				return nil, ErrNotEntered.WithExtra("state", string(r.Stage))
			}
			if err := identity.CheckDifferentPerson(caller, r.EnteredBy, ErrOwnVoucher); err != nil {
				return nil, err
			}
			add := s.addToBalance
			if r.Reverses != "" {
				add = s.takeBack
			} else if _, err := s.raiseMotion(tx, r.PropertyID, r.MotionID); err != nil {
				return nil, err
			}
			if err := add(tx, caller, r); err != nil {
				return nil, err
			}
			return r, s.decideRaise(tx, caller, r, model.VoucherBooked)
		})
}

// addToBalance adds the payment r (续筹) to its home's maintenance fund (维修资金) balance. If no balance is recorded, it
// starts from 0.
func (s *Service) addToBalance(tx *gorm.DB, caller model.Caller, r *model.FundRaise) error {
	row := model.MaintenanceBalance{PropertyID: r.PropertyID, AsOf: r.OnDate, UpdatedBy: caller.ID, UpdatedAt: s.Now()}
	if err := store.CreateIfMissing(tx, "open the maintenance fund of home "+r.PropertyID, &row); err != nil {
		return err
	}
	return store.Exec(tx, "raise the maintenance fund of home "+r.PropertyID,
		`UPDATE maintenance_balances SET balance = balance + ?, updated_by = ?, updated_at = ?
WHERE property_id = ?`, r.Amount, caller.ID, s.Now(), r.PropertyID)
}

func (s *Service) takeBack(tx *gorm.DB, caller model.Caller, r *model.FundRaise) error {
	first, err := raiseIn(tx, s.DB.Locked(raiseByID), r.Reverses)
	if err != nil {
		return err
	}
	if first.Stage != model.VoucherBooked {
		return ErrNotBooked
	}
	balance, err := s.fundBalance(tx, r.PropertyID)
	if err != nil && !errors.Is(err, errNoBalance) {
		return err
	}
	if balance < r.Amount {
		return ErrAboveBalance.WithExtra("at_most_fen", int64(balance))
	}
	back := *r
	back.Amount = -r.Amount
	if err := s.addToBalance(tx, caller, &back); err != nil {
		return err
	}
	return store.Exec(tx, "reverse raised money "+first.ID, "UPDATE fund_raises SET stage = ?, slot = id WHERE id = ?",
		model.VoucherReversed, first.ID)
}

// RejectRaise rejects an entered payment into a home's maintenance fund (续筹), for example because it does not match the
// paper voucher. This is possible only while the entry awaits its check by a second person.
func (s *Service) RejectRaise(ctx context.Context, caller model.Caller, id, reason string) (*model.FundRaise, error) {
	return s.decideRaiseInTx(ctx, caller, id, "reject", reason,
		func(tx *gorm.DB, r *model.FundRaise) (*model.FundRaise, error) {
			if r.Stage != model.VoucherEntered {
				return nil, ErrNotEntered.WithExtra("state", string(r.Stage))
			}
			r.Slot = r.ID // The same paper voucher may be entered again.
			return r, s.decideRaise(tx, caller, r, model.VoucherRejected)
		})
}

// ReverseRaise enters the reversal (冲销) of a booked payment into a maintenance fund. A second person must check the
// reversal.
func (s *Service) ReverseRaise(ctx context.Context, caller model.Caller, id, reason string) (*model.FundRaise, error) {
	return s.decideRaiseInTx(ctx, caller, id, "reverse", reason,
		func(tx *gorm.DB, r *model.FundRaise) (*model.FundRaise, error) {
			if r.Stage != model.VoucherBooked || r.Reverses != "" {
				return nil, ErrNotBooked
			}
			back := s.newRaise(caller, r.PropertyID, Entry{Amount: r.Amount, OnDate: quantity.DateOf(s.Now()),
				Reference: r.Reference, Note: reason})
			back.Slot, back.Reverses, back.EstateID, back.AreaCode, back.MotionID = "reversal|"+r.ID, r.ID, r.EstateID,
				r.AreaCode, r.MotionID
			return back, s.saveRaise(ctx, tx, caller, back)
		})
}

func (s *Service) decideRaiseInTx(ctx context.Context, caller model.Caller, id, verb, reason string,
	decide func(*gorm.DB, *model.FundRaise) (*model.FundRaise, error)) (*model.FundRaise, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.FundRaise, error) {
		r, err := raiseIn(tx, s.DB.Locked(raiseByID), id)
		if err != nil {
			return nil, err
		}
		out, err := decide(tx, r)
		if err != nil {
			return nil, err
		}
		return out, s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, aboutRaise(r.ID).In(r.AreaCode), verb, reason)
	})
}

func (s *Service) decideRaise(tx *gorm.DB, caller model.Caller, r *model.FundRaise, stage model.VoucherStage) error {
	now := s.Now()
	r.Stage, r.CheckedBy, r.CheckedAt = stage, caller.ID, &now
	return store.Exec(tx, "decide on raised money "+r.ID,
		"UPDATE fund_raises SET stage = ?, slot = ?, checked_by = ?, checked_at = ? WHERE id = ?", stage, r.Slot, caller.ID,
		now, r.ID)
}
