package simulation

import (
	"maps"
	"slices"
)

// This file is the model of a lift's money. Like the rest of the model it imports nothing of the program.

// lift is what a pot knows of its plan.
type lift struct {
	vote       *vote // nil if the agreement never came into force
	version    int
	price      int
	subsidy    int
	advancer   string        // homes or firm, if there is a subsidy
	homes      []*home       // by door
	areas      map[*home]int // as planned
	outsider   *home         // takes no part at first
	joiner     *stake        // the outsider's, once it has signed
	settlement *settlement   // the one confirmed last
	annulment  *ending
	strikes    int
}

type settlement struct {
	id           string
	cost, burden int
	parts        map[*stake]int
	printed      map[*stake]int // the parts before anybody joined
	strikes      int            // on its lift until then
	afterEnd     bool
	isOverturned bool // by a strike, or by a change of the lift's state
}

func (p *pot) shares() []*stake  { return filter(p.stakes, (*stake).isShare) }
func (p *pot) givers() []*stake  { return filter(p.stakes, (*stake).isOutside) }
func (p *pot) hasBookings() bool { return p.isLift() && sumOf(p.stakes, (*stake).received) > 0 }
func (p *pot) hasJoined() bool   { return p.joiner != nil && !p.joiner.isStruck }

func (p *pot) isInForce() bool {
	return p.vote != nil && !p.hasEnded() &&
		!slices.ContainsFunc(p.shares(), func(s *stake) bool { return s.amount > 0 && !s.stands() })
}

// isSuspended reports whether a lift waits for the street to annul or uphold its vote.
func (p *pot) isSuspended() bool { return p.vote != nil && !p.hasEnded() && p.vote.isChallenged() }

// isAdvance reports whether an expense brings spending to half of the price before a settlement shows the works.
// The simulation records no official steps.
func (p *pot) isAdvance(fen int) bool {
	if !p.isLift() || p.hasEnded() {
		return false
	}
	isBuilt := p.settlement != nil && p.spentInAll() > 0 && p.spentInAll() >= 3*p.unpaid()
	return !isBuilt && 2*(p.spentInAll()+fen) >= p.price
}

// unpaid are the bills that the last settlement reserves, outdated or not.
func (p *pot) unpaid() int {
	if p.settlement == nil {
		return 0
	}
	return max(p.settlement.cost-p.spentInAll(), 0)
}

// netShares divides the price, less the subsidy, by area, with or without the outsider.
func (p *pot) netShares(withOutsider bool) map[*home]int {
	paying := filter(p.homes, func(h *home) bool { return withOutsider || h != p.outsider })
	return divide(p.price-p.subsidy, paying, func(h *home) int { return p.areas[h] })
}

// advanced is what the homes pay of the subsidy until it arrives.
func (p *pot) advanced() int {
	if p.advancer == "homes" {
		return p.subsidy
	}
	return 0
}

// planShares are the bills: each home's net share, and its part of an advance.
func (p *pot) planShares(withOutsider bool) map[*home]int {
	bills := p.netShares(withOutsider)
	for h, fen := range divide(p.advanced(), p.homes, func(h *home) int { return bills[h] }) {
		bills[h] += fen
	}
	return bills
}

// followAgreement gives each home its share of the version last in force, and of a settled burden.
func (p *pot) followAgreement() {
	for _, s := range p.shares() {
		s.amount = p.planShares(p.hasJoined())[s.home]
	}
	if p.settlement != nil && p.joiner != nil {
		maps.Copy(p.settlement.parts, p.shareBurden(p.settlement.burden))
	}
}

// computeSettlement starts from the whole ledger. A lift has one giver, with a source of its own.
func (p *pot) computeSettlement(unpaid int) *settlement {
	t := &settlement{cost: p.spentInAll() + unpaid, afterEnd: p.hasEnded(), strikes: p.strikes}
	outsidePart := func(s *stake) int {
		if s.stands() {
			return min(s.paid(), t.cost)
		}
		return min(s.paid(), p.spent[s.source])
	}
	t.burden = t.cost - sumOf(p.givers(), outsidePart)
	t.parts = p.shareBurden(t.burden)
	for _, s := range p.givers() {
		t.parts[s] = outsidePart(s)
	}
	return t
}

// shareBurden follows the signed shares. Without an agreement it follows what each paid, and nobody owes more.
func (p *pot) shareBurden(burden int) map[*stake]int {
	if p.vote != nil && burden <= p.price-p.subsidy {
		net := p.netShares(p.hasJoined())
		return divide(burden, p.shares(), func(s *stake) int { return net[s.home] })
	}
	if p.vote != nil {
		return divide(burden, p.shares(), (*stake).agreed)
	}
	paidIn := func(s *stake) int { return s.paid() + s.refundedOnClaim() }
	return divideWithin(burden, p.shares(), paidIn, func(s *stake, part int) int { return min(part, s.paid()) })
}

