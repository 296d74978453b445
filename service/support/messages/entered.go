package messages

import (
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
)

// The kinds of message that notify owners of something that staff entered in their name.
const (
	BallotEntered    = "ballot_entered"
	SignatureEntered = "signature_entered"
	MoneyEntered     = "money_entered"
	CandidateEntered = "candidate_entered"
	AnswerEntered    = "answer_entered"
	DeclineNoted     = "decline_noted"
)

// DenialAdvice is a sentence for messages about a paper that staff entered in an owner's name. It tells the owner which
// button to tap if they did not sign it.
const DenialAdvice = "不是您签的，请点“不是我签的”。"

// standaloneKinds lists the kinds of message that stay visible in a resident's inbox when a later message of another
// kind arrives about the same object, such as a vote. Most of them report something that staff entered in the
// resident's name, or reply to the resident.
//
// There is one exception: the notice that a paper ballot was entered is hidden by the notice that it was retracted.
var standaloneKinds = []string{
	BallotEntered, SignatureEntered, MoneyEntered, CandidateEntered, AnswerEntered, DeclineNoted,
	"evidence_request", "objection", "payer_changed", "roll_correction", "roll_report", "suggestion",
}

// StandsAlone reports whether a kind of message is exempt from the rule that a resident's inbox shows only the newest
// message about each object. For example, the notice that a paper ballot was entered stays visible after the vote's
// result arrives.
func StandsAlone(kind string) bool { return slices.Contains(standaloneKinds, kind) }

// mayReplace is the SQL condition that an inbox message (alias t) may be hidden by a later one (alias l) about the same
// object. See standaloneKinds for the messages that stay visible.
var mayReplace = "(t.kind NOT IN ('" + strings.Join(standaloneKinds, "', '") + "') OR l.kind = t.kind" +
	" OR t.kind = '" + BallotEntered + "' AND l.kind = 'ballot_retracted')"

const toldOfPaper = `SELECT resident_id FROM resident_tidings WHERE resident_id IN ? AND about_type = 'motion'
AND about_id = ? AND kind IN (?, 'ballot_conflict')`

// FindToldOfPaper returns those of the given residents who have been notified of a paper ballot in the vote.
func FindToldOfPaper(db *gorm.DB, motionID string, residents []string) (told []string, _ error) {
	if len(residents) == 0 {
		return nil, nil
	}
	return store.All[string](db, "who was told of papers in motion "+motionID, toldOfPaper, residents, motionID,
		BallotEntered)
}
