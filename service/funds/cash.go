package funds

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds/dues"
)

// Receivable says how much money staff may still record as received against a pledge (认缴).
type Receivable struct {
	Asked    quantity.Fen // the amount that the pledge's collection asks for, or else the pledged amount
	Open     quantity.Fen // still to pay once the waiting receipts and reversals are booked; can be negative
	BySource []model.PledgePart
}

// Warn returns a warning for the clerk who is to check the receipt v (复核), if the pledge that r describes would be
// overpaid once its unchecked receipts are booked. It returns nil for any voucher other than an unchecked receipt.
func (r Receivable) Warn(v *model.Voucher) []ExpenseWarning {
	if r.Open >= 0 || v.Kind != model.Receipt || v.Stage != model.VoucherEntered {
		return nil
	}
	return []ExpenseWarning{{Code: "above_open", Amount: -r.Open, Message: "比应出多 " + (-r.Open).String() + " 元"}}
}

// ReadReceivables returns, by pledge id, the amounts for which receipts may still be entered on the given pledges (认缴).
func (s *Service) ReadReceivables(ctx context.Context, ids []string) (map[string]Receivable, error) {
	return s.readReceivables(s.DB.Read(ctx), ids)
}

func (s *Service) readReceivables(db *gorm.DB, ids []string) (map[string]Receivable, error) {
	rows, err := findPledges(db, "id IN ?", ids)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	pledges, err := s.ReadStandings(db, rows)
	if err != nil {
		return nil, err
	}
	collected, err := dues.FindAskedPledges(db, ids...)
	if err != nil {
		return nil, err
	}
	entered, err := ListUncheckedReceipts(db, ids...)
	if err != nil {
		return nil, err
	}
	found := make(map[string]Receivable, len(pledges))
	for i := range pledges {
		p := &pledges[i]
		own := slicex.Filter(entered, func(e model.PledgePart) bool { return e.PledgeID == p.ID })
		found[p.ID] = newReceivable(p, collected[p.ID], own)
	}
	return found, nil
}

func newReceivable(p *PledgeView, collected *dues.AskedPledge, entered []model.PledgePart) Receivable {
	st := p.Standing
	r := Receivable{Asked: st.Pledged, Open: max(st.StillToCome(), st.lateBalance()) + st.reopening()}
	if collected != nil {
		r.Asked = collected.Asked
		r.Open = collected.Asked - st.Received + st.Refunded + st.SumReversing()
	}
	r.Open -= sumParts(entered)
	parts := p.Parts
	advance := max(p.MayAdvance()-amountFrom(entered, model.HousingFund), 0)
	mayPayCash := advance > 0 || p.IsLiftShare()
	if mayPayCash && !hasSource(parts, model.Cash) {
		parts = append([]model.PledgePart{{Source: model.Cash}}, parts...)
	}
	for _, part := range parts {
		room := p.RoomFor(part.Source) + st.Reversing[part.Source] - amountFrom(entered, part.Source)
		if part.Source == model.Cash {
			room += advance
		}
		part.Amount = max(min(r.Open, room), 0)
		r.BySource = append(r.BySource, part)
	}
	return r
}

// numberVoucher returns the next voucher number of a ledger, such as 收7K3M-012. The four characters before the dash
// identify the ledger. The caller must have locked the ledger.
func numberVoucher(tx *gorm.DB, of *model.Pledge, kind model.VoucherKind) (string, error) {
	word := "收"
	if kind == model.Refund {
		word = "退"
	}
	prefix := word + strings.ToUpper(of.PurposeID[len(of.PurposeID)-5:][:4]) + "-"
	var taken []string
	err := tx.Raw("SELECT DISTINCT reference FROM vouchers WHERE purpose_type = ? AND purpose_id = ? AND reference LIKE ?",
		of.PurposeType, of.PurposeID, prefix+"%").Scan(&taken).Error
	if err != nil {
		return "", fmt.Errorf("number a voucher of %s %s: %w", of.PurposeType, of.PurposeID, err)
	}
	for n := len(taken) + 1; ; n++ {
		if number := fmt.Sprintf("%s%03d", prefix, n); !slices.Contains(taken, number) {
			return number, nil
		}
	}
}

// rejectReplaced rejects the unbooked voucher with the given id, because a clerk is entering a corrected voucher in its
// place. The pledge's ledger must be locked.
func (s *Service) rejectReplaced(ctx context.Context, tx *gorm.DB, caller model.Caller, of *model.Pledge,
	kind model.VoucherKind, id string) error {
	v, err := store.First[model.Voucher](tx, "voucher "+id, voucherByID+" AND purpose_id = ? AND kind = ?", id,
		of.PurposeID, kind)
	if err != nil {
		return err
	}
	if v == nil {
		return fault.InvalidField("body.replaces_id", "这本台账里没有要改的那一笔")
	}
	if err := s.RejectIn(tx, caller, v); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, FilesOf(id).In(v.AreaCode), "reject", "改正后重新登记")
}
