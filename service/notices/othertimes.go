package notices

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/document"
)

const number = `(\d{1,2}|[一二三]?十[一二三四五六七八九]?|[一二两三四五六七八九])`

var (
	saidDay = regexp.MustCompile(`(?:(\d{4}) ?年 ?)?` + number + ` ?月 ?` + number + ` ?[日号]|` +
		`(\d{4})[-./](\d\d?)[-./](\d\d?)`)
	saidClock  = regexp.MustCompile(`(\d{1,2})(?:[:：](\d\d)|[点时](?:(\d{1,2})分?|(半))?)`)
	formerPlan = regexp.MustCompile(`原(定|计划|时间)[^，。；改延推现]*`)
	timeLabel  = regexp.MustCompile(`(时间|时段|日期)$`)
)

// warnOfOtherTimes returns a warning if a notice's text seems to contradict its start and end fields, as judged by
// findOtherTime. The fields are what the poster prints in large type and what the mini-program's reminders use.
func warnOfOtherTimes(n *model.Notice, today quantity.Date) []Warning {
	for line := range strings.Lines(n.Title + "\n" + n.Body) {
		if words := findOtherTime(strings.TrimSpace(line), n, today); words != "" {
			return []Warning{{Code: "time_differs", Message: fmt.Sprintf("文中写着“%s”，所填的却是“%s”。公告上的大字和居民的提醒以所填的为准，改期请修改开始时间和结束时间",
				words, strings.TrimPrefix(formatHappening(n), "时间："))}}
		}
	}
	return nil
}

// findOtherTime looks in one line of a notice's text for a date or time of day that contradicts when the announced
// event starts and ends. It returns the words found, or "".
//
// A past date is usually background, such as the day on which a pipe burst, so it counts only in a line with a label
// such as 时间：. Times of day are checked only for an event that lasts at most 48 hours.
func findOtherTime(line string, n *model.Notice, today quantity.Date) string {
	from := *n.HappensFrom
	until := from
	if end := n.HappeningEnd(); end != nil {
		until = *end
	}
	line = formerPlan.ReplaceAllString(line, "")
	label, _ := document.SplitLabel(line)
	isTimeLine := timeLabel.MatchString(label)
	if closingDate.FindString(line) == line {
		return ""
	}
	days := saidDay.FindAllStringSubmatch(line, -1)
	namesOwnDay := false
	for _, found := range days {
		day := readDay(found, from)
		isOwn := day >= quantity.DateOf(from) && day <= quantity.DateOf(until)
		if !isOwn && (isTimeLine || day >= today) {
			return found[0]
		}
		namesOwnDay = namesOwnDay || isOwn
	}
	// Long works have their daily hours, and a notice without an end may say when it expects one.
	if !isTimeLine && !namesOwnDay || n.HappensUntil == nil || until.Sub(from) > 48*time.Hour {
		return ""
	}
	for _, found := range saidClock.FindAllStringSubmatch(line, -1) {
		if !isClockOf(found, from) && !isClockOf(found, until) {
			return found[0]
		}
	}
	return ""
}

// readDay converts a match of saidDay to a date. If the match has no year, it uses the year that puts the date within
// about half a year of near.
func readDay(found []string, near time.Time) quantity.Date {
	const halfYear = 183 * 24 * time.Hour
	month := time.Month(readNumber(found[2] + found[5]))
	day := readNumber(found[3] + found[6])
	year := readNumber(found[1] + found[4])
	if year == 0 {
		year = near.Add(-halfYear).Year()
		if near.Sub(time.Date(year, month, day, 0, 0, 0, 0, quantity.Shanghai)) > halfYear {
			year++
		}
	}
	return quantity.DateOf(time.Date(year, month, day, 0, 0, 0, 0, quantity.Shanghai))
}

// isClockOf reports whether a match of saidClock is the time of day of t. It compares on a 12-hour clock, because 下午
// may appear elsewhere in the sentence.
func isClockOf(found []string, t time.Time) bool {
	hour, minute, _ := t.In(quantity.Shanghai).Clock()
	said := readNumber(found[2] + found[3])
	if found[4] != "" {
		said = 30
	}
	return readNumber(found[1])%12 == hour%12 && said == minute
}

// readNumber parses Arabic or Chinese numerals. It returns 0 for an empty or unparsable text.
func readNumber(words string) int {
	n, err := strconv.Atoi(roster.ReadNumeral(words))
	if err != nil {
		return 0
	}
	return n
}
