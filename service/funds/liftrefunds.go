package funds

import (
	"cmp"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
)

// ErrAboveRefundDue is returned when a lift's account limits a payer's refund, for example after the project has ended,
// and a refund exceeds the limit. The limit excludes money that is spent, is reserved for unpaid bills or belongs to
// other payers.
var ErrAboveRefundDue = fault.New(fault.Conflict, "above_refund_due", "退还的金额超过现在可退的金额：已花费的、待付的和其他出资人的钱不能退")

// LiftRefund is the refund that a lift's account owes on a pledge.
type LiftRefund struct {
	Claim    quantity.Fen // the whole refund owed (应退), including the part that cannot be paid yet
	BySource fenBySource  // the amounts that can be refunded now
	// IsOverpayment means that the whole claim was paid above the share of a lift that goes on and is not settled.
	IsOverpayment bool
	// AwaitsSettlement means that the lift has ended with money spent, and that staff are to settle it before refunding.
	AwaitsSettlement bool
	capped           bool
}

// IsRounding reports whether the claim only results from rounding up a payment, so that nobody is asked to act on it.
func (r LiftRefund) IsRounding() bool { return r.IsOverpayment && r.Claim <= model.MostRoundedUp }

// computeRefunds sets the amount that can be refunded now on each of a lift's pledges. What a home paid above its share
// goes back first. Outside contributors, such as donors, are refunded before the homes' other claims, so that a
// shortfall left by a home that has not paid falls on the homes first. The account must be the result of
// deductOutflows.
func (a *LiftAccount) computeRefunds() (err error) {
	available := sumFen(a.held) - a.unpaidBills()
	if a.Current() == nil {
		if available, err = a.claimWithoutSettlement(); err != nil {
			return err
		}
	}
	overpaid, err := a.payOverpayments()
	if err != nil {
		return err
	}
	if available, err = a.payClaims(true, available-overpaid); err != nil {
		return err
	}
	if a.isJoinedOnly() {
		available = min(available, a.sumJoinersMoney())
	}
	if _, err = a.payClaims(false, available); err != nil {
		return err
	}
	for i := range a.pledges {
		a.pledges[i].Standing.RefundDue, a.pledges[i].Standing.Refund = 0, LiftRefund{BySource: fenBySource{}}
	}
	for _, p := range a.parties {
		a.spreadClaim(p)
	}
	if a.Confirmed != nil {
		a.notePayable(a.Confirmed.Homes)
		a.notePayable(a.Confirmed.Givers)
	}
	return nil
}

func (a *LiftAccount) notePayable(lines []SettledLine) {
	for i := range lines {
		if p := a.findParty(lines[i].ID); p != nil {
			lines[i].Leaving = p.leaving
			lines[i].Reversing = p.reversing
			lines[i].RefundDue = p.payable
		}
	}
}

// claimWithoutSettlement sets each payer's claim, the refund owed to them (应退), for a lift that has no valid final
// settlement (结算). Once the lift project has ended, a payer can claim at most the unspent part of their payments.
//
// It returns how much of the account's money is available for refunds. It holds back the larger of two amounts: the
// bills that are known to be unpaid, and the unspent outside contributions that are not to be refunded.
func (a *LiftAccount) claimWithoutSettlement() (quantity.Fen, error) {
	basis := a.toBasis(0)
	for i := range basis.Parties {
		basis.Parties[i].Recalled = true
	}
	result, err := settle.Settle(basis)
	if err != nil {
		return 0, err
	}
	var ofGivers quantity.Fen // outside contributors' money that is unspent and not to be refunded
	isFrozen := a.isOutdated() || a.hasLostJoiner()
	for i, p := range a.parties {
		unspent := p.Paid - result.Parts[i]
		p.claim = min(p.excess, p.Money())
		switch {
		case p.Outside:
			p.claim, p.capped = min(p.claim, unspent), p.Recalled
			ofGivers += max(unspent-max(p.claim, 0), 0)
		case a.state.HasEnded():
			p.claim, p.capped = min(p.claim, unspent), true
		}
		wasRefunded := p.Refunded+p.leaving > 0 || p.pledge != nil && p.pledge.Standing.Refunded > 0
		p.capped = p.capped || isFrozen || p.claim > 0 || p.claim == 0 && wasRefunded
	}
	return sumFen(a.held) - max(ofGivers, a.unpaidBills()), nil
}

