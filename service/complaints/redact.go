package complaints

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/width"
)

const (
	redacted = "××"
	digit    = `[0-9零〇幺一二三四五六七八九]`
	titles   = `(?:阿姨|大姐|大哥|大爷|大妈|奶奶|婆婆|爷爷|孃孃|叔叔|女士|先生|老师|师傅|姐|哥|姨|叔)`
)

var (
	fullWidthPart = regexp.MustCompile(`[０-９Ａ-Ｚａ-ｚ－]+`)
	longNumber    = regexp.MustCompile(digit + `(?:[-—.()（）\s\p{Zs}]{0,2}` + digit + `){6,}[Xx]?`)
	doorBySide    = regexp.MustCompile(`[东南西北中左右]+户`)

	// someNumber may be a door. The groups are the number and the word that follows it, if that settles it.
	someNumber = regexp.MustCompile(`([0-9]+(?:[-—][0-9]+)*|` + digit + `{3,4})` +
		`(单元|号楼|[栋幢座米元块年月日天点个次盏根棵处多]|平方|公斤|[毫厘]米|分钟|小时|[楼层]|[室号房])?`)
	endsInPlace = regexp.MustCompile(`(?:单元|[栋幢座楼层])\s*$`)
)

// redactReporter removes from a text what tells who wrote it: the given names, names that it introduces, telephone
// and document numbers, and doors. Buildings, stairwells and floors stay.
func redactReporter(text string, names []string) string {
	text = fullWidthPart.ReplaceAllStringFunc(text, width.Narrow.String)
	for _, name := range names {
		if secretWords.MatchString(name) { // 保密 in a ticket's column of callers
			continue
		}
		for _, part := range strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) }) {
			text = matchName(part).ReplaceAllString(text, redacted)
		}
	}
	for _, name := range findIntroducedNames(text) {
		text = strings.ReplaceAll(text, name, redacted)
	}
	text = ownSurname.ReplaceAllString(text, "${1}"+redacted)
	text = longNumber.ReplaceAllString(text, redacted)
	return redactDoors(doorBySide.ReplaceAllString(text, redacted))
}

// matchName matches a name of letters, its surname as people address it, and a given name of two characters or more.
func matchName(name string) *regexp.Regexp {
	letters := strings.Split(name, "")
	forms := []string{letters[0] + titles, "[老小姓]" + letters[0]}
	if len(letters) > 1 {
		forms = append([]string{strings.Join(letters, `\s*`)}, forms...)
	}
	if len(letters) > 2 {
		forms = append(forms, strings.Join(letters[1:], ""))
	}
	return regexp.MustCompile(strings.Join(forms, "|"))
}

func redactDoors(text string) string {
	var out strings.Builder
	written := 0
	for _, at := range someNumber.FindAllStringSubmatchIndex(text, -1) {
		if isDoor(text[:at[0]], text[at[2]:at[3]], text[at[3]:at[1]]) {
			out.WriteString(text[written:at[2]] + redacted)
			written = at[3]
		}
	}
	return out.String() + text[written:]
}

// isDoor decides by the text before a number, and by the word of someNumber after it.
func isDoor(before, number, word string) bool {
	length := utf8.RuneCountInString(number)
	looksLikeDoor := length == 3 || length == 4 || strings.ContainsAny(number, "-—")
	switch word {
	case "室", "房":
		return true
	case "楼", "层": // 501楼下
		return looksLikeDoor
	case "", "号":
		return looksLikeDoor || endsInPlace.MatchString(before)
	}
	return false
}
