package evidence

import (
	"cmp"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Tally is a counted vote. Invalid papers and silence take no part. Disputable
// is the part of Invalid that could be argued to take part.
type Tally struct {
	Roll          Count `json:"roll"`
	Participating Count `json:"participating"`
	Choices
	Disputable  Count          `json:"disputable"`
	ByReason    []ReasonTally  `json:"invalid_by_reason"`
	ByChannel   []ChannelTally `json:"by_channel"`
	Items       []ItemTally    `json:"items"`
	Conflicts   int64          `json:"open_conflicts"`     // papers that differ from the phone, never confirmed
	Unconfirmed int64          `json:"unconfirmed_papers"` // papers that nobody checked; they take no part
	// Voided is who has no ballot since theirs was voided; there only where ballots were voided.
	Voided *Count `json:"voided,omitempty"`
}

// Choices is who chose what.
type Choices struct {
	Agree   Count `json:"agree"`
	Oppose  Count `json:"oppose"`
	Abstain Count `json:"abstain"`
	Invalid Count `json:"invalid"`
}

// ReasonTally is the invalid papers of one reason.
type ReasonTally struct {
	Reason model.InvalidReason `json:"reason"`
	Count
}

// ChannelTally is what came in by one channel: the choices until gongdi-result/2, since then
// only who took part, because a channel that few used would name them.
type ChannelTally struct {
	Channel vote.Channel `json:"channel"`
	*Choices
	Participating *Count `json:"participating,omitempty"`
}

func (t *Tally) hideChannelChoices() {
	for i, c := range t.ByChannel {
		taking := c.Agree
		taking.addCount(c.Oppose)
		taking.addCount(c.Abstain)
		t.ByChannel[i] = ChannelTally{Channel: c.Channel, Participating: &taking}
	}
}

// ItemTally is who of those taking part ticked one wished content.
type ItemTally struct {
	Code string `json:"code"`
	Count
}

// Result is the tally judged by the rule.
type Result struct {
	QuorumMet bool         `json:"quorum_met"`
	Approved  bool         `json:"approved"`
	Passed    bool         `json:"passed"`
	Outcome   vote.Outcome `json:"outcome"`
	Shortfall Shortfall    `json:"shortfall"`
}

// Shortfall is what is still missing, as vote.Shortfall has it.
type Shortfall struct {
	QuorumHeads   int64 `json:"quorum_heads"`
	QuorumArea    Area  `json:"quorum_area_m2"`
	ApprovalHeads int64 `json:"approval_heads"`
	ApprovalArea  Area  `json:"approval_area_m2"`
	ToPassHeads   int64 `json:"to_pass_heads"`
	ToPassArea    Area  `json:"to_pass_area_m2"`
	Reachable     bool  `json:"reachable"`
}

func resultOf(r vote.Result) Result {
	s := r.Shortfall
	return Result{
		QuorumMet: r.QuorumMet, Approved: r.Approved, Passed: r.Passed, Outcome: r.Outcome,
		Shortfall: Shortfall{
			QuorumHeads: s.QuorumHeads, QuorumArea: Area(s.QuorumArea),
			ApprovalHeads: s.ApprovalHeads, ApprovalArea: Area(s.ApprovalArea),
			ToPassHeads: s.ToPassHeads, ToPassArea: Area(s.ToPassArea), Reachable: s.Reachable,
		},
	}
}

// VoteResult returns the result as the rule gave it.
func (r Result) VoteResult() vote.Result {
	s := r.Shortfall
	return vote.Result{
		QuorumMet: r.QuorumMet, Approved: r.Approved, Passed: r.Passed, Outcome: r.Outcome,
		Shortfall: vote.Shortfall{
			QuorumHeads: s.QuorumHeads, QuorumArea: quantity.Area(s.QuorumArea),
			ApprovalHeads: s.ApprovalHeads, ApprovalArea: quantity.Area(s.ApprovalArea),
			ToPassHeads: s.ToPassHeads, ToPassArea: quantity.Area(s.ToPassArea), Reachable: s.Reachable,
		},
	}
}

// Totals is the tally as the rule takes it.
func (t Tally) Totals() vote.Totals {
	totals := vote.Totals{
		Roll: t.Roll.VoteCount(), Agree: t.Agree.VoteCount(), Oppose: t.Oppose.VoteCount(),
		Abstain: t.Abstain.VoteCount(), Invalid: t.Invalid.VoteCount(), Disputable: t.Disputable.VoteCount(),
	}
	if t.Voided != nil {
		totals.Voided = t.Voided.VoteCount()
	}
	return totals
}

// Recount counts from the roll and the ballot versions: for each voter the
// ballot that stands after all versions, with the heads and the area of the
// roll. Versions of nobody on the roll do not count. Items are counted for
// ballots that take part.
func Recount(items []Item, roll []RollLine, lines []BallotLine) Tally {
	t := newTally(items)
	itemAt := make(map[string]int, len(items))
	for i, item := range items {
		itemAt[item.Code] = i
	}
	ballots := byVoter(lines)
	for _, voter := range roll {
		c := Count{Heads: voter.Heads, Area: voter.Area}
		t.Roll.addCount(c)
		ledger, current := replayVersions(lines, ballots[voter.Ref])
		if ledger.OpenConflict().Version > 0 {
			t.Conflicts++
		}
		if ledger.Unconfirmed().Version > 0 {
			t.Unconfirmed++
		}
		if current == nil || !t.countBallot(ledger.Current(), c) {
			continue
		}
		for _, code := range slices.Compact(slices.Sorted(slices.Values(current.Items))) {
			if i, ok := itemAt[code]; ok {
				t.Items[i].addCount(c)
			}
		}
	}
	return t
}

func newTally(items []Item) Tally {
	t := Tally{Items: []ItemTally{}}
	for _, reason := range model.Enterable {
		t.ByReason = append(t.ByReason, ReasonTally{Reason: reason})
	}
	for _, channel := range []vote.Channel{vote.Online, vote.Paper, vote.Proxy} {
		t.ByChannel = append(t.ByChannel, ChannelTally{Channel: channel, Choices: &Choices{}})
	}
	for _, item := range items {
		t.Items = append(t.Items, ItemTally{Code: item.Code})
	}
	return t
}

// byVoter sorts out whose versions are where among the lines, each voter's in
// their order.
func byVoter(lines []BallotLine) map[string][]int {
	voters := make(map[string][]int, len(lines))
	for i := range lines {
		voters[lines[i].Ref] = append(voters[lines[i].Ref], i)
	}
	for _, versions := range voters {
		slices.SortStableFunc(versions, func(a, b int) int {
			return cmp.Compare(lines[a].Version.Version, lines[b].Version.Version)
		})
	}
	return voters
}

// replayVersions gives what a voter's versions come to, and the line that stands.
func replayVersions(lines []BallotLine, versions []int) (vote.Ledger, *BallotLine) {
	var ledger vote.Ledger
	for _, i := range versions {
		ledger.Apply(lines[i].Entry())
	}
	for _, i := range versions {
		if v := lines[i].Version.Version; v > 0 && v == ledger.Current().Version {
			return ledger, &lines[i]
		}
	}
	return ledger, nil
}

func (c *Count) addCount(o Count) {
	c.Heads += o.Heads
	c.Area += o.Area
}

func (c *Choices) addChoice(choice vote.Choice, n Count) bool {
	switch choice {
	case vote.Agree:
		c.Agree.addCount(n)
	case vote.Oppose:
		c.Oppose.addCount(n)
	case vote.Abstain:
		c.Abstain.addCount(n)
	case vote.Invalid:
		c.Invalid.addCount(n)
	default:
		return false
	}
	return true
}

// countBallot counts a ballot and says whether it takes part.
func (t *Tally) countBallot(ballot vote.Entry, c Count) bool {
	if !t.addChoice(ballot.Choice, c) {
		return false
	}
	for i := range t.ByChannel {
		if t.ByChannel[i].Channel == ballot.Channel {
			t.ByChannel[i].addChoice(ballot.Choice, c)
		}
	}
	if ballot.Choice != vote.Invalid {
		t.Participating.addCount(c)
		return true
	}
	reason := model.InvalidReason(ballot.Reason)
	if reason == model.InvalidDisputed && t.ByReason[len(t.ByReason)-1].Reason != reason {
		t.ByReason = append(t.ByReason, ReasonTally{Reason: reason})
	}
	for i := range t.ByReason {
		if t.ByReason[i].Reason == reason {
			t.ByReason[i].addCount(c)
		}
	}
	if reason.Disputable() {
		t.Disputable.addCount(c)
	}
	return false
}
