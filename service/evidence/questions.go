package evidence

import (
	"cmp"
	"reflect"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
)

// optionsFeature is a feature name for the "requires" list of a vote's signed result. It says that the ballots choose
// among options or answer the several motions of an owners' assembly (业主大会).
const optionsFeature = "options"

// Question is an election or another motion with options, or one motion of an owners' assembly (业主大会), as frozen at
// publication.
type Question struct {
	ID            string        `json:"id"`
	Title         string        `json:"title"`
	TextDigest    string        `json:"text_sm3"`
	Question      string        `json:"question"`
	Summary       string        `json:"summary,omitempty"`
	Kind          string        `json:"kind"`
	Subject       string        `json:"subject"`
	VersionDigest string        `json:"version_sm3,omitempty"`
	Method        vote.Method   `json:"method"`
	Options       []Option      `json:"options,omitempty"`
	Seats         int           `json:"seats,omitempty"`
	Alternates    int           `json:"alternates,omitempty"`
	Order         vote.Order    `json:"order,omitempty"`
	Tie           vote.TieBreak `json:"tie,omitempty"`
	FollowsID     string        `json:"follows_id,omitempty"`
}

// Option is a candidate or other option in the signed result. Of a candidate's address, only the building is stated.
// The home is included as a digest, because every voter can read the result.
type Option struct {
	Code      string           `json:"code"`
	Label     string           `json:"label"`
	Detail    string           `json:"detail,omitempty"`
	Building  string           `json:"building,omitempty"`
	Owner     string           `json:"owner_sm3,omitempty"`
	Withdrawn bool             `json:"withdrawn,omitempty"`
	Ref       *model.OptionRef `json:"ref,omitempty"`
}

// QuestionResult is the signed tally and result of one motion on a ballot, such as one item of an owners' assembly
// (业主大会).
type QuestionResult struct {
	ID        string        `json:"id"`
	Rule      Rule          `json:"rule"`
	Tally     Tally         `json:"tally"`
	Options   []OptionTally `json:"options,omitempty"`
	OpenSeats int           `json:"open_seats,omitempty"`
	Result    Result        `json:"result"`
	// Uncorrected is the result on the voter roll as published. It is set only if the roll was corrected.
	Uncorrected *Uncorrected `json:"uncorrected,omitempty"`
}

// OptionTally is the vote count, rank and result of one option.
type OptionTally struct {
	Code string `json:"code"`
	Count
	Rank     int                 `json:"rank"`
	Standing vote.OptionStanding `json:"standing"`
}

// Uncorrected is a question's result on the voter roll as published, before corrections.
type Uncorrected struct {
	Outcome vote.Outcome `json:"outcome"`
	Elected []string     `json:"elected,omitempty"`
}

func questionsOf(m *model.Motion) (questions []Question) {
	if m.IsPlain() {
		return nil
	}
	return slicex.Map(m.Motions(), questionOf)
}

func questionOf(m *model.Motion) Question {
	c := m.Contest
	q := Question{
		ID: m.ID, Title: m.Title, TextDigest: digestOf([]byte(m.Text)), Question: m.Question, Summary: m.Summary,
		Kind: string(m.Kind), Subject: string(m.Subject), VersionDigest: m.VersionDigest, Method: m.Method,
		Seats: c.Seats, Alternates: c.Alternates, Order: c.Order, Tie: c.Tie, FollowsID: c.FollowsID,
	}
	for _, o := range c.Options {
		signed := Option{Code: o.Code, Label: o.Label, Detail: o.Detail, Building: o.Building, Withdrawn: o.Withdrawn,
			Ref: o.Ref}
		if o.OwnerID != "" {
			r := newRecord(ownerFormat)
			r.addField("owner_id", o.OwnerID)
			r.addField("property_id", o.PropertyID)
			r.addField("home", o.Home)
			signed.Owner = r.sumDigest()
		}
		q.Options = append(q.Options, signed)
	}
	return q
}

// IsAssembly reports whether the motion is an assembly (业主大会), which puts one or more questions on one ballot.
func (m Motion) IsAssembly() bool { return len(m.Questions) > 0 && m.Questions[0].ID != m.ID }

// MatchesQuestions reports whether a stored motion has the same options, and for an owners' assembly (业主大会) the same
// motions, as the signed result. The argument may also be a single motion of an assembly.
func (m Motion) MatchesQuestions(stored *model.Motion) bool {
	if stored.AssemblyID == "" {
		return reflect.DeepEqual(m.Questions, questionsOf(stored))
	}
	own := questionOf(stored)
	return slices.ContainsFunc(m.Questions, func(q Question) bool { return reflect.DeepEqual(q, own) })
}

// VoteRule returns the legal rule for the question's kind. For an unknown kind it returns the zero Rule, under which
// nothing passes.
func (q Question) VoteRule() vote.Rule {
	return map[string]vote.Rule{vote.Special.Code: vote.Special, vote.Ordinary.Code: vote.Ordinary}[q.Kind]
}

// Terms returns the question's seats, alternates and order as a vote.Seats.
func (q Question) Terms() vote.Seats {
	return vote.Seats{Seats: q.Seats, Alternates: q.Alternates, Order: q.Order}
}

func (q Question) form() vote.Question {
	form := vote.Question{MotionID: q.ID, Seats: q.Seats}
	form.Codes = slicex.Map(q.Options, func(o Option) string { return o.Code })
	return form
}

