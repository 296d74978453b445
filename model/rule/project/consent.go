package project

import (
	"slices"
	"time"

	"gongdi/model/quantity"
)

// Matter is what an estate's residents consent to.
type Matter string

// The matters.
const (
	OnWillingness Matter = "willingness"
	OnScheme      Matter = "scheme"
	OnLift        Matter = "lift" // only for showing a stairwell's vote like an estate's
)

// Source is where an estate's consent comes from.
type Source string

// The sources, the highest first.
const (
	FromVote      Source = "vote"
	FromBuildings Source = "buildings"
	FromSurvey    Source = "survey"
	FromOutside   Source = "outside"
)

// Outcome is what a source says.
type Outcome string

// The outcomes; the zero value is that nobody was asked.
const (
	NoVote       Outcome = ""
	Pending      Outcome = "pending"
	Passed       Outcome = "passed"
	NotPassed    Outcome = "not_passed"
	Undetermined Outcome = "undetermined"
	Annulled     Outcome = "annulled"
	Replaced     Outcome = "replaced"
	Hidden       Outcome = "hidden"      // by a survey's anonymity
	NotCounted   Outcome = "not_counted" // an anonymous survey's yes, which nobody can check or deny
	TooFew       Outcome = "too_few"     // answered a survey; reports show that, and it is no source
)

// Approval is the share that must agree. It converts to and from vote.Fraction.
type Approval struct {
	Num, Den int64
	Strict   bool
}

// Result is what one vote or survey came to.
type Result struct {
	ID                                     string
	Outcome                                Outcome
	EndedAt                                time.Time
	HasQuorum, IsChallenged                bool
	IsOpposed                              bool // over a third of the homes said no in a willingness vote
	Roll, Participating, Agree             int64
	RollArea, ParticipatingArea, AgreeArea quantity.Area // of an owners' vote
	Approval                               Approval      // zero where it is not known
}

func (r Result) isRefusal() bool { return r.Outcome == NotPassed && r.HasQuorum }

// IsInconclusive reports whether a vote failed only because too few took part.
func (r Result) IsInconclusive() bool {
	return r.Outcome == NotPassed && !r.HasQuorum && !r.IsChallenged && !r.IsOpposed
}

// IsVoid reports whether a survey's anonymity makes its result count for nothing.
func (r Result) IsVoid() bool { return r.Outcome == Hidden || r.Outcome == NotCounted }

// PlaceVotes are the votes of an estate or a building on one matter. A Result without an ID means none.
type PlaceVotes struct {
	Label   string // of a building
	Sealed  Result // the one that counts
	Running Result
}

// Sources are everything that an estate's residents said on one matter, without drafts and cancelled votes.
type Sources struct {
	Matter    Matter
	Estate    PlaceVotes
	Buildings []PlaceVotes // each one with dwellings, whether or not it voted
	Surveys   []Result     // closed ones with a consent question, the latest first
	Outside   Result       // the latest outside record; undetermined while an objection to its yes is open
	IsOpposed bool         // over a third of the homes said no in a vote or survey held here, or a result is hidden
}

// IsOverAThird reports whether so many homes said no that two thirds of all cannot have agreed.
func IsOverAThird(oppose, homes int64) bool { return 3*oppose > homes }

// Consent is what an estate's residents say on a matter. Its Source is empty when nobody was asked.
type Consent struct {
	Matter Matter
	Source Source
	Result // of buildings, only the outcome and its time: their figures are never added up

	Buildings, BuildingsPassed int
	Named                      []string // the buildings that stand in the way of a yes
	ByBuilding                 []PlaceVotes
}

// FindConsent returns the first source that exists, whether it says yes or no. A running vote makes that pending,
// unless a yes stands. Gates, the way, the board and reports all read this one function.
func (s *Sources) FindConsent() Consent {
	standing := s.findStanding()
	isOutranked := standing.Source == FromVote && !standing.yields()
	switch {
	case standing.Outcome == Passed:
	case s.Estate.Running.ID != "":
		return s.newConsent(FromVote, s.Estate.Running)
	case !isOutranked && slices.ContainsFunc(s.Buildings, func(b PlaceVotes) bool { return b.Running.ID != "" }):
		return s.sumBuildings(true)
	}
	return standing
}

// findStanding returns the consent by what has ended.
func (s *Sources) findStanding() Consent {
	said := []Consent{s.newConsent(FromVote, s.Estate.Sealed), s.sumBuildings(false), s.findSurvey(), s.findOutside()}
	said = slices.DeleteFunc(said, func(c Consent) bool { return c.Outcome == NoVote })
	var partial *Consent // only some buildings have voted
	fallback := Consent{Matter: s.Matter}
	for _, c := range said {
		switch {
		case c.yields():
			if fallback.Source == "" || c.Source != FromOutside && c.EndedAt.After(fallback.EndedAt) {
				fallback = c
			}
		case c.Outcome == Pending:
			partial = &c
		case c.Outcome == Passed && s.isRefusedLater(c, said):
		case c.Outcome == Passed || partial == nil:
			return c
		}
	}
	if partial != nil {
		return *partial
	}
	return fallback
}

