package count

import (
	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
)

// Proof counts the participating voters who proved their identity in one particular way.
type Proof struct {
	Proof model.Proof
	Count vote.Count `gorm:"embedded"`
}

const proofsOfMotion = `SELECT b.proof, COUNT(*) AS heads, SUM(v.area) AS area FROM roll_voters v
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
WHERE v.motion_id = ? AND v.choice IN ('agree', 'oppose', 'abstain') GROUP BY b.proof ORDER BY b.proof`

func countProofs(tx *gorm.DB, m *model.Motion) ([]Proof, error) {
	return store.All[Proof](tx, "the count of the proofs of motion "+m.ID, proofsOfMotion, m.ID)
}

// SilenceRuleResult is the result under the estate's own rule that non-voters follow the majority (从多数). It is shown
// beside the real result for reference, and never affects whether the motion passes.
type SilenceRuleResult struct {
	Rule   model.Silence
	Silent vote.Count // The voters who provably received the ballot and did not answer.
	// Follows reports whether there is a majority for the non-voters to follow. It is true if "agree" leads "oppose" in
	// both voters and floor area, or "oppose" leads "agree" in both.
	Follows bool
	Totals  vote.Totals
	Passed  bool
}

// Received is the SQL condition that a ballot delivery (送达, alias d) is known to have reached the voter. It excludes
// deliveries by post or by public announcement, and delivery records that were withdrawn. It is used for the rule that
// non-voters follow the majority (从多数) and for the statistics of voters reached.
const Received = "d.way NOT IN ('letter', 'announced') AND d.withdrawn_at IS NULL"

// silentVoters counts the voters who have no ballot in the tally, valid or invalid, although proof that they received
// the ballot was recorded before voting closed. Proof means that an owner opened the ballot on the phone, or that
// its delivery record has a picture, such as one of a signature. Some deliveries, such as those by post, never count;
// see Received.
const silentVoters = `SELECT COUNT(*) AS heads, COALESCE(SUM(v.area), 0) AS area FROM roll_voters v
WHERE v.motion_id = ? AND v.choice = '' AND EXISTS (SELECT 1 FROM deliveries d
  WHERE d.motion_id = v.motion_id AND d.voter_id = v.id AND d.proven = ? AND d.at < ?
  AND (d.way <> 'opened' OR d.opened_as = 'owner') AND ` + Received + ")"

// addSilence adds to each yes/no question its result under the rule that non-voters follow the majority (从多数). The rule
// does not apply to questions with options.
func (t *Tally) addSilence(rule model.Silence, silent vote.Count) {
	for _, q := range t.Counted() {
		if !q.Method.HasOptions() {
			q.Silence = q.readingOf(rule, silent)
		}
	}
}

// countSilent counts the voters who provably received the ballot but have no ballot in the tally, valid or invalid. It
// returns nil unless the motion is an owners' vote that has the estate's rule that non-voters follow the majority
// (从多数).
func countSilent(tx *gorm.DB, m *model.Motion) (*vote.Count, error) {
	if m.Silence == nil || !m.IsOwnersVote() {
		return nil, nil
	}
	return store.First[vote.Count](tx, "the silent voters of motion "+m.ID, silentVoters, m.ID, true, m.ClosesAt)
}

func (t *Tally) readingOf(rule model.Silence, silent vote.Count) *SilenceRuleResult {
	r := &SilenceRuleResult{Rule: rule, Silent: silent}
	r.Totals, r.Follows = vote.FollowMajority(t.Totals, silent)
	r.Passed = t.Rule.Decide(r.Totals).Passed
	return r
}

// partsToHide reports, for each group in a vote's breakdown (such as each building), whether its counts must be hidden
// to protect ballot secrecy. If there is just one group, it equals the total and is not hidden.
func partsToHide(parts []vote.Totals) []bool {
	hidden := make([]bool, len(parts))
	for i, shown := range vote.Shown(parts) {
		hidden[i] = !shown && len(parts) > 1
	}
	return hidden
}

func totalsOf(parts []Part) []vote.Totals {
	return slicex.Map(parts, func(p Part) vote.Totals { return p.Totals })
}