// isSettled reports whether a settlement stands: nothing has overturned it, and the ledger still gives its result.
func (p *pot) isSettled() bool {
	if p.settlement == nil || p.settlement.isOverturned {
		return false
	}
	now := p.computeSettlement(p.unpaid())
	return now.cost == p.settlement.cost && now.burden == p.settlement.burden &&
		!slices.ContainsFunc(p.givers(), func(s *stake) bool {
			_, isKnown := p.settlement.parts[s]
			return !isKnown && s.paid() > 0
		})
}

func (p *pot) overturnSettlement() {
	if p.settlement != nil {
		p.settlement.isOverturned = true
	}
}

// staysOut: a home that was refunded during an annulment is asked for nothing until it signs again.
func (s *stake) staysOut() bool { return s.isLapsed && !s.pot.hasEnded() }

func (s *stake) part() int { return s.pot.settlement.parts[s] }

// position is what a stake has to pay and to get back.
type position struct {
	toCome    int // can be paid
	owed      int // of that, is asked for
	requested int // of that, awaits the home's acceptance
	surplus   int // its claim to a refund; below 0 if it has paid too little
	withheld  int // of the claim, waits for the next settlement
}

func (s *stake) positionInLift() position {
	switch p := s.pot; {
	case p.isSettled():
		return s.settledPosition()
	case p.hasEnded(), s.isOutside() && !s.stands():
		return position{surplus: s.paid() - p.computeSettlement(0).parts[s]}
	case !s.stands(), s.isUnsigned() && p.settlement == nil:
		return position{surplus: s.paid()}
	case p.settlement != nil:
		return s.outdatedPosition()
	}
	rest := max(s.signedFor()-s.paid(), 0)
	return position{toCome: rest, owed: rest, surplus: s.paid() - s.amount}
}

// isUnsigned reports whether a home's signature on the version last in force was struck.
func (s *stake) isUnsigned() bool { return s.isStruck || s.signedOnlyJoining && !s.pot.hasJoined() }

// hasEarlierSignature reports whether a home's last signature from before a joining was not struck. It may have lapsed.
func (s *stake) hasEarlierSignature() bool {
	earlier := filter(s.acts, func(a *act) bool { return a.kind == "signature" && !a.isOnJoining })
	return len(earlier) > 0 && !earlier[len(earlier)-1].isStruck
}

// signedFor is the most that a home's signature binds it to. What it got of a struck joiner's money is no debt.
func (s *stake) signedFor() int {
	switch {
	case s.isUnsigned():
		return 0
	case s.pot.joiner != nil && s.pot.joiner.isStruck && s.isShare():
		return s.lessRefunds(s.amount)
	}
	return s.amount
}

func (s *stake) lessRefunds(agreed int) int {
	return max(agreed-s.onPledge().refunded(), min(agreed, s.paid()))
}

func (s *stake) settledPosition() position {
	balance := s.part() - s.paid()
	at := position{surplus: -balance}
	if s.staysOut() {
		return at
	}
	at.toCome = max(balance, 0)
	at.owed = max(min(s.part(), max(s.signedFor(), s.promisedBy("top_up")))-s.paid(), 0)
	at.requested = at.toCome - at.owed
	return at
}

// outdatedPosition: the signed share stays owed, and nothing that rests on the settlement is asked or refunded.
func (s *stake) outdatedPosition() position {
	p := s.pot
	part, isKnown := p.settlement.parts[s]
	if !isKnown || p.settlement.afterEnd {
		part = s.amount
	}
	rest := max(min(s.signedFor(), part)-s.paid(), 0)
	undisputed := s.paid() - max(s.amount, s.part())
	surplus := undisputed
	if !p.settlement.afterEnd {
		surplus = max(surplus, s.paid()-p.computeSettlement(p.unpaid()).parts[s])
	}
	return position{toCome: rest, owed: rest, surplus: surplus, withheld: surplus - undisputed}
}

// refundedOnClaim leaves out refunds that were paid in again.
func (s *stake) refundedOnClaim() (fen int) {
	for _, paid := range s.payments {
		fen = max(fen-paid.fen, 0)
	}
	return fen
}

