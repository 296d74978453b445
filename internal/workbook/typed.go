package workbook

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	monthAndDay = regexp.MustCompile(`^(\d{1,2})月(\d{1,2})日$`)
	dayAndMonth = regexp.MustCompile(`^(\d{1,2})-([A-Z][a-z]{2})$`)
	otherDate   = regexp.MustCompile(`^([A-Z][a-z]{2}-\d\d|\d{1,2}-[A-Z][a-z]{2}-\d\d|` +
		`\d{4}年\d{1,2}月(\d{1,2}日)?|` +
		`(\d{4}/\d{1,2}/\d{1,2}|\d{1,2}/\d{1,2}/\d{4}|(19|20)\d\d-[01]\d-[0-3]\d)( .*)?)$`)
	cutNumber = regexp.MustCompile(`^\d(\.\d+)?E\+\d+$`)
)

var months = []string{"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"}

// Typed recovers the text that a person typed into a cell that holds a label, such as a room number. Spreadsheet
// programs turn 1-1 and 5-6 into dates of the current year, shown as 1月1日 or 1-Jan. ok is false if the text cannot be
// recovered with certainty: 1-2002 and 2002-1 both become Jan-02, and 1-2-3 becomes 2001/2/3. A date that has lost its
// format is a number such as 45292; the caller must decide whether that can be a label.
func (c Cell) Typed() (text string, ok bool) {
	switch c.Kind {
	case Empty, Number:
		return c.Text, true
	case Date:
		days, err := strconv.Atoi(c.Text)
		pattern := datePattern(c.Format)
		if err != nil || days < 61 || pattern != "md" && (pattern != "dm" ||
			!strings.Contains(strings.ToLower(c.Format), "mmm")) {
			return "", false
		}
		day := dayZero.AddDate(0, 0, days)
		return monthDay(int(day.Month()), day.Day())
	case Text:
		text := strings.TrimSpace(c.Text)
		if !strings.ContainsAny(text, "-/月") { // every date contains one of these characters
			return c.Text, true
		}
		if m := monthAndDay.FindStringSubmatch(text); m != nil {
			return monthDay(parseCount(m[1]), parseCount(m[2]))
		}
		if m := dayAndMonth.FindStringSubmatch(text); m != nil && slices.Contains(months, m[2]) {
			return monthDay(slices.Index(months, m[2])+1, parseCount(m[1]))
		}
		return c.Text, !otherDate.MatchString(text)
	default:
	}
	return "", false
}

func monthDay(month, day int) (string, bool) {
	if month < 1 || month > 12 || day < 1 || day > 31 {
		return "", false
	}
	return strconv.Itoa(month) + "-" + strconv.Itoa(day), true
}

// HasLostDigits reports whether a spreadsheet may have cut digits off the cell's number. Spreadsheets keep 15 digits,
// so it is true for a number cell with more before the decimal point, such as an 18-digit identity number. It is also
// true for such a number saved as text in scientific notation (E+).
func (c Cell) HasLostDigits() bool {
	switch c.Kind {
	case Number:
		whole, _, _ := strings.Cut(strings.TrimLeft(c.Text, "-0"), ".")
		return len(whole) > 15
	case Text:
		return strings.Contains(c.Text, "E+") && cutNumber.MatchString(strings.TrimSpace(c.Text))
	default:
	}
	return false
}