// yields reports whether an ended source gives way to every other, earlier or later. Of several that do, the latest is
// shown, and a record that was taken back comes last.
func (c Consent) yields() bool {
	switch c.Source {
	case FromVote:
		return c.Matter == OnWillingness && c.IsInconclusive()
	case FromBuildings:
		return c.Matter == OnWillingness && c.Outcome == Pending && c.BuildingsPassed == 0
	case FromOutside:
		return c.IsTakenBack()
	default:
		return c.IsVoid()
	}
}

// isRefusedLater reports whether a later no has ended a yes. Owners' decisions do not end that way.
func (s *Sources) isRefusedLater(yes Consent, said []Consent) bool {
	return s.Matter == OnWillingness &&
		slices.ContainsFunc(said, func(c Consent) bool { return c.isRefusal() && c.EndedAt.After(yes.EndedAt) })
}

func (s *Sources) newConsent(source Source, r Result) Consent {
	return Consent{Matter: s.Matter, Source: source, Result: r}
}

// findSurvey returns the latest survey that two thirds answered. A void one is returned only if there is no other.
func (s *Sources) findSurvey() Consent {
	var void Result
	for _, r := range s.Surveys {
		switch {
		case !r.HasQuorum:
		case !r.IsVoid():
			return s.newConsent(FromSurvey, r)
		case void.ID == "":
			void = r
		}
	}
	return s.newConsent(FromSurvey, void)
}

// findOutside returns the outside record, unless it is a yes against what was counted here.
func (s *Sources) findOutside() Consent {
	if s.IsOpposed && s.Outside.Outcome != NotPassed {
		return Consent{}
	}
	return s.newConsent(FromOutside, s.Outside)
}

// buildingOutcomes are ordered so that the first which any building has is that of the estate.
var buildingOutcomes = []Outcome{NotPassed, Annulled, Replaced, Undetermined, Pending, Passed}

// sumBuildings says no as soon as one building has refused, and yes when all have passed. With isRunning it is
// pending whatever they said before.
func (s *Sources) sumBuildings(isRunning bool) Consent {
	c := Consent{Matter: s.Matter, Source: FromBuildings, Buildings: len(s.Buildings), ByBuilding: s.Buildings}
	if !isRunning && !slices.ContainsFunc(s.Buildings, func(b PlaceVotes) bool { return b.Sealed.ID != "" }) {
		return c
	}
	byOutcome := map[Outcome][]PlaceVotes{}
	for _, b := range s.Buildings {
		outcome := b.Sealed.Outcome
		if outcome == NoVote || b.Sealed.IsInconclusive() || isRunning && outcome != Passed {
			outcome = Pending
		}
		byOutcome[outcome] = append(byOutcome[outcome], b)
	}
	c.BuildingsPassed = len(byOutcome[Passed])
	c.Outcome = buildingOutcomes[slices.IndexFunc(buildingOutcomes, func(o Outcome) bool { return len(byOutcome[o]) > 0 })]
	dated := byOutcome[c.Outcome]
	if c.Outcome == Pending {
		dated = s.Buildings
	}
	if isRefused := func(b PlaceVotes) bool { return b.Sealed.isRefusal() }; slices.ContainsFunc(dated, isRefused) {
		dated = slices.DeleteFunc(slices.Clone(dated), func(b PlaceVotes) bool { return !isRefused(b) })
	}
	for _, b := range dated {
		c.HasQuorum = c.HasQuorum || b.Sealed.HasQuorum
		if b.Sealed.EndedAt.After(c.EndedAt) {
			c.EndedAt = b.Sealed.EndedAt
		}
	}
	if c.Outcome != Passed {
		for _, b := range byOutcome[c.Outcome] {
			c.Named = append(c.Named, b.Label)
		}
	}
	if isRunning {
		c.Outcome = Pending
	}
	return c
}

// RestsOn reports whether a consent's yes or no is that of a sealed vote, alone or among those of the buildings.
func (c Consent) RestsOn(motionID string) bool {
	isThis := func(r Result) bool {
		return r.ID == motionID && slices.Contains([]Outcome{Passed, NotPassed}, r.Outcome)
	}
	return isThis(c.Result) || slices.ContainsFunc(c.ByBuilding, func(b PlaceVotes) bool { return isThis(b.Sealed) })
}

// AdmitsBuildings reports whether votes of buildings could still bring a yes.
func (c Consent) AdmitsBuildings() bool {
	return c.Source != FromVote || c.yields()
}

// AdmitsSurvey reports whether a new survey could still bring a yes.
func (c Consent) AdmitsSurvey() bool {
	return c.AdmitsBuildings() && (c.Source != FromBuildings || c.Outcome == Pending)
}
