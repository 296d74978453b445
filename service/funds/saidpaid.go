package funds

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/endings"
)

// ErrNothingToPay means that a resident reported a payment (我交了) for a pledge on which they have no money to pay now.
var ErrNothingToPay = fault.New(fault.Conflict, "nothing_to_pay", "这笔钱现在不用您交。已经交了的，请告诉社区")

// ReportPaid stores or clears a resident's report that a pledge is paid (我交了). It books nothing.
func (s *Service) ReportPaid(ctx context.Context, caller model.Caller, of *model.Pledge,
	isPaid bool) (*PledgeView, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*PledgeView, error) {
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
			return p, EndSaidPaid(tx, p.ID)
		case !p.Own.isDebtor || p.MoneyToCome() == 0:
			return nil, ErrNothingToPay
		case p.MoneyToAsk() == 0: // A clerk has already entered the receipt.
			const waiting = "pledge_id = ? AND kind = 'receipt' AND stage = 'entered'"
			return p, tx.Exec(answerSaidPaid+waiting, today, p.ID).Error
		case model.IsPaymentRequestSuspended(p.SaidPaidOn, today): // The resident has already reported the payment.
			return p, nil
		}
		p.SaidPaidOn = today
		return p, storeSaidPaid(tx, p.ID, p.SaidPaidOn)
	})
}

// storeSaidPaid stores the date on which a resident reported a pledge as paid (我交了). It does not change updated_at,
// which is the date of the promise.
func storeSaidPaid(tx *gorm.DB, pledgeID string, day quantity.Date) error {
	return store.Exec(tx, "store whether pledge "+pledgeID+" is said to be paid",
		"UPDATE pledges SET said_paid_on = ? WHERE id = ? AND said_paid_on <> ?", day, pledgeID, day)
}

const answerSaidPaid = "UPDATE vouchers SET said_paid_on = ? WHERE said_paid_on = '' AND "

// EndSaidPaid clears a resident's "I have paid" mark (我交了) from a pledge. The pledge's receipts keep a copy of the
// mark, which is restored if a receipt is rejected or reversed. It clears those copies too, so that the mark cannot
// come back.
func EndSaidPaid(tx *gorm.DB, pledgeID string) error {
	err := tx.Exec("UPDATE vouchers SET said_paid_on = '' WHERE pledge_id = ? AND said_paid_on <> ''", pledgeID).Error
	if err != nil {
		return fmt.Errorf("forget what the receipts of pledge %s answer: %w", pledgeID, err)
	}
	return storeSaidPaid(tx, pledgeID, "")
}

// takeSaidPaid copies the date on which a resident reported a pledge as paid (我交了) to the receipt v, which is about to
// be stored. It then clears that date on the pledge.
func takeSaidPaid(tx *gorm.DB, v *model.Voucher) error {
	if v.Kind != model.Receipt {
		return nil
	}
	if err := tx.Raw("SELECT said_paid_on FROM pledges WHERE id = ?", v.PledgeID).Scan(&v.SaidPaidOn).Error; err != nil {
		return fmt.Errorf("read whether pledge %s is said to be paid: %w", v.PledgeID, err)
	}
	return storeSaidPaid(tx, v.PledgeID, "")
}

const laterReceipts = `SELECT id FROM vouchers WHERE pledge_id = ? AND kind = 'receipt'
AND stage IN ('entered', 'booked') AND id > ? ORDER BY id`

// returnSaidPaid runs after a voucher has been booked or rejected, and keeps a resident's "I have paid" report (我交了)
// from being lost. Entering a receipt moves that report from the pledge to the receipt. If the receipt is then rejected
// or reversed, returnSaidPaid moves the report to the pledge's next valid receipt. If there is none, the report goes
// back to the pledge, unless that is withdrawn. An existing report is not overwritten.
func returnSaidPaid(tx *gorm.DB, decided *model.Voucher) error {
	fallen := decided
	if decided.Stage == model.VoucherBooked {
		if decided.Reverses == "" {
			return nil
		}
		var err error
		if fallen, err = voucherOf(tx, voucherByID, decided.Reverses); err != nil {
			return err
		}
	}
	if fallen.Kind != model.Receipt || fallen.SaidPaidOn == "" {
		return nil
	}
	var later []string
	if err := tx.Raw(laterReceipts, fallen.PledgeID, fallen.ID).Scan(&later).Error; err != nil {
		return fmt.Errorf("find the later receipts of pledge %s: %w", fallen.PledgeID, err)
	}
	if len(later) > 0 {
		return tx.Exec(answerSaidPaid+"id = ?", fallen.SaidPaidOn, later[0]).Error
	}
	return tx.Exec("UPDATE pledges SET said_paid_on = ? WHERE id = ? AND said_paid_on = '' AND stage <> 'withdrawn'",
		fallen.SaidPaidOn, fallen.PledgeID).Error
}

// clearSellersPaidReports runs when a home is sold. It clears the sellers' claims to have paid (我交了) from the home's
// pledges other than gifts, so that the buyer is asked to pay as usual. For each claim that has no receipt yet, it adds
// a task to the sale's change record (变更登记) for staff to check whether the money arrived.
func clearSellersPaidReports(r *endings.Run, pledges []model.Pledge) error {
	for i := range pledges {
		p := &pledges[i]
		if p.IsGift() {
			continue
		}
		if err := EndSaidPaid(r.Tx, p.ID); err != nil {
			return err
		}
		if p.SaidPaidOn == "" {
			continue
		}
		task := fmt.Sprintf("%s在过户前（%s）说已交款，尚未登记到账，请查账", p.Label, p.SaidPaidOn.Words())
		if err := addPledgeTask(r, p, task); err != nil {
			return err
		}
	}
	return nil
}
