package motion

import "gongdi/internal/store"

// SQL conditions on a paper ballot that staff have entered but that does not count yet. The voter is the row of
// roll_voters with alias v.
const (
	waitingPaper = `v.unconfirmed > 0 AND EXISTS (SELECT 1 FROM ballots b WHERE b.motion_id = v.motion_id
AND b.voter_id = v.id AND b.version = v.unconfirmed AND `
	decisionOnIt = `SELECT 1 FROM ballots s WHERE s.motion_id = b.motion_id AND s.voter_id = b.voter_id
AND s.confirms = b.version AND `
	unlogged = "(b.unlogged = 1 OR EXISTS (" + decisionOnIt + "s.word = 'strike'))"

	// LacksReceipt is the SQL condition that a voter's pending paper ballot has no valid entry in the log of papers
	// received (收票登记). Either the ballot was entered after voting closed without such an entry, or its entry was voided
	// later.
	LacksReceipt = "(" + waitingPaper + unlogged + "))"
	// AwaitsReceipt is the SQL condition that a voter's pending paper ballot still needs an entry in the log of
	// received papers (收票登记). Unlike LacksReceipt, it is false for a paper that staff marked as handed in after the
	// deadline, because such a paper needs no log entry.
	AwaitsReceipt = "(" + waitingPaper + unlogged + " AND b.invalid_reason <> 'late'))"
	// CameLate is the SQL condition that a voter's paper ballot is still pending, and that staff marked it as handed in
	// after voting closed. The choice on such a ballot is not stored.
	CameLate = "(" + waitingPaper + "b.invalid_reason = 'late'))"
	// AwaitsCheck is the SQL condition that a voter's pending paper ballot still needs its second check (复核).
	AwaitsCheck = "(" + waitingPaper + "b.double_check = 1 AND NOT EXISTS (" + decisionOnIt +
		"s.word = '' AND s.relation <> 'owner')))"
)

// SQL fragments that count or check the paper ballots of a motion (alias m). Phone answers that a clerk accepted from
// unverified residents (核对计入) are stored like paper ballots, but are not counted as papers here.
const (
	isEnteredPaper = `b.staff_id <> '' AND b.confirms = 0 AND b.word = '' AND b.invalid_reason <> 'late'
AND b.proof <> 'accepted' AND NOT EXISTS (` + decisionOnIt + "s.word = 'retract')"
	papersEntered = "FROM ballots b WHERE b.motion_id = m.id AND " + isEnteredPaper

	// SheetsEntered is the SQL expression for the number of sheets that have been entered. It ignores papers that were
	// retracted or marked as handed in late.
	SheetsEntered = "(SELECT COUNT(DISTINCT CONCAT(b.voter_id, ' ', b.sheet_number)) " + papersEntered + ")"
	// LeadingPaper is the SQL expression for the version number of voter v's paper ballot that is pending, or else of
	// the one that counts, or else of the last one; or NULL. It ignores papers that were retracted or handed in late.
	LeadingPaper = "COALESCE((SELECT MAX(b.version) " + papersEntered + ` AND b.voter_id = v.id
AND b.version IN (v.unconfirmed, v.open_conflict, v.current_version)), (SELECT MAX(b.version) ` + papersEntered +
		" AND b.voter_id = v.id))"
	// LatestOfSheet is the SQL expression for the last such version of the sheet of the ballot version with alias p.
	LatestOfSheet = "(SELECT MAX(b.version) " + papersEntered + " AND b.voter_id = v.id" +
		" AND b.sheet_number = p.sheet_number)"
)

// SheetsDiffer is the SQL condition that the open conflict of a voter (roll_voters, alias v) is between sheets, and not
// with a phone ballot.
const SheetsDiffer = `(v.open_conflict > 0 AND EXISTS (SELECT 1 FROM ballots c WHERE c.motion_id = v.motion_id
AND c.voter_id = v.id AND c.version = v.current_version AND c.staff_id <> ''))`

// DefaultBallotBox returns the default place for handing in paper ballots: the convener's office.
func DefaultBallotBox(convener string) string { return store.FitColumn(convener+"办公室", 200) }
