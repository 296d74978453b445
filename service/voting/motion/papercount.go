package motion

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
)

// PaperCount compares a vote's receipt log (收票登记) with the papers that staff have typed.
type PaperCount struct {
	Logged    int // the papers on the log's valid lines
	Unentered int // the logged papers that are not typed, written off or not
	// StrikeProposers holds the IDs of the staff whose requests to strike a line await a colleague.
	StrikeProposers []string

	typedAt map[VoterSheet]time.Time // when the latest version of each sheet was typed
	batches map[string]vote.Batch    // the log's valid lines, by ID
	typed   []time.Time              // when each typed paper was typed
}

// AwaitsPapersOf reports whether fewer papers would be untyped without one line of the log.
func (c PaperCount) AwaitsPapersOf(lineID string) bool {
	others := maps.Clone(c.batches)
	delete(others, lineID)
	return vote.CountUntyped(slices.Collect(maps.Values(others)), c.typed) < c.Unentered
}

// VoterSheet identifies one of the sheets that a voter handed in.
type VoterSheet struct {
	VoterID     string
	SheetNumber int // see model.Ballot.SheetNumber
}

// HasTyped reports whether the sheet accounts for a logged paper already.
func (c PaperCount) HasTyped(sheet VoterSheet) bool { return !c.typedAt[sheet].IsZero() }

// IsEmpty reports whether no paper is logged or typed.
func (c PaperCount) IsEmpty() bool { return c.Logged == 0 && len(c.typedAt) == 0 }

const (
	validReceipts = `SELECT id, motion_id, sheets, received_at, at, already_entered, strike_proposed_by FROM paper_receipts
WHERE motion_id IN ? AND struck_at IS NULL AND of_answers = 0`
	typedPapers = `SELECT b.motion_id, b.voter_id, b.sheet_number, b.cast_at FROM ballots b
WHERE b.motion_id IN ? AND ` + isEnteredPaper
	struckDoubts = "SELECT acts FROM doubts WHERE motion_id IN ? AND status = 'struck'"
)

// CountPapers returns the paper count of each motion, by ID. Each sheet counts once, however often it is corrected. A
// paper that was retracted or entered as late does not count as typed, but one that was ruled invalid (作废) does.
func CountPapers(db *gorm.DB, motions ...*model.Motion) (map[string]PaperCount, error) {
	ids := ListIDs(motions)
	var lines []model.PaperReceipt
	if err := db.Raw(validReceipts, ids).Scan(&lines).Error; err != nil {
		return nil, fmt.Errorf("read the receipt logs of %d motions: %w", len(ids), err)
	}
	typed, err := readTypedPapers(db, ids)
	if err != nil {
		return nil, err
	}
	linesOf := slicex.GroupBy(lines, func(r model.PaperReceipt) string { return r.MotionID })
	typedOf := slicex.GroupBy(typed, func(p typedPaper) string { return p.MotionID })
	return slicex.ToMap(motions, func(m *model.Motion) (string, PaperCount) {
		return m.ID, newPaperCount(m, linesOf[m.ID], typedOf[m.ID])
	}), nil
}

// ListIDs returns the IDs of the motions.
func ListIDs(motions []*model.Motion) []string {
	return slicex.Map(motions, func(m *model.Motion) string { return m.ID })
}

type typedPaper struct {
	VoterSheet
	MotionID string
	CastAt   time.Time
}

func readTypedPapers(db *gorm.DB, motionIDs []string) ([]typedPaper, error) {
	var papers []typedPaper
	if err := db.Raw(typedPapers, motionIDs).Scan(&papers).Error; err != nil {
		return nil, fmt.Errorf("read the typed papers of %d motions: %w", len(motionIDs), err)
	}
	struck, err := readStruckPapers(db, motionIDs)
	return append(papers, struck...), err
}

// ListStruckSheets returns the sheets of a motion that were ruled invalid (作废).
func ListStruckSheets(db *gorm.DB, motionID string) ([]VoterSheet, error) {
	papers, err := readStruckPapers(db, []string{motionID})
	return slicex.Map(papers, func(p typedPaper) VoterSheet { return p.VoterSheet }), err
}

func readStruckPapers(db *gorm.DB, motionIDs []string) (papers []typedPaper, _ error) {
	var struck []model.Doubt
	if err := db.Raw(struckDoubts, motionIDs).Scan(&struck).Error; err != nil {
		return nil, fmt.Errorf("read the struck papers of %d motions: %w", len(motionIDs), err)
	}
	for _, d := range struck {
		for _, a := range d.Acts {
			if a.Kind == model.ActBallot && a.EnteredBy != "" && !a.IsAccepted {
				sheet := VoterSheet{VoterID: a.VoterID, SheetNumber: a.SheetNumber}
				papers = append(papers, typedPaper{VoterSheet: sheet, MotionID: a.MotionID, CastAt: a.At})
			}
		}
	}
	return papers, nil
}

func newPaperCount(m *model.Motion, lines []model.PaperReceipt, papers []typedPaper) PaperCount {
	count := PaperCount{typedAt: make(map[VoterSheet]time.Time, len(papers))}
	for _, p := range papers {
		if p.CastAt.After(count.typedAt[p.VoterSheet]) {
			count.typedAt[p.VoterSheet] = p.CastAt
		}
	}
	count.batches = make(map[string]vote.Batch, len(lines))
	for _, line := range lines {
		count.Logged += line.Sheets
		if line.StrikeProposedBy != "" {
			count.StrikeProposers = slicex.AppendNew(count.StrikeProposers, line.StrikeProposedBy)
		}
		count.batches[line.ID] = vote.Batch{Sheets: line.Sheets, From: findFirstTyping(m, &line)}
	}
	count.typed = slices.Collect(maps.Values(count.typedAt))
	count.Unentered = vote.CountUntyped(slices.Collect(maps.Values(count.batches)), count.typed)
	return count
}

// findFirstTyping returns the earliest time at which a paper of the line can have been typed. The papers of a line that
// was logged after the close are typed after the close, unless the clerk said that they had been typed already.
func findFirstTyping(m *model.Motion, line *model.PaperReceipt) time.Time {
	switch {
	case line.AlreadyEntered:
		return time.Time{}
	case !line.At.Before(m.ClosesAt):
		return m.ClosesAt
	}
	return line.ReceivedAt
}
