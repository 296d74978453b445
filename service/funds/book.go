package funds

import (
	"errors"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// bookingSide is the debit or credit side of a double-entry booking, before it is stored as a ledger line.
type bookingSide struct {
	account       model.Account
	debit, credit quantity.Fen
}

// sidesOf returns the debit and credit sides for a kind of voucher. A receipt increases assets and contributed funds, a
// refund reduces both, and an expense moves the amount from assets to spending. It returns nil for reversals and
// transfers.
func sidesOf(kind model.VoucherKind, amount quantity.Fen) []bookingSide {
	switch kind {
	case model.Receipt:
		return []bookingSide{{model.Assets, amount, 0}, {model.Funds, 0, amount}}
	case model.Refund:
		return []bookingSide{{model.Funds, amount, 0}, {model.Assets, 0, amount}}
	case model.Expense:
		return []bookingSide{{model.Spent, amount, 0}, {model.Assets, 0, amount}}
	case model.Reversal, model.Transfer:
	}
	return nil
}

// insertLedgerLines adds the lines of a voucher to the ledger. The caller must have locked the ledger.
func (s *Service) insertLedgerLines(tx *gorm.DB, v *model.Voucher) error {
	what, kind, on := sidesOf(v.Kind, v.Amount), v.Kind, v.OnDate
	if v.Kind == model.Reversal {
		first, err := s.markReversed(tx, v)
		if err != nil {
			return err
		}
		what, kind, on = reverseSides(sidesOf(first.Kind, first.Amount)), first.Kind, first.OnDate
	}
	if err := s.checkStillAllowed(tx, v, what); err != nil {
		return err
	}
	return s.insertSides(tx, v, what, kind, on)
}

func (s *Service) insertSides(tx *gorm.DB, v *model.Voucher, what []bookingSide, kind model.VoucherKind,
	on quantity.Date) error {
	lines := make([]model.LedgerLine, 0, len(what))
	for i, one := range what {
		lines = append(lines, model.LedgerLine{
			VoucherID: v.ID, Position: i + 1, PurposeType: v.PurposeType, PurposeID: v.PurposeID, EstateID: v.EstateID,
			AreaCode: v.AreaCode, Account: one.account,
			Source: v.Source, Kind: kind, Debit: one.debit, Credit: one.credit, OnDate: on, PledgeID: v.PledgeID, At: s.Now(),
		})
	}
	return store.Create(tx, "book voucher "+v.ID, &lines)
}

// checkStillAllowed repeats, at booking time, the checks on the use of the maintenance fund (维修资金). If the voucher
// moves money from or back to a home's fund, it also updates that home's fund balance.
func (s *Service) checkStillAllowed(tx *gorm.DB, v *model.Voucher, what []bookingSide) error {
	if err := s.checkFundDecision(tx, v); err != nil {
		return err
	}
	drawn := quantity.Fen(0) // the net inflow to the ledger's assets
	for _, one := range what {
		if one.account == model.Assets {
			drawn += one.debit - one.credit
		}
	}
	if v.Source != model.MaintenanceFund || v.PledgeID == "" {
		return nil
	}
	balance, err := s.fundBalance(tx, v.PropertyID)
	switch {
	case errors.Is(err, errNoBalance):
		return ErrAboveBalance.WithExtra("at_most_fen", 0)
	case err != nil:
		return err
	case drawn > balance:
		return ErrAboveBalance.WithExtra("at_most_fen", int64(balance))
	}
	return store.Exec(tx, "draw on the maintenance fund of home "+v.PropertyID,
		"UPDATE maintenance_balances SET balance = balance - ? WHERE property_id = ?", drawn, v.PropertyID)
}

// reverseSides returns the given booking sides with debit and credit swapped, so that they cancel the originals.
func reverseSides(of []bookingSide) []bookingSide {
	return slicex.Map(of, func(one bookingSide) bookingSide { return bookingSide{one.account, one.credit, one.debit} })
}
