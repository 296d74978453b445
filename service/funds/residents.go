package funds

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
)

// Use is the total amount spent for one stated reason (事由).
type Use struct {
	Note   string // the reason for the spending, as stated on the vouchers; may be empty
	Amount quantity.Fen
}

// usesOfPurpose selects the note and amount of each booked expense of one lift or estate renewal. A reversed expense
// (冲销) is left out, because its voucher is no longer in the stage "booked".
const usesOfPurpose = `SELECT v.note, v.amount FROM ledger_lines l JOIN vouchers v ON v.id = l.voucher_id
WHERE l.account = 'assets' AND l.purpose_type = ? AND l.purpose_id = ? AND v.kind = 'expense' AND v.stage = 'booked'
AND v.source <> 'in_kind'`

// UsesOf sums the booked expenses of a lift or estate by their stated reason (事由), and returns the 200 largest sums,
// largest first. Payees are not included.
func (s *Service) UsesOf(ctx context.Context, of model.Purpose) ([]Use, error) {
	var expenses []model.Voucher
	if err := s.DB.Read(ctx).Raw(usesOfPurpose, of.Type, of.ID).Scan(&expenses).Error; err != nil {
		return nil, fmt.Errorf("add up the expenses of %s %s: %w", of.Type, of.ID, err)
	}
	sums := map[string]quantity.Fen{} // SQL cannot group by an encrypted note
	for _, v := range expenses {
		sums[v.Note] += v.Amount
	}
	var uses []Use
	for note, amount := range sums {
		uses = append(uses, Use{Note: note, Amount: amount})
	}
	slices.SortFunc(uses, func(a, b Use) int {
		return cmp.Or(cmp.Compare(b.Amount, a.Amount), cmp.Compare(a.Note, b.Note))
	})
	return uses[:min(len(uses), mostEntries)], nil
}

// isPaidUp is the SQL condition that the lift pledge p is fully paid and booked. It is always false if some home joined
// the lift later (后加入). That home may drop out again, and the other homes would then owe more.
var isPaidUp = `(p.purpose_type = 'lift' AND (SELECT COALESCE(SUM(t.amount), 0) FROM pledge_parts t
WHERE t.pledge_id = p.id) <= (SELECT COALESCE(SUM(l.debit - l.credit), 0) FROM ledger_lines l
WHERE l.pledge_id = p.id AND l.account = 'assets' AND l.kind IN ('receipt', 'refund'))
AND NOT ` + lifts.WasJoined("p.purpose_id") + ")"

// mayHaveClaim is the SQL condition that money was paid on the lift pledge p, and that it was too much, or the pledge
// or its plan has ended.
const mayHaveClaim = `p.purpose_type = 'lift' AND EXISTS (SELECT 1 FROM vouchers v WHERE v.pledge_id = p.id
AND v.stage = 'booked' AND (v.above_share > 0 OR p.lapse <> '' OR p.stage = 'withdrawn'
OR EXISTS (SELECT 1 FROM lift_plans n WHERE n.id = p.purpose_id AND n.stage = 'withdrawn')))`

var dueOrSettled = ` AND (p.stage <> 'withdrawn' AND (p.due_on <> '' OR p.said_paid_on <> ''
OR EXISTS (SELECT 1 FROM vouchers v WHERE v.pledge_id = p.id AND v.stage = 'entered')
OR ` + isOffer + " AND NOT (" + IsWaitingOffer + `)
OR EXISTS (SELECT 1 FROM ledgers l WHERE l.purpose_type = 'lift' AND l.purpose_id = p.purpose_id AND l.due_on <> ''))
AND NOT ` + isPaidUp + `
OR ` + mayHaveClaim + `
OR EXISTS (SELECT 1 FROM lift_settlements t WHERE t.plan_id = p.purpose_id)) ORDER BY p.due_on, p.id`

// ListOpenPledges returns a resident's pledges (认缴) that are now being asked for, or that have a refund or a balance
// from a lift, sorted by due date. Disputed pledges (待核实) are left out. A confirmed relative of the owner gets the
// home's pledges that are to be paid, but not those with just a refund.
func (s *Service) ListOpenPledges(ctx context.Context, caller model.Caller) ([]PledgeView, error) {
	all, err := s.listWithRelatives(s.DB.Read(ctx), caller.ID, " AND NOT "+IsBalanced("p.purpose_id")+dueOrSettled)
	if err != nil {
		return nil, err
	}
	open := slices.DeleteFunc(all, func(p PledgeView) bool {
		isOpen := p.Standing.OpenBalance() != 0 || p.HasUnsettledClaim()
		return p.BillState() == "" && (p.Own.isRelative || !isOpen)
	})
	return s.dropDoubted(s.DB.Read(ctx), open)
}

// HasUnsettledClaim reports whether the resident who is viewing a lift pledge is to get money back, although no
// settlement (结算) has a line for it. A rounded-up payment does not count, nor does money that a new signature on a
// revised plan would carry over.
func (p *PledgeView) HasUnsettledClaim() bool {
	st := p.Standing
	isUnsettled := p.PurposeType == model.ForLift && st.Line() == nil
	return isUnsettled && st.Refund.Claim > 0 && !st.Refund.IsRounding() && st.Because != LapseChanged && !p.Own.isRelative
}

// AsksForTopUp reports whether to ask the resident who is viewing the pledge to accept or decline a top-up (补交), the
// amount that the lift's settlement asks beyond the signed share. It is false for a relative, and for a resident who is
// no longer bound to the home.
func (p *PledgeView) AsksForTopUp() bool {
	line := p.Standing.Settled
	return line != nil && line.Requested() > 0 && line.Refusal == nil && !p.Own.Away && !p.Own.isRelative
}

// OpenBalance returns a home's outstanding balance after a lift's final account (结算): positive if the home has to pay,
// negative if it is owed a refund. It leaves out an extra payment (补交) that the home has declined, and a payment that
// is paused. While the final account is out of date, it returns only the refund that the home can expect, as a negative
// amount, even if that cannot be paid yet.
func (s PledgeState) OpenBalance() quantity.Fen {
	switch {
	case s.OutdatedLine != nil:
		return -s.Refund.Claim
	case s.Settled == nil:
		return 0
	case s.Settled.Refusal != nil, s.Settled.IsPaused:
		return s.Settled.Owed()
	}
	return s.Settled.Balance()
}

// Owed returns the amount that the payer has agreed to and not yet paid. It returns 0 while payment is not asked for,
// for example during a pause. Reminders about the pledge never ask for more, but those of a collection (筹资) go by the
// amount that the collection asks of the home.
func (s PledgeState) Owed() quantity.Fen {
	switch {
	case s.NotAsked != "":
		return 0
	case s.Settled != nil:
		return s.Settled.Owed()
	case s.isOver():
		return 0
	}
	return s.StillToCome()
}

// MoneyToCome returns the money that the payer has agreed to and not yet paid on the pledge, excluding goods and
// labour. It returns 0 while payment is not asked for, for example during a pause.
func (p *PledgeView) MoneyToCome() quantity.Fen {
	inKind := max(amountFrom(p.Parts, model.InKind)-p.Standing.BySource[model.InKind], 0)
	return max(p.Standing.Owed()-inKind, 0)
}
