package vote

import "gongdi/model/quantity"

// Choice is a ballot's answer, such as agree or oppose. The zero value means no ballot.
type Choice string

// The choices on a ballot. An abstention (弃权) counts as participation but not as agreement; an invalid ballot (无效)
// counts as neither.
const (
	Agree   Choice = "agree"
	Oppose  Choice = "oppose"
	Abstain Choice = "abstain"
	Invalid Choice = "invalid"
)

// TakesPart reports whether a ballot with this choice counts as participation.
func (c Choice) TakesPart() bool { return c != "" && c != Invalid }

// A Count is a number of voters (人数) with their total exclusive area (专有部分面积).
type Count struct {
	Heads int64
	Area  quantity.Area
}

// Add returns the sum of c and o.
func (c Count) Add(o Count) Count { return Count{Heads: c.Heads + o.Heads, Area: c.Area + o.Area} }

// Sub returns c minus o.
func (c Count) Sub(o Count) Count { return Count{Heads: c.Heads - o.Heads, Area: c.Area - o.Area} }

// Totals holds the counts of a vote. Roll counts all eligible voters, including non-voters, and is never less than the
// sum of the four choices. No count is negative.
type Totals struct {
	Roll, Agree, Oppose, Abstain, Invalid Count

	// Disputable counts the invalid ballots that could arguably count as participation in the vote. These are paper
	// ballots from an entitled owner whose marks are unclear (填写不清), and ballots that the home's co-owners still dispute.
	// They are included in Invalid.
	Disputable Count

	// Voided counts the voters whose choice is unknown, because their ballots were voided (作废) and they have not voted
	// again. A trial count also puts the voters with unresolved ballots here, to test whether they could change the
	// outcome.
	Voided Count `json:",omitzero"`
}

// Participating returns the voters who took part (参与表决): those who agreed, opposed or abstained. Invalid ballots and
// non-voters are excluded.
func (t Totals) Participating() Count { return t.Agree.Add(t.Oppose).Add(t.Abstain) }
