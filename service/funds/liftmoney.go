package funds

import (
	"cmp"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/lifts"
)

// liftRows holds the database rows about the money of several lifts.
type liftRows struct {
	pledges     []model.Pledge
	vouchers    []model.Voucher
	totals      []liftTotal
	settlements []model.LiftSettlement
	topUps      []model.TopUp
	ledgers     []model.Ledger
	changes     []model.PayAccountChange
}

type liftTotal struct {
	PurposeID string
	Total
}

const (
	pledgesOfLifts  = "SELECT * FROM pledges WHERE purpose_type = 'lift' AND purpose_id IN ? ORDER BY created_at, id"
	vouchersOfLifts = `SELECT purpose_id, pledge_id, kind, source, amount, above_share, stage, on_date, entered_by,
entered_at FROM vouchers WHERE purpose_type = 'lift' AND purpose_id IN ? AND stage <> 'rejected'
ORDER BY checked_at, id`
	totalsOfLifts = "SELECT l.purpose_id, l.source AS `key`, " + movedOf +
		" AND l.purpose_type = 'lift' AND l.purpose_id IN ? GROUP BY l.purpose_id, l.source"
	settlementsOfLifts = "SELECT * FROM lift_settlements WHERE plan_id IN ? AND stage IN ('proposed', 'confirmed')"
	topUpsOfLifts      = `SELECT t.* FROM lift_settlements s JOIN top_ups t ON t.settlement_id = s.id
WHERE s.plan_id IN ? AND s.stage = 'confirmed' AND t.revoked_at IS NULL`
	ledgersOfLifts = "SELECT * FROM ledgers WHERE purpose_type = 'lift' AND purpose_id IN ?"
	changesOfLifts = "SELECT * FROM pay_account_changes WHERE purpose_type = 'lift' AND purpose_id IN ?"
)

// SumLiftAccounts returns a summary of each given lift plan's money (see ReadLiftAccount), by plan id. It reads the
// plans together, with few SQL statements. Some plans need statements of their own, such as a revised plan that is not
// in force, or a plan stored by an older release.
func (s *Service) SumLiftAccounts(tx *gorm.DB, states []lifts.VotedState) (map[string]lift.Money, error) {
	byPlan := make(map[string]*planState, len(states))
	ids := make([]string, 0, len(states))
	for _, state := range states {
		byPlan[state.Plan.Plan.ID] = &planState{state.State}
		ids = append(ids, state.Plan.Plan.ID)
	}
	var r liftRows
	for query, into := range map[string]any{pledgesOfLifts: &r.pledges, vouchersOfLifts: &r.vouchers,
		totalsOfLifts: &r.totals, settlementsOfLifts: &r.settlements, topUpsOfLifts: &r.topUps,
		ledgersOfLifts: &r.ledgers, changesOfLifts: &r.changes} {
		if err := tx.Raw(query, ids).Scan(into).Error; err != nil {
			return nil, fmt.Errorf("read the accounts of some lifts: %w", err)
		}
	}
	standings, err := s.computeOwnStates(tx, r.pledges, byPlan)
	if err != nil {
		return nil, err
	}
	pledges := store.GroupBy(standings, func(p *PledgeView) string { return p.PurposeID })
	vouchers := store.GroupBy(r.vouchers, func(v *model.Voucher) string { return v.PurposeID })
	totals := store.GroupBy(r.totals, func(t *liftTotal) string { return t.PurposeID })
	settlements := store.GroupBy(r.settlements, func(row *model.LiftSettlement) string { return row.PlanID })
	sums := make(map[string]lift.Money, len(ids))
	for _, id := range ids {
		a, err := s.newLiftAccount(tx, byPlan[id])
		if err != nil {
			return nil, err
		}
		a.pledges = pledges[id]
		a.applyVouchers(vouchers[id], a.groupPledges())
		for _, t := range totals[id] {
			a.applyTotal(t.Total)
		}
		money, err := a.summarise(vouchers[id], settlements[id], r.topUps)
		if err != nil {
			return nil, err
		}
		r.addPayAccount(&money, id)
		sums[id] = money
	}
	return sums, nil
}

