package funds

import (
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
	"gongdi/service/lifts"
)

type fenBySource = map[model.Source]quantity.Fen

// LiftAccount is the complete ledger of one lift plan, grouped by payer.
type LiftAccount struct {
	state     *planState
	agreed    *lifts.Agreed // nil if no agreement ever came into force
	pledges   []PledgeView
	parties   []*party
	vouchers  []liftVoucher           // all but the rejected ones, with only some of their columns
	proposers []string                // the staff who computed a settlement that awaits confirmation
	spent     map[string]quantity.Fen // money spent, by source; excludes labour and goods
	held      fenBySource             // money in the account, by source; excludes labour and goods
	free      *LiftAccount            // the account less its outflows, which refunds are computed from
	Bookings  int
	Waiting   int         // the number of vouchers that await their second check
	Confirmed *Settlement // the confirmed settlement, even if outdated, with current payments; nil if there is none
}

// party is one payer in a lift's account: either a home, identified by its property id, or a donor or other outside
// contributor, identified by the pledge id.
type party struct {
	settle.Party
	label    string
	pledge   *PledgeView // the pledge on which the party's payments are booked
	holdings []holding
	excess   quantity.Fen // the amount paid beyond the party's valid pledges
	claim    quantity.Fen // the refund owed to the party; negative if it has paid too little
	expected quantity.Fen // the refund that the next settlement would grant, while the last one is outdated
	payable  quantity.Fen // the part of claim that can be refunded now
	capped   bool         // no refund above payable is allowed

	leaving, reversing quantity.Fen // the refunds and reversals that deductOutflows has deducted

	refundedAt time.Time // when the party's last refund was entered
}

// holding is the net amount that a party has paid on one pledge (认缴) from one funding source, such as cash: receipts
// less refunds.
type holding struct {
	pledge *PledgeView
	source model.Source
	fen    quantity.Fen
}

func liftOf(planID string) model.Purpose { return model.Purpose{Type: model.ForLift, ID: planID} }

func sumFen[K comparable](of map[K]quantity.Fen) (sum quantity.Fen) {
	for _, fen := range of {
		sum += fen
	}
	return sum
}

// ReadLiftAccount reads a lift's ledger, with its settlement and its refunds applied.
func (s *Service) ReadLiftAccount(tx *gorm.DB, planID string) (*LiftAccount, error) {
	state, err := s.stateOf(tx, &model.Pledge{PurposeType: model.ForLift, PurposeID: planID})
	if err != nil {
		return nil, err
	}
	return s.readAccountIn(tx, state)
}

// LockLiftAccount locks a lift's ledger and reads its account.
func (s *Service) LockLiftAccount(tx *gorm.DB, planID string) (*LiftAccount, error) {
	if err := s.LockLedger(tx, liftOf(planID)); err != nil {
		return nil, err
	}
	return s.ReadLiftAccount(tx, planID)
}

// LockReceived locks a lift's ledger until the transaction ends, and returns the amount received for the lift, as
// ReceivedFor does.
func (s *Service) LockReceived(tx *gorm.DB, planID string) (quantity.Fen, error) {
	if err := s.LockLedger(tx, liftOf(planID)); err != nil {
		return 0, err
	}
	return s.ReceivedFor(tx, planID)
}

func (s *Service) readAccountIn(tx *gorm.DB, state *planState) (*LiftAccount, error) {
	planID := state.Plan.Plan.ID
	all, err := s.readLiftAccounts(tx, map[string]*planState{planID: state}, "")
	return all[planID], err
}

// readAccountAround reads the account of a lift's voucher v as if v had not been entered.
func (s *Service) readAccountAround(tx *gorm.DB, v *model.Voucher) (*LiftAccount, error) {
	state, err := s.stateOf(tx, &model.Pledge{PurposeType: model.ForLift, PurposeID: v.PurposeID})
	if err != nil {
		return nil, err
	}
	all, err := s.readLiftAccounts(tx, map[string]*planState{v.PurposeID: state}, v.ID)
	return all[v.PurposeID], err
}

// Plan returns the lift plan that the account belongs to.
func (a *LiftAccount) Plan() *model.LiftPlan { return &a.state.Plan.Plan }

// SumHeld returns the money in the account.
func (a *LiftAccount) SumHeld() quantity.Fen { return sumFen(a.held) }

// SumPayable returns the money that the account can pay out.
func (a *LiftAccount) SumPayable() quantity.Fen { return max(a.free.SumHeld(), 0) }

func (a *LiftAccount) planID() string { return a.state.Plan.Plan.ID }

// End returns why the lift project has ended, such as a lost vote or a withdrawn plan. It is empty while the project
// continues.
func (a *LiftAccount) End() model.LiftEnd { return a.state.End() }

// IsSuspended reports whether the lift project is suspended because its vote is challenged. The suspension normally
// lasts until the street office annuls (撤销) or upholds (维持) the decision.
func (a *LiftAccount) IsSuspended() bool { return a.state.IsSuspended() }

func (a *LiftAccount) findParty(id string) *party {
	if i := slices.IndexFunc(a.parties, func(p *party) bool { return p.ID == id }); i >= 0 {
		return a.parties[i]
	}
	return nil
}

// FindPledge returns a pledge of the account, or nil.
func (a *LiftAccount) FindPledge(id string) *PledgeView {
	if i := slices.IndexFunc(a.pledges, func(p PledgeView) bool { return p.ID == id }); i >= 0 {
		return &a.pledges[i]
	}
	return nil
}

func (a *LiftAccount) addParty(p settle.Party, label string) *party {
	p.Received = map[string]quantity.Fen{}
	a.parties = append(a.parties, &party{Party: p, label: label})
	return a.parties[len(a.parties)-1]
}

