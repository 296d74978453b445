package opinion

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/slicex"
)

// Hundredths is a number with two decimals, rounded half up: 6667 is 66.67.
type Hundredths int64

// MarshalJSON encodes the value as a JSON number with up to two decimals. It is for API responses and is never decoded.
func (h Hundredths) MarshalJSON() ([]byte, error) { return json.Marshal(float64(h) / 100) }

// DivideRounded returns n ÷ d, rounding halves away from zero. It returns 0 if d is not positive.
func DivideRounded(n, d int64) Hundredths {
	if d <= 0 {
		return 0
	}
	if n < 0 {
		return -DivideRounded(-n, d)
	}
	return Hundredths((2*n + d) / (2 * d))
}

// Percent returns part ÷ whole as a percentage with two decimals, or 0 if whole is 0.
func Percent(part, whole int64) Hundredths { return DivideRounded(part*10_000, whole) }

// Count is how often an option was chosen.
type Count struct {
	Option
	N     int64
	Share Hundredths // percentage of the valid answers
}

// RankedOption is the result of one option in a ranking question.
type RankedOption struct {
	Option
	Named  int64      `json:"named"`
	First  int64      `json:"first"`
	Points int64      `json:"points" doc:"the option's total points; with n options, each answer gives n to its first choice, n-1 to its second, and so on"`
	Mean   Hundredths `json:"mean_place"` // mean rank among those who ranked the option; 0 if nobody did
}

// Figure holds the statistics of one question. Percentages are based on Valid, which excludes blank answers and the
// built-in "don't know" (Unknown).
type Figure struct {
	Question *Question
	Valid    int64
	Unknown  int64
	Missing  int64 // respondents who saw the question and left it blank
	NotShown int64
	Counts   []Count
	Rate     *Hundredths // 满意率, in per cent
	Score    *Hundredths // 满意度得分, the mean of Weights
	Mean     *Hundredths
	Median   *Hundredths
	Places   []RankedOption // the most wanted first

	fairly bool // the middle grade (基本满意) counts as satisfied in Rate
}

// Tally accumulates the answer counts of a survey.
type Tally struct {
	questions []Question
	fairly    bool
	sums      []sum
	parents   []int  // the index of the question that each depends on; its own index for none
	shown     []bool // which questions were displayed in the response being counted
	N         int64  // number of responses
}

type sum struct {
	valid, unknown, missing, notShown int64
	counts, first, places             []int64
	numbers                           map[Decimal]int64
	at                                map[string]int
}

// NewTally returns an empty tally for the survey questions. If the argument fairly is true, the middle grade (基本满意)
// counts as satisfied.
func NewTally(questions []Question, fairly bool) *Tally {
	t := &Tally{questions: questions, fairly: fairly, sums: make([]sum, len(questions)), parents: parentsOf(questions),
		shown: make([]bool, len(questions))}
	for i := range questions {
		choices := questions[i].Choices()
		at := make(map[string]int, len(choices))
		for j, o := range choices {
			at[o.Code] = j
		}
		t.sums[i] = newSum(at)
	}
	return t
}

func newSum(at map[string]int) sum {
	n := len(at)
	all := make([]int64, 3*n)
	return sum{counts: all[:n:n], first: all[n : 2*n : 2*n], places: all[2*n:], at: at}
}

// Add counts one response.
func (t *Tally) Add(answers Answers) { t.countAnswers(answers, 1) }

// Remove subtracts a response that was added before.
func (t *Tally) Remove(answers Answers) { t.countAnswers(answers, -1) }

func (t *Tally) countAnswers(answers Answers, n int64) {
	t.N += n
	shown := markShown(t.shown, t.questions, t.parents, answers)
	for i := range t.questions {
		s, q := &t.sums[i], &t.questions[i]
		v, given := answers[q.Code]
		switch {
		case !shown[i]:
			s.notShown += n
		case !given:
			s.missing += n
		case v.isUnknown() && q.Type != Text:
			s.unknown += n
		default:
			s.valid += n
			s.addValue(q, v, n)
		}
	}
}

func (s *sum) addValue(q *Question, v Value, n int64) {
	switch q.Type {
	case Single, Satisfaction:
		s.addChoice(v.Text, n)
	case YesNo:
		s.addChoice(strconv.FormatBool(v.Yes), n)
	case Scale:
		s.addChoice(v.Number.String(), n)
		s.addNumber(v.Number, n)
	case Number:
		s.addNumber(v.Number, n)
	case Multiple:
		for _, code := range v.Codes {
			s.addChoice(code, n)
		}
	case Ranking:
		for place, code := range v.Codes {
			s.addChoice(code, n)
			j, known := s.at[code]
			if !known {
				continue
			}
			s.places[j] += n * int64(place+1)
			if place == 0 {
				s.first[j] += n
			}
		}
	case Text:
	}
}

