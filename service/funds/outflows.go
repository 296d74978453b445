package funds

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds/dues"
	"gongdi/service/funds/payout"
)

// An outflow is an expense, a refund or the reversal of a receipt that awaits its second check. Its money is spoken
// for; see package payout.

// ReadPayable returns what each source of a ledger's money can pay out now.
func (s *Service) ReadPayable(ctx context.Context, of model.Purpose) (map[string]quantity.Fen, error) {
	all, err := payout.Read(s.DB.Read(ctx), payout.Scope{Type: of.Type, LedgerIDs: []string{of.ID}})
	payable := map[string]quantity.Fen{}
	for _, b := range all {
		if b.Source != model.InKind {
			payable[string(b.Source)] = max(all.Limit(b.Source).Free, 0)
		}
	}
	return payable, err
}

// checkBalance returns ErrAboveAssets if v takes more than its ledger can pay out of v's source.
func checkBalance(tx *gorm.DB, v *model.Voucher) error {
	all, err := payout.Read(tx, payout.Around(v))
	if err != nil {
		return err
	}
	return refuseAbove(all.Limit(v.Source), v, ErrAboveAssets)
}

// checkPaidIn returns ErrAboveReceived if the refund or reversal v is more than its payer has paid in from v's source
// and not got back.
func checkPaidIn(tx *gorm.DB, v *model.Voucher) error {
	scope := payout.Around(v)
	scope.PledgeID = v.PledgeID
	all, err := payout.Read(tx, scope)
	if err != nil {
		return err
	}
	paid := all.Of(v.Source)
	if v.Kind == model.Reversal { // It goes before a refund that waits, because that would pay back what never came.
		paid = payout.Balance{Free: paid.Free + paid.Waiting}
	}
	return refuseAbove(paid, v, ErrAboveReceived)
}

func refuseAbove(limit payout.Balance, v *model.Voucher, refusal *fault.Error) error {
	if v.Amount <= limit.Free {
		return nil
	}
	refusal = refusal.WithExtra("at_most_fen", int64(max(limit.Free, 0)))
	if limit.Waiting > 0 {
		return refusal.WithDetail(describeOutflows(limit.Waiting))
	}
	return refusal
}

func describeOutflows(sum quantity.Fen) string {
	return fmt.Sprintf("另有 %s 元支出、退还或冲销待复核（有误的请先退回），这部分钱不能再用", sum)
}

// prepareOutflow repeats, at the second check of v, the checks that its payer, its source and its collections can pay
// it. It does nothing for income.
func (s *Service) prepareOutflow(tx *gorm.DB, v *model.Voucher, checkedBy string) error {
	isOutflow, err := store.Value[bool](tx, "the direction of voucher "+v.ID,
		"SELECT "+payout.IsOutflow+" FROM vouchers v WHERE v.id = ?", v.ID)
	if err != nil || !isOutflow {
		return err
	}
	if v.Kind != model.Expense {
		if err := checkPaidIn(tx, v); err != nil {
			return err
		}
	}
	asked, err := dues.FindAskedPledges(tx, v.PledgeID)
	if err != nil {
		return err
	}
	if err := s.prepareLiftBooking(tx, v, checkedBy); err != nil {
		return err
	}
	if of := asked[v.PledgeID]; of != nil && v.Kind == model.Refund { // It can draw on several sources.
		err = recheckCollectedRefund(tx, &of.Collection, v)
	} else {
		err = checkBalance(tx, v)
	}
	if err != nil {
		return err
	}
	return dues.CheckEarmarks(tx, v)
}

// limitGiftRefunds lowers the refund that can be entered on an estate's pledges outside any collection to what the
// estate can pay out. The whole refund then stays as the claim.
func limitGiftRefunds(tx *gorm.DB, all []PledgeView) error {
	for i := range all {
		p := &all[i]
		st := &p.Standing
		if p.PurposeType != model.ForEstate || p.CollectionID != "" || st.RefundDue == 0 {
			continue
		}
		balances, err := payout.Read(tx, payout.Scope{Type: p.PurposeType, LedgerIDs: []string{p.PurposeID}})
		if err != nil {
			return err
		}
		var payable quantity.Fen
		for _, b := range balances {
			if b.CollectionID == "" {
				payable += max(min(b.Free, st.BySource[b.Source]), 0)
			}
		}
		if payable < st.RefundDue {
			st.Refund.Claim = st.RefundDue
			st.RefundDue = payable
		}
	}
	return nil
}

// listOutflows returns the outflows of a lift's account.
func (a *LiftAccount) listOutflows() []liftVoucher {
	return slicex.Filter(a.vouchers, func(v liftVoucher) bool { return v.IsOutflow })
}

// deductOutflows returns a copy of the account whose money, spending and payers are as they will be once its outflows
// are booked. So an expense first uses the reserve for unpaid bills. The copy shares the pledges and the settlement,
// which only a booking can outdate. The argument free is the account's money as payout.Read returns it.
func (a *LiftAccount) deductOutflows(free payout.Balances) *LiftAccount {
	after := *a
	after.spent = maps.Clone(a.spent)
	after.held = fenBySource{}
	for _, b := range free {
		if b.Source != model.InKind {
			after.held[b.Source] = b.Free
		}
	}
	after.parties = slicex.Map(a.parties, (*party).clone)
	for _, v := range a.listOutflows() {
		switch {
		case v.Kind != model.Expense:
			after.takeBack(v.Voucher)
		case v.Source != model.InKind:
			after.spent[string(v.Source)] += v.Amount
		}
	}
	return &after
}

func (p *party) clone() *party {
	copied := *p
	copied.Received = maps.Clone(p.Received)
	copied.holdings = slices.Clone(p.holdings)
	return &copied
}

// takeBack deducts the refund or reversal v from its payer. A home's gift beyond its share is a party of its own, which
// comes after the home and is deducted first.
func (a *LiftAccount) takeBack(v model.Voucher) {
	rest := v.Amount
	for _, p := range slices.Backward(a.parties) {
		at := slices.IndexFunc(p.holdings, func(h holding) bool { return h.pledge.ID == v.PledgeID && h.source == v.Source })
		if at < 0 {
			continue
		}
		v.Amount = min(rest, p.holdings[at].fen)
		rest -= v.Amount
		p.holdings[at].fen -= v.Amount
		p.deduct(&v)
	}
}

// deduct lowers the party's payments and claims by the refund or reversal v.
func (p *party) deduct(v *model.Voucher) {
	p.Paid -= v.Amount
	p.excess -= v.Amount
	p.claim -= v.Amount
	p.expected -= v.Amount
	if v.Source == model.InKind {
		p.InKind -= v.Amount
	}
	if v.Kind == model.Refund {
		p.leaving += v.Amount
	} else {
		p.reversing += v.Amount
	}
	switch {
	case v.Source == model.InKind:
	case v.Kind == model.Refund:
		p.addRefund(v)
	default: // What was paid above the share takes the place of the reversed receipt; see refillShare.
		refilled := min(v.Amount, p.AboveShare)
		p.AboveShare -= refilled
		p.Received[string(model.Cash)] += refilled
		p.Received[string(v.Source)] -= v.Amount
	}
}
