package ballot

import (
	"cmp"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
)

// defaultVersionsADay is the default limit on how many versions one resident may add to one voter's ballot per calendar
// day (Shanghai time). Each co-owner has a separate limit, and entries by staff are exempt.
const defaultVersionsADay = 30

// ErrTooManyChanges is returned when a resident exceeds the daily limit of changes to a ballot.
var ErrTooManyChanges = fault.New(fault.TooMany, "too_many_changes", "这张票今天改的次数太多了，明天才能再改。急的话请找社区")

// checkLimit returns ErrTooManyChanges if a new ballot version exceeds its resident's daily limit. The caller must have
// locked the voter's row.
func (s *Service) checkLimit(tx *gorm.DB, b *model.Ballot) error {
	versionsADay := cmp.Or(s.Terms.VersionsADay, defaultVersionsADay)
	if b.ResidentID == "" || b.StaffID != "" || b.Version <= versionsADay {
		return nil
	}
	today := quantity.DateOf(b.CastAt).Start()
	var made int
	err := tx.Raw("SELECT COUNT(*) FROM ballots WHERE motion_id = ? AND voter_id = ? AND resident_id = ? AND cast_at >= ?",
		b.MotionID, b.VoterID, b.ResidentID, today.UTC()).Scan(&made).Error
	if err != nil {
		return fmt.Errorf("count today's versions of voter %s: %w", b.VoterID, err)
	}
	if made >= versionsADay {
		return ErrTooManyChanges.WithRetryAfter(today.Add(24 * time.Hour).Sub(b.CastAt))
	}
	return nil
}