// computeLiftRefunds: what the account holds after unpaid bills goes to the giver first, then to the homes.
func (p *pot) computeLiftRefunds() map[*stake]int {
	open := func(s *stake) int { return s.position().surplus - s.position().withheld }
	money := max(p.held()-p.unpaid(), 0)
	toGiver := func(s *stake) int { return max(min(open(s), p.held()-p.unpaid()), 0) }
	for _, s := range p.givers() {
		money -= toGiver(s)
		if !p.isSettled() && s.stands() { // a gift is for the lift, and refunds no home before a settlement
			money = min(money, p.held()-p.heldIn(s.source))
		}
	}
	claimants := filter(p.shares(), func(s *stake) bool { return open(s) >= 0 })
	if !p.isSettled() && p.hasJoined() && p.isInForce() { // the others get only what the newcomer has paid
		others := filter(p.shares(), func(s *stake) bool { return s != p.joiner && s.owed() == 0 })
		money = min(money, p.joiner.paid()-sumOf(others, (*stake).refundedOnClaim))
	}
	due := shareRefunds(money, claimants, open, (*stake).refundedOnClaim)
	for _, s := range p.givers() {
		due[s] = toGiver(s)
	}
	return due
}

// transferTo lets a refund go back the way it came: the other source takes over as much spending as this one lacks.
func (p *pot) transferTo(source string, needed int) {
	lacking := needed - p.heldIn(source)
	if lacking <= 0 {
		return
	}
	other := filter(p.stakes, func(s *stake) bool { return s.source != source })[0]
	p.spent[source] -= lacking
	p.spent[other.source] += lacking
}

// confirm puts a settlement in effect. While the lift goes on, an acceptance holds up to the lower of the two parts.
func (p *pot) confirm(t *settlement) {
	hasLostJoiner := false // who came and went since the last settlement
	if p.settlement != nil && p.joiner != nil {
		_, wasKnown := p.settlement.printed[p.joiner]
		hasLostJoiner = p.joiner.isStruck && !wasKnown
	}
	followsStrike := p.settlement != nil && p.settlement.strikes < p.strikes
	p.settlement = t
	for _, s := range p.shares() {
		s.hasDeclined = false
		for _, a := range s.listActs("top_up") {
			a.isGone = a.fen < s.promisedBy("top_up") || s.isUnsigned() && followsStrike
		}
		for _, a := range s.listActs("top_up") {
			if hasLostJoiner {
				a.fen = s.lessRefunds(a.fen)
			}
			if !p.hasEnded() {
				a.fen = min(a.fen, s.part())
			}
			a.isGone = a.fen <= s.signedFor()
		}
	}
	needed := map[string]int{}
	for s, fen := range p.computeLiftRefunds() {
		needed[s.source] += fen
	}
	for source, fen := range needed {
		p.transferTo(source, fen)
	}
}

// annul ends pledges and signatures. Taking it back restores them, unless there was a refund since, and the settlement
// and top-ups from before.
func (p *pot) annul() (undo func()) {
	p.vote.annulled = true
	var undos []func()
	for _, s := range p.stakes {
		undos = append(undos, s.lapse())
	}
	before := p.settlement
	wasOverturned := before != nil && before.isOverturned
	p.overturnSettlement()
	return func() {
		p.vote.annulled = false
		if p.ended {
			return
		}
		for _, undo := range undos {
			undo()
		}
		p.overturnSettlement()
		if before != nil && !before.afterEnd {
			p.settlement = before
			before.isOverturned = wasOverturned || p.strikes > before.strikes
		}
	}
}

func (s *stake) lapse() (undo func()) {
	before := *s
	refunded := s.refunded()
	topUps := map[*act]int{}
	for _, a := range s.listActs("top_up") {
		topUps[a] = a.fen
	}
	signatures := s.listActs("signature")
	lapsed := slices.Concat(signatures, s.listActs("pledge"))
	endActs(lapsed)
	s.isLapsed = !s.isStruck
	return func() {
		s.isLapsed = before.isLapsed || s.isLapsed && s.refunded() > refunded
		s.hasDeclined = before.hasDeclined
		for _, a := range lapsed {
			a.isGone = s.isLapsed
		}
		// A signature that had lapsed before this annulment does not come back in place of those struck since.
		if len(signatures) > 0 && !slices.ContainsFunc(signatures, func(a *act) bool { return !a.isStruck }) {
			s.isStruck = true
			s.pot.followAgreement()
		}
		endActs(s.listActs("top_up"))
		for a, fen := range topUps {
			a.fen = fen
			a.isGone = false
		}
	}
}

// followStrike: without its joiner's signature, the earlier agreement is in force again.
func (s *stake) followStrike(a *act) {
	s.pot.strikes++
	s.pot.overturnSettlement()
	// Once the lift has ended, a signature that has merely lapsed still binds its home to a part.
	binds := func(b *act) bool { return b.kind == "signature" && !b.isStruck && (!b.isGone || s.pot.hasEnded()) }
	if a.kind == "signature" && !slices.ContainsFunc(s.acts, binds) {
		s.isStruck = true
		s.pot.followAgreement()
	}
}
