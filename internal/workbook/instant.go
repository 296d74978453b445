package workbook

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	rule "gongdi/model/rule/roster"
)

var (
	instantForm = regexp.MustCompile(`^(\d{4})(?:[-/.年](\d{1,2})[-/.月](\d{1,2})|(\d{2})(\d{2}))日?(?: ?星期.| ` +
		`?周.)?(?:[ ,t]+(.*)|([^0-9 ].*|\d{2}:?\d{2}:?\d{2}|\d{1,2}[时点].*))?$`)
	clockForm = regexp.MustCompile(`^(上午|早上|凌晨|中午|下午|晚上|am|` +
		`pm)?(\d{1,2})(?:[:时点](\d{1,2})?)?(?:[:分](\d{1,2}))?(?:\.\d+)?秒?分?(am|pm)?(z|[-+]\d\d:?\d\d)?$`)
)

// Instant parses the cell as a date and time, in the given time zone unless the text names another. It accepts an Excel
// date, and text with dashes, dots, slashes, 年月日, T, 上午 and 下午. Without a time of day, it returns the start of the day,
// and the second result is true. The last result is false if the cell holds no date.
func (c Cell) Instant(zone *time.Location) (at time.Time, day, sound bool) {
	fields := strings.Fields(c.Text)
	for i, field := range fields {
		fields[i] = rule.Fold(field)
	}
	text := strings.Join(fields, " ")
	if c.Kind == Date || c.Kind == Number && len(text) < 8 || c.Kind == Number && strings.Contains(text, ".") {
		return parseSerial(text, zone)
	}
	m := instantForm.FindStringSubmatch(text)
	if m == nil {
		return time.Time{}, false, false
	}
	year, month, date := parseNumber(m[1]), parseNumber(m[2]+m[4]), parseNumber(m[3]+m[5])
	start := time.Date(year, time.Month(month), date, 0, 0, 0, 0, zone)
	if start.Day() != date || int(start.Month()) != month {
		return time.Time{}, false, false
	}
	rest := strings.ReplaceAll(m[6]+m[7], " ", "")
	if rest == "" {
		return start, true, true
	}
	if len(rest) == 6 && strings.Trim(rest, "0123456789") == "" {
		rest = rest[:2] + ":" + rest[2:4] + ":" + rest[4:]
	}
	clock := clockForm.FindStringSubmatch(rest)
	if clock == nil {
		return time.Time{}, false, false
	}
	hour, minute, second := parseNumber(clock[2]), parseNumber(clock[3]), parseNumber(clock[4])
	switch half := clock[1] + clock[5]; {
	case hour < 12 && (half == "下午" || half == "晚上" || half == "pm" || half == "中午" && hour < 11):
		hour += 12
	case hour == 12 && (half == "am" || half == "凌晨"):
		hour = 0
	}
	if hour > 23 || minute > 59 || second > 59 {
		return time.Time{}, false, false
	}
	return time.Date(year, time.Month(month), date, hour, minute, second, 0, zoneNamed(clock[6], zone)), false, true
}

// zoneNamed parses a time zone written as z, +08:00 or +0800. For an empty name it returns the given default zone.
func zoneNamed(name string, zone *time.Location) *time.Location {
	name = strings.ReplaceAll(name, ":", "")
	if name == "" {
		return zone
	}
	if name == "z" {
		return time.UTC
	}
	offset := (parseNumber(name[1:3])*60 + parseNumber(name[3:])) * 60
	if name[0] == '-' {
		offset = -offset
	}
	return time.FixedZone("", offset)
}

// parseSerial parses an Excel date serial number, the days since 1899-12-30. The second result reports that it has no
// time of day, and the third that it is valid.
func parseSerial(text string, zone *time.Location) (at time.Time, day, sound bool) {
	const last = 2_958_465 // the year 9999
	days, err := strconv.ParseFloat(text, 64)
	if err != nil || days <= 60 || days > last {
		return time.Time{}, false, false
	}
	whole := int(days)
	seconds := int((days-float64(whole))*86_400 + 0.5)
	return time.Date(1899, 12, 30+whole, 0, 0, seconds, 0, zone), seconds == 0, true
}

// parseNumber returns the value of a string of decimal digits, or 0 for an empty string.
func parseNumber(digits string) int {
	n := 0
	for _, d := range digits {
		n = n*10 + int(d-'0')
	}
	return n
}
