package complaints

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"

	"gongdi/internal/slicex"
)

const (
	redacted = "××"
	titles   = `(?:阿姨|大姐|大哥|大爷|大妈|奶奶|婆婆|爷爷|孃孃|叔叔|女士|先生|老师|师傅|姐|哥|姨|叔)`
)

var fullWidthPart = regexp.MustCompile(`[０-９Ａ-Ｚａ-ｚ－]+`)

// redaction says what redactReporter hides, and what is known about the reporter. The zero value is for a reader who
// may reveal the reporter: it only masks the middle of mobile and identity card numbers.
type redaction struct {
	hidesPerson bool // names, and whole numbers
	doors       doorRule

	names     []string
	rooms     []string // as address.ReadRoom writes them
	numbers   []string // telephone numbers, as they are written
	knowsHome bool     // the registry says where in the case's estate the reporter lives
}

// redactReporter removes from a text the details that it recognises as identifying a case's reporter: the known names,
// names that follow a label such as 我叫, telephone and document numbers, and doors. It can miss some, such as an unknown
// name without a label. Buildings, stairwells and floors remain.
func redactReporter(text string, r redaction) string {
	text = narrowText(text)
	if !r.hidesPerson {
		return replaceNumbers(text, maskMiddle)
	}
	for _, name := range r.names {
		text = hideName(text, name, matchName(name))
	}
	for _, name := range findIntroducedNames(text) {
		text = hideName(text, name, regexp.MustCompile(regexp.QuoteMeta(name)))
	}
	text = ownSurname.ReplaceAllString(text, "${1}"+redacted)
	return r.hideDoors(replaceNumbers(text, hideNumber))
}

func narrowText(text string) string {
	return fullWidthPart.ReplaceAllStringFunc(text, width.Narrow.String)
}

func hideNumber(string) string { return redacted }

// addNames adds known names of the reporter. One entry may hold several, as in 王试兰、李试明.
func (r *redaction) addNames(names ...string) {
	for _, name := range names {
		if secretWords.MatchString(name) { // A hotline ticket may have 保密 in its name column.
			continue
		}
		for _, part := range strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) }) {
			r.names = slicex.AppendNew(r.names, part)
		}
	}
	// The longest comes first, or 王试 would leave the end of 王试兰.
	slices.SortStableFunc(r.names, func(a, b string) int { return len(b) - len(a) })
}

// learnFrom adds the names, numbers and doors that the reporter gives in a text, so that they are hidden in other texts
// too.
func (r *redaction) learnFrom(text string) {
	r.addNames(findIntroducedNames(text)...)
	narrow := narrowText(text)
	for _, at := range findNumbers(narrow) {
		r.numbers = append(r.numbers, narrow[at[0]:at[1]])
	}
	if r.doors != keepDoors {
		r.addOwnRooms(redactReporter(text, r.keepingDoors()))
	}
}

func (r redaction) keepingDoors() redaction {
	r.doors = keepDoors
	return r
}

// include widens r, so that it also hides what other hides.
func (r *redaction) include(other redaction) {
	if !other.hidesPerson {
		return
	}
	r.hidesPerson = true
	r.addNames(other.names...)
	r.numbers = slices.Concat(r.numbers, other.numbers)
	if other.doors == keepDoors {
		return
	}
	r.knowsHome = other.knowsHome && (r.knowsHome || r.doors == keepDoors)
	r.doors = max(r.doors, other.doors)
	r.rooms = slices.Concat(r.rooms, other.rooms)
}

// matchName returns a pattern that matches a person's full name, the surname in forms of address (such as 王阿姨 or 老王),
// and the given name if it has at least two characters. It takes the first character as the surname and the rest as the
// given name. name must consist of letters.
func matchName(name string) *regexp.Regexp {
	letters := strings.Split(name, "")
	forms := []string{letters[0] + titles}
	if !strings.Contains("区路房车门时", letters[0]) { // 小区 and 老房 are no people.
		forms = append(forms, "[老小姓]"+letters[0])
	}
	if len(letters) > 1 {
		forms = append([]string{strings.Join(letters, `[\s\p{Zs}]*`)}, forms...)
	}
	if len(letters) > 2 {
		forms = append(forms, strings.Join(letters[1:], ""))
	}
	return regexp.MustCompile(strings.Join(forms, "|"))
}
