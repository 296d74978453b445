package vote_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// A ticked ballot is a text of one-letter codes, or one of these.
const (
	silent     = ""
	noneOfThem = "-"
	abstaining = "0"
)

// election is a question with every voter's area and ballot.
type election struct {
	rule      vote.Rule
	terms     vote.Seats
	codes     string
	withdrawn string
	areas     []int64
	ballots   []string
}

// example is the roll of the worked examples: owners 1–8 have 60 m², 9 and 10 have 90, 11 and 12 have 120.
func example(codes string, terms vote.Seats, ballots map[string][]int) election {
	e := election{rule: vote.Ordinary, terms: terms, codes: codes, ballots: make([]string, 12),
		areas: []int64{6000, 6000, 6000, 6000, 6000, 6000, 6000, 6000, 9000, 9000, 12000, 12000}}
	for ticks, owners := range ballots {
		for _, owner := range owners {
			e.ballots[owner-1] = ticks
		}
	}
	return e
}

func (e election) elect() vote.Seating {
	q := vote.Question{Codes: strings.Split(e.codes, ""), Seats: e.terms.Seats}
	var t vote.Totals
	ticked := map[string]vote.Count{}
	for i, ballot := range e.ballots {
		one, ticks := vote.Count{Heads: 1, Area: quantity.Area(e.areas[i])}, strings.Split(ballot, "")
		switch t.Roll = t.Roll.Add(one); {
		case ballot == silent:
		case ballot == noneOfThem:
			t.Oppose = t.Oppose.Add(one)
		case ballot == abstaining:
			t.Abstain = t.Abstain.Add(one)
		case q.FindFlaw(vote.Mark{Choice: vote.Agree, Options: ticks}) != vote.NoFlaw:
			t.Invalid, t.Disputable = t.Invalid.Add(one), t.Disputable.Add(one)
		default:
			t.Agree = t.Agree.Add(one)
			for _, code := range ticks {
				ticked[code] = ticked[code].Add(one)
			}
		}
	}
	var options []vote.Option
	for _, code := range q.Codes {
		options = append(options, vote.Option{Code: code, Count: ticked[code], Withdrawn: strings.Contains(e.withdrawn, code)})
	}
	return e.rule.Elect(e.terms, t, options)
}

// describe says "outcome elected/tied/alternates open seats", each group by rank.
func describe(s vote.Seating) string {
	s.Places = slices.SortedStableFunc(slices.Values(s.Places), func(a, b vote.Place) int { return a.Rank - b.Rank })
	with := func(standing vote.OptionStanding) string { return strings.Join(s.ListCodes(standing), "") }
	return fmt.Sprintf("%s %s/%s/%s %d", s.Outcome, with(vote.Elected), with(vote.Tied), with(vote.Alternate), s.OpenSeats)
}

var (
	fiveSeats = vote.Seats{Seats: 5, Alternates: 2}
	oneSeat   = vote.Seats{Seats: 1}
	firstVote = map[string][]int{"ABCEG": {1, 2, 3}, "ABDEG": {4}, "ABDFG": {5}, "ACDEF": {6}, "ABDEF": {9}, "ABCDF": {11, 12}}
	tiedVote  = map[string][]int{"ABCDE": {1, 2, 3}, "ABCDF": {4, 5, 6}, "ABCEF": {7, 8}, "ABDEF": {11}, "ABCD": {12}}
)

