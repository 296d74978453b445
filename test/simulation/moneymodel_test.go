package simulation

import "slices"

// This file is the model of money, in fen. Like the rest of the model it imports nothing of the program.

// pot is money that is kept together: a lift's, a collection's, or the gifts to an estate.
type pot struct {
	kind, id string // lift, collection or estate
	estate   *estate
	stakes   []*stake
	spent    map[string]int // by source
	ended    bool           // given up, closed or cancelled

	inForce    bool   // of a lift
	settlement string // in effect
	cost       int    // by that settlement
}

// stake is what one home, one person or one company has in a pot.
type stake struct {
	pot            *pot
	pledge, source string
	home           *home    // nil for a company
	giver          *account // of a gift
	amount         int      // the share, the gift, or what a collection asks
	payments       []payment
	keptBy         []*person // sellers who agreed to keep a share
	promisers      []*person // who tapped a collection's amount

	isSettled      bool
	part, accepted int
}

// payment is a refund below 0.
type payment struct {
	fen       int
	reference string
	by        []*person
}

func sumOf[T any](things []T, value func(T) int) (sum int) {
	for _, thing := range things {
		sum += value(thing)
	}
	return sum
}

func (s *stake) paid() int { return sumOf(s.payments, func(p payment) int { return p.fen }) }
func (s *stake) received() int {
	return sumOf(s.payments, func(p payment) int { return max(p.fen, 0) })
}
func (s *stake) refunded() int   { return s.received() - s.paid() }
func (s *stake) agreed() int     { return s.amount }
func (s *stake) isOutside() bool { return s.home == nil || s.giver != nil }
func (s *stake) isShare() bool   { return s.pot.kind == "lift" && !s.isOutside() }
func (s *stake) isLiving() bool  { return s.home == nil || s.home.isLiving() }

func (p *pot) isLift() bool { return p.kind == "lift" }
func (p *pot) held() int    { return sumOf(p.stakes, (*stake).paid) - p.spentInAll() }
func (p *pot) unpaid() int  { return max(p.cost-p.spentInAll(), 0) }

func (p *pot) spentInAll() (sum int) {
	for _, fen := range p.spent {
		sum += fen
	}
	return sum
}

// ledger names where a pot is booked.
func (p *pot) ledger() (kind, id string) {
	if p.isLift() {
		return p.kind, p.id
	}
	return "estate", p.estate.id
}

// toCome is what a home or giver would still pay.
func (s *stake) toCome() int {
	switch {
	case s.isSettled:
		return max(s.part-s.paid(), 0)
	case s.pot.ended || !s.isLiving():
		return 0
	}
	return max(s.amount-s.paid(), 0)
}

// owed leaves out what lies above the signed share and was not accepted.
func (s *stake) owed() int { return max(min(s.toCome(), max(s.amount, s.accepted)-s.paid()), 0) }

// claim is what has to go back, if the pot holds enough.
func (s *stake) claim() int {
	switch {
	case s.isSettled:
		return max(s.paid()-s.part, 0)
	case s.pot.ended:
		return s.paid()
	}
	return max(s.paid()-s.amount, 0)
}

// outsidePart is how much of a giver's money pays a lift's cost. A lift has one giver, with a source of its own.
func (s *stake) outsidePart() int {
	if s.pot.ended {
		return min(s.paid(), s.pot.spent[s.source])
	}
	return min(s.paid(), s.pot.cost)
}

// payersNow are the people in whose name money moves today.
func (s *stake) payersNow() []*person {
	switch {
	case s.home == nil || s.giver != nil && s.giver.person == nil:
		return nil
	case s.giver != nil:
		return []*person{s.giver.person}
	case s.keptBy != nil:
		return s.keptBy
	}
	return s.home.owners
}

// standsFor reports whether an account is one of some people, or the heir of one.
func (a *account) standsFor(people []*person) bool {
	return slices.Contains(people, a.person) && (a.isVerified() || a.isValid() && a.hasSold)
}

// holds: each debt is asked of one household, and a gift of its giver.
func (a *account) holds(s *stake) bool {
	return a == s.giver && a.isValid() || a.standsFor(s.payersNow())
}

// mayBeAsked: nobody is reminded of money that they did not agree to or take over with a home, or have paid.
func (a *account) mayBeAsked(s *stake) bool {
	switch {
	case !a.holds(s) || s.owed() == 0:
		return false
	case s.pot.kind == "collection":
		return slices.ContainsFunc(s.promisers, func(p *person) bool { return !p.dead && slices.Contains(s.home.owners, p) })
	}
	return s.giver == nil || a.role != "heir"
}

// sight is what an account reads of a stake: all of it, or only its own payments.
func (a *account) sight(s *stake) (payments []payment, isVisible bool) {
	if a.holds(s) || s.giver == nil && a.standsFor(s.home.owners) {
		return s.payments, true
	}
	payments = slices.DeleteFunc(slices.Clone(s.payments), func(p payment) bool { return !a.standsFor(p.by) })
	return payments, len(payments) > 0
}
