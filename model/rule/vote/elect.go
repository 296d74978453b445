package vote

import (
	"cmp"
	"math/big"
	"slices"
)

// Order ranks options that all have the majority.
type Order string

// The orders: by heads and, where those are equal, by area; or by share of heads plus share of area.
const (
	HeadsThenArea Order = "heads_then_area"
	SumOfShares   Order = "sum_of_shares"
)

// TieBreak is how a tie for the last seat is ended. Never by name, code or position.
type TieBreak string

// The ways.
const (
	Revote TieBreak = "revote"
	ByLot  TieBreak = "lot"
)

// OptionStanding is what became of an option.
type OptionStanding string

// The standings. The winner of ChooseOne is Elected.
const (
	Elected    OptionStanding = "elected"
	Alternate  OptionStanding = "alternate"
	Tied       OptionStanding = "tied"
	NotElected OptionStanding = "not_elected"
)

// Further outcomes: of an election that filled some seats, and of an assembly that passed some questions.
const (
	PartlyElected Outcome = "partly_elected"
	PartlyPassed  Outcome = "partly_passed"
)

// Seats are the published terms of a question with options. ChooseOne has one seat and no alternate.
type Seats struct {
	Seats, Alternates int
	Order             Order
}

// An Option is a candidate, scheme or company with those who ticked it.
type Option struct {
	Code      string
	Count     Count
	Withdrawn bool // it stays in the count and is passed over
}

// A Place is an option with what became of it. Options with equal votes share a Rank, which counts from 1.
type Place struct {
	Option
	Rank     int
	Standing OptionStanding
}

// A Seating is a question with options judged by a rule. Places, in the order of the options given, and
// OpenSeats follow the literal reading. Of the Shortfall only the quorum's part is set.
type Seating struct {
	Result
	Places    []Place
	OpenSeats int
}

// Elect gives the seats. Every option needs the rule's majority of those taking part, by heads and by
// area; the most votes alone never win. The Outcome is Undetermined where counting disputable papers as
// taking part, or the unknown ticks of voided ballots, would change who is elected.
//
// Law: Civil Code art. 278 para. 2, applied to each option; 杭州市物业管理条例 art. 28 on alternates.
// Choice: docs/adr/0032-assemblies.md.
func (r Rule) Elect(terms Seats, t Totals, options []Option) Seating {
	s := r.seat(terms, t, options)
	if r.couldReseat(terms, t, options, s.With(Elected)) {
		s.Outcome = Undetermined
	}
	return s
}

// couldReseat tries the other readings. Of voided ballots the extremes are enough: all ticked nobody, or
// all ticked one option alone, which helps it most against every other.
func (r Rule) couldReseat(terms Seats, t Totals, options []Option, elected []string) bool {
	differs := func(t Totals, options []Option) bool {
		return !slices.Equal(r.seat(terms, t, options).With(Elected), elected)
	}
	argued := t
	argued.Abstain = t.Abstain.Add(t.Disputable)
	if differs(argued, options) {
		return true
	}
	if t.Voided.Heads == 0 {
		return false
	}
	for _, reading := range []Totals{t, argued} {
		reading.Abstain = reading.Abstain.Add(t.Voided)
		if differs(reading, options) {
			return true
		}
		for i := range options {
			helped := slices.Clone(options)
			if helped[i].Count = helped[i].Count.Add(t.Voided); differs(reading, helped) {
				return true
			}
		}
	}
	return false
}

// seat judges one reading.
func (r Rule) seat(terms Seats, t Totals, options []Option) Seating {
	s := Seating{Result: r.Attendance(t), Places: rankOptions(terms.Order, t.Roll, options), OpenSeats: terms.Seats}
	taking := t.Participating()
	byRank := make([][]*Place, len(options)) // of those that qualify
	for i := range s.Places {
		p := &s.Places[i]
		if s.QuorumMet && !p.Withdrawn && r.Approval.reachedBy(p.Count.Heads, taking.Heads) &&
			r.Approval.reachedBy(int64(p.Count.Area), int64(taking.Area)) {
			byRank[p.Rank-1] = append(byRank[p.Rank-1], p)
		}
	}
	ahead := 0
	for _, equals := range byRank {
		standing := NotElected
		switch {
		case ahead+len(equals) <= terms.Seats:
			standing, s.OpenSeats = Elected, s.OpenSeats-len(equals)
		case ahead < terms.Seats:
			standing = Tied
		case ahead < terms.Seats+terms.Alternates: // those who lose a tie have taken the first places
			standing = Alternate
		}
		for _, p := range equals {
			p.Standing = standing
		}
		ahead += len(equals)
	}
	s.setOutcome(terms.Seats)
	return s
}

func (s *Seating) setOutcome(seats int) {
	s.Passed = s.OpenSeats == 0
	switch s.Approved = s.Passed; {
	case s.Passed:
		s.Outcome = Passed
	case s.OpenSeats < seats:
		s.Outcome = PartlyElected
	default:
		s.Outcome = NotPassed
	}
}

