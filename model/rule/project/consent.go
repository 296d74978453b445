package project

import (
	"slices"
	"time"

	"gongdi/model/quantity"
)

// Matter is what residents are asked to consent to: the renewal as such (改造意愿), a renewal scheme (改造方案) or a lift.
type Matter string

// What residents' consent can be about: the willingness to renew, a renewal scheme or a lift.
const (
	OnWillingness Matter = "willingness"
	OnScheme      Matter = "scheme"
	OnLift        Matter = "lift" // used only to display a stairwell's vote like an estate's
)

// Source says where the evidence of an estate's consent to its renewal comes from, such as a vote or a survey.
type Source string

// The kinds of evidence that an estate's residents consent to its renewal, in their usual order of priority: a vote of
// the estate, votes of its buildings, a survey, or an offline record (线下登记).
const (
	FromVote      Source = "vote"
	FromBuildings Source = "buildings"
	FromSurvey    Source = "survey"
	FromOutside   Source = "outside"
)

// Outcome is the result of a vote, survey or offline record on consent.
type Outcome string

// The outcomes of asking residents for their consent, by vote or survey. The zero value means that there is no result,
// for example because they were not asked.
const (
	NoVote       Outcome = ""
	Pending      Outcome = "pending"
	Passed       Outcome = "passed"
	NotPassed    Outcome = "not_passed"
	Undetermined Outcome = "undetermined"
	Annulled     Outcome = "annulled"
	Replaced     Outcome = "replaced"
	Hidden       Outcome = "hidden" // the result is hidden to protect a survey's anonymity
	// NotCounted means that an anonymous survey reached the required consent, but does not count as the residents'
	// consent. Nobody can verify or deny an anonymous answer.
	NotCounted Outcome = "not_counted"
	TooFew     Outcome = "too_few" // too few answered a survey; shown in reports, but not a source of consent
)

// Approval is the fraction of voters who must agree for a vote or survey to pass. Strict means that the fraction must
// be exceeded, and not just reached. It converts to and from vote.Fraction.
type Approval struct {
	Num, Den int64
	Strict   bool
}

// Result is the outcome and the counts of one vote, survey or offline record (线下登记).
type Result struct {
	ID                                     string
	Outcome                                Outcome
	EndedAt                                time.Time
	HasQuorum, IsChallenged                bool
	IsOpposed                              bool // over a third of the homes said no in a willingness poll
	IsDoubted                              bool // a closed survey is Pending, because an answer is in doubt (待核实)
	Roll, Participating, Agree             int64
	RollArea, ParticipatingArea, AgreeArea quantity.Area // set for an owners' vote
	Approval                               Approval      // zero if unknown
}

func (r Result) isRefusal() bool { return r.Outcome == NotPassed && r.HasQuorum }

// IsInconclusive reports whether a vote failed because too few took part. It is false if the result is in doubt
// (IsChallenged), or if over a third of the homes said no in a willingness poll (IsOpposed).
func (r Result) IsInconclusive() bool {
	return r.Outcome == NotPassed && !r.HasQuorum && !r.IsChallenged && !r.IsOpposed
}

// IsVoid reports whether r comes from an anonymous survey and cannot serve as the residents' consent. Either the counts
// are withheld to protect anonymity (Hidden), or enough homes agreed but their anonymous answers cannot be verified
// (NotCounted).
func (r Result) IsVoid() bool { return r.Outcome == Hidden || r.Outcome == NotCounted }

// PlaceVotes holds the finished vote and the running vote of an estate or a building on one subject: willingness to
// renew, or the renewal scheme. If there is no such vote, the field Sealed or Running has an empty ID.
type PlaceVotes struct {
	Label   string // the building's label
	Sealed  Result // the finished vote whose result counts
	Running Result
}

// Sources holds an estate's votes, surveys and offline records (线下登记) on one subject: willingness to renew, or the
// scheme. Drafts and cancelled votes are left out.
type Sources struct {
	Matter    Matter
	Estate    PlaceVotes
	Buildings []PlaceVotes // every building with dwellings, whether or not it voted
	Surveys   []Result     // closed surveys with a consent question, latest first
	Outside   Result       // the latest offline record; one that passed is undetermined while an objection to it is open
	IsOpposed bool         // a vote or survey had over a third against, or hidden counts; needs Outside
}

// IsOverAThird reports whether more than a third of the homes oppose, so that two thirds of all homes cannot have
// agreed.
func IsOverAThird(oppose, homes int64) bool { return 3*oppose > homes }

// Consent says whether an estate's residents agree to a renewal (改造意愿), or to its scheme (改造方案). Source says where the
// answer comes from, such as a vote or a survey. Source is empty if there is nothing to go by, such as when the
// residents were not asked.
type Consent struct {
	Matter Matter
	Source Source
	Result // for FromBuildings, only Outcome, HasQuorum and EndedAt: the counts are never added up

	Buildings, BuildingsPassed int
	Named                      []string // labels of the buildings with the worst outcome; empty if all passed
	ByBuilding                 []PlaceVotes
}

