package funds

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds/dues"
	"gongdi/service/funds/payout"
)

// Errors for entering and rejecting reversals (冲销).
var (
	ErrBeingReversed = ErrKnownReceipt.WithDetail("这一笔的冲销已经登记，正在等待复核")
	ErrEnteredAgain  = fault.New(fault.Conflict, "receipt_entered_again",
		"这笔钱已经重新登记；要保留原来的一笔，请先退回或者冲销重新登记的那一笔")
)

// Reverse enters the reversal (冲销) of a booked voucher. Once a second person has checked the reversal, its ledger lines
// cancel those of the original. No ledger line is changed or deleted.
func (s *Service) Reverse(ctx context.Context, caller model.Caller, of *model.Voucher,
	reason string) (*model.Voucher, error) {
	return s.decideVoucher(ctx, caller, of, "reverse", reason,
		func(tx *gorm.DB, v *model.Voucher) (*model.Voucher, error) {
			if v.Stage != model.VoucherBooked || v.Kind == model.Reversal {
				return nil, ErrNotBooked
			}
			back := s.newReversal(caller, *v, reason)
			if _, err := checkSlot(tx, back, ErrBeingReversed); err != nil {
				return nil, err
			}
			if err := dues.OutdateSums(tx, v.PurposeID); err != nil {
				return nil, err
			}
			return back, s.insertVoucher(ctx, tx, caller, back, nil)
		})
}

func (s *Service) newReversal(caller model.Caller, v model.Voucher, reason string) *model.Voucher {
	v.Reverses = v.ID
	v.ID = store.NewID()
	v.Kind = model.Reversal
	v.Slot = slotOf(&v)
	v.Note = reason
	v.OnDate = quantity.DateOf(s.Now())
	v.Stage = model.VoucherEntered
	v.EnteredBy = caller.ID
	v.EnteredAt = s.Now()
	v.CheckedBy = ""
	v.CheckedAt = nil
	return &v
}

// slotOf returns the key that identifies the paper behind a voucher.
func slotOf(v *model.Voucher) string {
	switch v.Kind {
	case model.Reversal:
		return "reversal|" + v.Reverses
	case model.Expense:
		return fmt.Sprintf("%s|%s|%s|%s", v.Kind, v.PurposeID, v.Source, v.Reference)
	default:
		return fmt.Sprintf("%s|%s|%s|%s", v.Kind, v.PledgeID, v.Source, v.Reference)
	}
}

// checkSlot returns the refusal if another voucher stands for the same paper as v. A voucher whose reversal awaits its
// check does not count, so that its correction can be entered meanwhile; its id is then returned.
func checkSlot(tx *gorm.DB, v *model.Voucher, refusal *fault.Error) (yieldingID string, _ error) {
	holder, err := store.First[struct {
		ID        string
		Reversing bool
	}](tx, "an earlier voucher", "SELECT v.id, "+payout.IsBeingReversed+" AS reversing FROM vouchers v WHERE v.slot = ?",
		v.Slot)
	switch {
	case holder == nil:
		return "", err
	case !holder.Reversing:
		return "", refusal.WithExtra("id", holder.ID)
	}
	return holder.ID, nil
}

// claimSlot is checkSlot, and frees the slot for v.
func claimSlot(tx *gorm.DB, v *model.Voucher, refusal *fault.Error) error {
	id, err := checkSlot(tx, v, refusal)
	if err != nil || id == "" {
		return err
	}
	return store.Exec(tx, "free the number of voucher "+id, "UPDATE vouchers SET slot = id WHERE id = ?", id)
}

