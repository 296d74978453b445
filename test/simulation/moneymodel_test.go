package simulation

import (
	"fmt"
	"slices"
)

// This file is the model of money, in fen. Like the rest of the model it imports nothing of the program.

// pot is money that is kept together: a lift's, a collection's, or the gifts to an estate.
type pot struct {
	kind, id string // lift, collection or estate
	estate   *estate
	stakes   []*stake
	spent    map[string]int // by source
	ended    bool           // given up, closed or cancelled

	lift
	collection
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
	acts           []*act

	isLapsed, isStruck, hasDeclined bool // of a lift
	signedOnlyJoining               bool // after its signature on the earlier version was struck
	area                            int  // of a collection: the one that was last checked
	paidAtEnd                       int  // of a collection

	offer      string // labour or goods, without a price
	arriving   int    // a receipt that awaits its check
	word       *saidPaid
	declinedBy *account // of a collection
}

func (s *stake) String() string {
	return fmt.Sprintf("%s pledge %s (%d agreed, %d paid, lapsed %t, struck %t, %+v)",
		s.pot.kind, s.pledge, s.amount, s.paid(), s.isLapsed, s.isStruck, s.position())
}

// payment is a refund below 0.
type payment struct {
	fen       int
	reference string
	by        []*person
	pledge    string // signing again after a full refund makes a new one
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

func (p *pot) isLift() bool   { return p.kind == "lift" }
func (p *pot) held() int      { return sumOf(p.stakes, (*stake).paid) - p.spentInAll() }
func (p *pot) hasEnded() bool { return p.ended || p.vote != nil && p.vote.annulled }

func (p *pot) heldIn(source string) int {
	return sumOf(filter(p.stakes, func(s *stake) bool { return s.source == source }), (*stake).paid) - p.spent[source]
}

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

// stands reports whether nothing has ended a pledge.
func (s *stake) stands() bool { return !s.pot.hasEnded() && !s.isLapsed && !s.isStruck && s.isLiving() }

func (s *stake) position() position {
	switch {
	case s.pot.isSuspended():
		at := s.positionInLift()
		at.owed = 0
		at.requested = 0
		return at
	case s.pot.isLift():
		return s.positionInLift()
	case s.pot.kind == "collection":
		return s.positionInCollection()
	case !s.stands():
		return position{}
	}
	return position{toCome: s.amount - s.paid(), owed: s.amount - s.paid()}
}

func (s *stake) toCome() int { return s.position().toCome }
func (s *stake) owed() int   { return s.position().owed }
func (s *stake) claim() int  { return max(s.position().surplus, 0) }

// promisedBy is the most that the standing acts of a kind agree to.
func (s *stake) promisedBy(kind string) (fen int) {
	for _, a := range s.listActs(kind) {
		fen = max(fen, a.fen)
	}
	return fen
}

// computeRefunds returns what can be paid now on each claim.
func (p *pot) computeRefunds() map[*stake]int {
	if p.isLift() {
		return p.computeLiftRefunds()
	}
	return p.computeCollectionRefunds()
}

// onPledge is a stake with the payments of its present pledge alone.
func (s *stake) onPledge() *stake {
	part := *s
	part.payments = slices.DeleteFunc(slices.Clone(s.payments), func(p payment) bool { return p.pledge != s.pledge })
	return &part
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
// Nor is anybody reminded who has declined or said 我交了.
func (a *account) mayBeAsked(s *stake) bool {
	return a.holds(s) && s.toAsk() > 0 && !s.isDeclined() && !s.isDoubted() && (s.giver == nil || a.role != "heir")
}

// sight is what an account reads of a stake: all of it, or only its own payments.
func (a *account) sight(s *stake) (payments []payment, isVisible bool) {
	if a.holds(s) || s.giver == nil && a.standsFor(s.home.owners) {
		return s.payments, true
	}
	payments = slices.DeleteFunc(slices.Clone(s.payments), func(p payment) bool { return !a.standsFor(p.by) })
	return payments, len(payments) > 0
}

// coverClaims is how much of today's claims the pot can pay after an expense. Bills that the claims allow for take nothing.
func (p *pot) coverClaims(expense int) int {
	if p.isSettled() || !p.hasEnded() {
		expense = max(expense, p.unpaid())
	}
	return min(sumOf(p.stakes, (*stake).claim), max(p.held()-expense, 0))
}