func TestWorkedExamplesOfOptions(t *testing.T) {
	oneTooMany := example("ABCDEFG", fiveSeats, firstVote)
	oneTooMany.ballots[11] = "ABCDEF"
	withdrawn := example("ABCDEFG", fiveSeats, firstVote)
	withdrawn.withdrawn = "B"
	ordered := map[string][]int{"WX": {1, 2, 3, 4}, "XY": {5, 6}, "WY": {9, 11, 12}}
	special := example("AB", oneSeat, map[string][]int{"A": {1, 2, 3, 9, 11, 12}, "B": {4, 5, 6}})
	special.rule = vote.Special
	for name, c := range map[string]struct {
		election
		want, runOff string
	}{
		"E1 five are elected, F is the only alternate and G fails on area": {
			example("ABCDEFG", fiveSeats, firstVote), "passed ABDCE//F 0", ""},
		"E2 a tie leaves its seat open": {example("ABCDEFG", fiveSeats, tiedVote), "partly_elected ABCD/EF/ 1", "EF"},
		"E3 a spoiled paper that would restore the quorum leaves it undetermined": {
			oneTooMany, "undetermined // 5", "ABCDEFG"},
		"E4 heads then area elects X": {example("WXY", vote.Seats{Seats: 2}, ordered), "passed WX// 0", ""},
		"E4 the sum of shares elects Y": {
			example("WXY", vote.Seats{Seats: 2, Order: vote.SumOfShares}, ordered), "passed WY// 0", ""},
		"E5 the most votes do not win": {example("ABC", oneSeat,
			map[string][]int{"A": {1, 2, 3, 4}, "B": {5, 9, 11}, "C": {6}, noneOfThem: {12}}), "not_passed // 1", "AB"},
		"E6 one has the heads and the other the area": {example("ABC", oneSeat,
			map[string][]int{"A": {1, 2, 3, 4, 5}, "B": {6, 9, 11, 12}}), "not_passed // 1", "AB"},
		"all who tie for second place are in the run-off": {example("ABCD", oneSeat,
			map[string][]int{"A": {9, 10, 11, 12}, "B": {1, 2}, "C": {3, 4}, "D": {5}}), "not_passed // 1", "ABC"},
		"a missed quorum eliminates no option": {example("ABC", oneSeat,
			map[string][]int{"A": {1, 2}, "B": {3}}), "not_passed // 1", "ABC"},
		"exactly half is no majority": {example("AB", oneSeat,
			map[string][]int{"A": {1, 2, 9, 11, 12}, abstaining: {3, 4, 5, 6, 7}}), "not_passed // 1", "AB"},
		"two thirds do not win a special question": {special, "not_passed // 1", "AB"},
		"who has withdrawn is passed over":         {withdrawn, "passed ADCEF// 0", ""},
	} {
		got, method := c.elect(), vote.Election
		if c.terms.Seats == 1 {
			method = vote.ChooseOne
		}
		if codes, _ := got.RunOff(method, c.terms); describe(got) != c.want || strings.Join(codes, "") != c.runOff {
			t.Errorf("%s: %s with a run-off among %v", name, describe(got), codes)
		}
	}
	var counts []string
	for _, p := range example("ABCDEFG", fiveSeats, firstVote).elect().Places {
		counts = append(counts, fmt.Sprintf("%s %d/%d", p.Code, p.Count.Heads, p.Count.Area/100))
	}
	if got := strings.Join(counts, ", "); got != "A 9/690, B 8/630, C 6/480, D 6/510, E 6/390, F 5/450, G 5/300" {
		t.Errorf("E1 counts %s", got)
	}
	oneTooMany.ballots[11] = abstaining
	if got := describe(oneTooMany.elect()); !strings.HasPrefix(got, "passed ABEDC/") {
		t.Errorf("E3 with the spoiled paper taking part: %s", got)
	}
}

func TestALotEndsATieAndNothingElse(t *testing.T) {
	tied := example("ABCDEFG", fiveSeats, tiedVote).elect()
	if after, fits := tied.AfterLot(fiveSeats, []string{"F"}); !fits || describe(after) != "passed ABCDF//E 0" {
		t.Errorf("%v %s", fits, describe(after))
	}
	if after, _ := tied.AfterLot(vote.Seats{Seats: 5}, []string{"E"}); describe(after) != "passed ABCDE// 0" {
		t.Errorf("without alternates: %s", describe(after))
	}
	for _, drawn := range [][]string{nil, {"E", "F"}, {"E", "E"}, {"G"}, {"A"}} {
		if _, fits := tied.AfterLot(fiveSeats, drawn); fits {
			t.Errorf("%v ends the tie", drawn)
		}
	}
}

func TestVoidedBallotsThatCouldSeatAnotherLeaveItUndetermined(t *testing.T) {
	n := func(heads int64) vote.Count { return vote.Count{Heads: heads, Area: quantity.Area(heads * 100)} }
	totals := vote.Totals{Roll: n(100), Agree: n(90), Voided: n(2)}
	for third, want := range map[int64]vote.Outcome{57: vote.Passed, 58: vote.Undetermined} {
		options := []vote.Option{{Code: "A", Count: n(62)}, {Code: "B", Count: n(60)}, {Code: "C", Count: n(third)}}
		if got := vote.Ordinary.Elect(vote.Seats{Seats: 2}, totals, options).Outcome; got != want {
			t.Errorf("with %d for the third: %s", third, got)
		}
	}
}

// naiveStandings counts an election a second way: each candidate alone, by who is ahead and who is level.
func (e election) naiveStandings(spoiledTakePart bool) map[string]vote.OptionStanding {
	var rollHeads, rollArea, n, a int64
	heads, areas := map[rune]int64{}, map[rune]int64{}
	for i, ballot := range e.ballots {
		rollHeads, rollArea = rollHeads+1, rollArea+e.areas[i]
		if spoiled := len(ballot) > e.terms.Seats; ballot == silent || spoiled && !spoiledTakePart {
			continue
		} else if spoiled {
			ballot = ""
		}
		n, a = n+1, a+e.areas[i]
		for _, c := range ballot {
			heads[c], areas[c] = heads[c]+1, areas[c]+e.areas[i]
		}
	}
	scores := map[rune]int64{} // of those who qualify
	for _, c := range e.codes {
		if 3*n < 2*rollHeads || 3*a < 2*rollArea || 2*heads[c] <= n || 2*areas[c] <= a ||
			strings.ContainsRune(e.withdrawn, c) {
			continue
		}
		if scores[c] = heads[c]*(rollArea+1) + areas[c]; e.terms.Order == vote.SumOfShares {
			scores[c] = heads[c]*rollArea + areas[c]*rollHeads
		}
	}
	standings := map[string]vote.OptionStanding{}
	for _, c := range e.codes {
		standings[string(c)] = e.naiveStanding(scores, scores[c])
	}
	return standings
}

