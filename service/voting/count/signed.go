package count

import (
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
)

// Signed returns the tally stated in a signed result. It has no breakdowns until AddBreakdowns is called.
func Signed(s evidence.Sealed, lots ...evidence.Lot) *Tally {
	t := newSigned(s.Motion.ID, s.Rule.VoteRule(), s.Tally, s.Result)
	t.AsOf, t.Papers = s.Motion.SealedAt, s.Papers
	t.addSignedQuestions(s, lots)
	for i, item := range s.Motion.Items {
		t.Items = append(t.Items, Item{Item: model.Item(item), Heads: s.Tally.Items[i].Heads})
	}
	if s.Annex != nil {
		t.AddAnnex(s.Annex)
	}
	return t
}

func newSigned(id string, rule vote.Rule, tally evidence.Tally, result evidence.Result) *Tally {
	t := &Tally{MotionID: id, Method: vote.YesNo, Status: model.StatusClosed, Rule: rule, Totals: tally.Totals(),
		Result: result.VoteResult(), Open: true}
	for _, r := range tally.ByReason {
		if r.Heads > 0 {
			t.Reasons = append(t.Reasons, Reason{Reason: r.Reason, Count: r.VoteCount()})
		}
	}
	return t
}

// AddAnnex adds to the tally the extra data of a signed result: the number of voters represented by a guardian, heir or
// the like, and the result under the rule that non-voters follow the majority (从多数).
func (t *Tally) AddAnnex(a *evidence.Annex) {
	for _, b := range a.Bases {
		t.Bases = append(t.Bases, Basis(b))
	}
	if a.Silence != nil {
		t.addSilence(a.Silence.Silence, a.Silence.Silent.VoteCount())
	}
}

// ReadAnnex reads some of the data that a vote's signed result holds besides the counts:
//   - a digest of the voters' buildings and stairwells;
//   - the number of voters represented by a guardian, heir or the like;
//   - the number and area of the non-voters who provably received the ballot, if the vote has the rule that they follow
//     the majority (从多数).
func ReadAnnex(tx *gorm.DB, m *model.Motion, voters []model.RollVoter) (*evidence.Annex, error) {
	bases, err := countBases(tx, m)
	if err != nil {
		return nil, err
	}
	a := &evidence.Annex{Places: evidence.PlacesDigest(voters)}
	a.Bases = slicex.Map(bases, func(b Basis) evidence.BasisTally { return evidence.BasisTally(b) })
	silent, err := countSilent(tx, m)
	if silent != nil {
		a.Silence = &evidence.Silence{Silence: *m.Silence,
			Silent: evidence.CountOf(*silent)}
	}
	return a, err
}

// Voter is a row of the voter roll with the details of its counted ballot version, as needed for counting.
type Voter struct {
	*model.RollVoter
	Proof model.Proof // The identity proof of the counted ballot version.
	Marks []vote.Mark // The marks of the counted ballot version.

	ballotID string
}

// AddBreakdowns adds the counts by building, stairwell, voting channel and proof of identity.
func (t *Tally) AddBreakdowns(voters []Voter) {
	t.addParts(voters)
	for _, q := range t.Motions {
		q.addParts(onQuestion(voters, q.MotionID))
	}
}

// addParts computes one motion's vote counts by building, stairwell, channel and proof of identity from voters, and
// stores them in t. It returns a separate tally that holds the voters' overall totals.
func (t *Tally) addParts(voters []Voter) *Tally {
	groups, proofs := map[tallyRow]vote.Count{}, map[model.Proof]vote.Count{}
	for _, v := range voters {
		one := vote.Count{Heads: 1, Area: v.Area}
		key := tallyRow{Building: v.Building, Unit: v.Unit, Channel: v.Channel, Choice: v.Choice,
			InvalidReason: v.InvalidReason}
		groups[key] = groups[key].Add(one)
		if v.Choice.TakesPart() {
			proofs[v.Proof] = proofs[v.Proof].Add(one)
		}
	}
	var sum Tally
	for row, n := range groups {
		row.Count = n
		sum.addRow(row)
	}
	sum.sortParts()
	t.Buildings, t.Units, t.Channels = sum.Buildings, sum.Units, sum.Channels
	for _, proof := range slices.Sorted(maps.Keys(proofs)) {
		t.Proofs = append(t.Proofs, Proof{Proof: proof, Count: proofs[proof]})
	}
	return &sum
}
