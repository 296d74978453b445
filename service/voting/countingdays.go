package voting

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/calendar"
	"gongdi/service/voting/motion"
)

// Defaults for the counting period after voting closes: its length in working days for a willingness poll and for an
// owners' vote, and the earliest time of day at which it ends.
const (
	pollCountingDays = 10
	voteCountingDays = 3
	officeCloses     = 18 * time.Hour
)

// allowWorkingDays extends m.CountUntil, the deadline for counting ballots, to a fixed number of working days after
// voting closes, or to the end given by the CountingDays setting if that is later. It never shortens the deadline. The
// caller saves the motion.
func (s *Service) allowWorkingDays(db *gorm.DB, m *model.Motion) error {
	days := pollCountingDays
	if m.IsOwnersVote() {
		days = voteCountingDays
	}
	closesOn := quantity.DateOf(m.ClosesAt)
	holidays, err := calendar.Load(db, closesOn)
	if err != nil {
		return err
	}
	hour := max(m.ClosesAt.Sub(closesOn.Start()), officeCloses)
	byWorkingDays := holidays.WorkingDays(closesOn, days).Date.Start().Add(hour)
	bySetting := m.ClosesAt.AddDate(0, 0, s.Terms.CountingDays)
	for _, end := range []time.Time{byWorkingDays, bySetting} {
		if end.After(m.CountUntil) {
			m.CountUntil = end.UTC()
		}
	}
	return nil
}

// BackfillCountingDays gives the usual working days for counting to the drafts that an earlier release stored with its
// default, which was the CountingDays setting alone.
func (s *Service) BackfillCountingDays(ctx context.Context) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var drafts []*model.Motion
		if err := tx.Raw("SELECT * FROM motions WHERE stage = 'draft'").Scan(&drafts).Error; err != nil {
			return fmt.Errorf("find the drafts: %w", err)
		}
		for _, m := range drafts {
			if !m.CountUntil.Equal(m.ClosesAt.AddDate(0, 0, s.Terms.CountingDays)) {
				continue
			}
			if err := s.allowWorkingDays(tx, m); err != nil {
				return err
			}
			if err := motion.Save(tx, m); err != nil {
				return err
			}
		}
		return nil
	})
}
