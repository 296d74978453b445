package funds

import (
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
)

// IsLiftShare reports whether the pledge is for a home's share of a lift's cost (分摊额). Cash that arrives for such a
// pledge can always be booked, even if the share is paid or the pledge has ended.
func (p *PledgeView) IsLiftShare() bool {
	return p.PurposeType == model.ForLift && p.PropertyID != "" && !p.IsGift()
}

// ListPartsInUse returns the pledge's parts. If cash was paid on a lift share that has no cash part, it adds an empty
// one, so that this cash is listed and can be refunded.
func (p *PledgeView) ListPartsInUse() []model.PledgePart {
	if p.IsLiftShare() && p.Standing.BySource[model.Cash] > 0 && !hasSource(p.Parts, model.Cash) {
		return append(slices.Clip(p.Parts), model.PledgePart{PledgeID: p.ID, Source: model.Cash})
	}
	return p.Parts
}

// checkAboveShare validates a receipt like checkReceivable, but accepts any amount of cash for a lift share. It stores
// the excess in the voucher's AboveShare.
func (s *Service) checkAboveShare(tx *gorm.DB, p *PledgeView, part model.PledgePart, v *model.Voucher) error {
	refusal := s.checkReceivable(tx, p, part, v)
	isTooMuch := errors.Is(refusal, ErrAbovePledge) || errors.Is(refusal, ErrPledgeOver)
	if !isTooMuch || v.Source != model.Cash || !p.IsLiftShare() {
		return refusal
	}
	return markAboveShare(tx, p, v)
}

// markAboveShare sets v.AboveShare if v is a receipt of cash for a lift share.
func markAboveShare(tx *gorm.DB, p *PledgeView, v *model.Voucher) error {
	if v.Kind != model.Receipt || v.Source != model.Cash || !p.IsLiftShare() {
		return nil
	}
	entered, err := ListUncheckedReceipts(tx, p.ID)
	if err != nil {
		return err
	}
	open := max(p.Standing.StillToCome(), p.Standing.lateBalance()) - sumParts(entered)
	v.AboveShare = max(v.Amount-max(open, 0), 0)
	return nil
}

const receiptsAboveShare = `SELECT id, above_share FROM vouchers WHERE pledge_id = ? AND kind = 'receipt'
AND stage IN ('entered', 'booked') AND above_share > 0 AND id <> ? ORDER BY entered_at, id`

// refillShare runs when the voucher v is rejected or reversed. If v paid part of a lift share, the excess of the home's
// other receipts now pays that part, and so is no excess any more.
func refillShare(tx *gorm.DB, v *model.Voucher) error {
	if v.Kind != model.Receipt || v.PurposeType != model.ForLift {
		return nil
	}
	var others []model.Voucher
	if err := tx.Raw(receiptsAboveShare, v.PledgeID, v.ID).Scan(&others).Error; err != nil {
		return fmt.Errorf("find the excess paid on pledge %s: %w", v.PledgeID, err)
	}
	open := v.Amount - v.AboveShare
	for _, other := range others {
		used := min(open, other.AboveShare)
		open -= used
		err := tx.Exec("UPDATE vouchers SET above_share = above_share - ? WHERE id = ?", used, other.ID).Error
		if err != nil {
			return fmt.Errorf("lower the excess of voucher %s: %w", other.ID, err)
		}
	}
	return nil
}

// addReceipt counts a booked receipt of money. Its part above the share is kept apart, so that it enters no home's part
// of the cost. Money that is paid in again reduces the amount that counts as refunded on a claim.
func (p *party) addReceipt(v *model.Voucher) {
	p.AboveShare += v.AboveShare
	p.Received[string(v.Source)] += v.Amount - v.AboveShare
	p.Refunded = max(p.Refunded-(v.Amount-v.AboveShare), 0)
}

// addRefund counts a booked refund of money. A refund in cash returns what was paid above the share first.
func (p *party) addRefund(v *model.Voucher) {
	var ofExcess quantity.Fen
	if v.Source == model.Cash {
		ofExcess = min(v.Amount, p.AboveShare)
	}
	p.AboveShare -= ofExcess
	p.Refunded += v.Amount - ofExcess
	if ofExcess < v.Amount {
		p.refundedAt = v.EnteredAt
	}
}

// overpaid returns the part of the payer's claim that it paid above its share. A settlement may have used up the rest.
func (p *party) overpaid() quantity.Fen { return max(min(p.AboveShare, p.claim, p.Money()), 0) }

// payOverpayments makes what homes paid above their shares payable, before any bill or other claim and as far as the
// account holds money. It returns the sum.
func (a *LiftAccount) payOverpayments() (sum quantity.Fen, _ error) {
	claims := make([]settle.Claim, len(a.parties))
	for i, p := range a.parties {
		claims[i].Open = p.overpaid()
	}
	payable, err := settle.Payable(claims, a.SumHeld())
	for i, fen := range payable {
		a.parties[i].payable += fen
		sum += fen
	}
	return sum, err
}
