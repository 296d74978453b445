package voting

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/calendar"
)

// The working days for counting that the console proposes, and the earliest hour at which the last one ends.
const (
	pollCountingDays = 10
	voteCountingDays = 3
	officeCloses     = 18 * time.Hour
)

// ProposeCountUntil returns the end of counting in working days after the close. It is never earlier than the
// motion's own or the setting's.
func (s *Service) ProposeCountUntil(ctx context.Context, m *model.Motion) (time.Time, error) {
	proposed := *m
	err := s.allowWorkingDays(s.DB.Read(ctx), &proposed)
	return proposed.CountUntil, err
}

// allowWorkingDays moves a motion's end of counting to the proposed one. The caller saves it.
func (s *Service) allowWorkingDays(db *gorm.DB, m *model.Motion) error {
	days := pollCountingDays
	if m.OwnersVote() {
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
