package simulation

import (
	"maps"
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

	isQuestioned   bool // a list calls them a tenant, and no clerk has said otherwise
	isTenant       bool // a clerk has confirmed that
	hasTypedNumber bool
}

type estate struct {
	id, name   string
	community  int // 0 or 1
	retired    bool
	stairs     []*stairwell
	votes      []*vote // in the order of publication
	project    string
	isSurveyed bool     // the project's first step is known to be complete
	lists      [][]byte // owners' lists of earlier days
	work       []string // paths that only its community may open
	oddities   []*oddity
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
	sales        []*sale
	typed        *typedNumber // the wrong number, until the home is sold

	oddity  *oddity  // nil for a plain home
	account *account // of an oddity's owner
}

func (h *home) label() string  { return h.building + h.unit + h.room }
func (h *home) isLiving() bool { return !h.retired && !h.estate.retired }

// account is a resident with one tie to one home.
type account struct {
	id             string
	token, binding string
	home           *home
	role           string   // owner, tenant, heir or agent
	person         *person  // whom an owner is bound as, or an heir follows
	principal      *account // of an agent
	vote           *vote    // for which an agent holds a grant; nil for all
	isByPaper      bool     // the grant is on paper, so its principal has no token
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

func (a *account) isValid() bool {
	return !a.ended && (a.role != "owner" || !a.person.dead && !a.person.isQuestioned)
}

func (a *account) maySign() bool { return a.isBound() && a.role != "tenant" }

// mayCast: a running vote belongs to the owners on its roll, whoever owns the home now.
func (a *account) mayCast(v *vote) bool {
	line := v.roll[a.home]
	switch {
	case line == nil || !a.isValid():
		return false
	case a.role == "agent":
		return (a.vote == nil || a.vote == v) && a.principal.mayCast(v)
	case a.role == "tenant":
		return v.isPoll()
	}
	return line.belongsTo(a.person) && !a.person.neverOwned
}

type vote struct {
	counting
	id, kind     string
	estate       *estate
	publishedOn  string
	publishedAt  int // its place among the sales
	closesAt     time.Time
	roll         map[*home]*rollLine
	homes        []*home // those of the roll
	applicants   []*applicant
	otherMatter  bool
	replaces     *vote
	sealed       int // its place among the seals; 0 while it runs
	annulled     bool
	undetermined bool // spoiled or voided ballots could turn the verdict
	bundle       []byte
	candidacies  []*act
	isUpheld     bool   // against the ballots struck so far
	followed     string // the caveat that the collections have followed
}

// count sums heads and area of the ballots with some choices; "" is no ballot.
func (v *vote) count(choices ...string) (heads, area int) {
	for _, line := range v.listLines() {
		if slices.Contains(choices, line.choice()) {
			heads, area = heads+1, area+line.area
		}
	}
	return heads, area
}

func (v *vote) hasQuorum() bool {
	heads, area := v.count("agree", "oppose", "abstain")
	allHeads, allArea := v.count("agree", "oppose", "abstain", "")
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
	no, noArea := v.count("oppose", "abstain")
	if v.kind == "willingness" {
		return yes >= 2*no
	}
	return yes > no && yesArea > noArea
}

// countWithVoided returns the vote as it would be if each voided ballot had had a choice.
func (v *vote) countWithVoided(choice string) *vote {
	with := *v
	with.roll = maps.Clone(v.roll)
	for h, line := range v.roll {
		if line.isVoided && line.standing() == nil {
			with.roll[h] = &rollLine{area: line.area, ballots: []*act{{choice: choice}}}
		}
	}
	return &with
}

// countWithSpoiled returns the vote as it would be if the homes whose sheets cancel out had abstained.
func (v *vote) countWithSpoiled() *vote {
	with := *v
	with.roll = maps.Clone(v.roll)
	for h, line := range v.roll {
		if line.isCancelledOut() {
			with.roll[h] = &rollLine{area: line.area, ballots: []*act{{choice: "abstain"}}}
		}
	}
	return &with
}

// couldTurn reports whether spoiled ballots, or voided ones whose choices nobody knows, could turn the verdict.
func (v *vote) couldTurn() bool {
	for _, reading := range []*vote{v, v.countWithSpoiled()} {
		for _, other := range []*vote{reading, reading.countWithVoided("agree"), reading.countWithVoided("oppose")} {
			if other.hasPassed() != v.hasPassed() {
				return true
			}
		}
	}
	return false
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