// Attendance judges the quorum alone.
func (r Rule) Attendance(t Totals) Result {
	all := r.Decide(t)
	return Result{QuorumMet: all.QuorumMet, Outcome: NotPassed,
		Shortfall: Shortfall{QuorumHeads: all.Shortfall.QuorumHeads, QuorumArea: all.Shortfall.QuorumArea}}
}

func rankOptions(order Order, roll Count, options []Option) []Place {
	compare := func(a, b Count) int { return cmp.Or(cmp.Compare(a.Heads, b.Heads), cmp.Compare(a.Area, b.Area)) }
	if order == SumOfShares {
		compare = func(a, b Count) int { return sumOfShares(a, roll).Cmp(sumOfShares(b, roll)) }
	}
	places := make([]Place, len(options))
	for i, o := range options {
		places[i] = Place{Option: o, Rank: 1, Standing: NotElected}
		for _, other := range options {
			if compare(other.Count, o.Count) > 0 {
				places[i].Rank++
			}
		}
	}
	return places
}

// sumOfShares is h/N + s/A times N·A, so that nothing is divided.
func sumOfShares(c, roll Count) *big.Int {
	heads := new(big.Int).Mul(big.NewInt(c.Heads), big.NewInt(int64(roll.Area)))
	return heads.Add(heads, new(big.Int).Mul(big.NewInt(int64(c.Area)), big.NewInt(roll.Heads)))
}

// With returns the codes of the options that have a standing, in the order of Places.
func (s Seating) With(standing OptionStanding) (codes []string) {
	for _, p := range s.Places {
		if p.Standing == standing {
			codes = append(codes, p.Code)
		}
	}
	return codes
}

// AfterLot gives the open seats to the drawn; the other tied are the first alternates, if there are to be
// any. It reports false unless exactly as many of the tied were drawn as seats are open.
func (s Seating) AfterLot(terms Seats, drawn []string) (Seating, bool) {
	s.Places = slices.Clone(s.Places)
	wanted := s.OpenSeats
	for i := range s.Places {
		switch p := &s.Places[i]; {
		case p.Standing != Tied:
		case slices.Contains(drawn, p.Code):
			p.Standing, s.OpenSeats = Elected, s.OpenSeats-1
		case terms.Alternates > 0:
			p.Standing = Alternate
		default:
			p.Standing = NotElected
		}
	}
	fits := s.Outcome != Undetermined && wanted > 0 && len(drawn) == wanted && s.OpenSeats == 0
	s.setOutcome(terms.Seats)
	return s, fits
}

// RunOff returns the options and terms of the vote that follows a question with open seats; no options
// where none can follow.
//
// Without a winner it is between the first two, with all who tie for second place. In an election it is
// among the tied, or else among all who have no seat. A question that is undetermined, or that missed its
// quorum, is put again whole.
func (s Seating) RunOff(method Method, terms Seats) ([]string, Seats) {
	standing := slices.DeleteFunc(slices.Clone(s.Places), func(p Place) bool { return p.Withdrawn })
	tied := s.With(Tied)
	switch {
	case s.Outcome == Undetermined, !s.QuorumMet:
	case s.OpenSeats == 0:
		return nil, terms
	case method == ChooseOne:
		standing = firstTwo(standing)
	case len(tied) > 0:
		terms.Seats = s.OpenSeats
		terms.Alternates = min(terms.Alternates, terms.Seats, len(tied)-terms.Seats)
		return tied, terms
	default:
		terms.Seats = s.OpenSeats
		standing = slices.DeleteFunc(standing, func(p Place) bool { return p.Standing == Elected })
	}
	if method == ChooseOne && len(standing) < 2 {
		return nil, terms
	}
	var codes []string
	for _, p := range standing {
		codes = append(codes, p.Code)
	}
	terms.Seats = min(terms.Seats, len(codes))
	terms.Alternates = min(terms.Alternates, terms.Seats)
	return codes, terms
}

func firstTwo(places []Place) []Place {
	if len(places) < 2 {
		return places
	}
	second := slices.SortedFunc(slices.Values(places), func(a, b Place) int { return a.Rank - b.Rank })[1].Rank
	return slices.DeleteFunc(places, func(p Place) bool { return p.Rank > second })
}

// Summarise says of an assembly how its questions went, for lists and messages. It decides nothing.
func Summarise(attendance Result, questions []Result) Result {
	r, some := attendance, false
	r.Passed = len(questions) > 0
	for _, q := range questions {
		r.Passed = r.Passed && q.Passed
		some = some || q.Outcome == Passed || q.Outcome == PartlyElected
	}
	switch r.Approved = r.Passed; {
	case slices.ContainsFunc(questions, func(q Result) bool { return q.Outcome == Undetermined }):
		r.Outcome = Undetermined
	case r.Passed:
		r.Outcome = Passed
	case some:
		r.Outcome = PartlyPassed
	default:
		r.Outcome = NotPassed
	}
	return r
}