// addGiver adds the maker of a pledge to a lift's account as an outside contributor, rather than as a home that owes a
// share, and returns the new party. Its label names no home and no person, because the lift's final account (结算) is
// posted in the stairwell.
func (a *LiftAccount) addGiver(p *PledgeView) *party {
	giver := a.addParty(settle.Party{ID: p.ID, Outside: true, Recalled: p.Standing.Ended}, ContributorWords[p.Contributor])
	if giver.pledge = p; p.Contributor == model.Household {
		giver.label = "住户捐资"
	}
	return giver
}

// groupPledges groups a lift's pledges (认缴) and their payments by payer: a home, or another contributor such as a
// donor. Homes with a share in the last agreement that came into force are added to the account first. It returns the
// payer of each pledge, by pledge id.
func (a *LiftAccount) groupPledges() map[string]*party {
	if a.agreed != nil {
		for _, own := range a.agreed.Shares {
			if own.Pays() {
				a.addParty(settle.Party{ID: own.PropertyID, Share: own.Bill(), Advance: own.Advance}, own.Label)
			}
		}
	}
	byPledge := map[string]*party{}
	for i := range a.pledges {
		p := &a.pledges[i]
		payer := a.findParty(p.PropertyID)
		switch {
		case p.PropertyID == "" || p.IsGift():
			payer = a.addGiver(p)
		case payer == nil:
			payer = a.addParty(settle.Party{ID: p.PropertyID}, p.Label)
		}
		if !payer.Outside && (payer.pledge == nil || rankPledge(p) >= rankPledge(payer.pledge)) {
			payer.pledge, payer.label = p, p.Label
		}
		a.addPayments(payer, p)
		byPledge[p.ID] = payer
	}
	return byPledge
}

// rankPledge returns a pledge's priority among the pledges of one home. Further payments go to the pledge with the
// highest rank.
func rankPledge(p *PledgeView) int {
	switch {
	case !p.Standing.Ended:
		return 3
	case p.Standing.Received > p.Standing.Refunded:
		return 2
	case p.Stage != model.PledgeWithdrawn:
		return 1
	}
	return 0
}

func (a *LiftAccount) addPayments(payer *party, p *PledgeView) {
	earlier := payer.excess
	if payer.excess = 0; !p.Standing.Ended {
		payer.excess = -p.Standing.Pledged
	}
	for _, source := range model.SourceOrder {
		fen := p.Standing.BySource[source]
		if gift := fen - amountFrom(p.Parts, source); source == model.Donation && payer.Share > 0 && gift > 0 {
			giver := a.addGiver(p)
			giver.addHolding(holding{p, source, gift})
			giver.Received[string(source)] = gift
			payer.Received[string(source)] -= gift
			fen -= gift
		}
		payer.addHolding(holding{p, source, fen})
	}
	if earlier > 0 || payer.excess > 0 { // An amount open on one pledge is not set off against the refund of another.
		earlier, payer.excess = max(earlier, 0), max(payer.excess, 0)
	}
	payer.excess += earlier
}

func (p *party) addHolding(h holding) {
	p.Paid, p.excess = p.Paid+h.fen, p.excess+h.fen
	if h.source == model.InKind {
		p.InKind += h.fen
	}
	if h.fen > 0 {
		p.holdings = append(p.holdings, h)
	}
}

func (a *LiftAccount) applyVouchers(byPledge map[string]*party) {
	for i := range a.vouchers {
		v := &a.vouchers[i].Voucher
		switch payer := byPledge[v.PledgeID]; {
		case v.Stage == model.VoucherEntered:
			a.Waiting++
		case v.Stage != model.VoucherBooked || v.Source == model.InKind || payer == nil:
		case v.Kind == model.Receipt:
			payer.addReceipt(v)
		case v.Kind == model.Refund:
			payer.addRefund(v)
		}
	}
	a.Bookings = len(a.vouchers) - a.Waiting
}

// applyTotals copies into the lift's account the amount spent and the balance of each source of money, from the
// ledger's totals. It ignores donated labour and goods.
func (a *LiftAccount) applyTotals(totals []purposeTotal) {
	a.spent = map[string]quantity.Fen{}
	a.held = fenBySource{}
	for _, t := range totals {
		if source := model.Source(t.Key); source != model.InKind {
			a.spent[t.Key] = t.Out
			a.held[source] = t.Balance()
		}
	}
}

// toBasis converts a lift's account to the input for computing its settlement (结算). unpaid is the total of the unpaid
// bills. The contributors stay in the same order.
func (a *LiftAccount) toBasis(unpaid quantity.Fen) settle.Account {
	basis := settle.Account{Spent: a.spent, Unpaid: unpaid, InForce: a.agreed != nil}
	basis.Parties = slicex.Map(a.parties, func(p *party) settle.Party { return p.Party })
	return basis
}

// applyLiftAccounts updates, in memory, the amounts and payment status of the lift pledges in the slice all. It applies
// each lift's final account (结算), and limits refunds to the money that the lift has left.
func (s *Service) applyLiftAccounts(tx *gorm.DB, all []PledgeView, states map[string]*planState) error {
	for planID, state := range states {
		if state == nil {
			continue
		}
		settled, err := isSettled(tx, liftOf(planID))
		if err != nil {
			return err
		}
		hasClaim := func(p PledgeView) bool { return p.PurposeID == planID && p.Standing.RefundDue > 0 }
		if !settled && !state.Plan.IsJoining() && !slices.ContainsFunc(all, hasClaim) {
			continue
		}
		a, err := s.readAccountIn(tx, state)
		if err != nil {
			return err
		}
		for i := range all {
			if p := a.FindPledge(all[i].ID); p != nil {
				all[i].Parts, all[i].Standing = p.Parts, p.Standing
			}
		}
	}
	return nil
}
