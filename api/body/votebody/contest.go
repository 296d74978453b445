// Package votebody holds the request and response bodies of votes, paper ballots and tallies that several API packages
// share.
package votebody

import (
	"cmp"
	"fmt"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
)

// ContestTerms holds a motion's voting method, seats and tie-break rule, and its links to earlier motions.
type ContestTerms struct {
	Method     vote.Method   `json:"method" enum:"@method"`
	Seats      int           `json:"seats" doc:"the number of options that a voter may tick; 0 for a motion without options"`
	Alternates int           `json:"alternates"`
	Order      vote.Order    `json:"order,omitempty" enum:"@election_order"`
	Tie        vote.TieBreak `json:"tie,omitempty" enum:"@election_tie"`
	FollowsID  string        `json:"follows_id,omitempty" doc:"for a run-off (再次投票): the id of the motion that it follows, which may itself be a run-off"`

	Replaces     string `json:"replaces,omitempty" doc:"the id of the earlier motion whose decision ends if this motion passes"`
	ReplacesText string `json:"replaces_text,omitempty" doc:"the sentence on the ballot that says which earlier decision this motion replaces"`
	DecisionEnd
}

// Contest is the public view of a motion's voting method and options.
type Contest struct {
	ContestTerms
	Options []MotionOption `json:"options" doc:"the motion's options, in printed order"`
}

// MotionOption is a candidate, or one of several things to choose from.
type MotionOption struct {
	Code      string `json:"code"`
	Label     string `json:"label"`
	Detail    string `json:"detail"`
	Building  string `json:"building" doc:"the candidate's building, for a candidate from the owners' list; otherwise empty"`
	Withdrawn bool   `json:"withdrawn"`
}

// TermsOf returns a motion's voting method, seats and related settings as a response body.
func TermsOf(m *model.Motion) ContestTerms {
	c := m.Contest
	return ContestTerms{Method: cmp.Or(m.Method, vote.YesNo), Seats: c.Seats, Alternates: c.Alternates, Order: c.Order,
		Tie: c.Tie, FollowsID: c.FollowsID, Replaces: c.ReplacesID, ReplacesText: c.ReplacesText, DecisionEnd: endOf(m)}
}

func contestOf(m *model.Motion) Contest {
	c := Contest{ContestTerms: TermsOf(m)}
	for _, o := range m.Contest.Options {
		c.Options = append(c.Options, MotionOption{Code: o.Code, Label: o.Label, Detail: o.FullDetail(),
			Building: o.Building, Withdrawn: o.Withdrawn})
	}
	return c
}

// QuestionText holds the wording and the decision rule of one motion of an assembly (业主大会).
type QuestionText struct {
	ID       string           `json:"id"`
	Kind     model.MotionKind `json:"kind" enum:"special,ordinary"`
	Subject  model.Subject    `json:"subject" enum:"@motion_subject"`
	Title    string           `json:"title"`
	Text     string           `json:"text"`
	Question string           `json:"question"`
	Summary  string           `json:"summary"`
	Version  string           `json:"version_sm3,omitempty" doc:"the SM3 digest of the version of the scheme or lift plan that is put to the vote"`
	Rule     Rule             `json:"rule"`
}

// TextOf returns a motion's wording and decision rule as a response body.
func TextOf(q *model.Motion) QuestionText {
	return QuestionText{ID: q.ID, Kind: q.Kind, Subject: q.Subject, Title: q.Title, Text: q.Text, Question: q.Question,
		Summary: q.Summary, Version: q.VersionDigest, Rule: RuleOf(q.Rule())}
}

// AssemblyQuestion is the public view of one motion of an owners' assembly (业主大会).
type AssemblyQuestion struct {
	QuestionText
	Contest
	Outcome vote.Outcome `json:"outcome,omitempty" enum:"@outcome" doc:"the outcome of this motion, once the assembly has a result"`
}

// Agenda holds what a ballot offers beyond yes or no: the options of a single motion, or the motions of an owners'
// assembly (业主大会).
type Agenda struct {
	Contest
	Motions    []AssemblyQuestion `json:"motions,omitempty" doc:"for an assembly (业主大会): its motions, in printed order"`
	AssemblyID string             `json:"assembly_id,omitempty" doc:"the id of the assembly, when one of its motions is requested alone"`
}

// AgendaOf returns, as a response body, the options of a single motion or the motions of an owners' assembly (业主大会).
func AgendaOf(m *model.Motion) Agenda {
	a := Agenda{Contest: contestOf(m), AssemblyID: m.AssemblyID}
	if m.IsAssembly() {
		for _, q := range m.Motions() {
			q.Summary = motion.WithReplaces(q.Summary, q.Contest)
			a.Motions = append(a.Motions, AssemblyQuestion{QuestionText: TextOf(q), Contest: contestOf(q)})
		}
	}
	return a
}

// AddOutcomes copies the outcome of each motion of an owners' assembly (业主大会) from the final tally into the agenda.
func (a *Agenda) AddOutcomes(t *count.Tally) {
	for i := range a.Motions {
		if q := t.Find(a.Motions[i].ID); q != nil {
			a.Motions[i].Outcome = q.Result.Outcome
		}
	}
}

// Mark is a voter's choice on one motion of an owners' assembly (业主大会).
type Mark struct {
	MotionID string      `json:"motion_id" minLength:"1" maxLength:"64"`
	Choice   vote.Choice `json:"choice" enum:"@choice" doc:"the voter's choice on this motion; invalid is possible only on a paper ballot"`
	Options  []string    `json:"options,omitempty" maxItems:"60" doc:"the codes of the chosen options, when choice is agree"`

	Reason model.InvalidReason `json:"invalid_reason,omitempty" enum:"@paper_fault" doc:"the reason why the choice is invalid; any reason except spoiled invalidates the whole paper ballot"`
}

