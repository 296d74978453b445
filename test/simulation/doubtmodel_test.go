package simulation

import (
	"slices"
	"time"
)

// This file is the model of doubts. Like the rest of the model it imports nothing of the program.

// act is something done in a home's name.
type act struct {
	kind      string // ballot, signature, pledge, top_up or candidacy
	home      *home
	day       string
	by        *account // nil for a paper or a candidacy
	candidate *person

	vote  *vote
	plan  string
	stake *stake // the money that rests on it
	fen   int    // what a top-up or a pledge to a collection agrees to

	isOnJoining bool // a signature on the version that admits a joiner

	line        *rollLine // of a ballot, like the rest of this group
	choice      string
	at          time.Time // when it was stored
	applicant   *account  // who gave an accepted answer
	receipt     *receiptLine
	isOfTenant  bool
	isFurther   bool // typed as a further sheet beside the owner's
	isUnchecked bool
	isUnlogged  bool
	isRetracted bool // as typed by mistake
	isOut       bool // of the count, before the seal

	isGone   bool // lapsed or voided
	isStruck bool
	isDenied bool
	covered  []*act   // the voter's earlier papers, which its denial covers too
	decided  []string // the causes of its decided doubts
}

// doubt gathers the acts of one home on one matter that are doubtful for one cause.
type doubt struct {
	cause string
	acts  []*act
}

// ownedOn counts the day of a sale for both sides. An heir takes the place of the dead.
func (p *person) ownedOn(day string) bool {
	if p.neverOwned || p.isTenant || p.soldOn != "" && p.soldOn < day {
		return false
	}
	return p.boughtOn <= day || slices.ContainsFunc(p.follows, func(dead *person) bool { return dead.ownedOn(day) })
}

func (p *person) livedOn(day string) bool { return !p.dead || day <= p.diedOn }

func (h *home) listEverOwners() []*person { return slices.Concat(h.formerOwners, h.owners) }

// ownershipDay is when the author had to own the home: a vote belongs to the owners at its publication.
func (a *act) ownershipDay() string {
	if a.vote != nil {
		return a.vote.publishedOn
	}
	return a.day
}

// needsOwner is false for a tenant's answer to a poll, for a gift, and for a top-up of sellers while they keep the
// share.
func (a *act) needsOwner() bool {
	if a.isOfTenant {
		return false
	}
	return a.stake == nil || a.stake.giver == nil && (a.kind != "top_up" || a.stake.keptBy == nil)
}

func (a *act) isPaper() bool { return a.by == nil && a.candidate == nil }

// isInEffect reports whether neither the act nor the decision that it belongs to has ended.
func (a *act) isInEffect() bool {
	return !a.isGone && !a.isStruck && (a.vote == nil || !a.vote.hasEnded())
}

// author is the account in whose right an act was made on the phone.
func (a *act) author() *account {
	if a.by != nil && a.by.principal != nil {
		return a.by.principal
	}
	return a.by
}

// couldBeSigned reports whether the home had somebody who could sign a paper.
func (a *act) couldBeSigned() bool {
	if o := a.home.oddity; o != nil {
		// Once a listed owner is known to be a tenant, the clerk vouches that a paper is the real owner's.
		isEarlier := a.day < o.tenantFoundOn || a.at.Before(o.tenantFoundAt)
		return a.vote.isPoll() || !isEarlier
	}
	return !a.needsOwner() || slices.ContainsFunc(a.home.listEverOwners(), func(p *person) bool {
		return p.ownedOn(a.ownershipDay()) && (p.livedOn(a.day) || p.hasHeir)
	})
}

func (a *act) wasEntitled() bool {
	by := a.author()
	switch {
	case a.candidate != nil:
		return !isRunning(a.vote) || isAlive(a.candidate) && slices.Contains(a.home.owners, a.candidate)
	case by == nil: // a paper names no signer
		return a.couldBeSigned()
	case a.by.isByPaper:
		return by.person.livedOn(a.day) && a.couldBeSigned()
	case by.role == "tenant":
		return true
	case by.role == "heir": // registering the inheritance takes nothing from an approved heir
		return by.person.ownedOn(a.ownershipDay()) ||
			slices.ContainsFunc(a.home.listEverOwners(), func(p *person) bool { return slices.Contains(p.follows, by.person) })
	}
	return by.person.livedOn(a.day) && (!a.needsOwner() || by.person.ownedOn(a.ownershipDay()))
}

