package complaints

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// An estate's name often begins like a person's, as in 金园小区. It must stay in an outward text, or nobody finds the site.

const (
	estateEnding = `(?:小区|社区|[花家嘉佳雅丽庄]园|新[村城区]|苑|公寓|大[院厦]|宿舍|家属[院楼区]|(?:住宅|生活|安置)区|广场|山庄|[华豪][庭府]|名[都城邸]|` +
		`公馆|雅居|胡同)`
	buildingWords = `(?:[东南西北]区|[0-9A-Za-z一二三四五六七八九十]+(?:期|栋|幢|座|号楼|单元|#))`
	dwellers      = `(?:住户|业主|居民)`
)

var (
	// estateName matches an estate at the start of a text. Its group is the stem: what precedes the ending.
	estateName = regexp.MustCompile(`^(\p{Han}{1,10}?)(?:` + estateEnding + `+|(的` + dwellers + `))`)
	// notInStem matches the words of a sentence that may stand between a name and the word 小区.
	notInStem = regexp.MustCompile(`^.+(?:[住在是的称说系们这那该本我他她对到找问把被]|反[映应]|投诉|举报|来电|表示|要求|建议|咨询|希望|认为)|` +
		`^..+[和跟与向给为从就因家于及]$`)
	// afterEstate matches the words that show that what precedes them is a place.
	afterEstate       = regexp.MustCompile(`^(?:` + buildingWords + `|的?` + dwellers + `)`)
	withinEstateWords = regexp.MustCompile(`^` + buildingWords + `*`)
	// shortPlace matches a place that is as short as a name, with the word that shows it to be one: 梅园的, 黄河路12号.
	shortPlace = regexp.MustCompile(`^\p{Han}{1,2}(?:(?:[苑园城湾庄府]|新村)的|[路街巷村](?:的|[0-9]+号))`)
	// officialStem matches a stem that begins with a county, a road or an employer, which no person's name does.
	officialStem = regexp.MustCompile(`^.{1,3}[县市区镇乡路街巷村局厂]`)
)

// estateWords are the words at the start of a text that may be an estate's name rather than a person's.
type estateWords struct {
	stem    string
	end     int  // in bytes
	gap     int  // the number of characters between the person's name and the ending
	runsOn  bool // the ending goes beyond the person's name
	located bool // a building, a word for residents or the end of the text follows
}

// readEstateAt reports whether name, with which text begins, runs on into an estate's ending. The name may include
// the ending, as 李苑 does.
func readEstateAt(text, name string) (estateWords, bool) {
	at := estateName.FindStringSubmatchIndex(text)
	if at == nil {
		return estateWords{}, false
	}
	e := estateWords{stem: text[:at[3]], end: at[1]}
	e.gap = max(0, utf8.RuneCountInString(e.stem)-utf8.RuneCountInString(name))
	e.runsOn = e.end > len(name)
	endsText := e.runsOn && e.end == len(text)
	hasDwellers := at[4] >= 0
	e.located = endsText || hasDwellers || afterEstate.MatchString(text[e.end:])
	return e, !notInStem.MatchString(e.stem)
}

// isLikelierThanName decides between an estate and a name that is followed by an estate without a comma, as in
// 来电人周试兰金园小区5栋. label is what precedes the words, and isFirm means that it almost always introduces a name.
func (e estateWords) isLikelierThanName(label string, isFirm bool) bool {
	const usualStem = 4
	isShort := utf8.RuneCountInString(e.stem) <= usualStem || officialStem.MatchString(e.stem)
	if isFirm {
		return isShort && e.located
	}
	if !e.runsOn && !e.located {
		return false
	}
	return isShort || saysWhere(label)
}

// saysWhere reports whether a label may as well introduce a home as a name: 我是.
func saysWhere(label string) bool {
	return strings.HasSuffix(label, "是") || strings.HasSuffix(label, "系")
}

// hideName hides each match of forms, which are the forms of a person's name, unless it is part of an estate's name.
func hideName(text, name string, forms *regexp.Regexp) string {
	var out strings.Builder
	written := 0
	for _, at := range forms.FindAllStringIndex(text, -1) {
		found := text[at[0]:at[1]]
		if !isPartOfEstate(text[at[0]:], found, found == name) {
			out.WriteString(text[written:at[0]] + redacted)
			written = at[1]
		}
	}
	return out.String() + text[written:]
}

// isPartOfEstate reports whether the form of a name with which text begins belongs to an estate's name. The more of the
// name it is, the more must speak for the estate.
func isPartOfEstate(text, form string, isFullName bool) bool {
	e, isEstate := readEstateAt(text, form)
	switch {
	case !isEstate, !e.runsOn && !e.located:
		return false
	case utf8.RuneCountInString(form) > 2:
		return e.gap == 0 && e.located
	case isFullName:
		isClose := e.gap == 1 && e.located
		return e.gap == 0 || isClose
	}
	return e.gap <= 2
}
