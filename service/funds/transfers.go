package funds

import (
	"fmt"
	"maps"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// prepareLiftBooking runs before the outflow v is booked in a lift's ledger. It validates a refund again. The ledger
// keeps a balance for each source of money, and v's source may be unable to pay v. Money is then transferred from the
// other sources:
//   - for a refund that is due, as much as it needs;
//   - for an expense, at most what waiting refunds take from v's source, because they would have had it transferred;
//   - for the reversal (冲销) of a receipt, at most what was earlier transferred out of v's source.
func (s *Service) prepareLiftBooking(tx *gorm.DB, v *model.Voucher, checkedBy string) error {
	if v.PurposeType != model.ForLift {
		return nil
	}
	a, err := s.readAccountAround(tx, v)
	if err != nil {
		return err
	}
	most := a.free.held[v.Source]
	switch v.Kind {
	case model.Refund:
		if isDue, err := a.checkRefund(v); !isDue {
			return err
		}
		most = v.Amount
	case model.Expense:
		for _, other := range a.listOutflows() {
			if other.Kind == model.Refund && other.Source == v.Source {
				most += other.Amount
			}
		}
	default:
		transferred, err := store.Value[quantity.Fen](tx, "the transfers of lift plan "+v.PurposeID, transferredOut,
			v.PurposeID, v.Source)
		if err != nil {
			return err
		}
		most += transferred
	}
	paper := *v
	paper.CheckedBy = checkedBy
	return s.transferFor(tx, a.free, fenBySource{v.Source: min(v.Amount, most)}, &paper)
}

const transferredOut = `SELECT COALESCE(SUM(l.credit - l.debit), 0) FROM ledger_lines l
JOIN vouchers v ON v.id = l.voucher_id WHERE l.purpose_type = 'lift' AND l.purpose_id = ? AND l.account = 'assets'
AND l.source = ? AND v.kind = 'reversal' AND v.reverses = ''`

func (a *LiftAccount) sumRefundsDue() fenBySource {
	due := fenBySource{}
	for i := range a.pledges {
		for source, fen := range a.pledges[i].Standing.Refund.BySource {
			due[source] += fen
		}
	}
	return due
}

// BookSettlementTransfers prepares the refunds of a lift's confirmed settlement (结算). It books transfers between the
// sources of money, such as cash and the housing fund (公积金), so that each source can pay its refunds. It returns the
// updated account. The ledger must be locked.
func (s *Service) BookSettlementTransfers(tx *gorm.DB, before *LiftAccount,
	computedBy, confirmedBy string) (*LiftAccount, error) {
	a, err := s.readAccountIn(tx, before.state)
	if err != nil {
		return nil, err
	}
	if _, err := a.storeReview(tx); err != nil {
		return nil, err
	}
	plan := a.Plan()
	return a, s.transferFor(tx, a, a.sumRefundsDue(), &model.Voucher{
		PurposeType: model.ForLift, PurposeID: plan.ID, EstateID: plan.EstateID, AreaCode: plan.AreaCode,
		EnteredBy: computedBy, CheckedBy: confirmedBy, Reference: fmt.Sprintf("第%d次结算", a.Confirmed.Number),
	})
}

// transferFor moves money between a lift's sources of money, such as cash and the housing fund (公积金), so that refunds
// can be paid. The map needed holds the balance that each source must reach. Transfers are booked until those balances
// are reached or no money is left to move. Money that a source requires for its own refunds is moved last. The argument
// paper is a template voucher; see bookTransfer.
func (s *Service) transferFor(tx *gorm.DB, a *LiftAccount, needed fenBySource, paper *model.Voucher) error {
	due := a.sumRefundsDue()
	maps.Copy(due, needed)
	held := maps.Clone(a.held)
	for _, kept := range []fenBySource{due, needed} {
		for _, to := range model.SourceOrder {
			for _, from := range model.SourceOrder {
				fen := min(needed[to]-held[to], held[from]-kept[from])
				if fen <= 0 || from == to || needed[to] <= 0 {
					continue
				}
				if err := s.bookTransfer(tx, paper, from, to, fen); err != nil {
					return err
				}
				held[from] -= fen
				held[to] += fen
			}
		}
	}
	return nil
}

// bookTransfer books a transfer of the amount fen between two funding sources of a ledger (归垫). It does so by moving
// expenses: that amount of spending is taken off the receiving source (to) and charged to the paying source (from). The
// argument paper is a template voucher, from which the new vouchers copy their ledger, reference and staff ids.
func (s *Service) bookTransfer(tx *gorm.DB, paper *model.Voucher, from, to model.Source, fen quantity.Fen) error {
	now, sides := s.Now(), reverseSides(sidesOf(model.Expense, fen))
	for _, source := range []model.Source{to, from} {
		id := store.NewID()
		v := &model.Voucher{
			ID: id, Slot: id, PurposeType: paper.PurposeType, PurposeID: paper.PurposeID, EstateID: paper.EstateID,
			AreaCode: paper.AreaCode, Kind: model.Reversal, Source: source, Amount: fen, OnDate: quantity.DateOf(now),
			Reference: paper.Reference, Note: model.Sources[from] + "划转至" + model.Sources[to], Stage: model.VoucherBooked,
			EnteredBy: paper.EnteredBy, EnteredAt: now, CheckedBy: paper.CheckedBy, CheckedAt: &now,
		}
		if err := tx.Create(v).Error; err != nil {
			return fmt.Errorf("store a transfer of lift plan %s: %w", v.PurposeID, err)
		}
		if err := s.insertSides(tx, v, sides, model.Expense, v.OnDate); err != nil {
			return err
		}
		sides = reverseSides(sides)
	}
	return nil
}

// transferOutlays books the transfers between sources of money, such as cash and the housing fund, that a refund from a
// fundraising collection (筹资) needs. The refund voucher v names one source, but part of its money may come from other
// sources. That part is transferred from each of them to v's source. If v is the reversal (冲销) of such a refund, the
// opposite transfers are booked.
func (s *Service) transferOutlays(tx *gorm.DB, v *model.Voucher, checkedBy string) error {
	if v.PurposeType != model.ForEstate || v.PledgeID == "" || v.Kind == model.Receipt {
		return nil
	}
	var outlays []model.CollectionOutlay
	err := tx.Raw("SELECT * FROM collection_outlays WHERE voucher_id IN (?, ?) AND source <> ? ORDER BY source",
		v.ID, v.Reverses, v.Source).Scan(&outlays).Error
	if err != nil {
		return fmt.Errorf("read the outlays of voucher %s: %w", v.ID, err)
	}
	paper := *v
	paper.CheckedBy = checkedBy
	for _, o := range outlays {
		from, to := o.Source, v.Source
		if v.Kind == model.Reversal {
			from, to = to, from
		}
		if err := s.bookTransfer(tx, &paper, from, to, o.Amount); err != nil {
			return err
		}
	}
	return nil
}
