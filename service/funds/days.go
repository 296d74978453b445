package funds

import (
	"gongdi/internal/fault"
	"gongdi/model/quantity"
)

// A day of money outside these bounds has a mistyped year.
const (
	firstDay quantity.Date = "1990-01-01"
	lastDay  quantity.Date = "2099-12-31"
)

// CheckYear validates the year of a typed day, such as a due date. field is the day's location in the request. An empty
// day is valid.
func CheckYear(field string, day quantity.Date) error {
	if day != "" && (day < firstDay || day > lastDay) {
		return fault.InvalidField(field, "年份不对，请核对")
	}
	return nil
}

// checkPastDay validates the day on which money moved or a balance was read.
func (s *Service) checkPastDay(field string, day quantity.Date) error {
	if day > quantity.DateOf(s.Now()) {
		return fault.InvalidField(field, "日期不能在将来")
	}
	return CheckYear(field, day)
}
