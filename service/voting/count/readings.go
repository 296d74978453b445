package count

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

// Proof is who took part by how their identity was proven.
type Proof struct {
	Proof model.Proof
	Count vote.Count `gorm:"embedded"`
}

const proofsOfMotion = `SELECT b.proof, COUNT(*) AS heads, SUM(v.area) AS area FROM roll_voters v
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
WHERE v.motion_id = ? AND v.choice IN ('agree', 'oppose', 'abstain') GROUP BY b.proof ORDER BY b.proof`

func countProofs(tx *gorm.DB, m *model.Motion) ([]Proof, error) {
	var rows []Proof
	if err := tx.Raw(proofsOfMotion, m.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the proofs of motion %s: %w", m.ID, err)
	}
	return rows, nil
}

// SilentReading is the result as the estate's own rule on silence would read it
// (从多数). It stands beside the result, and never decides.
type SilentReading struct {
	Rule   model.Silence
	Silent vote.Count // who was demonstrably given the ballot and did not answer
	// Follows is false where neither side has more of both heads and area, so
	// that nobody can follow.
	Follows bool
	Totals  vote.Totals
	Passed  bool
}

// Received is the condition on deliveries d that the ballot is known to have arrived, which neither a letter nor an
// announcement shows. The reading of silence and the figures of who was reached take no others.
const Received = "d.way NOT IN ('letter', 'announced') AND d.withdrawn_at IS NULL"

// Given, and able to be shown: opened on the phone, or with a signature or a
// picture, before the close.
const silentVoters = `SELECT COUNT(*) AS heads, COALESCE(SUM(v.area), 0) AS area FROM roll_voters v
WHERE v.motion_id = ? AND v.choice = '' AND EXISTS (SELECT 1 FROM deliveries d
  WHERE d.motion_id = v.motion_id AND d.voter_id = v.id AND d.proven = ? AND d.at < ? AND ` + Received + ")"

// addSilence adds the reading to each yes/no question: nobody can follow a majority among options.
func (t *Tally) addSilence(rule model.Silence, silent vote.Count) {
	for _, q := range t.Counted() {
		if !q.Method.HasOptions() {
			q.Silence = q.readingOf(rule, silent)
		}
	}
}

// countSilent returns nil for a motion without a rule on silence.
func countSilent(tx *gorm.DB, m *model.Motion) (*vote.Count, error) {
	if m.Silence == nil || !m.OwnersVote() {
		return nil, nil
	}
	var silent vote.Count
	if err := tx.Raw(silentVoters, m.ID, true, m.ClosesAt).Scan(&silent).Error; err != nil {
		return nil, fmt.Errorf("count the silent voters of motion %s: %w", m.ID, err)
	}
	return &silent, nil
}

func (t *Tally) readingOf(rule model.Silence, silent vote.Count) *SilentReading {
	r := &SilentReading{Rule: rule, Silent: silent}
	r.Totals, r.Follows = vote.FollowMajority(t.Totals, silent)
	r.Passed = t.Rule.Decide(r.Totals).Passed
	return r
}

// partsToHide says which parts may not be shown beside the whole; one alone is it.
func partsToHide(parts []vote.Totals) []bool {
	hidden := make([]bool, len(parts))
	for i, shown := range vote.Shown(parts) {
		hidden[i] = !shown && len(parts) > 1
	}
	return hidden
}

func totalsOf(parts []Part) []vote.Totals {
	totals := make([]vote.Totals, 0, len(parts))
	for _, p := range parts {
		totals = append(totals, p.Totals)
	}
	return totals
}
