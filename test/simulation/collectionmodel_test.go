package simulation

import (
	"cmp"
	"slices"
)

// This file is the model of a collection. Like the rest of the model it imports nothing of the program.

type collection struct {
	basis     string
	rate      int  // per home, per m² or in total
	area      int  // of all homes at the publication
	isStopped bool // its project
	pausedBy  []*vote
}

func (c collection) isPaused() bool { return c.isStopped || len(c.pausedBy) > 0 }

// followCaveat pauses an estate's running collections when its scheme is annulled or challenged, until that stands again.
func (v *vote) followCaveat(pots []*pot) {
	before := v.followed
	v.followed = v.caveat()
	for _, p := range filter(pots, func(p *pot) bool { return p.estate == v.estate && p.isCollecting() }) {
		switch {
		case v.followed == "":
			p.pausedBy = filter(p.pausedBy, func(other *vote) bool { return other != v })
		case v.followed != before && v.followed != "replaced" && (before == "" || before == "challenged"):
			p.pausedBy = append(p.pausedBy, v)
		}
	}
}

func isCollection(p *pot) bool    { return p.kind == "collection" }
func (p *pot) isCollecting() bool { return isCollection(p) && !p.ended }
func areaOf(h *home) int          { return h.area }

// ask returns the amounts at the publication.
func (c collection) ask(homes []*home) map[*home]int {
	if c.basis == "total_by_area" {
		return divide(c.rate, homes, areaOf)
	}
	amounts := map[*home]int{}
	for _, h := range homes {
		amounts[h] = c.askFor(h.area)
	}
	return amounts
}

// askFor is the amount for one area, rounded half up.
func (c collection) askFor(area int) int {
	switch c.basis {
	case "per_home":
		return c.rate
	case "per_m2":
		return c.rate * area
	}
	return (2*c.rate*area + c.area) / (2 * c.area)
}

func (s *stake) isAskedByArea() bool {
	return s.pot.isCollecting() && s.pot.basis != "per_home" && s.amount > 0 && s.isLiving()
}

func (s *stake) setAmount(fen int) {
	if s.amount > 0 { // nobody was shown the corrected area of an exempt home
		s.area = s.home.area
	}
	s.amount = fen
	s.lowerPromise(fen)
}

func (s *stake) lowerPromise(most int) {
	for _, a := range s.listActs("pledge") {
		a.fen = min(a.fen, most)
		a.isGone = a.fen == 0
	}
}

func (s *stake) overpaid() int         { return max(s.paid()-s.amount, 0) }
func (s *stake) refundedSinceEnd() int { return s.paidAtEnd - s.paid() }

// positionInCollection: an amount asked is no debt, and an overpayment stays a claim whatever is spent.
func (s *stake) positionInCollection() position {
	at := position{surplus: s.overpaid() + s.pot.shareRemainder()[s]}
	if s.stands() {
		at.toCome = max(s.amount-s.paid(), 0)
	}
	if s.stands() && !s.pot.isPaused() {
		at.owed = max(s.promisedBy("pledge")-s.paid(), 0)
	}
	return at
}

// listByPledge is the order in which a collection's homes get an odd fen.
func (p *pot) listByPledge() []*stake {
	return slices.SortedFunc(slices.Values(p.stakes), func(a, b *stake) int { return cmp.Compare(a.pledge, b.pledge) })
}

// shareRemainder gives back what an ended collection holds beyond overpayments, in proportion to what each paid.
func (p *pot) shareRemainder() map[*stake]int {
	if !p.ended {
		return nil
	}
	open := func(s *stake) int { return min(s.paid(), s.amount) }
	made := func(s *stake) int { return min(s.paidAtEnd, s.amount) - open(s) }
	return shareRefunds(p.held()-sumOf(p.stakes, (*stake).overpaid), p.listByPledge(), open, made)
}

// computeCollectionRefunds pays overpayments first.
func (p *pot) computeCollectionRefunds() map[*stake]int {
	claimants := filter(p.listByPledge(), func(s *stake) bool { return s.overpaid() > 0 })
	due := shareRefunds(p.held(), claimants, (*stake).overpaid, (*stake).refunded)
	for s, fen := range p.shareRemainder() {
		due[s] += fen
	}
	return due
}
