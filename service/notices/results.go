package notices

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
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
	if len(motionIDs) == 0 {
		return nil, nil
	}
	return store.All[ResultNotice](tx, "the notices of results", resultNotices, motionIDs)
}

const hasSpoken = `SELECT EXISTS (SELECT 1 FROM objections WHERE notice_id = ? AND resident_id = ?
AND status <> 'withdrawn') OR EXISTS (SELECT 1 FROM suggestions WHERE notice_id = ? AND resident_id = ?)`

// HasSpoken reports whether a resident has an objection to a notice that is not withdrawn, or a suggestion on it.
func (s *Service) HasSpoken(ctx context.Context, noticeID, residentID string) (bool, error) {
	return store.Value[bool](s.DB.Read(ctx), "the objections to notice "+noticeID, hasSpoken, noticeID, residentID,
		noticeID, residentID)
}
