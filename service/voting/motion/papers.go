package motion

import (
	"gongdi/internal/store"
	"gongdi/model/rule/way"
)

// SQL conditions on the paper that waits for a voter v of roll_voters.
const (
	waitingPaper = `v.unconfirmed > 0 AND EXISTS (SELECT 1 FROM ballots b WHERE b.motion_id = v.motion_id
AND b.voter_id = v.id AND b.version = v.unconfirmed AND `
	decisionOnIt = `SELECT 1 FROM ballots s WHERE s.motion_id = b.motion_id AND s.voter_id = b.voter_id
AND s.confirms = b.version AND `
	unlogged = "(b.unlogged = 1 OR EXISTS (" + decisionOnIt + "s.word = 'strike'))"

	// LacksReceipt holds if it was entered after the close, and has no line of the receipt log or lost it.
	LacksReceipt = "(" + waitingPaper + unlogged + "))"
	// AwaitsReceipt is LacksReceipt without the papers that were entered as late: those never get a line.
	AwaitsReceipt = "(" + waitingPaper + unlogged + " AND b.invalid_reason <> 'late'))"
	// CameLate holds if it was entered as late, and so without what it says.
	CameLate = "(" + waitingPaper + "b.invalid_reason = 'late'))"
	// AwaitsCheck holds if a second person has yet to check it.
	AwaitsCheck = "(" + waitingPaper + "b.double_check = 1 AND NOT EXISTS (" + decisionOnIt +
		"s.word = '' AND s.relation <> 'owner')))"
)

// SQL expressions on the papers of a motion m. Accepted answers are no papers here.
const (
	receiptsKept  = "FROM paper_receipts r WHERE r.motion_id = m.id AND r.struck_at IS NULL AND r.of_answers = 0"
	papersEntered = `FROM ballots b WHERE b.motion_id = m.id AND b.staff_id <> '' AND b.confirms = 0 AND b.word = ''
AND b.invalid_reason <> 'late' AND b.proof <> 'accepted' AND NOT EXISTS (` + decisionOnIt + "s.word = 'retract')"

	// VotersPrinted is the voters on the roll who have a printed paper.
	VotersPrinted = `(SELECT COUNT(*) FROM roll_voters v WHERE v.motion_id = m.id
AND EXISTS (SELECT 1 FROM sheet_ballots p WHERE p.motion_id = v.motion_id AND p.voter_id = v.id))`
	// SheetsLogged is the sheets of the receipt log.
	SheetsLogged = "(SELECT COALESCE(SUM(r.sheets), 0) " + receiptsKept + ")"
	// VotersEntered is the voters whose paper is entered.
	VotersEntered = "(SELECT COUNT(DISTINCT b.voter_id) " + papersEntered + ")"
	// SheetsUnentered is the sheets of the receipt log less the voters whose paper is entered. It may be negative.
	// A poll needs no log before its close, so papers entered then do not make up for sheets logged later.
	SheetsUnentered = "(CASE WHEN m.kind = 'willingness' AND " + unenteredSinceClose + " > " + unenteredInAll +
		" THEN " + unenteredSinceClose + " ELSE " + unenteredInAll + " END)"
	unenteredInAll      = "(" + SheetsLogged + " - " + VotersEntered + ")"
	unenteredSinceClose = "((SELECT COALESCE(SUM(r.sheets), 0) " + receiptsKept + " AND r.at >= m.closes_at) - " +
		"(SELECT COUNT(DISTINCT b.voter_id) " + papersEntered + " AND b.cast_at >= m.closes_at))"
	// PapersExpected holds if papers were printed, unless the office has ticked that none came back.
	PapersExpected = `(EXISTS (SELECT 1 FROM sheet_ballots p WHERE p.motion_id = m.id)
AND COALESCE(m.ticks, '') NOT LIKE '%"` + string(way.EnterPapers) + `"%')`
	// LatestPaper is the version of the last paper that was entered for a voter v and not retracted, or NULL.
	LatestPaper = "(SELECT MAX(b.version) " + papersEntered + " AND b.voter_id = v.id)"
	// BoxUnopened holds if an owners' vote expects papers, and none is logged or entered.
	BoxUnopened = "(m.kind <> 'willingness' AND " + PapersExpected + " AND NOT EXISTS (SELECT 1 " + receiptsKept +
		") AND NOT EXISTS (SELECT 1 " + papersEntered + "))"
)

// DefaultBallotBox is where papers are handed in unless a draft names another place.
func DefaultBallotBox(convener string) string { return store.FitColumn(convener+"办公室", 200) }