// The SQL for what has taken the place of a receipt since its reversal was entered.
const (
	isLaterReceipt = `v.kind = 'receipt' AND +v.stage IN ('entered', 'booked') AND v.entered_at >= @since AND v.id <> @id
AND NOT ` + payout.IsBeingReversed
	// isPaperTaken selects whether a later receipt has its number and amount, for any home of the estate.
	isPaperTaken = `SELECT EXISTS (SELECT 1 FROM vouchers v WHERE v.reference = @reference AND v.amount = @amount
AND v.estate_id = @estate AND ` + isLaterReceipt + ")"
	// isBankRowTaken selects whether later receipts leave no room for it in a bank transaction that it stood for.
	isBankRowTaken = `SELECT EXISTS (SELECT 1 FROM (SELECT movement_id AS id FROM bank_receipts WHERE voucher_id = @id
UNION SELECT subject_id FROM twin_answers WHERE twin_id = @id AND is_same
UNION SELECT id FROM bank_movements WHERE reference = @reference AND amount = @amount) linked
JOIN bank_movements m ON m.id = linked.id WHERE EXISTS (SELECT 1 FROM bank_receipts b
JOIN vouchers v ON v.id = b.voucher_id WHERE b.movement_id = m.id AND ` + isLaterReceipt + `)
AND m.amount - @amount < (SELECT SUM(v.amount) FROM bank_receipts b JOIN vouchers v ON v.id = b.voucher_id
WHERE b.movement_id = m.id AND v.stage IN ('entered', 'booked') AND NOT ` + payout.IsBeingReversed + "))"
	hasPaidAgain = "SELECT EXISTS (SELECT 1 FROM vouchers v WHERE v.pledge_id = @pledge AND " + isLaterReceipt + ")"
)

// refuseReplaced returns ErrEnteredAgain if the payment of a receipt was entered again while its reversal waited: under
// its number, from its bank transaction, or for its payer, who would then have paid too much.
func (s *Service) refuseReplaced(tx *gorm.DB, receipt, reversal *model.Voucher) error {
	args := map[string]any{"id": receipt.ID, "reference": receipt.Reference, "amount": receipt.Amount,
		"estate": receipt.EstateID, "pledge": receipt.PledgeID, "since": reversal.EnteredAt}
	of := "what replaces voucher " + receipt.ID
	for _, query := range []string{isPaperTaken, isBankRowTaken} {
		if isTaken, err := store.Value[bool](tx, of, query, args); err != nil || isTaken {
			return cmp.Or[error](err, ErrEnteredAgain)
		}
	}
	if hasPaid, err := store.Value[bool](tx, of, hasPaidAgain, args); err != nil || !hasPaid {
		return err
	}
	receivables, err := s.readReceivables(tx, []string{receipt.PledgeID})
	if err == nil && receivables[receipt.PledgeID].Open < receipt.Amount {
		return ErrEnteredAgain
	}
	return err
}

// restoreSlot runs when the reversal v is rejected. It returns the slot to the voucher that stays booked. It returns
// ErrEnteredAgain if a correction has taken that voucher's place, so that no payment counts twice.
func (s *Service) restoreSlot(tx *gorm.DB, v *model.Voucher) error {
	if v.Kind != model.Reversal {
		return nil
	}
	first, err := voucherOf(tx, voucherByID, v.Reverses)
	if err != nil {
		return err
	}
	if first.Kind == model.Receipt {
		if err := s.refuseReplaced(tx, first, v); err != nil {
			return err
		}
	}
	if first.Slot != first.ID {
		return nil
	}
	first.Slot = slotOf(first)
	if err := claimSlot(tx, first, ErrEnteredAgain); err != nil {
		return err
	}
	return store.Exec(tx, "restore the number of voucher "+first.ID, "UPDATE vouchers SET slot = ? WHERE id = ?",
		first.Slot, first.ID)
}

// markReversed marks the voucher that the reversal v cancels as reversed (冲销) and returns it. The same paper voucher
// can then be entered again. It returns ErrNotBooked unless that voucher is booked.
func (s *Service) markReversed(tx *gorm.DB, v *model.Voucher) (*model.Voucher, error) {
	first, err := voucherOf(tx, s.DB.Locked(voucherByID), v.Reverses)
	if err != nil {
		return nil, err
	}
	if first.Stage != model.VoucherBooked {
		return nil, ErrNotBooked
	}
	err = tx.Exec("UPDATE vouchers SET stage = ?, slot = id WHERE id = ?", model.VoucherReversed, first.ID).Error
	if err != nil {
		return nil, fmt.Errorf("reverse voucher %s: %w", first.ID, err)
	}
	return first, refillShare(tx, first)
}