// listOpenCauses returns why an act is in doubt now. A denial stays open until somebody answers it.
func (a *act) listOpenCauses() (causes []string) {
	if a.isDenied {
		causes = append(causes, "denied")
	}
	switch {
	case !a.isInEffect() || a.isReplaced() || a.kind == "pledge" && a.home.retired:
	case a.by != nil && a.author().isImpostor:
		causes = append(causes, "impostor")
	case !a.wasEntitled():
		causes = append(causes, "not_entitled")
	}
	return slices.DeleteFunc(causes, func(cause string) bool { return slices.Contains(a.decided, cause) })
}

// ground is equal for acts that the same impostor, death or sale makes doubtful.
func (a *act) ground() any {
	switch by := a.author(); {
	case by == nil:
		return nil
	case by.isImpostor:
		return by
	case by.person.livedOn(a.day) && !by.person.neverOwned:
		return by.person.boughtOn + by.person.soldOn
	default:
		return by.person
	}
}

func (d *doubt) latest() *act { return d.acts[len(d.acts)-1] }

func (d *doubt) covers(a *act, cause string) bool {
	b := d.latest()
	return d.cause == cause && a.kind == b.kind && a.home == b.home && a.vote == b.vote && a.plan == b.plan &&
		a.stake == b.stake && cause != "denied" && a.ground() == b.ground()
}

func listOpenDoubts(acts []*act) (open []*doubt) {
	for _, a := range acts {
		for _, cause := range a.listOpenCauses() {
			if i := slices.IndexFunc(open, func(d *doubt) bool { return d.covers(a, cause) }); i >= 0 {
				open[i].acts = append(open[i].acts, a)
			} else {
				open = append(open, &doubt{cause, []*act{a}})
			}
		}
	}
	return open
}

// needsTwoToStrike is false for a denied paper before the seal, which a clerk retracts.
func (d *doubt) needsTwoToStrike() bool {
	v := d.latest().vote
	return d.cause != "denied" || v == nil || !isRunning(v)
}

func (d *doubt) decide(outcome string) {
	for _, a := range d.acts {
		a.decided = append(a.decided, d.cause)
		if outcome == "struck" {
			a.strike()
		}
		if d.cause == "denied" {
			a.decideCovered(outcome)
		}
	}
}

// coverEarlier notes what a denial covers: all that staff entered for the voter and have not ruled on, except a tenant's
// sheet beside an owner's.
func (a *act) coverEarlier() {
	if a.line == nil {
		return
	}
	isOwnersSheet := a.sender() == nil && a.isOfOwner()
	a.covered = filter(a.line.listValid(), func(b *act) bool {
		isBeside := isOwnersSheet && b.isOfTenant
		return b != a && b.isPaper() && !isBeside && !slices.Contains(b.decided, "denied")
	})
}

// decideCovered extends the ruling on a denial to the papers that it covers. One that was denied itself stays a doubt.
func (a *act) decideCovered(outcome string) {
	for _, b := range a.covered {
		if outcome == "struck" {
			b.strike()
		}
		if !b.isDenied {
			b.decided = append(b.decided, "denied")
		}
	}
}

// strike retracts a paper and voids a ballot from a phone. After the seal the count stays.
func (a *act) strike() {
	wasStruck := a.isStruck // for another cause, so a settlement since then is already without it
	a.isStruck = true
	if a.stake != nil && a.stake.isShare() && !wasStruck {
		a.stake.followStrike(a)
	}
	if a.kind != "ballot" {
		return
	}
	switch {
	case !isRunning(a.vote):
		a.vote.isUpheld = false
	case a.by != nil && a.line.standing() == a:
		a.line.void()
	default:
		a.line.takeOut(a)
	}
}

// isChallenged reports whether a vote that did not fail would have ended otherwise without the ballots struck after
// its seal.
func (v *vote) isChallenged() bool {
	with := *v
	with.undetermined = false
	without := with
	without.roll = map[*home]*rollLine{}
	for h, line := range v.roll {
		without.roll[h] = line
		if b := line.standing(); b != nil && b.isStruck {
			without.roll[h] = &rollLine{area: line.area}
		}
	}
	return !v.isUpheld && (v.hasPassed() || v.undetermined) && with.readOutcome() != without.readOutcome()
}

// readOutcome returns the verdict of the counted and the spoiled ballots alone.
func (v *vote) readOutcome() string {
	switch {
	case v.hasPassed() != v.countWithSpoiled().hasPassed():
		return "undetermined"
	case v.hasPassed():
		return "passed"
	}
	return "not_passed"
}

// caveat says why a sealed outcome does not stand.
func (v *vote) caveat() string {
	switch {
	case v.annulled:
		return "annulled"
	case v.hasEnded():
		return "replaced"
	case v.isChallenged():
		return "challenged"
	}
	return ""
}

func (e *estate) listChallengedSchemes() []*vote {
	return filter(e.votes, func(v *vote) bool { return v.kind == "ordinary" && v.caveat() == "challenged" })
}
