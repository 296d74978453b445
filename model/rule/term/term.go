// Package term computes legal deadlines on a calendar of holidays and make-up working days: time limits in working
// days, and publicity periods in calendar days. The two are never mixed.
package term

import (
	"strconv"
	"time"

	"gongdi/model/quantity"
)

// Calendar knows the holidays and make-up working days set by law and by the State Council's yearly schedules. Other
// days follow the normal week.
type Calendar struct {
	off   map[quantity.Date]bool
	known map[int]bool // years whose holiday schedule is known
}

// Day is one day listed in a yearly holiday schedule (节假日安排).
type Day struct {
	Date quantity.Date
	Off  bool // true for a holiday, false for a working weekend day (调休)
}

// NewCalendar returns a calendar built from holiday schedules, keyed by year.
func NewCalendar(notices map[int][]Day) Calendar {
	c := Calendar{off: map[quantity.Date]bool{}, known: map[int]bool{}}
	for year, days := range notices {
		c.known[year] = true
		for _, d := range days {
			c.off[d.Date] = d.Off
		}
	}
	return c
}

// IsDayOff reports whether d is a non-working day, and whether that is provisional because the year's holiday schedule
// is not known yet. A statutory holiday is never provisional.
func (c Calendar) IsDayOff(d quantity.Date) (rest, provisional bool) {
	if _, holiday := Statutory()[d]; holiday {
		return true, false
	}
	year, _ := strconv.Atoi(string(d[:4]))
	if off, named := c.off[d]; named {
		return off, false
	}
	week := d.Start().Weekday()
	return week == time.Saturday || week == time.Sunday, !c.known[year]
}

// End is the last day of a time limit. The limit expires at 24:00 on that day.
type End struct {
	Date        quantity.Date `json:"date" format:"date"`
	Provisional bool          `json:"provisional" doc:"true if date is an estimate, because the period reaches into a year whose holiday schedule is not yet known"`
}

// WorkingDays returns the last day of a period of n working days. The day on which the period begins is not counted.
//
// Law: Civil Code art. 201 para. 1, 「开始的当日不计入，自下一日开始计算」.
func (c Calendar) WorkingDays(from quantity.Date, n int) End {
	end := End{Date: from}
	for n > 0 {
		end.Date = end.Date.AddDays(1)
		rest, provisional := c.IsDayOff(end.Date)
		end.Provisional = end.Provisional || provisional
		if !rest {
			n--
		}
	}
	return end
}

// CountWorkingDays returns the number of working days after one day, up to and including another.
func (c Calendar) CountWorkingDays(after, until quantity.Date) (n int) {
	for day := after.AddDays(1); day <= until; day = day.AddDays(1) {
		if rest, _ := c.IsDayOff(day); !rest {
			n++
		}
	}
	return n
}

// PublicityEnd returns the last day of a publicity period (公示期) of the given calendar days. The first day is not
// counted. An end on a non-working day moves to the next working day, which may be a working weekend day.
//
// Law: Civil Code arts 200–204; art. 203, 「期间的最后一日是法定休假日的，以法定休假日
// 结束的次日为期间的最后一日」.
func (c Calendar) PublicityEnd(from quantity.Date, days int) End {
	end := End{Date: from.AddDays(days)}
	for {
		rest, provisional := c.IsDayOff(end.Date)
		end.Provisional = end.Provisional || provisional
		if !rest {
			return end
		}
		end.Date = end.Date.AddDays(1)
	}
}

// OfficeHours is the rule that decides on which day a submission counts as received.
type OfficeHours struct {
	// Closes is the office's closing time, in minutes after midnight. A submission after it, or on a non-working day,
	// counts as received on the next working day. Zero means that the calendar day is used.
	Closes int
}

// Deadline is the last instant of a time limit, usually a period of working days.
type Deadline struct {
	At          time.Time
	Provisional bool // the period reaches into a year whose holiday schedule is not known yet
}

// Deadline returns the last second of the n-th working day after the day on which a submission made at the given time
// counts as received.
//
// Law: Civil Code art. 201 para. 1, 「开始的当日不计入，自下一日开始计算」; art. 203 para. 2, 「期间的最后一日的截止时间为二十四时；有业务时间的，停止业务活动的时间为截止时间」.
//
// Choice: we end the period at midnight and not at the office's closing time. That is easier for residents to
// understand, and staff also answer on the phone after closing time.
func (c Calendar) Deadline(from time.Time, n int, r OfficeHours) Deadline {
	day, provisional := c.receiptDay(from, r)
	end := c.WorkingDays(day, n)
	return Deadline{At: end.Date.AddDays(1).Start().Add(-time.Second), Provisional: end.Provisional || provisional}
}

func (c Calendar) receiptDay(at time.Time, r OfficeHours) (quantity.Date, bool) {
	day := quantity.DateOf(at)
	if r.Closes == 0 {
		return day, false
	}
	rest, provisional := c.IsDayOff(day)
	if !rest && at.Before(day.Start().Add(time.Duration(r.Closes)*time.Minute)) {
		return day, provisional
	}
	next := c.WorkingDays(day, 1)
	return next.Date, next.Provisional || provisional
}
