package roster

import (
	"strings"
	"unicode"
)

var (
	nameBrackets = strings.NewReplacer("「", "(", "『", "(", "〈", "(", "《", "(", "<", "(", "{", "(",
		"」", ")", "』", ")", "〉", ")", "》", ")", ">", ")", "}", ")")
	namePoints = strings.NewReplacer("·", "", "•", "", "・", "", "‧", "", "∙", "", "⋅", "", ".", "", "●", "")
)

// shortName is the length in bytes of three Chinese characters: no note fits in.
const shortName = 9

// NameKey is a name as it is compared: one width, lower case, without spaces,
// invisible marks and the point within names such as 阿依古丽·买买提. Of a person
// it leaves out what lists write beside the name, 陈试甲（户主）; brackets in an
// organisation's name belong to it.
func NameKey(name string) string {
	if len(name) <= shortName && isPlain(name) && chineseName(name) {
		return name
	}
	s := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Variation_Selector, r) {
			return -1
		}
		return r
	}, Fold(StandardText(name)))
	read := ReadNames(s, 1)
	if len(read.Names) > 1 {
		read.Names = read.Owners()
	}
	if NameKind(s) == Person && len(read.Names) == 1 {
		s = read.Names[0]
	}
	return namePoints.Replace(s)
}
