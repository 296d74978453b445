package ballot

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
)

// StaffPaper is the paper ballot that stands for a voter; see motion.LeadingPaper.
type StaffPaper struct {
	motion.VoterSheet
	ID, SheetID string
	Version     int
	CastAt      time.Time
	HasScan     bool
}

const staffPapers = `SELECT p.id, p.version, p.voter_id, p.sheet_number, p.sheet_id, p.cast_at
FROM motions m CROSS JOIN roll_voters v ON v.motion_id = m.id
CROSS JOIN ballots p ON p.motion_id = m.id AND p.voter_id = v.id AND p.version = ` + motion.LeadingPaper + `
WHERE m.id = ? AND (v.channel IN ('paper', 'proxy') OR v.unconfirmed > 0 OR v.open_conflict > 0)`

// ListStaffPapers returns the leading paper of some of a motion's voters, in voter roll order. These are the voters
// whose counted ballot came on paper or from an agent (代理人), or who have a paper that is pending or in conflict. It
// ignores late and retracted papers, and phone answers that a clerk accepted.
func ListStaffPapers(db *gorm.DB, motionID string) (papers []StaffPaper, _ error) {
	if err := db.Raw(staffPapers+" ORDER BY v.position", motionID).Scan(&papers).Error; err != nil {
		return nil, fmt.Errorf("list the papers of motion %s: %w", motionID, err)
	}
	for some := range slices.Chunk(papers, registry.BatchSize) {
		var ids, sheetIDs []string
		for _, p := range some {
			ids = append(ids, p.ID)
			sheetIDs = append(sheetIDs, p.SheetID)
		}
		ofEntries, err := files.IDsOf(db, scansOf("").Type, ids)
		if err != nil {
			return nil, err
		}
		ofSheets, err := files.IDsOf(db, scansOfSheet("").Type, sheetIDs)
		if err != nil {
			return nil, err
		}
		for i, p := range some {
			some[i].HasScan = len(ofEntries[p.ID])+len(ofSheets[p.SheetID]) > 0
		}
	}
	return papers, nil
}

// AddScans attaches scans to the paper that ListStaffPapers returns for a voter, or else to her last one that was not
// retracted. It is allowed for as long as paper ballots can be entered.
func (s *Service) AddScans(ctx context.Context, caller model.Caller, motionID, voterID string, scans []string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		m, row, err := s.lockForPaper(tx, motionID, voterID)
		if err != nil {
			return err
		}
		versions, _, err := ledgerOf(tx, row)
		if err != nil {
			return err
		}
		const ofVoter = staffPapers + " AND v.id = ?"
		leading, err := store.First[StaffPaper](tx, "the paper of voter "+voterID, ofVoter, motionID, voterID)
		if err != nil {
			return err
		}
		paper := latestPaper(versions)
		if leading != nil {
			paper = &versions[leading.Version-1]
		}
		if paper == nil || paper.Proof == model.ProofAccepted || retractedVersions(versions)[paper.Version] {
			return fault.InvalidField("path.voter_id", "这一户还没有录入，请连同照片一起录入")
		}
		if err := files.Attach(tx, caller, scansOf(paper.ID), scans, "body.file_ids"); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterPaper, &m.Motion, "add_scans", "")
	})
}
