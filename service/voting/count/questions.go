package count

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
)

// Option is an option or candidate with its votes, rank and status, such as elected.
type Option struct {
	model.Option
	Count    vote.Count
	Rank     int
	Standing vote.OptionStanding
	ByLot    bool `json:",omitempty"` // True if the option won by drawing lots.
}

// Lot is a drawing of lots (抽签) that broke a tie.
type Lot struct {
	Drawn     []string
	DrawnOn   quantity.Date
	Witnesses []string
}

// NextStep is how the unfilled seats of a sealed election or choose-one motion can be filled: by drawing lots or by a
// run-off vote.
type NextStep string

// The ways to continue an undecided election: drawing lots (抽签) or a run-off vote (再次投票).
const (
	DrawLot    NextStep = "lot"
	HoldRunOff NextStep = "run_off"
)

// Counted returns the tallies that carry an outcome: one for each motion of an owners' assembly (业主大会) or, for a single
// motion, t itself.
func (t *Tally) Counted() []*Tally {
	if t.Method == vote.Assembly {
		return t.Motions
	}
	return []*Tally{t}
}

// Find returns the tally of the motion with the given id: t itself or, for an owners' assembly (业主大会), one of
// t.Motions. It returns nil if there is none.
func (t *Tally) Find(motionID string) *Tally {
	for _, one := range append([]*Tally{t}, t.Motions...) {
		if one.MotionID == motionID {
			return one
		}
	}
	return nil
}

// Seating returns the tally's result, open seats and ranked options as a vote.Seating.
func (t *Tally) Seating() vote.Seating {
	s := vote.Seating{Result: t.Result, OpenSeats: t.OpenSeats}
	for _, o := range t.Options {
		s.Places = append(s.Places, vote.Place{Rank: o.Rank, Standing: o.Standing,
			Option: vote.Option{Code: o.Code, Count: o.Count, Withdrawn: o.Withdrawn}})
	}
	return s
}

func (t *Tally) setSeating(options []model.Option, s vote.Seating) {
	t.Result, t.OpenSeats, t.Options = s.Result, s.OpenSeats, make([]Option, len(options))
	for i, p := range s.Places {
		t.Options[i] = Option{Option: options[i], Count: p.Count, Rank: p.Rank, Standing: p.Standing,
			ByLot: t.Lot != nil && slices.Contains(t.Lot.Drawn, p.Code)}
	}
}

func (t *Tally) summarise() {
	verdicts := slicex.Map(t.Motions, func(q *Tally) vote.Result { return q.Result })
	t.Result = vote.Summarise(t.Rule.Attendance(t.Totals), verdicts)
}

// addSignedQuestions fills t from a vote's signed final result (封存): the outcome of each motion of an owners' assembly
// (业主大会), and of each option or candidate. Ties that were decided by drawing lots (抽签) are applied.
func (t *Tally) addSignedQuestions(s evidence.Sealed, lots []evidence.Lot) {
	if !s.Motion.IsAssembly() {
		if len(s.Questions) > 0 {
			t.addSignedOptions(s, 0, lots)
		}
		return
	}
	t.Method, t.Totals.Abstain = vote.Assembly, s.Tally.Participating.VoteCount()
	for i, signed := range s.Questions {
		q := newSigned(signed.ID, s.Motion.Questions[i].VoteRule(), signed.Tally, signed.Result)
		q.AsOf, q.Papers = t.AsOf, t.Papers
		q.addSignedOptions(s, i, lots)
		t.Motions = append(t.Motions, q)
	}
	t.summarise()
}

func (t *Tally) addSignedOptions(s evidence.Sealed, i int, lots []evidence.Lot) {
	q := s.Motion.Questions[i]
	if t.Method, t.Uncorrected = q.Method, s.Questions[i].Uncorrected; !q.Method.HasOptions() {
		return
	}
	seating := s.Questions[i].Seating(q)
	for _, lot := range lots {
		if after, fits := s.SeatingAfter(lot); fits && lot.MotionID == q.ID {
			seating, t.Lot = after, &Lot{Drawn: lot.Drawn, DrawnOn: lot.DrawnOn}
		}
	}
	options := make([]model.Option, len(q.Options))
	for i, o := range q.Options {
		options[i] = model.Option{Code: o.Code, Label: o.Label, Detail: o.Detail, Building: o.Building,
			Withdrawn: o.Withdrawn, Ref: o.Ref}
	}
	t.setSeating(options, seating)
	if q.Tie == vote.ByLot && seating.Outcome != vote.Undetermined && len(seating.ListCodes(vote.Tied)) > 0 {
		t.Next = DrawLot
	} else if codes, _ := seating.RunOff(q.Method, q.Terms()); len(codes) > 0 {
		t.Next = HoldRunOff
	}
}

