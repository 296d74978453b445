package voting

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	"gongdi/service/waiting/answercount"
)

// ErrResultNotReady is returned on an attempt to seal a vote that has open matters. Each matter is one of its fields.
var ErrResultNotReady = fault.New(fault.Conflict, "result_not_ready", "还有没办完的事项，办完才能出结果")

// ListOpenMatters returns what the seal (封存) of a published vote waits for. The clock, the manual seal, the vote's page
// and today's tasks all use it.
func (s *Service) ListOpenMatters(db *gorm.DB, m *model.Motion) (way.Matters, error) {
	all, err := s.readOpenMatters(db, m)
	return all[m.ID], err
}

// readOpenMatters returns the open matters of several votes, by ID.
func (s *Service) readOpenMatters(db *gorm.DB, votes ...*model.Motion) (map[string]way.Matters, error) {
	all, err := readUnfinishedWork(db, s.Now(), votes...)
	if err != nil {
		return nil, err
	}
	for _, m := range votes {
		doubts, err := s.ListDoubtMatters(db, m)
		if err != nil {
			return nil, err
		}
		matters := all[m.ID]
		matters.Open = append(matters.Open, doubts...)
		all[m.ID] = matters
	}
	return all, nil
}

// isHeldByDenial reports whether a denied paper puts the vote on hold. In a poll it is an open matter like any other.
func isHeldByDenial(m *model.Motion, matters way.Matters) bool {
	return m.IsOwnersVote() && matters.Count(way.DenialOpen) > 0
}

// refuseSeal returns the error that names the open matters, or nil if there are none.
func refuseSeal(m *model.Motion, matters way.Matters) error {
	if !matters.AreOpen() {
		return nil
	}
	refusal := ErrResultNotReady
	if isHeldByDenial(m, matters) {
		refusal = motion.ErrDenialOpen
	}
	for _, matter := range matters.Open {
		refusal = refusal.At(string(matter.Code), matter.Message)
	}
	return refusal
}

const (
	workOfMotions = "SELECT m.id, EXISTS (SELECT 1 FROM sheet_ballots p WHERE p.motion_id = m.id) AS is_printed, " +
		answercount.CouldCount + " AS answers FROM motions m WHERE m.id IN ?"

	// pendingPapers selects the homes whose typed paper does not count yet, with the code of the matter, or with an
	// empty code if nothing can make it count:
	//   - While co-owners dispute the ballot, only their settlement can be checked.
	//   - A paper entered as late gets no line in the receipt log. If a poll has been extended since, it is on time, but
	//     its choice was not stored.
	//
	// It also selects the homes whose sheets differ, once none of their sheets lacks a check or a line.
	pendingPapers = `SELECT v.motion_id, v.id AS voter_id, p.label, e.staff_id, CASE
WHEN v.invalid_reason = 'disputed' AND e.word <> 'settle' THEN ''
WHEN m.kind = 'willingness' AND e.invalid_reason = 'late' AND e.cast_at < m.closes_at AND v.choice IN ('', 'invalid')
  THEN '` + string(way.PaperNoLongerLate) + `'
WHEN ` + motion.AwaitsReceipt + ` THEN '` + string(way.ReceiptMissing) + `'
WHEN v.unconfirmed > 0 AND NOT ` + motion.LacksReceipt + ` THEN '` + string(way.PaperUnconfirmed) + `'
WHEN ` + motion.SheetsDiffer + ` THEN '` + string(way.SheetsDiffer) + `'
ELSE '' END AS code, EXISTS (SELECT 1 FROM ballots x WHERE x.motion_id = v.motion_id AND x.voter_id = v.id
  AND x.sheet_number > 0) AS has_several
FROM roll_voters v CROSS JOIN motions m ON m.id = v.motion_id
CROSS JOIN ballots e ON e.motion_id = v.motion_id AND e.voter_id = v.id
  AND e.version = CASE WHEN ` + motion.CameLate + " AND " + motion.SheetsDiffer + ` THEN v.open_conflict
  ELSE COALESCE(NULLIF(v.unconfirmed, 0), NULLIF(v.open_conflict, 0), v.current_version) END
CROSS JOIN roll_properties p ON p.motion_id = v.motion_id AND p.voter_id = v.id
WHERE v.motion_id IN ? AND (v.unconfirmed > 0 OR v.open_conflict > 0 OR v.invalid_reason = 'late') ORDER BY p.position`

	proposedCorrections = `SELECT motion_id, proposed_by, changes FROM roll_corrections
WHERE motion_id IN ? AND status = 'proposed' ORDER BY proposed_at, id`
)

type pendingPaper struct {
	MotionID, VoterID, Label, StaffID string
	Code                              way.MatterCode
	HasSeveral                        bool // the voter has further sheets
	Sheet                             int
}

// readPendingPapers returns the rows of pendingPapers, with one for each pending sheet of a voter who has several.
func readPendingPapers(db *gorm.DB, motionIDs []string) (papers []pendingPaper, _ error) {
	homes, err := store.All[pendingPaper](db, "the pending papers of votes", pendingPapers, motionIDs)
	if err != nil {
		return nil, err
	}
	for _, p := range homes {
		var sheets []model.Ballot
		isPending := p.Code == way.ReceiptMissing || p.Code == way.PaperUnconfirmed
		if isPending && p.HasSeveral {
			if sheets, err = ballot.ListPendingSheets(db, p.MotionID, p.VoterID); err != nil {
				return nil, err
			}
		}
		if len(sheets) < 2 {
			papers = append(papers, p)
			continue
		}
		for _, b := range sheets {
			p.Sheet = b.Sheet()
			p.StaffID = b.StaffID
			p.Code = way.PaperUnconfirmed
			if b.Unlogged {
				p.Code = way.ReceiptMissing
			}
			papers = append(papers, p)
		}
	}
	return papers, nil
}

