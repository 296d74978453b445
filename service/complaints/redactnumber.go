package complaints

import (
	"regexp"
	"strings"

	"gongdi/model/rule/roster"
	"gongdi/service/registry/address"
)

const (
	numberGap = `[-—–‐−_.．·/()（）\s\p{Zs}\p{Cf}]`
	listGap   = `[,，、~～]`
)

var (
	// digitRun matches seven or more digits, in groups or not, and a number that is already masked in part.
	digitRun = regexp.MustCompile(`[0-9]{3,6}[*＊]{3,}[0-9]{3,4}[Xx]?|` +
		address.Digit + `(?:(?:` + numberGap + `|` + listGap + `){0,3}` + address.Digit + `){6,}[Xx]?`)
	mobileOrID = regexp.MustCompile(`[0-9]{17}[0-9Xx]|1[3-9][0-9]{9}`)
	numberGaps = regexp.MustCompile(numberGap + `|` + listGap)
	listMark   = regexp.MustCompile(listGap)
	listItem   = regexp.MustCompile(`[^,，、~～]+`)
	largeSum   = regexp.MustCompile(`^[0-9]{1,9}(?:\.[0-9]{1,2})?\s*元`)
	// ordinaryNumber matches a run of digits that identifies nobody: a date with its hour, or a door such as 12-2-1301.
	ordinaryNumber = regexp.MustCompile(`^\s*(?:` + address.Date + `(?:\s+[0-9]{1,2}|[-—]` + address.Date + `)?|` +
		`[0-9]{1,2}[-—][0-9]{1,2}[-—][0-9]{3,4})\s*$`)
)

// findNumbers returns where a text has telephone and document numbers, in any spelling.
func findNumbers(text string) (found [][]int) {
	for _, at := range digitRun.FindAllStringIndex(text, -1) {
		run := text[at[0]:at[1]]
		switch {
		case ordinaryNumber.MatchString(run), largeSum.MatchString(text[at[0]:]):
		case roster.IsMobile(readFigures(run)) || !listMark.MatchString(run):
			found = append(found, at)
		default: // A list, such as 301、302、303, is no number, but each of its items may be one.
			for _, item := range listItem.FindAllStringIndex(run, -1) {
				start := at[0] + item[0]
				for _, inner := range findNumbers(text[start : at[0]+item[1]]) {
					found = append(found, []int{start + inner[0], start + inner[1]})
				}
			}
		}
	}
	return found
}

// replaceNumbers replaces the telephone and document numbers of a text. The function replace gets a number as it is
// written.
func replaceNumbers(text string, replace func(number string) string) string {
	var out strings.Builder
	written := 0
	for _, at := range findNumbers(text) {
		out.WriteString(text[written:at[0]] + replace(text[at[0]:at[1]]))
		written = at[1]
	}
	return out.String() + text[written:]
}

func readFigures(number string) string {
	return address.ToFigures(numberGaps.ReplaceAllString(number, ""))
}

// maskMiddle masks a mobile or identity card number as lists show it, such as 199****0771. Other numbers stay, because
// they are mostly those of offices and tickets.
func maskMiddle(number string) string {
	figures := readFigures(number)
	if !mobileOrID.MatchString(figures) {
		return number
	}
	return mobileOrID.ReplaceAllStringFunc(figures, func(found string) string {
		if roster.IsMobile(found) {
			return roster.MaskPhone(found)
		}
		return roster.MaskDocument(found)
	})
}
