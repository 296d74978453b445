package roster

import (
	"regexp"
	"strings"
	"unicode"
)

// Patterns for the numbers in a home's remark (备注), such as dates and room numbers. They are matched after
// outlineRemark has simplified the remark.
const (
	yearPattern  = `(?:19|20)\d\d`
	monthPattern = `(?:1[0-2]|0?[1-9])`
	dayPattern   = `(?:3[01]|[12]\d|0?[1-9])`
	monthAndDay  = `(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])`
	datePattern  = yearPattern + `[-./]` + monthPattern + `(?:[-./]` + dayPattern + `)?`
	roomPattern  = `(?:[1-3]\d|[1-9])0[1-9]`

	shortestNumber = 7  // digits of a local landline
	longestKnown   = 18 // characters of a resident ID number
)

var (
	digitGroup = regexp.MustCompile(`\d+X?`)
	// knownNumber matches a mobile number, a landline with its area code, or a resident ID number of 18 or 15 characters.
	knownNumber = regexp.MustCompile(`^(?:1[3-9]\d{9}|0[1-9]\d{9,10}|` +
		`[1-8]\d{5}` + yearPattern + monthAndDay + `\d{3}[\dX]|[1-8]\d{7}` + monthAndDay + `\d{3})$`)
	// readableFigure matches the numbers in a home's remark that are not personal data and need no masking: a date, a span
	// of years, a door number, a decimal, or a figure with its unit.
	readableFigure = regexp.MustCompile(`^(?:` + datePattern + `|` + yearPattern + `(?:` + monthAndDay +
		`|-` + yearPattern + `)|[1-9]\d?-(?:\d\d?-){1,2}\d{3,4}|[1-9]\d?-` + roomPattern +
		`|\d{1,8}(?:\.\d{1,4})?\$|\d{1,6}\.\d\d?)(?:\b|$|[^\dX])`)
	// documentLead matches the text before a number in a home's remark, if that text shows the number to belong to a
	// document and not to a phone. Such text ends with a word such as 证号 or 护照, with a capital letter, or with six
	// digits, which could be the start of a resident ID number.
	documentLead = regexp.MustCompile(`(?:证件?|护照|卡|[账帐]户?)(?:[编号码字第是为:(]|[-0-9])*$|[A-Z]$|\d{6}-?$`)

	dateRange = regexp.MustCompile(`^` + datePattern + `[- ]+` + datePattern + `\b`)
	roomList  = regexp.MustCompile(`^` + roomPattern + `(?:[-./ ]+` + roomPattern + `)+\b`)
)

// outlineRemark returns a simplified copy of a remark in which numbers are easy to find. Each character becomes one
// ASCII byte, so positions are preserved. Digits, the letter X and the marks - . / , are kept in their ASCII form.
// Spaces, brackets and the like become a space. The units 元 and ㎡ become $, and anything else becomes #.
func outlineRemark(text []rune) string {
	outline := make([]byte, len(text))
	for i, r := range text {
		if r >= '！' && r <= '～' {
			r -= '！' - '!'
		}
		switch r = foldRune(r); {
		case r >= '0' && r <= '9', strings.ContainsRune("-./,Xx", r):
			outline[i] = byte(unicode.ToUpper(r))
		case r < 0, strings.ContainsRune("()_~·•・'", r):
			outline[i] = ' '
		case strings.ContainsRune("元㎡", r):
			outline[i] = '$'
		default:
			outline[i] = '#'
		}
	}
	return string(outline)
}

// findNumbers returns the phone, document and account numbers in a remark, in order. Any seven or more digits count as
// such a number, unless they are recognised as something else, such as a date.
func findNumbers(text []rune) (found []secret) {
	outline := outlineRemark(text)
	groups := digitGroup.FindAllStringIndex(outline, -1)
	end := 0
	leadStart := 0 // where the last number ended
	for i, group := range groups {
		start := group[0]
		if start < end {
			continue
		}
		digits, last := readKnownNumber(outline, groups[i:])
		if rest := outline[start:]; digits == "" || dateRange.MatchString(rest) {
			if n := max(len(readableFigure.FindString(rest)), len(roomList.FindString(rest))); n > 0 {
				end = start + n
				continue
			}
			digits, last = readOtherNumber(outline, groups[i:])
		}
		end = last
		if len(digits) >= shortestNumber {
			isContact := isPhoneAfter(string(text[leadStart:start]), digits)
			found = append(found, secret{start: start, end: end, mask: maskDigits(digits), isContact: isContact})
			leadStart = end
		}
	}
	return found
}

// isPhoneAfter reports whether digits found in a remark are a phone number. They must be valid as one, and the
// preceding text, lead, must not label them as an ID document's number.
func isPhoneAfter(lead, digits string) bool {
	_, isValid := CleanPhone(digits)
	lead = strings.ToUpper(Compact(lead))
	return isValid && (strings.HasSuffix(lead, "TEL") || !documentLead.MatchString(lead))
}

// readKnownNumber reads a phone or ID number that may be written in several groups of digits, such as 138 0000 0000.
// outline is the text as simplified by outlineRemark, and groups holds the start and end of each group in it. The
// function joins groups, starting with the first, and returns the longest number of a known format (see knownNumber)
// and where it ends. It returns "" if there is none.
func readKnownNumber(outline string, groups [][]int) (number string, end int) {
	digits := ""
	for i, group := range groups {
		if len(digits) >= longestKnown || i > 0 && strings.ContainsAny(outline[groups[i-1][1]:group[0]], "#$") {
			break
		}
		digits += outline[group[0]:group[1]]
		if knownNumber.MatchString(digits) || i == 0 && IsMobile(strings.TrimPrefix(digits, "86")) {
			number = digits
			end = group[1]
		}
	}
	return number, end
}

// readOtherNumber reads a number of no known format, such as an account number, that may be written in several groups
// of digits. outline is a home's remark as simplified by outlineRemark, and groups holds the start and end of each
// group in it.
//
// It joins groups, starting with the first, and returns the digits and where they end. It stops at a word or a comma,
// and before a mobile number, an ID number or a figure that needs no masking, such as a date.
func readOtherNumber(outline string, groups [][]int) (digits string, end int) {
	for i, group := range groups {
		if i > 0 {
			if strings.ContainsAny(outline[end:group[0]], "#$,") || readableFigure.MatchString(outline[group[0]:]) {
				break
			}
			if known, _ := readKnownNumber(outline, groups[i:]); known != "" && known[0] != '0' {
				break
			}
		}
		digits += outline[group[0]:group[1]]
		end = group[1]
	}
	return digits, end
}

func maskDigits(digits string) string {
	if len(digits) >= 15 && knownNumber.MatchString(digits) {
		return MaskDocument(digits)
	}
	return MaskPhone(digits)
}
