package funds

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/funds/payout"
	"gongdi/service/lifts"
)

// liftRows holds the database rows about the money of several lifts.
type liftRows struct {
	pledges     []model.Pledge
	vouchers    []liftVoucher
	free        payout.Balances
	totals      []purposeTotal
	settlements []model.LiftSettlement
	topUps      []model.TopUp
}

type liftVoucher struct {
	model.Voucher
	IsOutflow bool // see payout.IsOutflow
}

type purposeTotal struct {
	PurposeID string
	Total
}

const (
	pledgesOfLifts  = "SELECT * FROM pledges WHERE purpose_type = 'lift' AND purpose_id IN ? ORDER BY created_at, id"
	vouchersOfLifts = `SELECT id, purpose_id, pledge_id, kind, source, amount, above_share, stage, on_date, entered_by,
entered_at, ` + payout.IsOutflow + ` AS is_outflow FROM vouchers v
WHERE purpose_type = 'lift' AND purpose_id IN ? AND stage <> 'rejected' ORDER BY checked_at, id`
	totalsOfLifts = "SELECT l.purpose_id, l.source AS `key`, " + movedOf +
		" AND l.purpose_type = 'lift' AND l.purpose_id IN ? GROUP BY l.purpose_id, l.source"
	settlementsOfLifts = "SELECT * FROM lift_settlements WHERE plan_id IN ? AND stage IN ('proposed', 'confirmed')"
	topUpsOfLifts      = `SELECT t.* FROM lift_settlements s JOIN top_ups t ON t.settlement_id = s.id
WHERE s.plan_id IN ? AND s.stage = 'confirmed' AND t.revoked_at IS NULL`
	ledgersOfLifts = "SELECT * FROM ledgers WHERE purpose_type = 'lift' AND purpose_id IN ?"
	changesOfLifts = "SELECT * FROM pay_account_changes WHERE purpose_type = 'lift' AND purpose_id IN ?"
)

// readLiftAccounts reads the accounts of several lifts together, with their settlements and refunds applied. The
// states and the result are keyed by plan id. A non-empty last argument is the id of a waiting voucher to leave out.
func (s *Service) readLiftAccounts(tx *gorm.DB, states map[string]*planState,
	without string) (map[string]*LiftAccount, error) {
	ids := slices.Sorted(maps.Keys(states))
	r, err := readLiftRows(tx, ids, without)
	if err != nil {
		return nil, err
	}
	standings, err := s.computeOwnStates(tx, r.pledges, states)
	if err != nil {
		return nil, err
	}
	pledges := slicex.GroupBy(standings, func(p PledgeView) string { return p.PurposeID })
	vouchers := slicex.GroupBy(r.vouchers, func(v liftVoucher) string { return v.PurposeID })
	free := slicex.GroupBy(r.free, func(b payout.Balance) string { return b.LedgerID })
	totals := slicex.GroupBy(r.totals, func(t purposeTotal) string { return t.PurposeID })
	settlements := slicex.GroupBy(r.settlements, func(row model.LiftSettlement) string { return row.PlanID })
	byPlan := make(map[string]*LiftAccount, len(ids))
	for _, id := range ids {
		a := &LiftAccount{state: states[id], pledges: pledges[id], vouchers: vouchers[id]}
		if a.agreed, err = s.Lifts.AgreedShares(tx, a.state.State); err != nil {
			return nil, err
		}
		a.applyVouchers(a.groupPledges())
		a.applyTotals(totals[id])
		a.restoreShares()
		for _, row := range settlements[id] {
			if row.Stage == model.SettlementProposed {
				a.proposers = append(a.proposers, row.ComputedBy)
			} else if err := a.applySettlement(row, r.topUps); err != nil {
				return nil, err
			}
		}
		a.free = a.deductOutflows(free[id])
		if err := a.free.computeRefunds(); err != nil {
			return nil, err
		}
		byPlan[id] = a
	}
	return byPlan, nil
}

func readLiftRows(tx *gorm.DB, planIDs []string, without string) (*liftRows, error) {
	var r liftRows
	err := scanForLifts(tx, planIDs, map[string]any{pledgesOfLifts: &r.pledges, vouchersOfLifts: &r.vouchers,
		totalsOfLifts: &r.totals, settlementsOfLifts: &r.settlements})
	if err != nil {
		return nil, err
	}
	r.vouchers = slices.DeleteFunc(r.vouchers, func(v liftVoucher) bool { return v.ID == without })
	r.free, err = payout.Read(tx, payout.Scope{Type: model.ForLift, LedgerIDs: planIDs, Without: without})
	isConfirmed := func(row model.LiftSettlement) bool { return row.Stage == model.SettlementConfirmed }
	if err != nil || !slices.ContainsFunc(r.settlements, isConfirmed) {
		return &r, err
	}
	return &r, scanForLifts(tx, planIDs, map[string]any{topUpsOfLifts: &r.topUps})
}