func (s *sum) addChoice(code string, n int64) {
	if j, known := s.at[code]; known {
		s.counts[j] += n
	}
}

func (s *sum) addNumber(v Decimal, n int64) {
	if s.numbers == nil {
		s.numbers = map[Decimal]int64{}
	}
	if s.numbers[v] += n; s.numbers[v] == 0 {
		delete(s.numbers, v)
	}
}

// Figures returns the statistics of every question.
func (t *Tally) Figures() []Figure {
	out := make([]Figure, len(t.questions))
	for i := range t.questions {
		out[i] = t.Figure(i)
	}
	return out
}

// Figure returns the statistics of question i.
func (t *Tally) Figure(i int) Figure {
	q, s := &t.questions[i], &t.sums[i]
	f := Figure{Question: q, Valid: s.valid, Unknown: s.unknown, Missing: s.missing, NotShown: s.notShown,
		fairly: t.fairly}
	for j, o := range q.Choices() {
		f.Counts = append(f.Counts, Count{o, s.counts[j], Percent(s.counts[j], s.valid)})
	}
	switch q.Type {
	case Satisfaction:
		f.Rate, f.Score = f.satisfactionFigures(t.fairly)
	case Scale, Number:
		f.Mean, f.Median = s.mean(), s.median()
	case Ranking:
		f.Places = s.rankOptions(q.Options)
	case Single, Multiple, Text, YesNo:
	}
	return f
}

// KeepOnly resets the counts of all questions except those at the given indexes.
func (t *Tally) KeepOnly(indexes ...int) {
	for i := range t.sums {
		if !slices.Contains(indexes, i) {
			t.sums[i] = newSum(t.sums[i].at)
		}
	}
}

// gradeIndex returns the position of a satisfaction grade's code on the full five-grade scale (Grades), where 0 is the
// best, or -1. The position does not depend on how many grades a question offers.
func gradeIndex(code string) int {
	return slices.IndexFunc(Grades, func(g Option) bool { return g.Code == code })
}

// Satisfied returns the number of satisfied answers to a satisfaction question. If the argument fairly is true, it
// includes 基本满意.
func (f *Figure) Satisfied(fairly bool) (n int64) {
	for _, c := range f.Counts {
		if isSatisfied(c.Code, fairly) {
			n += c.N
		}
	}
	return n
}

func isSatisfied(code string, fairly bool) bool {
	if fairly {
		return gradeIndex(code) <= middleGrade
	}
	return gradeIndex(code) <= goodGrade
}

// RateFormula returns the formula of Rate in the question's own grade labels: （满意＋比较满意）÷有效回答. It returns "" unless this
// is a satisfaction question.
func (f *Figure) RateFormula() string {
	if f.Question.Type != Satisfaction {
		return ""
	}
	var labels []string
	for _, c := range f.Counts {
		if isSatisfied(c.Code, f.fairly) {
			labels = append(labels, c.Label)
		}
	}
	satisfied := cmp.Or(strings.Join(labels, "＋"), "0")
	if len(labels) > 1 {
		satisfied = "（" + satisfied + "）"
	}
	return satisfied + "÷有效回答"
}

func (f *Figure) satisfactionFigures(fairly bool) (rate, score *Hundredths) {
	if f.Valid == 0 {
		return nil, nil
	}
	points := slicex.Sum(f.Counts, func(c Count) int64 { return c.N * Weights[gradeIndex(c.Code)] })
	r, p := Percent(f.Satisfied(fairly), f.Valid), DivideRounded(points*100, f.Valid)
	return &r, &p
}

func (s *sum) mean() *Hundredths {
	if s.valid == 0 {
		return nil
	}
	var total int64
	for v, n := range s.numbers {
		total += int64(v) * n
	}
	m := DivideRounded(total, s.valid*int64(DecimalUnit/100))
	return &m
}

func (s *sum) median() *Hundredths {
	if s.valid == 0 {
		return nil
	}
	values := slices.Sorted(maps.Keys(s.numbers))
	at := func(place int64) Decimal {
		for _, v := range values {
			if place -= s.numbers[v]; place < 0 {
				return v
			}
		}
		return 0
	}
	m := DivideRounded(int64(at((s.valid-1)/2)+at(s.valid/2)), 2*int64(DecimalUnit/100))
	return &m
}

func (s *sum) rankOptions(options []Option) []RankedOption {
	out := make([]RankedOption, 0, len(options))
	for j, o := range options {
		p := RankedOption{Option: o, Named: s.counts[j], First: s.first[j]}
		p.Points = int64(len(options)+1)*p.Named - s.places[j]
		p.Mean = DivideRounded(s.places[j]*100, p.Named)
		out = append(out, p)
	}
	slices.SortStableFunc(out, func(a, b RankedOption) int { return cmp.Compare(b.Points, a.Points) })
	return out
}