// FindConsent returns whether an estate's residents have consented to renewal, or to its scheme. Of the finished
// results it normally prefers a vote of the estate, then the buildings' votes, then a survey, then an offline record
// (线下登记). If the chosen result is not a pass and another vote is running, it may report the consent as pending instead.
// The conditions of project steps, the next steps, the progress board (进展表) and reports all use this function.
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

// findStanding returns the residents' consent according to the finished votes, surveys and offline records (线下登记).
// Unlike FindConsent, it ignores votes that are still running.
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
		case c.Outcome == Pending && !c.IsDoubted:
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

// yields reports whether c says so little about the residents' consent that other votes, surveys or offline records
// (线下登记) are preferred to it, even older ones. Examples are a willingness poll in which too few took part, an anonymous
// survey that cannot be counted, and a reverted offline record. If an estate has only such results, the latest is
// shown, but a reverted offline record ranks last.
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

// isRefusedLater reports whether residents who had agreed to renewal (改造意愿) later changed their minds. The argument yes
// is the result in which they agreed. The function looks in the slice said for a later result that had a quorum and
// failed, or may fail once its doubts are decided. It always returns false for consent to a renewal scheme (s.Matter is
// OnScheme).
func (s *Sources) isRefusedLater(yes Consent, said []Consent) bool {
	return s.Matter == OnWillingness && slices.ContainsFunc(said, func(c Consent) bool {
		mayRefuse := c.isRefusal() || c.IsDoubted
		return mayRefuse && c.EndedAt.After(yes.EndedAt)
	})
}

func (s *Sources) newConsent(source Source, r Result) Consent {
	return Consent{Matter: s.Matter, Source: source, Result: r}
}

// findSurvey returns the result of the latest usable survey on renewal that at least two thirds of the homes answered.
// An anonymous survey may be unusable as consent (see Result.IsVoid). If all surveys with enough answers are unusable,
// it returns the latest of them, so that staff can be told why there is no consent.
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

// findOutside returns the result that staff recorded for a vote or survey held offline (线下登记). It returns the zero
// Consent if a vote or survey held in this system casts doubt on that record (s.IsOpposed). A record of a failed vote
// is never doubted.
func (s *Sources) findOutside() Consent {
	if s.IsOpposed && s.Outside.Outcome != NotPassed {
		return Consent{}
	}
	return s.newConsent(FromOutside, s.Outside)
}

// buildingOutcomes ranks the outcomes for an estate whose buildings vote separately. The estate's outcome is normally
// the first in this list that any of its buildings has; see sumBuildings.
var buildingOutcomes = []Outcome{NotPassed, Annulled, Replaced, Undetermined, Pending, Passed}

// sumBuildings combines the separate votes of an estate's buildings into the consent of the whole estate. It fails if
// one building's vote failed, and passes when all have passed. An inconclusive vote (see Result.IsInconclusive) counts
// as pending. isRunning means that a vote is still in progress; the consent is then pending, whatever the finished
// votes say.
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

// RestsOn reports whether c, the residents' decision on an estate's renewal or its scheme, is based on the vote with
// the given ID. That can be a vote of the whole estate or of one of its buildings. It returns false if that vote has
// neither passed nor failed, for example because it is still running.
func (c Consent) RestsOn(motionID string) bool {
	isThis := func(r Result) bool {
		return r.ID == motionID && slices.Contains([]Outcome{Passed, NotPassed}, r.Outcome)
	}
	return isThis(c.Result) || slices.ContainsFunc(c.ByBuilding, func(b PlaceVotes) bool { return isThis(b.Sealed) })
}

// AdmitsBuildings reports whether an estate's buildings could still consent to its renewal by voting separately. c is
// the estate's result so far. A vote of the whole estate takes priority over the buildings' votes, so the answer is
// false if c comes from one. The exception is a willingness poll (意愿征询) that failed only because too few took part (see
// Result.IsInconclusive).
func (c Consent) AdmitsBuildings() bool {
	return c.Source != FromVote || c.yields()
}

// AdmitsSurvey reports whether a new survey could still establish the residents' consent to an estate's renewal. c is
// the estate's result so far. Votes take priority over surveys, so the answer is false if c comes from the buildings'
// separate votes and is not Pending. It is also false if c comes from a finished or running vote of the whole estate,
// except a willingness poll (意愿征询) that failed only because too few took part (see Result.IsInconclusive).
func (c Consent) AdmitsSurvey() bool {
	return c.AdmitsBuildings() && (c.Source != FromBuildings || c.Outcome == Pending)
}