// scanForLifts runs each query with the plan ids as its argument, and scans the rows into the query's destination.
func scanForLifts(tx *gorm.DB, planIDs []string, destinations map[string]any) error {
	for query, into := range destinations {
		if err := tx.Raw(query, planIDs).Scan(into).Error; err != nil {
			return fmt.Errorf("read the accounts of some lifts: %w", err)
		}
	}
	return nil
}

// SumLiftAccounts returns a summary of each given lift plan's money (see ReadLiftAccount), by plan id. It reads the
// plans together, with few SQL statements. Some plans need statements of their own, such as a revised plan that is not
// in force, or a plan stored by an older release.
func (s *Service) SumLiftAccounts(tx *gorm.DB, states []lifts.VotedState) (map[string]lift.Money, error) {
	byPlan := slicex.ToMap(states, func(state lifts.VotedState) (string, *planState) {
		return state.Plan.Plan.ID, &planState{state.State}
	})
	all, err := s.readLiftAccounts(tx, byPlan, "")
	if err != nil {
		return nil, err
	}
	var ledgers []model.Ledger
	var changes []model.PayAccountChange
	err = scanForLifts(tx, slices.Sorted(maps.Keys(all)),
		map[string]any{ledgersOfLifts: &ledgers, changesOfLifts: &changes})
	if err != nil {
		return nil, err
	}
	sums := make(map[string]lift.Money, len(all))
	for id, a := range all {
		money := a.summarise()
		a.addPayAccount(&money, ledgers, changes)
		sums[id] = money
	}
	return sums, nil
}

func (a *LiftAccount) addPayAccount(m *lift.Money, ledgers []model.Ledger, changes []model.PayAccountChange) {
	for _, l := range ledgers {
		if l.PurposeID == a.planID() {
			m.HasAccount = l.AccountNumber != ""
			m.DueOn = l.DueOn
		}
	}
	for _, c := range changes {
		if c.PurposeID == a.planID() {
			m.Account = append(m.Account, c.EnteredBy)
		}
	}
}

// summarise returns the account's totals.
func (a *LiftAccount) summarise() lift.Money {
	m := lift.Money{IsBooked: a.Bookings > 0, Spent: sumFen(a.spent), Settlement: a.proposers}
	m.Subsidy = sumSubsidy(a.state.Plan, a.toBasis(0))
	if settled := a.Confirmed; settled != nil {
		m.SettledOn = quantity.DateOf(*cmp.Or(settled.ConfirmedAt, &settled.ComputedAt))
		m.IsOutdated = settled.Outdated || settled.IsReshared
		m.UnpaidBills = a.unpaidBills()
	}
	m.NeedsSettlement = a.needsSettlement()
	a.addPledgeSums(&m)
	a.addVoucherDates(&m)
	return m
}

func (a *LiftAccount) addPledgeSums(m *lift.Money) {
	m.Held = a.SumHeld()
	m.Homes = map[string]lift.HomeMoney{}
	for id, dues := range a.listDues() {
		m.Homes[id] = lift.HomeMoney{Dues: dues}
		m.Dues = m.Dues.Plus(dues)
	}
	for i := range a.pledges {
		p := &a.pledges[i]
		if refund := p.Standing.Refund; !refund.IsRounding() {
			m.Refundable += p.Standing.RefundDue
			m.HasOverpayment = m.HasOverpayment || refund.IsOverpayment && p.Standing.RefundDue > 0
		}
		if !p.IsLiftShare() {
			continue
		}
		home := m.Homes[p.PropertyID]
		home.Paid += p.Standing.Received - p.Standing.Refunded
		home.SaidPaidOn = max(home.SaidPaidOn, p.SaidPaidOn)
		home.Claim += p.Standing.Refund.Claim
		m.Paid += p.Standing.Received - p.Standing.Refunded
		if line := p.Standing.Settled; line != nil {
			home.Part = &line.Part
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

func (a *LiftAccount) addVoucherDates(m *lift.Money) {
	for _, v := range a.vouchers {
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