// Marked holds the options selected on a ballot or, in an owners' assembly (业主大会), the voter's choice on each motion.
type Marked struct {
	Options []string `json:"options,omitempty" maxItems:"60" doc:"for a motion with options: the codes of the chosen options, when choice is agree"`
	Marks   []Mark   `json:"marks,omitempty" maxItems:"12" doc:"for an assembly: the choice on each motion; the ballot's own choice then only shows whether the whole ballot is invalid"`
}

// MarkedOf converts the choices stored with a ballot to their body: the selected options of a single motion, or the
// choice on each motion of an owners' assembly (业主大会).
func MarkedOf(motionID string, marks []vote.Mark) (out Marked) {
	for _, m := range marks {
		if m.MotionID == motionID {
			return Marked{Options: m.Options}
		}
		mark := Mark{MotionID: m.MotionID, Choice: m.Choice, Options: m.Options}
		if m.Choice == vote.Invalid {
			mark.Reason = model.InvalidSpoiled
		}
		out.Marks = append(out.Marks, mark)
	}
	return out
}

// ReadMarks validates and converts a request's choices on the motions of an owners' assembly (业主大会). A nil list stays
// nil. A choice may be marked invalid, with a reason. model.InvalidSpoiled (填写不清) invalidates only that choice. Any
// other reason invalidates the whole paper ballot: the second result is the first such reason, or empty if there is
// none.
func ReadMarks(sent []Mark) (marks []vote.Mark, voiding model.InvalidReason, _ error) {
	if sent != nil {
		marks = make([]vote.Mark, len(sent))
	}
	for i, m := range sent {
		if (m.Choice == vote.Invalid) != (m.Reason != model.InvalidNone) {
			return nil, "", fault.InvalidField(fmt.Sprintf("body.marks[%d].invalid_reason", i), "无效须说明原因，有效的不填")
		}
		if m.Reason != model.InvalidSpoiled {
			voiding = cmp.Or(voiding, m.Reason)
		}
		marks[i] = vote.Mark{MotionID: m.MotionID, Choice: m.Choice, Options: m.Options}
	}
	return marks, voiding, nil
}

// OptionTally holds the votes for one option or candidate, with its rank and its result, such as elected.
type OptionTally struct {
	Code  string `json:"code"`
	Label string `json:"label"`
	Count
	Standing  vote.OptionStanding `json:"standing" enum:"@option_standing"`
	Rank      int                 `json:"rank" doc:"the option's rank, starting at 1; options that are tied, counting both voters and floor area, share a rank"`
	Withdrawn bool                `json:"withdrawn"`
	ByLot     bool                `json:"by_lot" doc:"true if the option was elected by drawing lots (抽签)"`
	Rate      Rate                `json:"rate" doc:"the option's votes as a share of those who took part"`
}

// DrawnLot records a drawing of lots (抽签) that broke a tie.
type DrawnLot struct {
	Drawn     []string      `json:"drawn" minItems:"1" maxItems:"30" doc:"the codes of the options that were drawn for the open seats"`
	DrawnOn   quantity.Date `json:"drawn_on" format:"date"`
	Witnesses []string      `json:"witnesses" minItems:"2" maxItems:"10" doc:"the names of the witnesses"`
}

// addOptions completes the tally of a motion with options, or of an owners' assembly (业主大会). It adds the options'
// results and clears the fields that do not apply, such as the approval shortfall.
func (out *Tally) addOptions(t *count.Tally) {
	if t.Method != vote.Assembly && !t.Method.HasOptions() {
		return
	}
	short := t.Result.Shortfall
	out.Shortfall = api.Some(Shortfall{QuorumHeads: short.QuorumHeads, QuorumArea: short.QuorumArea})
	for _, o := range t.Options {
		out.Options = append(out.Options, OptionTally{Code: o.Code, Label: roster.MaskNumbersIn(o.Label),
			Count: CountOf(o.Count), Standing: o.Standing, Rank: o.Rank, Withdrawn: o.Withdrawn, ByLot: o.ByLot,
			Rate: RateOf(o.Count, t.Totals.Participating())})
	}
	if out.NextStep, out.Lot = t.Next, (*DrawnLot)(t.Lot); t.Method == vote.Election {
		out.OpenSeats = new(t.OpenSeats)
	}
	if t.Method != vote.Assembly {
		return
	}
	out.Agree, out.Oppose, out.Abstain = api.Maybe[Count]{}, api.Maybe[Count]{}, api.Maybe[Count]{}
	out.hideChoicesOfParts()
}

// AssemblyTally holds the participation in an owners' assembly (业主大会) and the tally of each of its motions.
type AssemblyTally struct {
	Tally
	Motions []Tally `json:"motions"`
}

// AssemblyTallyOf converts the tally of an owners' assembly (业主大会) to its response body. With forResidents it hides the
// breakdowns that could reveal a voter's choice.
func AssemblyTallyOf(t *count.Tally, forResidents bool) AssemblyTally {
	shape := func(t *count.Tally) Tally {
		shaped := TallyOf(t.MotionID, t)
		if forResidents && t.Open {
			shaped.hideFromResidents(t)
		}
		return shaped
	}
	out := AssemblyTally{Tally: shape(t)}
	out.Motions = slicex.Map(t.Motions, shape)
	return out
}
