package complaints

import (
	"regexp"
	"slices"
	"strings"
)

// staffRedaction hides a case's reporters in what staff write. Staff may know more of her than she wrote, so every door
// and every listed owner goes. But their words are there to be acted on, so a sum and a number to ring stay.
type staffRedaction struct {
	redaction
	owners []string // the listed owners whom the texts name
}

// maxTelephoneDigits is the length of the longest telephone number, a mobile with 0086. A longer one is a document's.
const maxTelephoneDigits = 14

var (
	sumOfMoney = regexp.MustCompile(`[¥￥]\s*[0-9][0-9,.]{0,13}|` +
		`(?:[0-9]{1,3}(?:,[0-9]{3}){1,3}|[0-9]{1,10})(?:\.[0-9]{1,4})?\s*多?(?:[万亿元]|块钱)`)
	endsInLetter = regexp.MustCompile(`[A-Za-z]$`)
)

// apply returns a text of staff without what could identify a reporter. Doors stay if the reader is denied none.
func (r staffRedaction) apply(text string) string {
	if !r.hidesPerson {
		return redactReporter(text, r.redaction)
	}
	if r.doors != keepDoors {
		r.doors = hideAllDoors
	}
	text = narrowText(text)
	for _, name := range r.owners {
		text = strings.ReplaceAll(text, name, redacted)
	}
	var out strings.Builder
	written := 0
	for _, at := range r.findHarmlessNumbers(text) {
		if at[0] < written { // A sum that looks like a telephone number.
			continue
		}
		out.WriteString(redactReporter(text[written:at[0]], r.redaction))
		out.WriteString(text[at[0]:at[1]])
		written = at[1]
	}
	return out.String() + redactReporter(text[written:], r.redaction)
}

// findHarmlessNumbers returns where a text has a sum of money, or a telephone number that is no reporter's, in order.
func (r staffRedaction) findHarmlessNumbers(text string) (found [][]int) {
	var secret [][]int
	for _, at := range findNumbers(text) {
		number := text[at[0]:at[1]]
		isDocument := len(readFigures(number)) > maxTelephoneDigits || endsInLetter.MatchString(text[:at[0]])
		switch {
		case isDocument, r.isReporters(number), strings.ContainsAny(number, "*＊"):
			secret = append(secret, at)
		case telephoneNumber.MatchString(readFigures(number)) && !hasOnlyDoors(number):
			found = append(found, at)
		}
	}
	for _, sum := range sumOfMoney.FindAllStringIndex(text, -1) {
		overlaps := func(at []int) bool { return at[0] < sum[1] && sum[0] < at[1] }
		if !slices.ContainsFunc(secret, overlaps) {
			found = append(found, sum)
		}
	}
	slices.SortFunc(found, func(a, b []int) int { return a[0] - b[0] })
	return found
}

// telephoneNumber matches the figures of a mobile, a service number, or a landline with or without its area code.
var telephoneNumber = regexp.MustCompile(`^(?:(?:86)?1[3-9][0-9]{9}|[48]00[0-9]{7}|(?:0[0-9]{2,3})?[2-9][0-9]{6,7})$`)

// twoGroups matches a short number in groups, which could as well be doors, such as 301 1301 or 2-1-12-1301.
var twoGroups = regexp.MustCompile(`^[^0零〇].*` + numberGap)

func hasOnlyDoors(number string) bool {
	return len(readFigures(number)) <= 8 && twoGroups.MatchString(number)
}

// isReporters reports whether a number is one of a reporter's, with or without its area or country code.
func (r staffRedaction) isReporters(number string) bool {
	figures := readFigures(number)
	return slices.ContainsFunc(r.numbers, func(known string) bool {
		known = readFigures(known)
		return known != "" && (strings.Contains(figures, known) || strings.HasSuffix(known, figures))
	})
}
