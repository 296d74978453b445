package address

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Digit is a regular expression for one digit, written as a figure or as it is spoken.
const Digit = `[0-9零〇幺一二三四五六七八九壹贰叁肆伍陆柒捌玖]`

// Date is a regular expression for a date in figures, such as 2026-10-12.
const Date = `(?:19|20)[0-9]{2}[-./](?:0?[1-9]|1[0-2])[-./](?:3[01]|[12][0-9]|0?[1-9])`

var (
	// someNumber matches what may be a door. Group 1 is a number, or a side such as 西户. Group 2 is a following word
	// that shows what the number counts, such as 栋 or 元.
	someNumber = regexp.MustCompile(`([东南西北中左右]+户|` + Date + `|[0-9]+(?:[-—][0-9]+)*|` + Digit + `{3,4}|` +
		`[一二三四五六七八九十]{1,2})` +
		`(单元|号楼|[栋幢座米元块年月日天点个次盏根棵处多]|平方|公斤|[毫厘]米|分钟|小时|[楼层]|[室号房])?`)
	wholeDate       = regexp.MustCompile(`^` + Date + `$`)
	endsInPlace     = regexp.MustCompile(`(?:单元|[栋幢座楼层])\s*$`)
	endsInStairwell = regexp.MustCompile(`(?:单元|住在?)\s*$`)
	emergencyCall   = regexp.MustCompile(`[打拨报叫][了过]?(?:110|119|120)$`)
	floorAndRoom    = regexp.MustCompile(`^([0-9]{1,2})[-—]([0-9]{1,2})$`)
	endsInRoom      = regexp.MustCompile(`^(?:[0-9]+[-—])*([0-9]{3,4})$`)

	figures = strings.NewReplacer(strings.Fields("零 0 〇 0 幺 1 一 1 二 2 三 3 四 4 五 5 六 6 七 7 八 8 九 9 " +
		"壹 1 贰 2 叁 3 肆 4 伍 5 陆 6 柒 7 捌 8 玖 9")...)
)

// ToFigures writes each Digit of a text as a figure.
func ToFigures(text string) string { return figures.Replace(text) }

// WrittenDoor is a door that a text mentions.
type WrittenDoor struct {
	Start, End int    // byte offsets in the text, without the building and stairwell of 1-2-301
	Room       string // the floor and room in figures, such as 301; empty if the spelling does not tell, as in 西户
}

// FindDoors returns whatever looks like a door in a text, such as 301室, 西户 or 1-2-301. Buildings, stairwells and floors
// written like 3栋, 2单元 and 5楼 are no doors. Unlike FindMentions it does not require a building before the number,
// because it serves to hide doors, and hiding too much is the lesser harm. A number among knownRooms is a door even
// where it seems to count something, as in 301多次.
func FindDoors(text string, knownRooms []string) (doors []WrittenDoor) {
	for _, at := range someNumber.FindAllStringSubmatchIndex(text, -1) {
		number := text[at[2]:at[3]]
		word := text[at[3]:at[1]]
		door := WrittenDoor{Start: at[2], End: at[3], Room: ReadRoom(number)}
		isKnown := slices.Contains(knownRooms, door.Room) && word != "元" && word != "米"
		if !isKnown && !isDoor(text[:at[0]], number, word) {
			continue
		}
		if m := endsInRoom.FindStringSubmatch(number); m != nil {
			door.Start = door.End - len(m[1])
		}
		doors = append(doors, door)
	}
	return doors
}

// ReadRoom returns the floor and room of a door number in figures: 301 for 0301, 三零一, 3-1 and 1-2-301. It returns ""
// for any other spelling.
func ReadRoom(number string) string {
	number = ToFigures(number)
	if m := floorAndRoom.FindStringSubmatch(number); m != nil {
		number = m[1] + strings.Repeat("0", 2-len(m[2])) + m[2]
	}
	m := endsInRoom.FindStringSubmatch(number)
	if m == nil {
		return ""
	}
	return strings.TrimLeft(m[1], "0")
}

// isDoor reports whether a number in a text is a door number, given the text before it and the word after it.
func isDoor(before, number, word string) bool {
	length := utf8.RuneCountInString(number)
	looksLikeDoor := length == 3 || length == 4 || strings.ContainsAny(number, "-—")
	isShortWord := length < 3 && length < len(number) // such as the 一 of 一直
	switch {
	case strings.HasSuffix(number, "户"):
		return true
	case wholeDate.MatchString(number), emergencyCall.MatchString(lastBytes(before) + number):
		return false
	case isShortWord:
		return (word == "号" || word == "室") && endsInPlace.MatchString(lastBytes(before))
	}
	switch word {
	case "室", "房":
		return true
	case "楼", "层": // as in 501楼下, which means "below home 501"
		return looksLikeDoor
	case "", "号":
		return looksLikeDoor || endsInPlace.MatchString(lastBytes(before))
	case "单元", "号楼", "栋", "幢", "座", "米", "元":
		return false
	}
	return looksLikeDoor && endsInStairwell.MatchString(lastBytes(before)) // as in 2单元301天天漏水
}

// lastBytes returns the end of a text, so that a pattern for the words before a number need not read all of it.
func lastBytes(text string) string { return text[max(0, len(text)-24):] }