// isJoinedOnly reports whether another home has joined a lift later (后加入), which lowers the homes' shares, and the
// joining is taken to be the only reason for their refunds. It is false in any of these cases:
//   - The lift has a valid final account (结算).
//   - A home with a share has a withdrawn or lapsed pledge, and no valid one.
//   - A home that joined later has dropped out, and its money is still in the account.
func (a *LiftAccount) isJoinedOnly() bool {
	return a.Current() == nil && a.agreed != nil && len(a.agreed.Joiners) > 0 &&
		!slices.ContainsFunc(a.parties, func(p *party) bool {
			return p.Share > 0 && p.pledge != nil && p.pledge.Standing.Ended || a.isLostJoiner(p) && p.Money() > 0
		})
}

// sumJoinersMoney returns the most that can still be refunded to a lift's original homes after other homes joined later
// (后加入). Joining lowers the original homes' shares, and the resulting refunds are paid out of the newcomers' payments.
func (a *LiftAccount) sumJoinersMoney() (sum quantity.Fen) {
	for _, p := range a.parties {
		switch {
		case p.Outside:
		case slices.Contains(a.agreed.Joiners, p.ID):
			sum += p.Money() - p.overpaid()
		case p.Share > 0 && p.claim >= 0:
			sum -= p.Refunded
		}
	}
	if a.isOutdated() { // Any larger amount would depend on the outdated settlement's parts.
		return sum
	}
	// Once all homes have paid, the rest belongs to the original homes, regardless of earlier refunds.
	open := quantity.Fen(0)
	for _, p := range a.parties {
		if !p.Outside {
			open += p.claim - p.overpaid()
		}
	}
	return max(sum, open)
}

// payClaims divides the available money of a lift's account among the payers who are owed a refund, and returns the
// money left. It adds each payer's portion to party.payable and books nothing. If outside is true, it handles only
// outside contributors, such as donors; otherwise only the homes.
func (a *LiftAccount) payClaims(outside bool, available quantity.Fen) (quantity.Fen, error) {
	claims := make([]settle.Claim, len(a.parties))
	for i, p := range a.parties {
		if p.Outside == outside {
			claims[i] = settle.Claim{Open: min(p.claim, p.Money()) - p.overpaid(), Refunded: p.Refunded}
		}
	}
	payable, err := settle.Payable(claims, available)
	for i, fen := range payable {
		a.parties[i].payable += fen
		available -= fen
	}
	return available, err
}

// refundOrder returns a sort key that puts maintenance fund and housing fund money first in a refund, so that none of
// it is refunded as cash.
func refundOrder(h holding) int {
	return -slices.Index([]model.Source{model.HousingFund, model.MaintenanceFund}, h.source)
}

// spreadClaim divides a payer's claim, and the part of it that is payable, among its pledges and sources of money. What
// it paid above its share was cash, and goes back as cash.
func (a *LiftAccount) spreadClaim(p *party) {
	slices.SortStableFunc(p.holdings, func(a, b holding) int {
		return cmp.Or(cmp.Compare(rankPledge(a.pledge), rankPledge(b.pledge)), cmp.Compare(refundOrder(a), refundOrder(b)))
	})
	var excess, others []holding
	overpaid := p.overpaid()
	for _, h := range p.holdings {
		if h.source == model.InKind {
			continue
		}
		if h.source == model.Cash && overpaid > 0 {
			fen := min(overpaid, h.fen)
			excess = append(excess, holding{h.pledge, h.source, fen})
			overpaid -= fen
			h.fen -= fen
		}
		others = append(others, h)
	}
	claim := max(p.claim, p.expected, 0)
	payable := p.payable
	isOverpayment := claim > 0 && claim == p.overpaid()
	for _, h := range slices.Concat(excess, others) {
		st := &h.pledge.Standing
		st.Refund.capped = st.Refund.capped || p.capped || p.payable < p.claim
		st.Refund.IsOverpayment = isOverpayment && a.Confirmed == nil && !a.state.HasEnded()
		st.Refund.AwaitsSettlement = !isOverpayment && a.Confirmed == nil && a.needsSettlement()
		st.Refund.Claim += min(claim, h.fen)
		st.Refund.BySource[h.source] += min(payable, h.fen)
		st.RefundDue += min(payable, h.fen)
		claim = max(claim-h.fen, 0)
		payable = max(payable-h.fen, 0)
	}
}

