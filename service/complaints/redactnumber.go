package complaints

import (
	"regexp"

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
	// ordinaryNumber matches a run of digits that identifies nobody: a date with its hour, or a door such as 12-2-1301.
	ordinaryNumber = regexp.MustCompile(`^\s*(?:` + address.Date + `(?:\s+[0-9]{1,2}|[-—]` + address.Date + `)?|` +
		`[0-9]{1,2}[-—][0-9]{1,2}[-—][0-9]{3,4})\s*$`)
)

// replaceNumbers replaces the telephone and document numbers of a text, in any spelling. The function replace gets a
// number as it is written.
func replaceNumbers(text string, replace func(number string) string) string {
	return digitRun.ReplaceAllStringFunc(text, func(run string) string {
		switch {
		case ordinaryNumber.MatchString(run):
			return run
		case roster.IsMobile(readFigures(run)) || !listMark.MatchString(run):
			return replace(run)
		}
		// A list, such as 301、302、303, is no number, but each of its items may be one.
		return listItem.ReplaceAllStringFunc(run, func(item string) string { return replaceNumbers(item, replace) })
	})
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