// onQuestion returns copies of the voters in which Choice is each voter's answer to one question of an assembly.
func onQuestion(voters []Voter, motionID string) []Voter {
	rows, out := make([]model.RollVoter, len(voters)), make([]Voter, len(voters))
	for i, v := range voters {
		rows[i] = *v.RollVoter
		if rows[i].Choice = vote.MarkOn(motionID, v.Choice, v.Marks).Choice; rows[i].Choice == vote.Invalid {
			rows[i].InvalidReason = cmp.Or(v.InvalidReason, model.InvalidSpoiled)
		}
		out[i] = Voter{RollVoter: &rows[i], Proof: v.Proof, Marks: v.Marks}
	}
	return out
}

// markedVoters selects a motion's voters with the answers (marks) on their counted ballots. Its first argument says
// whether choices are wanted. If it is false, the query skips the answers that came through the online channel. Answers
// on paper are needed even to count turnout: a voter whose answer to a question is unclear has not taken part in that
// question.
const markedVoters = `SELECT v.building, v.unit, v.channel, v.choice, v.invalid_reason, v.area, v.unconfirmed,
v.open_conflict, IFNULL(b.proof, ''), b.marks, IFNULL(b.id, '')
FROM roll_voters v LEFT JOIN ballots b ON (? OR v.channel <> 'online')
AND b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version WHERE v.motion_id = ?`

func readMarkedVoters(tx *gorm.DB, motionID string, withChoices bool) ([]Voter, error) {
	var rows []*Voter
	err := store.RunQueries(tx, store.Query{SQL: markedVoters, Args: []any{withChoices, motionID},
		NextRow: store.AppendTo(&rows, func(v *Voter) []any {
			v.RollVoter = &model.RollVoter{}
			return []any{&v.Building, &v.Unit, &v.Channel, &v.Choice, &v.InvalidReason, &v.Area, &v.Unconfirmed,
				&v.OpenConflict, &v.Proof, store.JSONColumn(&v.Marks), &v.ballotID}
		})})
	if err != nil {
		return nil, fmt.Errorf("count the marks of motion %s: %w", motionID, err)
	}
	return slicex.Map(rows, func(v *Voter) Voter { return *v }), nil
}

// countMarks computes the tally of a motion or an owners' assembly (业主大会) from its voters.
func (t *Tally) countMarks(m *model.Motion, voters []Voter) {
	empty := *t
	sum := t.addParts(voters)
	t.Totals, t.Reasons = sum.Totals, sum.Reasons
	switch {
	case m.IsAssembly():
		for _, one := range m.Motions() {
			q := empty
			q.MotionID, q.Method, q.Rule = one.ID, one.Method, one.Rule()
			q.countMarks(one, onQuestion(voters, one.ID))
			t.Motions = append(t.Motions, &q)
		}
		t.summarise()
	case !t.Open:
		t.Result = t.Rule.Attendance(t.Totals)
	case m.HasOptions():
		t.setSeating(m.Contest.Options, t.Rule.Elect(m.Contest.Terms(), t.Totals, countTicks(m, voters)))
	default:
		t.Result = t.Rule.Decide(t.Totals)
	}
}

func countTicks(m *model.Motion, voters []Voter) []vote.Option {
	ticks := map[string]vote.Count{}
	for _, v := range voters {
		for _, code := range vote.MarkOn(m.ID, v.Choice, v.Marks).Options {
			ticks[code] = ticks[code].Add(vote.Count{Heads: 1, Area: v.Area})
		}
	}
	options := make([]vote.Option, len(m.Contest.Options))
	for i, o := range m.Contest.Options {
		options[i] = vote.Option{Code: o.Code, Count: ticks[o.Code], Withdrawn: o.Withdrawn}
	}
	return options
}
