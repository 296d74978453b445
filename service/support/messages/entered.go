package messages

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"
)

// The kinds that tell owners of what staff entered in their name.
const (
	BallotEntered    = "ballot_entered"
	SignatureEntered = "signature_entered"
	MoneyEntered     = "money_entered"
	CandidateEntered = "candidate_entered"
	AnswerEntered    = "answer_entered"
	DeclineNoted     = "decline_noted"
)

// DenialAdvice ends such a message where the owner can deny the entry on the phone.
const DenialAdvice = "不是您签的，请点“不是我签的”。"

// standaloneKinds tell a resident of an entry in her name, or answer her. Other news of the same thing, such as a
// vote's result, must not hide them.
var standaloneKinds = []string{
	BallotEntered, SignatureEntered, MoneyEntered, CandidateEntered, AnswerEntered, DeclineNoted,
	"evidence_request", "objection", "payer_changed", "roll_correction", "roll_report", "suggestion",
}

// StandsAlone reports whether messages of a kind stay in the inbox beside later news of their thing.
func StandsAlone(kind string) bool { return slices.Contains(standaloneKinds, kind) }

// mayReplace is the condition that a later message l may hide a message t.
var mayReplace = "(t.kind NOT IN ('" + strings.Join(standaloneKinds, "', '") + "') OR l.kind = t.kind" +
	" OR t.kind = '" + BallotEntered + "' AND l.kind = 'ballot_retracted')"

const toldOfPaper = `SELECT resident_id FROM resident_tidings WHERE resident_id IN ? AND about_type = 'motion'
AND about_id = ? AND kind IN (?, 'ballot_conflict')`

// FindToldOfPaper returns those of some residents who have had a message about a paper in a vote.
func FindToldOfPaper(db *gorm.DB, motionID string, residents []string) (told []string, _ error) {
	if len(residents) == 0 {
		return nil, nil
	}
	if err := db.Raw(toldOfPaper, residents, motionID, BallotEntered).Scan(&told).Error; err != nil {
		return nil, fmt.Errorf("find who was told of papers in motion %s: %w", motionID, err)
	}
	return told, nil
}
