package count

import (
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
)

// Signed returns the tally that a signed result states. It has no breakdowns until AddBreakdowns.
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

// AddAnnex adds the representatives and the reading of silence.
func (t *Tally) AddAnnex(a *evidence.Annex) {
	for _, b := range a.Bases {
		t.Bases = append(t.Bases, Basis(b))
	}
	if a.Silence != nil {
		t.addSilence(a.Silence.Silence, a.Silence.Silent.VoteCount())
	}
}

// ReadAnnex reads what a result signs beside its count.
func ReadAnnex(tx *gorm.DB, m *model.Motion, voters []model.RollVoter) (*evidence.Annex, error) {
	bases, err := countBases(tx, m)
	if err != nil {
		return nil, err
	}
	a := &evidence.Annex{Places: evidence.PlacesDigest(voters)}
	for _, b := range bases {
		a.Bases = append(a.Bases, evidence.BasisTally(b))
	}
	silent, err := countSilent(tx, m)
	if silent != nil {
		a.Silence = &evidence.Silence{Silence: *m.Silence,
			Silent: evidence.Count{Heads: silent.Heads, Area: evidence.Area(silent.Area)}}
	}
	return a, err
}

// Voter is a row of the roll that was checked against its ballot versions.
type Voter struct {
	*model.RollVoter
	Proof model.Proof // of the version that counts
	Marks []vote.Mark // likewise

	ballotID string
}

// AddBreakdowns adds the figures by building, stairwell, channel and proof of identity.
func (t *Tally) AddBreakdowns(voters []Voter) {
	t.addParts(voters)
	for _, q := range t.Motions {
		q.addParts(onQuestion(voters, q.MotionID))
	}
}

// addParts adds the breakdowns of one motion, and returns the sum that they were taken from.
func (t *Tally) addParts(voters []Voter) *Tally {
	groups, proofs := map[tallyRow]vote.Count{}, map[model.Proof]vote.Count{}
	for _, v := range voters {
		one := vote.Count{Heads: 1, Area: v.Area}
		key := tallyRow{Building: v.Building, Unit: v.Unit, Channel: v.Channel, Choice: v.Choice,
			InvalidReason: v.InvalidReason}
		groups[key] = groups[key].Add(one)
		if v.Choice != "" && v.Choice != vote.Invalid {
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
