package simulation

import (
	"slices"
	"time"
)

// This file is the model: what is true, and what follows from it. It imports nothing of the program.

type person struct {
	name, document, phone string
	dead                  bool
	diedOn                string
	follows               []*person // the dead owners from whom they have the home
	hasHeir               bool      // an approved one
	boughtOn, soldOn      string    // empty for a first owner, and for a present one
	neverOwned            bool      // their purchase was taken back
}

type estate struct {
	id, name  string
	community int // 0 or 1
	retired   bool
	stairs    []*stairwell
	votes     []*vote // in the order of publication
	project   string
	lists     [][]byte // owners' lists of earlier days
	work      []string // paths that only its community may open
}

// stairwell is the only one of its building.
type stairwell struct {
	estate             *estate
	buildingID, unitID string
	building, unit     string
	plan, plannedOn    string
}

type home struct {
	*stairwell
	id, room string
	area     int // m²
	owners   []*person
	retired  bool
	onPlan   bool
	rolls    int // how many were drawn with it

	formerOwners []*person
}

func (h *home) label() string  { return h.building + h.unit + h.room }
func (h *home) isLiving() bool { return !h.retired && !h.estate.retired }

// account is a resident with one tie to one home.
type account struct {
	token, binding string
	home           *home
	role           string   // owner, tenant, heir or agent
	person         *person  // whom an owner is bound as, or an heir follows
	principal      *account // of an agent
	vote           *vote    // for which an agent holds a grant
	ended          bool
	hasSold        bool // it was bound when its person sold the home
	isImpostor     bool
}

// isVerified outlasts the retirement of a home, which stays on the rolls of running votes.
func (a *account) isVerified() bool {
	return a.role != "agent" && a.isValid() && (a.role == "tenant" || slices.Contains(a.home.owners, a.person))
}

// isBound reports whether the account may read for its home.
func (a *account) isBound() bool { return a.isVerified() && a.home.isLiving() }

func (a *account) isValid() bool { return !a.ended && (a.role != "owner" || !a.person.dead) }
func (a *account) maySign() bool { return a.isBound() && a.role != "tenant" }

// mayCast: a running vote belongs to the owners on its roll, whoever owns the home now.
func (a *account) mayCast(v *vote) bool {
	line := v.roll[a.home]
	switch {
	case line == nil || !a.isValid():
		return false
	case a.role == "agent":
		return a.vote == v && a.principal.mayCast(v)
	case a.role == "tenant":
		return v.kind == "willingness"
	}
	return line.belongsTo(a.person)
}

// rank: an owner's own ballot or paper goes before an agent's, and that before a tenant's.
func (a *account) rank() int {
	switch {
	case a != nil && a.role == "tenant":
		return 0
	case a != nil && a.role == "agent":
		return 1
	}
	return 2
}

type rollLine struct {
	voter   string
	area    int
	owners  []*person
	choice  string
	ballots []*act
}

// standing returns the ballot that counts, or nil.
func (l *rollLine) standing() *act {
	if l.choice == "" {
		return nil
	}
	return l.ballots[len(l.ballots)-1]
}

// outranks reports whether the ballot that counts keeps an account from casting.
func (l *rollLine) outranks(a *account) bool {
	b := l.standing()
	return b != nil && !b.isOfTenant && b.by.rank() > a.rank()
}

func (l *rollLine) addBallot(b *act, choice string) {
	for _, earlier := range l.ballots {
		earlier.isReplaced = true
	}
	l.ballots = append(l.ballots, b)
	l.choice = choice
}

func (l *rollLine) belongsTo(p *person) bool {
	return slices.Contains(l.owners, p) || slices.ContainsFunc(p.follows, l.belongsTo)
}

type vote struct {
	id, kind     string
	estate       *estate
	publishedOn  string
	closesAt     time.Time
	roll         map[*home]*rollLine
	otherMatter  bool
	replaces     *vote
	sealed       int // its place among the seals; 0 while it runs
	annulled     bool
	hasVoided    bool
	undetermined bool // the voided ballots could turn the verdict
	bundle       []byte
	candidacies  []*act
	isUpheld     bool   // against the ballots struck so far
	followed     string // the caveat that the collections have followed
}

// count sums heads and area of the ballots with some choices; "" is no ballot.
func (v *vote) count(choices ...string) (heads, area int) {
	for _, line := range v.roll {
		if slices.Contains(choices, line.choice) {
			heads, area = heads+1, area+line.area
		}
	}
	return heads, area
}

func (v *vote) hasQuorum() bool {
	heads, area := v.count("agree", "oppose")
	allHeads, allArea := v.count("agree", "oppose", "")
	return 3*heads >= 2*allHeads && (v.kind == "willingness" || 3*area >= 2*allArea)
}

// isOpposed reports whether over a third of the roll said no.
func (v *vote) isOpposed() bool {
	no, _ := v.count("oppose")
	all, _ := v.count("agree", "oppose", "")
	return 3*no > all
}

func (v *vote) hasPassed() bool {
	if v.sealed == 0 || v.undetermined || !v.hasQuorum() {
		return false
	}
	yes, yesArea := v.count("agree")
	no, noArea := v.count("oppose")
	if v.kind == "willingness" {
		return yes >= 2*no
	}
	return yes > no && yesArea > noArea
}

// hasEnded reports whether a decision was annulled or replaced.
func (v *vote) hasEnded() bool {
	return v.annulled || slices.ContainsFunc(v.estate.votes, func(later *vote) bool {
		return later.replaces == v && later.hasPassed() && !later.annulled
	})
}

// stands reports whether a decision may open a gate.
func (v *vote) stands() bool {
	if v.isChallenged() {
		return false
	}
	return v.hasPassed() && !v.annulled && !v.otherMatter && !slices.ContainsFunc(v.estate.votes, func(later *vote) bool {
		if later.annulled || later.otherMatter || later.kind != v.kind || later.sealed <= v.sealed {
			return false
		}
		return v.kind == "willingness" && (later.hasQuorum() || later.isOpposed()) || later.replaces == v && later.hasPassed()
	})
}

func (e *estate) hasDecided(kind string) bool {
	return slices.ContainsFunc(e.votes, func(v *vote) bool { return v.kind == kind && v.stands() })
}

type objection struct {
	estate              *estate
	notice, id          string
	answered, withdrawn bool // the latter of its notice
}