// unfinishedWork holds the stored facts from which one vote's open matters follow.
type unfinishedWork struct {
	ID        string
	IsPrinted bool
	Answers   int

	papers      motion.PaperCount
	pending     []pendingPaper
	corrections []model.RollCorrection
}

// readUnfinishedWork returns each vote's open matters other than its doubts, by ID.
func readUnfinishedWork(db *gorm.DB, now time.Time, votes ...*model.Motion) (map[string]way.Matters, error) {
	if len(votes) == 0 {
		return nil, nil
	}
	ids := motion.ListIDs(votes)
	var rows []unfinishedWork
	if err := db.Raw(workOfMotions, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the waiting answers of %d votes: %w", len(ids), err)
	}
	papers, err := motion.CountPapers(db, votes...)
	if err != nil {
		return nil, err
	}
	pending, err := readPendingPapers(db, ids)
	if err != nil {
		return nil, err
	}
	var corrections []model.RollCorrection
	if err := db.Raw(proposedCorrections, ids).Scan(&corrections).Error; err != nil {
		return nil, fmt.Errorf("list the proposed corrections of %d votes: %w", len(ids), err)
	}
	pendingOf := slicex.GroupBy(pending, func(p pendingPaper) string { return p.MotionID })
	correctionsOf := slicex.GroupBy(corrections, func(c model.RollCorrection) string { return c.MotionID })
	all := make(map[string]way.Matters, len(rows))
	for _, work := range rows {
		work.papers = papers[work.ID]
		work.pending = pendingOf[work.ID]
		work.corrections = correctionsOf[work.ID]
		all[work.ID] = work.listMatters(votes[slices.Index(ids, work.ID)], now)
	}
	return all, nil
}

func (w unfinishedWork) listMatters(m *model.Motion, now time.Time) way.Matters {
	noneCame := m.FindNoneCame(now)
	isNoneConfirmed := noneCame != nil && m.IsConfirmed(noneCame.ConfirmedBy)
	matters := way.Matters{NoneTyped: w.papers.IsEmpty() && !isNoneConfirmed}
	if matters.NoneTyped && w.IsPrinted {
		matters.Open = []way.Matter{{Code: way.PapersUntyped, Count: 1, Message: m.Reword("表决票已打印，一张也没有录入")}}
	}
	writtenOff := m.ListConfirmedWriteOffs().SumSheets()
	unentered := w.papers.Unentered - writtenOff
	unenteredWords := "%d 张纸质票登记了还没录入"
	if m.WriteOffs.SumSheets() > writtenOff {
		unenteredWords += "，核销等同事确认"
	}
	if len(w.papers.StrikeProposers) > 0 {
		unenteredWords += "，作废登记等同事确认"
	}
	for _, kind := range []struct {
		matter way.Matter
		words  string
	}{
		{way.Matter{Code: way.PapersUnentered, Count: unentered, StaffIDs: w.papers.StrikeProposers}, unenteredWords},
		{w.gatherPapers(way.ReceiptMissing), "%d 张纸质票在截止后录入，还没有对应的收票登记"},
		{w.gatherPapers(way.PaperUnconfirmed), "%d 张纸质票等同事核对"},
		{w.gatherPapers(way.PaperNoLongerLate), "%d 张纸质票曾按逾期录入，延长后不再逾期，须重新录入"},
		{w.gatherPapers(way.SheetsDiffer), "%d 户交来的几张纸质票不一致，还没确认以哪张为准"},
		{way.Matter{Code: way.AnswersWaiting, Count: w.Answers}, "%d 份手机作答还没核对"},
		{w.gatherCorrections(), "%d 项名册更正等同事确认"},
	} {
		if kind.matter.Count > 0 {
			kind.matter.Message = fmt.Sprintf(m.Reword(kind.words), kind.matter.Count)
			matters.Open = append(matters.Open, kind.matter)
		}
	}
	return matters
}

func (w unfinishedWork) gatherPapers(code way.MatterCode) way.Matter {
	matter := way.Matter{Code: code}
	sheets := map[motion.VoterSheet]bool{}
	for _, p := range w.pending {
		if p.Code != code {
			continue
		}
		sheets[motion.VoterSheet{VoterID: p.VoterID, SheetNumber: p.Sheet}] = true
		matter.Homes = append(matter.Homes, p.Label)
		matter.StaffIDs = slicex.AppendNew(matter.StaffIDs, p.StaffID)
	}
	matter.Count = len(sheets)
	matter.Homes = slices.Compact(matter.Homes)
	return matter
}

func (w unfinishedWork) gatherCorrections() way.Matter {
	matter := way.Matter{Code: way.CorrectionWaiting, Count: len(w.corrections)}
	for _, c := range w.corrections {
		for _, change := range c.Changes {
			matter.Homes = append(matter.Homes, change.Label)
		}
		matter.StaffIDs = slicex.AppendNew(matter.StaffIDs, c.ProposedBy)
	}
	return matter
}