// checkLiftRefund validates a refund from a lift's account that is being entered.
func (s *Service) checkLiftRefund(tx *gorm.DB, v *model.Voucher) error {
	a, err := s.readAccountAround(tx, v)
	if err != nil {
		return err
	}
	if isDue, err := a.checkRefund(v); isDue || err != nil {
		return err
	}
	return checkBalance(tx, v)
}

// checkRefund validates the refund v, which the account must leave out. The result isDue is true if v is within what is
// still due for refund on the pledge (认缴).
//
// Staff may refund a payer who has no claim, for example to return a payment made into the wrong account. A payer who
// has a claim, or whose claim has been refunded, gets no more than is due: a larger sum is mistyped or entered twice.
// The same limit holds for a payer whom a reversed receipt has made look overpaid, and after the lift project has ended
// or a settlement (结算) has fixed the shares.
func (a *LiftAccount) checkRefund(v *model.Voucher) (isDue bool, _ error) {
	st := a.FindPledge(v.PledgeID).Standing
	refusal := ErrAboveRefundDue.WithExtra("at_most_fen", int64(st.RefundDue))
	leaving := a.sumVouchers(v.PledgeID, model.Refund, model.VoucherEntered)
	reversed := a.sumVouchers(v.PledgeID, model.Receipt, model.VoucherReversed)
	lookedOverpaid := reversed+st.SumReversing() > 0 && st.Received+reversed-st.Refunded > st.Pledged
	switch {
	case v.Source == model.InKind && a.Confirmed != nil:
		return false, ErrAboveRefundDue.WithExtra("at_most_fen", int64(0)).
			WithDetail("投工、捐物已计入结算的费用，不能退还")
	case v.Source == model.InKind:
		return false, nil
	case v.Amount <= st.RefundDue:
		return true, nil
	case !st.Refund.capped && !lookedOverpaid:
		return false, nil
	case v.Amount > a.SumHeld():
		return false, ErrAboveAssets.WithExtra("at_most_fen", int64(st.RefundDue))
	case a.isOutdated():
		return false, refusal.WithDetail("上次结算已经失效，不能再按它退款，它的待付账单仍须留足；请先重新结算")
	case leaving > 0:
		return false, refusal.WithDetail(describeRepeatedRefund(leaving))
	case st.SumReversing() > 0 || !st.Refund.capped:
		return false, refusal.WithDetail(reversedIsNoRefund)
	case a.free.SumHeld() < a.SumHeld():
		return false, refusal.WithDetail(describeOutflows(a.SumHeld() - a.free.SumHeld()))
	case st.Refund.Claim == 0 && st.Refunded > 0:
		return false, refusal.WithDetail("已经退还了 " + st.Refunded.String() + " 元，现在没有应退的钱，请不要重复退款")
	}
	return false, refusal
}

const reversedIsNoRefund = "这一户有记错的到账已经冲销或者正在冲销，这部分钱不能退还"

func describeRepeatedRefund(leaving quantity.Fen) string {
	return "已经登记了 " + leaving.String() + " 元退款，正在等待复核，请不要重复登记"
}

// sumVouchers returns the total of a pledge's vouchers of one kind and stage.
func (a *LiftAccount) sumVouchers(pledgeID string, kind model.VoucherKind, stage model.VoucherStage) quantity.Fen {
	var sum quantity.Fen
	for _, v := range a.vouchers {
		if v.PledgeID == pledgeID && v.Kind == kind && v.Stage == stage {
			sum += v.Amount
		}
	}
	return sum
}
