package funds

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/endings"
)

// ErrNothingToPay refuses 我交了 for a pledge that asks the resident for no money.
var ErrNothingToPay = fault.New(fault.Conflict, "nothing_to_pay", "这笔钱现在不用您交。已经交了的，请告诉社区")

// SayPaid stores or takes back a resident's word that a pledge is paid (我交了). It books nothing.
func (s *Service) SayPaid(ctx context.Context, caller model.Caller, of *model.Pledge, isPaid bool) (*Pledged, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Pledged, error) {
		if isPaid || of.SaidPaidOn != "" {
			if err := s.LockLedger(tx, model.Purpose{Type: of.PurposeType, ID: of.PurposeID}); err != nil {
				return nil, err
			}
		}
		found, err := s.listOwn(tx, caller.ID, " AND p.id = ?", of.ID)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			return nil, fault.ErrNotFound
		}
		p := &found[0]
		today := quantity.DateOf(s.Now())
		switch {
		case !isPaid:
			p.SaidPaidOn = ""
		case !p.Own.isDebtor || p.MoneyToCome() == 0:
			return nil, ErrNothingToPay
		case p.MoneyToAsk() == 0 || model.IsResting(p.SaidPaidOn, today): // the clerk was faster, or a second tap
			return p, nil
		default:
			p.SaidPaidOn = today
		}
		return p, storeSaidPaid(tx, p.ID, p.SaidPaidOn)
	})
}

// storeSaidPaid leaves updated_at alone, which dates the promise.
func storeSaidPaid(tx *gorm.DB, pledgeID string, day quantity.Date) error {
	err := tx.Exec("UPDATE pledges SET said_paid_on = ? WHERE id = ? AND said_paid_on <> ?", day, pledgeID, day).Error
	if err != nil {
		return fmt.Errorf("store whether pledge %s is said to be paid: %w", pledgeID, err)
	}
	return nil
}

// endSellersWords turns 我交了 on a sold home into a task of the sale, so that the buyer is asked as if nothing was said.
func endSellersWords(r *endings.Run, pledges []model.Pledge) error {
	for i := range pledges {
		p := &pledges[i]
		if p.SaidPaidOn == "" || p.IsGift() {
			continue
		}
		task := fmt.Sprintf("%s在过户前（%s）说已交款，尚未登记到账，请查账", p.Label, p.SaidPaidOn.Words())
		if err := r.AddTask(task, linkToLedger(p)); err != nil {
			return err
		}
		if err := storeSaidPaid(r.Tx, p.ID, ""); err != nil {
			return err
		}
	}
	return nil
}
