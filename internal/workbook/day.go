package workbook

import (
	"regexp"
	"strings"
	"time"

	rule "gongdi/model/rule/roster"
)

var monthForm = regexp.MustCompile(`^((?:19|20)[0-9]{2})(?:[-/.年]([0-9]{1,2})(?:月份?)?|([0-9]{2}))$`)

// Day parses the cell as a date, and returns it in the form 2026-03-05. A full date must lie between 1950 and 2119. A
// month without a day (2026年3月, 2026.03) yields its first day, with monthOnly true. A Date cell is always a full date,
// whatever its format shows. The last result is false if the cell holds no such date, or a number such as 2026.1, which
// may mean January or October.
func (c Cell) Day() (day string, monthOnly, sound bool) {
	if m := monthForm.FindStringSubmatch(rule.Fold(c.Text)); m != nil && c.Kind != Date {
		month := parseCount(m[2] + m[3])
		if month < 1 || month > 12 || c.Kind == Number && m[2] == "1" { // the number 2026.1 may be 2026.10
			return "", false, false
		}
		return time.Date(parseCount(m[1]), time.Month(month), 1, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), true, true
	}
	if digits := strings.TrimSuffix(c.Text, ".0"); c.Kind == Text && len(digits) == 5 && isDigits(digits) {
		c = Cell{Kind: Number, Text: digits} // an Excel date serial number that lost its date format
	}
	at, _, sound := c.Instant(time.UTC)
	if !sound || at.Year() < 1950 || at.Year() > 2119 {
		return "", false, false
	}
	return at.Format(time.DateOnly), false, true
}

// TimeOfDay parses the cell as a time of day without a date, such as 10:05, 下午3点 or an Excel time value. The second
// result is false if the cell holds no such time.
func (c Cell) TimeOfDay() (sinceMidnight time.Duration, sound bool) {
	const day = "36526" // 2000-01-01 as an Excel date serial number
	text := rule.Fold(c.Text)
	switch {
	case c.Kind != Text && strings.HasPrefix(text, "0."):
		c = Cell{Kind: Date, Text: day + text[1:]}
	case c.Kind == Date && text == "0":
		return 0, true
	case c.Kind == Text && strings.ContainsAny(text, ":时点"):
		c.Text = "2000-01-01 " + text
	default:
		return 0, false
	}
	at, _, sound := c.Instant(time.UTC)
	return at.Sub(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)), sound
}
