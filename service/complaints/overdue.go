package complaints

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/term"
	"gongdi/service/support/calendar"
)

// describeOverdue sets OverdueWords on the overdue cases of a list.
func (s *Service) describeOverdue(db *gorm.DB, rows []ListedCase) error {
	now := s.Now()
	firstDue := now
	for i := range rows {
		if rows[i].Overdue(now) {
			firstDue = earlierOf(firstDue, rows[i].DueAt)
		}
	}
	if firstDue.Equal(now) {
		return nil
	}
	cal, err := calendar.Load(db, quantity.DateOf(firstDue))
	if err != nil {
		return err
	}
	for i := range rows {
		if rows[i].Overdue(now) {
			rows[i].OverdueWords = describeDelay(&rows[i].Complaint, cal, now)
		}
	}
	return nil
}

// describeDelay says how long a case is overdue, in the unit of its time limit: whole hours for a danger (险情), and
// working days otherwise.
func describeDelay(c *model.Complaint, cal term.Calendar, now time.Time) string {
	n := int(now.Sub(c.DueAt) / time.Hour)
	unit := "小时"
	if !isUrgent(c) {
		n = cal.CountWorkingDays(quantity.DateOf(c.DueAt), quantity.DateOf(now))
		unit = "天"
	}
	if n == 0 {
		return "已超期"
	}
	return fmt.Sprintf("超期 %d %s", n, unit)
}