// Seating converts the result of a question with options to a vote.Seating.
func (r QuestionResult) Seating(q Question) vote.Seating {
	s := vote.Seating{Result: r.Result.VoteResult(), OpenSeats: r.OpenSeats}
	for i, o := range r.Options {
		s.Places = append(s.Places, vote.Place{Rank: o.Rank, Standing: o.Standing,
			Option: vote.Option{Code: o.Code, Count: o.VoteCount(), Withdrawn: q.Options[i].Withdrawn}})
	}
	return s
}

// countedBallot is the ballot version that counts for one voter, with that voter's weight.
type countedBallot struct {
	*BallotLine
	weight Count
}

// countQuestions counts the ballots separately for each of m.Questions. It returns nil if there are no such questions.
func countQuestions(m Motion, roll []RollLine, lines []BallotLine) []QuestionResult {
	if len(m.Questions) == 0 {
		return nil
	}
	var whole Count
	var ballots []countedBallot
	versions := byVoter(lines)
	for _, voter := range roll {
		weight := Count{Heads: voter.Heads, Area: voter.Area}
		whole.addCount(weight)
		if _, current := replayVersions(lines, versions[voter.Ref]); current != nil {
			ballots = append(ballots, countedBallot{current, weight})
		}
	}
	voided := countMissing(m, roll, lines)
	results := make([]QuestionResult, len(m.Questions))
	for i, q := range m.Questions {
		t := newTally(nil)
		t.Roll, t.Voided, t.ByChannel = whole, voided, []ChannelTally{}
		results[i] = countQuestion(q, t, ballots)
	}
	return results
}

func countQuestion(q Question, t Tally, ballots []countedBallot) QuestionResult {
	ticks := map[string]vote.Count{}
	for _, b := range ballots {
		mark := vote.MarkOn(q.ID, b.Choice, b.Marks)
		t.countBallot(vote.Entry{Choice: mark.Choice, Reason: string(cmp.Or(b.InvalidReason, model.InvalidSpoiled))},
			b.weight)
		for _, code := range mark.Options {
			ticks[code] = ticks[code].Add(b.weight.VoteCount())
		}
	}
	rule := q.VoteRule()
	r := QuestionResult{ID: q.ID, Rule: ruleOf(rule), Tally: t}
	r.Rule.Citation = "" // a later release may reword the citation, and its recount must still match byte for byte
	if !q.Method.HasOptions() {
		r.Result = resultOf(rule.Decide(t.Totals()))
		return r
	}
	options := make([]vote.Option, len(q.Options))
	for i, o := range q.Options {
		options[i] = vote.Option{Code: o.Code, Count: ticks[o.Code], Withdrawn: o.Withdrawn}
	}
	seating := rule.Elect(q.Terms(), t.Totals(), options)
	r.Result, r.OpenSeats = resultOf(seating.Result), seating.OpenSeats
	for _, p := range seating.Places {
		r.Options = append(r.Options, OptionTally{Code: p.Code, Count: CountOf(p.Count), Rank: p.Rank, Standing: p.Standing})
	}
	return r
}

// verdictOf returns a motion's overall result. For a yes-or-no motion it applies the rule to the tally; for a motion
// with options it takes that count's result; for an owners' assembly (业主大会) it summarises its motions.
func verdictOf(m Motion, rule vote.Rule, t Tally, questions []QuestionResult) vote.Result {
	verdicts := slicex.Map(questions, func(q QuestionResult) vote.Result { return q.Result.VoteResult() })
	switch {
	case m.IsAssembly():
		return vote.Summarise(rule.Attendance(t.Totals()), verdicts)
	case len(verdicts) > 0:
		return verdicts[0]
	}
	return rule.Decide(t.Totals())
}

// addQuestions sets a vote's overall outcome; s.Tally must already be set. For a motion with options, such as an
// election, and for each motion of an owners' assembly (业主大会), it also counts the ballots and stores that result in
// s.Questions.
func (s *Sealed) addQuestions(rule vote.Rule, roll []RollLine, corrections []Correction, lines []BallotLine) {
	s.Questions = countQuestions(s.Motion, roll, lines)
	s.Result = resultOf(verdictOf(s.Motion, rule, s.Tally, s.Questions))
	if len(s.Questions) == 0 {
		return
	}
	s.Requires = []string{optionsFeature}
	if s.Motion.IsAssembly() {
		s.Tally.Abstain = Count{} // an assembly's ballots choose nothing as a whole
	}
	if len(corrections) == 0 {
		return
	}
	for i, first := range countQuestions(s.Motion, publishedRoll(roll, corrections), lines) {
		s.Questions[i].Uncorrected = &Uncorrected{Outcome: first.Result.Outcome,
			Elected: first.Seating(s.Motion.Questions[i]).ListCodes(vote.Elected)}
	}
}

const questionsExplanation = `
选项、选举和业主大会
result.json 的 motion.questions 是发布时固定的各项议题：表决方式（yes_no 是否同意，choose_one 多选一，election 选举）、选项、名额、排序和票数相同时的办法；` +
	`questions 是各议题单独的计票。业主大会各议题的原文在 questions.json 中；业主大会本身的 tally 只计交票的人数和面积，result 只是各议题结论的汇总。
ballots.jsonl 的 marks 是一张票对各议题的选择和所选的选项；没有写在 marks 中的议题以该行的 choice 为准。这类票的摘要格式名为 gongdi-ballot/3。
每个选项须取得参与表决的人数和面积的多数才能当选；已退出的选项（withdrawn）仍计票，但不分配名额。lots.jsonl（如有）是封存后登记并签名的抽签结果。
`
