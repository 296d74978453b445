package vote

// FollowMajority returns the totals under an estate's rule that non-voters follow the majority (从多数). The argument
// silent counts the non-voters who received the ballot. They are added to Agree or Oppose, whichever leads in both
// voters and area. If neither does, it returns the totals unchanged and false.
//
// This is shown beside the result and never decides it, because Civil Code art. 278 counts actual participation.
//
// Law: 《业主大会和业主委员会指导规则》 (建房〔2009〕274号) art. 26, 「未参与表决的业主，其投票权数是否可以计入已表决的多数票，由管理规约或者业主大会议事规则规定」.
// Choice: docs/adr/0009-silence.md.
func FollowMajority(t Totals, silent Count) (Totals, bool) {
	more := func(a, b Count) bool { return a.Heads > b.Heads && a.Area > b.Area }
	switch {
	case more(t.Agree, t.Oppose):
		t.Agree = t.Agree.Add(silent)
	case more(t.Oppose, t.Agree):
		t.Oppose = t.Oppose.Add(silent)
	default:
		return t, false
	}
	return t, true
}

// LeastShown is the minimum number of participants for showing a breakdown, such as one building's totals. With
// fewer, neighbours or staff could infer a home's choice.
const LeastShown = 5

// Shown returns which subtotals of a vote, such as those of buildings, may be shown without revealing how individuals
// voted. A subtotal with fewer than LeastShown participants is hidden.
//
// A reader could still work out hidden ballots by subtracting the shown subtotals from the total. So further subtotals
// are hidden, smallest first, while the hidden ballots all come from one subtotal or from fewer than LeastShown
// participants.
func Shown(parts []Totals) []bool {
	shown := make([]bool, len(parts))
	hidden, together := 0, int64(0)
	for i, p := range parts {
		came := p.Participating().Heads
		shown[i] = came >= LeastShown
		if !shown[i] && came+p.Invalid.Heads > 0 {
			hidden, together = hidden+1, together+came
		}
	}
	for hidden == 1 || hidden > 0 && together < LeastShown {
		smallest := smallestShown(parts, shown)
		if smallest < 0 {
			break
		}
		shown[smallest] = false
		hidden, together = hidden+1, together+parts[smallest].Participating().Heads
	}
	return shown
}

func smallestShown(parts []Totals, shown []bool) int {
	smallest := -1
	for i, p := range parts {
		if shown[i] && (smallest < 0 || p.Participating().Heads < parts[smallest].Participating().Heads) {
			smallest = i
		}
	}
	return smallest
}
