package project

import (
	"slices"
	"time"

	"gongdi/model/quantity"
)

// Matter is the subject of residents' consent: willingness to renew, a scheme or a lift.
type Matter string

// The subjects of consent.
const (
	OnWillingness Matter = "willingness"
	OnScheme      Matter = "scheme"
	OnLift        Matter = "lift" // used only to display a stairwell's vote like an estate's
)

// Source is the origin of an estate's consent, such as a vote or a survey.
type Source string

// The sources of consent, highest priority first.
const (
	FromVote      Source = "vote"
	FromBuildings Source = "buildings"
	FromSurvey    Source = "survey"
	FromOutside   Source = "outside"
)

// Outcome is the result of a vote, survey or offline record on consent.
type Outcome string

// The outcomes of a consent. The zero value means that residents were not asked.
const (
	NoVote       Outcome = ""
	Pending      Outcome = "pending"
	Passed       Outcome = "passed"
	NotPassed    Outcome = "not_passed"
	Undetermined Outcome = "undetermined"
	Annulled     Outcome = "annulled"
	Replaced     Outcome = "replaced"
	Hidden       Outcome = "hidden"      // the result is hidden to protect a survey's anonymity
	NotCounted   Outcome = "not_counted" // an anonymous survey's yes, which nobody can verify or deny
	TooFew       Outcome = "too_few"     // too few answered a survey; shown in reports, but not a source of consent
)

// Approval is the fraction that must agree. It converts to and from vote.Fraction.
type Approval struct {
	Num, Den int64
	Strict   bool
}

// Result is the outcome and the counts of one vote or survey.
type Result struct {
	ID                                     string
	Outcome                                Outcome
	EndedAt                                time.Time
	HasQuorum, IsChallenged                bool
	IsOpposed                              bool // over a third of the homes said no in a willingness poll
	Roll, Participating, Agree             int64
	RollArea, ParticipatingArea, AgreeArea quantity.Area // set for an owners' vote
	Approval                               Approval      // zero if unknown
}

func (r Result) isRefusal() bool { return r.Outcome == NotPassed && r.HasQuorum }

// IsInconclusive reports whether a vote failed only because too few took part.
func (r Result) IsInconclusive() bool {
	return r.Outcome == NotPassed && !r.HasQuorum && !r.IsChallenged && !r.IsOpposed
}

// IsVoid reports whether the result does not count because the survey was anonymous.
func (r Result) IsVoid() bool { return r.Outcome == Hidden || r.Outcome == NotCounted }

// PlaceVotes are the votes of an estate or a building on one matter. A Result without an ID means none.
type PlaceVotes struct {
	Label   string // the building's label
	Sealed  Result // the finished vote whose result counts
	Running Result
}

// Sources holds all votes, surveys and offline records of an estate on one matter, without drafts and cancelled votes.
type Sources struct {
	Matter    Matter
	Estate    PlaceVotes
	Buildings []PlaceVotes // every building with dwellings, whether or not it voted
	Surveys   []Result     // closed surveys with a consent question, latest first
	Outside   Result       // the latest offline record; undetermined while an objection to its yes is open
	IsOpposed bool         // over a third of the homes said no in a vote or survey in this system, or a result is hidden
}

// IsOverAThird reports whether so many homes said no that two thirds of all cannot have agreed.
func IsOverAThird(oppose, homes int64) bool { return 3*oppose > homes }

// Consent is the overall answer of an estate's residents on a matter, with its source. Source is empty if they were not
// asked.
type Consent struct {
	Matter Matter
	Source Source
	Result // for FromBuildings, only the outcome and its time: the counts are never added up

	Buildings, BuildingsPassed int
	Named                      []string // the buildings that prevent a yes
	ByBuilding                 []PlaceVotes
}

// FindConsent returns the estate's consent from the highest-priority source that exists, whether it says yes or no. A
// running vote makes the consent pending, unless a yes is in force. Step conditions, next steps, the progress board and
// reports all use this function.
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

// findStanding returns the consent according to the finished votes, surveys and records.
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

// yields reports whether a finished source gives way to every other source, earlier or later. If all of them yield, the
// latest is shown, and a reverted offline record comes last.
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

// isRefusedLater reports whether a later no has overridden a yes. This applies only to willingness, not to owners'
// decisions.
func (s *Sources) isRefusedLater(yes Consent, said []Consent) bool {
	return s.Matter == OnWillingness &&
		slices.ContainsFunc(said, func(c Consent) bool { return c.isRefusal() && c.EndedAt.After(yes.EndedAt) })
}

func (s *Sources) newConsent(source Source, r Result) Consent {
	return Consent{Matter: s.Matter, Source: source, Result: r}
}

// findSurvey returns the consent from the latest survey that two thirds answered. A survey that is void through
// anonymity is used only if there is no other.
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

// findOutside returns the consent from the offline record. It ignores a yes that contradicts the answers counted in
// this system.
func (s *Sources) findOutside() Consent {
	if s.IsOpposed && s.Outside.Outcome != NotPassed {
		return Consent{}
	}
	return s.newConsent(FromOutside, s.Outside)
}

// buildingOutcomes is in order of precedence: the first outcome that any building has becomes the estate's.
var buildingOutcomes = []Outcome{NotPassed, Annulled, Replaced, Undetermined, Pending, Passed}

// sumBuildings combines the buildings' votes: no as soon as one building has refused, and yes when all have passed.
// With isRunning the result is pending, whatever the earlier votes said.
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

// RestsOn reports whether the consent's yes or no comes from the given sealed vote, alone or as one of the buildings'
// votes.
func (c Consent) RestsOn(motionID string) bool {
	isThis := func(r Result) bool {
		return r.ID == motionID && slices.Contains([]Outcome{Passed, NotPassed}, r.Outcome)
	}
	return isThis(c.Result) || slices.ContainsFunc(c.ByBuilding, func(b PlaceVotes) bool { return isThis(b.Sealed) })
}

// AdmitsBuildings reports whether votes in the individual buildings could still produce a yes for the estate.
func (c Consent) AdmitsBuildings() bool {
	return c.Source != FromVote || c.yields()
}

// AdmitsSurvey reports whether a new survey could still produce a yes for the estate.
func (c Consent) AdmitsSurvey() bool {
	return c.AdmitsBuildings() && (c.Source != FromBuildings || c.Outcome == Pending)
}