func (r *liftRows) addPayAccount(m *lift.Money, planID string) {
	for _, l := range r.ledgers {
		if l.PurposeID == planID {
			m.HasAccount = l.AccountNumber != ""
			m.DueOn = l.DueOn
		}
	}
	for _, c := range r.changes {
		if c.PurposeID == planID {
			m.Account = append(m.Account, c.EnteredBy)
		}
	}
}

// summarise applies the confirmed settlement and the refunds to the account, and returns the account's totals.
func (a *LiftAccount) summarise(vouchers []model.Voucher, settlements []model.LiftSettlement,
	topUps []model.TopUp) (lift.Money, error) {
	m := lift.Money{IsBooked: a.Bookings > 0, Spent: sumFen(a.spent)}
	a.restoreShares()
	for _, row := range settlements {
		if row.Stage == model.SettlementProposed {
			m.Settlement = append(m.Settlement, row.ComputedBy)
			continue
		}
		if err := a.applySettlement(row, topUps); err != nil {
			return m, err
		}
		if a.Confirmed != nil {
			m.SettledOn = quantity.DateOf(*cmp.Or(row.ConfirmedAt, &row.ComputedAt))
			m.IsOutdated = a.Confirmed.Outdated || a.Confirmed.IsReshared
			m.UnpaidBills = a.unpaidBills()
		}
	}
	if err := a.computeRefunds(); err != nil {
		return m, err
	}
	m.NeedsSettlement = a.needsSettlement()
	a.addPledgeSums(&m)
	a.addVoucherDates(&m, vouchers)
	return m, nil
}

func (a *LiftAccount) addPledgeSums(m *lift.Money) {
	m.Held = a.SumHeld()
	m.Homes = map[string]lift.HomeMoney{}
	for i := range a.pledges {
		p := &a.pledges[i]
		if refund := p.Standing.Refund; !refund.IsRounding() {
			m.Refundable += p.Standing.RefundDue
			m.HasOverpayment = m.HasOverpayment || refund.IsOverpayment && p.Standing.RefundDue > 0
		}
		if p.PropertyID == "" || p.IsGift() {
			continue
		}
		m.Received += sumFen(p.Standing.BySource) - p.Standing.BySource[model.InKind]
		home := m.Homes[p.PropertyID]
		home.Paid += p.Standing.Received - p.Standing.Refunded
		home.SaidPaidOn = max(home.SaidPaidOn, p.SaidPaidOn)
		home.Claim += p.Standing.Refund.Claim
		m.Paid += p.Standing.Received - p.Standing.Refunded
		if line := p.Standing.Settled; line != nil {
			m.Asked += line.Part
			home.Part = &line.Part
		} else if p.signed && !p.Standing.Ended {
			m.Asked += p.Standing.Pledged
		}
		isOwing := p.Standing.NotAsked != NotAskedOtherVariant && (p.signed || p.Standing.Settled != nil)
		if open := p.Standing.StillToCome(); open > 0 && isOwing {
			m.Owed += open
			m.OwingHomes++
			home.Owed += open
		}
		m.Homes[p.PropertyID] = home
	}
}

func (a *LiftAccount) addVoucherDates(m *lift.Money, vouchers []model.Voucher) {
	for _, v := range vouchers {
		switch {
		case v.Stage == model.VoucherEntered:
			m.Vouchers = append(m.Vouchers, v.EnteredBy)
		case v.Stage != model.VoucherBooked:
		case v.Kind == model.Receipt:
			m.FirstPaidOn = min(cmp.Or(m.FirstPaidOn, v.OnDate), v.OnDate)
			m.LastPaidOn = max(m.LastPaidOn, v.OnDate)
		}
	}
}
