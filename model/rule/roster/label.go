package roster

import (
	"regexp"
	"strings"
)

// Suffixes that follow the number of a building, a stairwell or a home; longer words first.
var (
	buildingWords = []string{"号楼栋", "号楼", "#楼", "号栋", "号幢", "#栋", "#幢", "栋楼", "幢楼", "栋", "幢", "#", "座", "号", "楼"}
	unitWords     = []string{"号单元", "单元号", "单元", "号梯", "号门", "门洞", "梯", "门", "号", "#"}
	roomWords     = []string{"号房", "号室", "室", "号", "房", "户", "#"}
)

const sides = "甲乙丙丁戊己庚辛东南西北中左右"

var (
	numbered = regexp.MustCompile(`^(.*?)([0-9]+|[` + Numerals + `]+|[A-Z]|[` + sides + `])$`)
	// numberedPart matches a text that may come before the letter or compass direction that identifies a building, such
	// as 1期 in 1期A栋. It does not match 城 in 城东楼, which is a proper name.
	numberedPart = regexp.MustCompile(`^(?:.*[期区号])?[-0-9A-Z.]*$`)
	simpleLabel  = regexp.MustCompile(`^(?:[A-Z]?[0-9]+(?:[-.][0-9]+)?[A-Z甲乙丙丁]?|[A-Z]|[` + sides + `]|[` + Numerals +
		`]+)$`)
)

// Building normalises a building's label (楼栋): 1栋 for 1幢, 1号楼, 1#, 一栋 or a bare 1; A栋 for a座. A proper name without a
// number, such as 综合楼, is kept.
func Building(text string) string { return WithoutZeros(normalizeOrdinal(text, buildingWords, "栋")) }

// CutZone splits 2期1栋 into 2期 and 1栋, and 东区1栋 likewise.
func CutZone(building string) (zone, rest string) {
	at := strings.LastIndexAny(building, "期区")
	if at < 0 {
		return "", building
	}
	return building[:at+len("期")], building[at+len("期"):]
}

// Unit normalises a stairwell's label (单元): 1单元 for 一单元 or a bare 1. It returns "" if there is no stairwell.
func Unit(text string) string {
	if isNormalLabel(text, "单元") {
		return text
	}
	s := strings.ToUpper(Compact(text))
	if strings.HasPrefix(s, "无单元") {
		return ""
	}
	if rest, ok := strings.CutPrefix(s, "单元"); ok && simpleLabel.MatchString(rest) {
		s = rest
	}
	if s = WithoutZeros(normalizeOrdinal(s, unitWords, "单元")); s == "0单元" {
		return ""
	}
	return s
}

func normalizeOrdinal(text string, words []string, word string) string {
	if isNormalLabel(text, word) {
		return text
	}
	if IsBlank(text) {
		return ""
	}
	s := foldLabel(text)
	core, cut := cutWord(strings.TrimPrefix(s, "第"), words)
	if !cut && !simpleLabel.MatchString(core) {
		return s
	}
	m := numbered.FindStringSubmatch(core)
	if m == nil || !numberedPart.MatchString(m[1]) && !allDigits(ReadNumeral(m[2])) {
		return s
	}
	return numeralsToDigits(m[1]) + ReadNumeral(m[2]) + word
}

// isNormalLabel reports whether a label is already normalised, as most are: digits without a leading zero, followed by
// the given suffix, such as 栋.
func isNormalLabel(text, word string) bool {
	digits, ok := strings.CutSuffix(text, word)
	return ok && len(digits) <= 10 && allDigits(digits) && digits[0] != '0'
}

// foldLabel normalises a label's characters, converts it to upper case and cuts it to 40 characters.
func foldLabel(text string) string {
	s := wholeNumber(strings.ToUpper(Compact(text)))
	if r := []rune(s); len(r) > 40 {
		s = string(r[:40])
	}
	return s
}

func cutWord(s string, words []string) (string, bool) {
	for _, w := range words {
		if core, ok := strings.CutSuffix(s, w); ok && core != "" {
			return core, true
		}
	}
	return s, false
}

// WithoutZeros removes the leading zeros of each number in s, as in 01栋, 0101 and 商铺01. A lone 0 is preserved.
func WithoutZeros(s string) string {
	isDigit := func(i int) bool { return i >= 0 && i < len(s) && s[i] >= '0' && s[i] <= '9' }
	for i := 0; i < len(s); i++ {
		for s[i] == '0' && isDigit(i+1) && !isDigit(i-1) && (i == 0 || s[i-1] != '.') {
			s = s[:i] + s[i+1:]
		}
	}
	return s
}

// Room normalises a room number (房号): 101 for 101室, 0101, １０１, 一〇一 or the number 101. Labels such as 商铺1 or 501跃 are
// unchanged.
func Room(text string) string { return WithoutZeros(roomWithZeros(text)) }

func roomWithZeros(text string) string {
	if isNormalLabel(text, "") {
		return text
	}
	if IsBlank(text) {
		return ""
	}
	s := strings.TrimPrefix(strings.TrimPrefix(numeralsToDigits(foldLabel(text)), "#"), "第")
	for range 2 {
		core, cut := cutWord(s, roomWords)
		if !cut || !endsLikeNumber(core) {
			break
		}
		s = numeralsToDigits(core)
	}
	return s
}

func endsLikeNumber(s string) bool {
	if ReadNumeral(s) != s {
		return true
	}
	last := lastRune(s)
	return last >= "0" && last <= "9" || last >= "A" && last <= "Z" || strings.Contains("甲乙丙丁号", last)
}

// Key returns a string that identifies a home within its estate. It normalises each label, including those stored
// without normalisation: 0101 is 101, 01栋 is 1栋. Rooms 302 and 3-2 have different keys.
func Key(building, unit, room string) string {
	return Building(building) + "/" + Unit(unit) + "/" + Room(room)
}

// SortKey returns a key whose byte order sorts labels naturally: 2栋 before 10栋.
func SortKey(label string) string {
	var b strings.Builder
	for i := 0; i < len(label); {
		j := i
		for j < len(label) && label[j] >= '0' && label[j] <= '9' {
			j++
		}
		if j == i {
			b.WriteByte(label[i])
			i++
			continue
		}
		digits := strings.TrimLeft(label[i:j], "0")
		b.WriteString(strings.Repeat("0", max(10-len(digits), 0)) + digits)
		i = j
	}
	return b.String()
}
