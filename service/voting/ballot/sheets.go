package ballot

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
)

// firstFurtherSheet is the lowest model.Ballot.SheetNumber other than 0.
const firstFurtherSheet = 2

func sheetOf(b *model.Ballot) motion.VoterSheet {
	return motion.VoterSheet{VoterID: b.VoterID, SheetNumber: b.SheetNumber}
}

// listSheets returns the latest version of each of a voter's sheets, by number. It ignores retracted versions.
func listSheets(versions []model.Ballot) (sheets []*model.Ballot) {
	retracted := retractedVersions(versions)
	for i := range slices.Backward(versions) {
		b := &versions[i]
		if isPaperEntry(b) && !retracted[b.Version] && findSheet(sheets, b.Sheet()) == nil {
			sheets = append(sheets, b)
		}
	}
	slices.SortFunc(sheets, func(a, b *model.Ballot) int { return cmp.Compare(a.SheetNumber, b.SheetNumber) })
	return sheets
}

// findSheet returns the sheet with the given number, or the last one for 0. It returns nil if there is none.
func findSheet(sheets []*model.Ballot, number int) *model.Ballot {
	for _, b := range slices.Backward(sheets) {
		if number == 0 || b.Sheet() == number {
			return b
		}
	}
	return nil
}

// findCorrected returns the sheet that p says it corrects, or nil if p is no correction.
func findCorrected(p Paper, sheets []*model.Ballot) (*model.Ballot, error) {
	isCorrection := p.Reason != "" || p.Corrects > 0
	switch {
	case !isCorrection:
		return nil, nil
	case p.Another:
		return nil, fault.InvalidField("body.another", "另一张票不是更正，不填更正的理由和第几张")
	}
	sheet := findSheet(sheets, p.Corrects)
	isUntypedLine := p.SheetID != "" && len(sheets) == 0 // One code can cover several votes, of which only some are typed.
	if sheet == nil && p.Corrects > 0 && !isUntypedLine {
		return nil, fault.InvalidField("body.sheet", "这一户没有这一张，可能已经撤回")
	}
	return sheet, nil
}

// completeCorrection lets p keep the agent of the sheet that it corrects, unless it names one. If p names that sheet,
// it also keeps the printed code, to which the scans belong. corrected is nil if p is no correction.
func (s *Service) completeCorrection(p *Paper, corrected *model.Ballot) (err error) {
	if corrected == nil {
		return nil
	}
	if p.Corrects > 0 {
		p.SheetID = cmp.Or(p.SheetID, corrected.SheetID)
	}
	if p.Channel == vote.Proxy && p.Proxy == nil {
		p.Proxy, err = s.readProxy(corrected)
	}
	return err
}

// readProxy returns the power of attorney that came with a paper ballot, or nil.
func (s *Service) readProxy(b *model.Ballot) (*Proxy, error) {
	if b.Proxy == "" {
		return nil, nil
	}
	var proxy Proxy
	text, err := s.Vault.Decrypt(ballotProxy, b.Proxy)
	if err == nil {
		err = json.Unmarshal([]byte(text), &proxy)
	}
	if err != nil {
		return nil, fmt.Errorf("read the proxy of ballot %s: %w", b.ID, err)
	}
	return &proxy, nil
}

// findRepeated is for a paper b that calls itself neither a further sheet nor a correction. It returns the sheet with
// the same content, or else the last sheet, which b must not replace without a reason. It returns nil if b is plainly a
// new sheet: the voter's first, or the owner's after those of tenants and relatives.
func (s *Service) findRepeated(b *model.Ballot, sheets []*model.Ballot) (*model.Ballot, error) {
	hasOwners := slices.ContainsFunc(sheets, func(sheet *model.Ballot) bool { return !sheet.Relation.IsNonOwner() })
	if !hasOwners && VersionOf(b, "").MayOutrank() {
		return nil, nil
	}
	for _, sheet := range slices.Backward(sheets) {
		received := *b
		received.ReceivedAt = sheet.ReceivedAt // The receipt log has yet to supply it.
		if same, err := s.samePaper(sheet, &received); err != nil || same {
			return sheet, err
		}
	}
	return findSheet(sheets, 0), nil
}

// yieldsToOwner reports whether p is a tenant's or relative's paper that could be meant to replace an owner's answer.
// That is not so if it is a further sheet, names the sheet that it corrects, or belongs to such a person's sheet.
func yieldsToOwner(p Paper, earlier *model.Ballot, ledger vote.Ledger) bool {
	isOfNonOwner := earlier != nil && earlier.Relation.IsNonOwner() && ledger.HasFurtherSheets()
	isExplicit := p.Another || p.Corrects > 0 || isOfNonOwner
	return p.Relation.IsNonOwner() && !isExplicit && ledger.HasOwnersAnswer()
}

// numberPaper returns the SheetNumber of b, which is a version of the sheet earlier, or a new sheet if that is nil.
// A voter's only sheet has none, so that earlier verifiers can read the result, unless it has to be ranked below an
// owner's phone ballot.
func numberPaper(tx *gorm.DB, b, earlier *model.Ballot, sheets []*model.Ballot, ledger vote.Ledger) (int, error) {
	if earlier != nil {
		return earlier.SheetNumber, nil
	}
	number, err := nextSheetNumber(tx, b, sheets)
	if b.Relation.IsNonOwner() && ledger.HasOwnersAnswer() {
		number = max(number, firstFurtherSheet)
	}
	return number, err
}

// numberAccepted returns the SheetNumber of an accepted answer. It replaces the accepted answer that it outranks, and
// is ranked beside real papers.
func numberAccepted(tx *gorm.DB, b *model.Ballot, sheets []*model.Ballot) (int, error) {
	for _, sheet := range sheets {
		if sheet.Proof == model.ProofAccepted {
			return sheet.SheetNumber, nil
		}
	}
	return nextSheetNumber(tx, b, sheets)
}

// nextSheetNumber returns the SheetNumber for a new sheet of b's voter. A sheet that was ruled invalid (作废) keeps its
// number, because it still accounts for one of the logged papers.
func nextSheetNumber(tx *gorm.DB, b *model.Ballot, sheets []*model.Ballot) (next int, _ error) {
	struck, err := motion.ListStruckSheets(tx, b.MotionID)
	for _, used := range append(struck, slicex.Map(sheets, sheetOf)...) {
		if used.VoterID == b.VoterID {
			next = max(next, firstFurtherSheet, used.SheetNumber+1)
		}
	}
	return next, err
}

const ballotsWithFurtherSheets = `SELECT * FROM ballots WHERE motion_id = ?
AND voter_id IN (SELECT voter_id FROM ballots WHERE motion_id = ? AND sheet_number > 0)`

// FindSheetDecisions returns, by voter ID, the decisions between differing sheets on which a motion's count rests.
func FindSheetDecisions(db *gorm.DB, motionID string) (map[string]vote.Entry, error) {
	ballots, err := store.All[model.Ballot](db, "the further sheets of motion "+motionID, ballotsWithFurtherSheets,
		motionID, motionID)
	decisions := map[string]vote.Entry{}
	for voterID, versions := range slicex.GroupBy(ballots, func(b model.Ballot) string { return b.VoterID }) {
		if decision := replayVersions(versions).SheetDecision(); decision.Version > 0 {
			decisions[voterID] = decision
		}
	}
	return decisions, err
}