func (e election) naiveStanding(scores map[rune]int64, own int64) vote.OptionStanding {
	best, worst := 1, 0 // the places that a candidate may have among equals
	for _, score := range scores {
		if score > own {
			best++
		}
		if score >= own {
			worst++
		}
	}
	switch {
	case own == 0 || best > e.terms.Seats+e.terms.Alternates:
		return vote.NotElected
	case worst <= e.terms.Seats:
		return vote.Elected
	case best <= e.terms.Seats:
		return vote.Tied
	}
	return vote.Alternate
}

func shuffled(r *rand.Rand, text string) string {
	letters := []byte(text)
	r.Shuffle(len(letters), func(i, j int) { letters[i], letters[j] = letters[j], letters[i] })
	return string(letters)
}

func randomElection(r *rand.Rand) election {
	seats := 1 + r.IntN(6)
	e := election{rule: vote.Ordinary, codes: "ABCDEFGHI"[:seats+r.IntN(4)], terms: vote.Seats{Seats: seats,
		Alternates: r.IntN(seats + 1), Order: []vote.Order{vote.HeadsThenArea, vote.SumOfShares}[r.IntN(2)]}}
	if r.IntN(4) == 0 {
		e.withdrawn = shuffled(r, e.codes)[:1]
	}
	for range 3 + r.IntN(14) {
		all := shuffled(r, e.codes)
		ballot := all[:seats]
		if odd := []string{silent, silent, noneOfThem, abstaining, all, all[:1+r.IntN(seats)]}; r.IntN(4) == 0 {
			ballot = odd[r.IntN(len(odd))]
		}
		e.areas, e.ballots = append(e.areas, []int64{6000, 6000, 6000, 12000}[r.IntN(4)]), append(e.ballots, ballot)
	}
	return e
}

func standingsOf(s vote.Seating) map[string]vote.OptionStanding {
	standings := map[string]vote.OptionStanding{}
	for _, p := range s.Places {
		standings[p.Code] = p.Standing
	}
	return standings
}

func (e election) naiveOutcome() (vote.Outcome, int) {
	literal, argued := e.naiveStandings(false), e.naiveStandings(true)
	open, turns := e.terms.Seats, false
	for code, standing := range literal {
		if standing == vote.Elected {
			open--
		}
		turns = turns || (standing == vote.Elected) != (argued[code] == vote.Elected)
	}
	switch {
	case turns:
		return vote.Undetermined, open
	case open == 0:
		return vote.Passed, open
	case open < e.terms.Seats:
		return vote.PartlyElected, open
	}
	return vote.NotPassed, open
}

// The naive count seats nobody without both majorities, so agreeing with it proves that too.
func TestElectionsAgreeWithANaiveCountInAnyOrder(t *testing.T) {
	r, seen := rand.New(rand.NewPCG(278, 2)), map[string]int{}
	for range 10_000 {
		e := randomElection(r)
		got := e.elect()
		outcome, open := e.naiveOutcome()
		if !maps.Equal(standingsOf(got), e.naiveStandings(false)) || got.Outcome != outcome || got.OpenSeats != open ||
			got.Passed != (open == 0) || len(got.ListCodes(vote.Elected)) > e.terms.Seats {
			t.Fatalf("%+v: %s, naively %s %v", e, describe(got), outcome, e.naiveStandings(false))
		}
		e.codes = shuffled(r, e.codes)
		for i := range e.ballots {
			e.ballots[i] = shuffled(r, e.ballots[i])
		}
		if again := e.elect(); !maps.Equal(standingsOf(again), standingsOf(got)) || again.Result != got.Result {
			t.Fatalf("%+v: %s, in another order %s", e, describe(got), describe(again))
		}
		seen[string(outcome)]++
		for _, p := range got.Places {
			seen[string(p.Standing)]++
		}
	}
	for _, kind := range strings.Fields("passed partly_elected not_passed undetermined tied alternate") {
		if seen[kind] < 100 {
			t.Errorf("only %d cases of %s", seen[kind], kind)
		}
	}
}

func TestTheOrderOfTicksMakesNoConflict(t *testing.T) {
	marks := func(codes ...string) string {
		return vote.KeyOf([]vote.Mark{{MotionID: "m", Choice: vote.Agree, Options: codes}})
	}
	for paper, want := range map[string]vote.Standing{marks("B", "A"): vote.Counted, marks("A"): vote.Conflict} {
		var l vote.Ledger
		l.Apply(vote.Entry{Version: 1, Choice: vote.Agree, Marks: marks("A", "B"), Phone: true})
		if got := l.Apply(vote.Entry{Version: 2, Choice: vote.Agree, Marks: paper}); got != want {
			t.Errorf("%q is %s", paper, got)
		}
	}
}
