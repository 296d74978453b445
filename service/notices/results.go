package notices

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"
)

// ResultNotice is a notice of a vote's result that is drafted or published.
type ResultNotice struct {
	ID, MotionID string
	IsDraft      bool
	CreatedAt    time.Time
}

const resultNotices = `SELECT id, about_id AS motion_id, stage = 'draft' AS is_draft, created_at FROM notices
WHERE about_type = 'motion' AND about_id IN ? AND subject = 'result' AND stage <> 'withdrawn' ORDER BY created_at, id`

// ListResultNotices returns the draft and published notices of some votes' results, the oldest first.
func ListResultNotices(tx *gorm.DB, motionIDs []string) ([]ResultNotice, error) {
	var rows []ResultNotice
	if len(motionIDs) == 0 {
		return nil, nil
	}
	if err := tx.Raw(resultNotices, motionIDs).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the notices of results: %w", err)
	}
	return rows, nil
}

const hasSpoken = `SELECT EXISTS (SELECT 1 FROM objections WHERE notice_id = ? AND resident_id = ?
AND status <> 'withdrawn') OR EXISTS (SELECT 1 FROM suggestions WHERE notice_id = ? AND resident_id = ?)`

// HasSpoken reports whether a resident has an objection to a notice that is not withdrawn, or a suggestion on it.
func (s *Service) HasSpoken(ctx context.Context, noticeID, residentID string) (bool, error) {
	var found bool
	if err := s.DB.Read(ctx).Raw(hasSpoken, noticeID, residentID, noticeID, residentID).Scan(&found).Error; err != nil {
		return false, fmt.Errorf("find the objections to notice %s: %w", noticeID, err)
	}
	return found, nil
}
