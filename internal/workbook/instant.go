package workbook

import (
	"regexp"
	"strconv"
	"strings"
	"time"
)

var (
	instantForm = regexp.MustCompile(`^(\d{4})(?:[-/.年](\d{1,2})[-/.月](\d{1,2})|(\d{2})(\d{2}))日?(?: ?星期.| ` +
		`?周.)?(?:[ ,t]+(.*)|([^0-9 ].*|\d{2}:?\d{2}:?\d{2}|\d{1,2}[时点].*))?$`)
	clockForm = regexp.MustCompile(`^(上午|早[上晨]?|清晨|凌晨|中午|下午|傍晚|晚[上间]?|夜[里间晚]?|[半深午]夜|am|pm)?` +
		`(\d{1,2})(?:[:时点](\d{1,2})?)?(?:[:分](\d{1,2}))?(?:\.\d+)?秒?分?(am|pm)?(z|[-+]\d\d:?\d\d)?$`)
	// spokenClock writes the words of a spoken time, such as 十二点半, as clockForm reads them.
	spokenClock = strings.NewReplacer(strings.Fields(`二十四点 24点 十二点 12点 十一点 11点 十点 10点 九点 9点 八点 8点 七点 7点
		六点 6点 五点 5点 四点 4点 三点 3点 两点 2点 二点 2点 一点 1点 零点 0点 零时 0时 半夜 半夜 半 30`)...)
)

// Instant parses the cell as a date and time, in the given time zone unless the text names another. It accepts an Excel
// date, and text with dashes, dots, slashes, 年月日, T, 上午 and 下午. Without a time of day, it returns the start of the day,
// and the second result is true. The last result is false if the cell holds no date.
//
// 晚上12点 and 24:00 are the last second of their day, so that a deadline is due on the day that it names.
func (c Cell) Instant(zone *time.Location) (at time.Time, day, sound bool) {
	text := foldWords(c.Text)
	if c.Kind == Date || c.Kind == Number && len(text) < 8 || c.Kind == Number && strings.Contains(text, ".") {
		return parseSerial(text, zone)
	}
	m := instantForm.FindStringSubmatch(text)
	if m == nil {
		return time.Time{}, false, false
	}
	year, month, date := parseCount(m[1]), parseCount(m[2]+m[4]), parseCount(m[3]+m[5])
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
	clock := clockForm.FindStringSubmatch(spokenClock.Replace(strings.TrimRight(rest, "整钟")))
	if clock == nil {
		return time.Time{}, false, false
	}
	hour, minute, second := parseCount(clock[2]), parseCount(clock[3]), parseCount(clock[4])
	isPastEnd := hour == 24 && minute+second > 0
	if hour > 24 || minute > 59 || second > 59 || isPastEnd {
		return time.Time{}, false, false
	}
	hour = countHours(hour, clock[1]+clock[5])
	if hour == 24 && minute+second == 0 {
		second = -1
	}
	return time.Date(year, time.Month(month), date, hour, minute, second, 0, zoneNamed(clock[6], zone)), false, true
}

// countHours returns the hours since the start of the day, for an hour that is written with a part of the day such as
// 下午. A night belongs to the day on which it begins, so 晚上1点 is hour 25, while 凌晨1点 is hour 1.
func countHours(hour int, part string) int {
	isNight := strings.HasPrefix(part, "晚") || strings.Contains(part, "夜")
	isAfternoon := part == "下午" || part == "傍晚" || part == "pm"
	switch {
	case hour > 12:
		return hour
	case hour == 12 && (part == "am" || part == "凌晨"):
		return 0
	case isNight && hour%12 < 5, strings.Contains(part, "夜") && hour == 5:
		return 24 + hour%12
	case isNight, isAfternoon, part == "中午" && hour < 11:
		return 12 + hour%12
	}
	return hour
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
	offset := (parseCount(name[1:3])*60 + parseCount(name[3:])) * 60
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
