package voting

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/calendar"
)

// Defaults for the counting period after voting closes: its length in working days for a willingness poll and for an
// owners' vote, and the earliest time of day at which it ends.
const (
	pollCountingDays = 10
	voteCountingDays = 3
	officeCloses     = 18 * time.Hour
)

// ProposeCountUntil returns the proposed end of counting, a fixed number of working days after voting closes. It is
// never earlier than the motion's current CountUntil or the end given by the CountingDays setting.
func (s *Service) ProposeCountUntil(ctx context.Context, m *model.Motion) (time.Time, error) {
	proposed := *m
	err := s.allowWorkingDays(s.DB.Read(ctx), &proposed)
	return proposed.CountUntil, err
}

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
