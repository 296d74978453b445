package quantity

import (
	"errors"
	"time"
)

// Shanghai is the zone in which the office's days begin and end.
var Shanghai = time.FixedZone("+08:00", 8*60*60)

// Date is a day in Asia/Shanghai, "2006-01-02". The zero value is no day.
// Dates compare as strings do.
type Date string

// ErrDateSyntax is returned for a text that is not a valid calendar date.
var ErrDateSyntax = errors.New("not a day such as 2026-01-31")

// ParseDate parses a date in the form "2006-01-02". It returns ErrDateSyntax for any other text, or a day that does not
// exist.
func ParseDate(s string) (Date, error) {
	if _, err := time.Parse(time.DateOnly, s); err != nil {
		return "", ErrDateSyntax
	}
	return Date(s), nil
}

// DateOf returns the date of t in Shanghai time.
func DateOf(t time.Time) Date { return Date(t.In(Shanghai).Format(time.DateOnly)) }

// Earliest returns the earliest of the non-empty dates, or the empty date if there is none.
func Earliest(days ...Date) Date {
	var first Date
	for _, day := range days {
		if day != "" && (first == "" || day < first) {
			first = day
		}
	}
	return first
}

// Start returns midnight at the start of the day in Shanghai time, or the zero time for an empty date.
func (d Date) Start() time.Time {
	t, err := time.ParseInLocation(time.DateOnly, string(d), Shanghai)
	if err != nil {
		return time.Time{}
	}
	return t
}

// Words formats the date in Chinese, as 2026年1月2日. It returns "" for an empty date.
func (d Date) Words() string {
	if d == "" {
		return ""
	}
	return d.Start().Format("2006年1月2日")
}

// PeriodWords formats a period in Chinese. Without an end it says only when the period begins (……起), and without a
// beginning it returns "".
func PeriodWords(begins, ends Date) string {
	switch {
	case begins == "":
		return ""
	case ends == "":
		return begins.Words() + "起"
	}
	return begins.Words() + "至" + ends.Words()
}

// DeadlineWords formats the date as a deadline in Chinese. It appends （暂定） if provisional is set, that is, if a future
// holiday schedule may still move the date.
func (d Date) DeadlineWords(provisional bool) string {
	if provisional {
		return d.Words() + "（暂定）"
	}
	return d.Words()
}

// InstantWords formats t in Chinese and in Shanghai time, as "2027年3月1日 18:00".
func InstantWords(t time.Time) string { return t.In(Shanghai).Format("2006年1月2日 15:04") }

// AddDays returns the date n calendar days later.
func (d Date) AddDays(n int) Date { return DateOf(d.Start().AddDate(0, 0, n)) }
