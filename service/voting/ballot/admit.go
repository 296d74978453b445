package ballot

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
)

const votersWithPendingPapers = "SELECT v.* FROM roll_voters v WHERE v.motion_id = ? AND v.unconfirmed > 0"

// AdmitUnlogged runs after the deadline of a willingness poll (意愿征询) was extended. Paper ballots that were typed in
// after the old deadline did not count without proof that they had arrived in time (收票登记). AdmitUnlogged drops that
// requirement by storing a new version of each such ballot. The new version keeps the paper's scans, who entered it,
// and the state of its second check (复核).
//
// It skips papers marked as handed in late, sheets whose earlier version still awaits its second check, and voters with
// an open or settled co-owners' dispute. The caller must have locked the motion.
func (s *Service) AdmitUnlogged(tx *gorm.DB, m *model.Motion) error {
	var voters []model.RollVoter
	if err := tx.Raw(votersWithPendingPapers, m.ID).Scan(&voters).Error; err != nil {
		return fmt.Errorf("find the unlogged papers of motion %s: %w", m.ID, err)
	}
	for i := range voters {
		if err := s.admitSheets(tx, m, &voters[i]); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) admitSheets(tx *gorm.DB, m *model.Motion, row *model.RollVoter) error {
	_, ledger, err := ledgerOf(tx, row)
	isFixed := ledger.Settled() || ledger.OpenDispute().Version > 0
	if err != nil || isFixed {
		return err
	}
	for _, sheet := range ledger.Sheets() {
		if sheet.Unlogged.Version == 0 || sheet.Unlogged.Reason == vote.Late || sheet.Waiting.Version > 0 {
			continue
		}
		if err := s.admitPaper(tx, m, row, sheet.Unlogged); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) admitPaper(tx *gorm.DB, m *model.Motion, row *model.RollVoter, unlogged vote.Entry) error {
	versions, err := readBallots(tx, row.MotionID, row.ID)
	if err != nil {
		return err
	}
	last := &versions[unlogged.Version-1]
	b := *last
	b.ID = store.NewID()
	b.Version = row.Version + 1
	b.CastAt = s.Now()
	b.Area = row.Area
	b.Unlogged = false
	b.ReceiptID = ""
	b.Comment = ""
	if err := continueEntry(tx, &b, last, unlogged); err != nil {
		return err
	}
	if err := s.appendVersion(tx, versions, &b, row); err != nil {
		return err
	}
	return notifyOfCheck(tx, m, row, &b)
}
