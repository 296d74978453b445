package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// A cell that holds a whole address has words before its building's number. The county, the street, the road with its
// number and the estate's name are not part of the building's label. All other words are: 东区1栋, 附1栋, 40号院1栋.

const (
	roadNumber    = `[甲乙丙]?[0-9` + Numerals + `]+(?:-[0-9]+)?号(?:附[0-9]+号|之[` + Numerals + `])?院?`
	road          = `(?:[^临沿](?:[路街巷弄]|大道|胡同)(?:[东南西北中0-9` + Numerals + `]段)?(?:[东南西北]侧|以[东南西北]|交[叉汇][口处])?)`
	zoneWords     = `(?:[0-9` + Numerals + `]+[期区]|[A-Z东南西北]区)`
	subdistrict   = `街道办事处|街道办|街道|社区|居委会`
	genericEnding = `(?:职工)?(?:小区|家属[院区楼]|宿舍[楼区]?|生活区|住宅[区楼]|大院|公寓)`
	addressMarks  = "-,、/_·. "
)

var (
	// afterDistrict matches an address up to its last administrative division, and captures the rest.
	afterDistrict = regexp.MustCompile(`^(?:.*:|.+(?:[^小超夜菜][市镇]|.(?:[省县乡]|` + subdistrict + `)))([^场].*|)$`)
	toRoadNumber  = regexp.MustCompile(`^.*` + road + roadNumber)
	toRoad        = regexp.MustCompile(`^.*` + road + `(?:` + roadNumber + `)?`)
	// shortRoadNumber matches a road's number that is written without 号.
	shortRoadNumber = regexp.MustCompile(`(` + road + `[0-9]+)[# ]`)
	// innerRoad matches words that end like a road, but are a part of an estate or of its name.
	innerRoad = regexp.MustCompile(`^(?:商业街|步行街|美食街|内街|[铁公]路|第?[0-9` + Numerals + `]+[街巷弄])$`)
	// toEstate matches up to the end of a name that looks like an estate's. A name of two characters, such as 梅苑 or
	// 北院, is a part of an estate.
	toEstate        = regexp.MustCompile(`^.*(?:..` + genericEnding + `|[^号区期园苑]{2}(?:[院苑园村庄城庭府邸湾局厂校学]|广场|大厦))`)
	endsGenerically = regexp.MustCompile(genericEnding + `$`)
	// endsInPart matches the phase, zone or buildings at the end of an estate's name.
	endsInPart = regexp.MustCompile(`(?:` + zoneWords + `|[0-9][-~、至0-9]*(?:栋|幢|号楼))$`)
	// hasOwnEnding matches a name that is complete, so that 公寓 or 宿舍 after it names buildings of the estate.
	hasOwnEnding = regexp.MustCompile(`(?:小区|花园|家园|新村|[苑城])$`)
	ownBuildings = regexp.MustCompile(`^(?:职工)?(?:公寓|宿舍)`)
	// closesName matches what may follow an estate's name and belongs to no building: )小区 or 院内.
	closesName = regexp.MustCompile(`^[)”"》:]*(?:` + genericEnding + `)?(?:院?内|院)?`)
	// continuesAnyName matches words that make a road or a community of an estate's name: 海试家园路15号.
	continuesAnyName = regexp.MustCompile(`^(?:[东南西北中]?[路街巷]` + roadNumber + `|大道|社区)`)
	// continuesName matches words that make another name of the same beginning: 文化路 does not name 文化小区.
	continuesName = regexp.MustCompile(`^(?:[东南西北中]?[路街巷]|胡同|[镇乡学苑园楼村城]|花园|家园|新村)`)
	// garden matches a name such as 牡丹苑, which is a part of an estate unless it is the estate's own.
	garden            = regexp.MustCompile(`^-?` + zoneWords + `*..?[苑园]$`)
	beginsWithBracket = regexp.MustCompile(`^\(([^()]+)\)`)
	// usualPart matches the words by which headings tell buildings of one number apart.
	usualPart = regexp.MustCompile(`^(?:(?:[0-9A-Z` + Numerals + sides + `前后新老]+号?[区期院]|` +
		`[附新老旧` + sides + `]|[0-9A-Z]+)-?)+$`)
	// zoneAlone matches a zone or phase that may stand before the estate's name: 东区海试家园1栋.
	zoneAlone = regexp.MustCompile(`^` + zoneWords + `$`)
)

// BuildingAtSite returns the building's label with the site before it: 文化路15号1栋.
func BuildingAtSite(site, building string) string { return Building(site + building) }

// IsSameSite reports whether two sites are one, of which one may be written more fully.
func IsSameSite(a, b string) bool { return includesSite(a, b) || includesSite(b, a) }

func includesSite(full, short string) bool {
	full = strings.TrimSuffix(dropGenericEnding(full), "院")
	short = strings.TrimSuffix(dropGenericEnding(short), "院")
	if strings.HasSuffix(short, "号") { // 15号附1号 is another site than 15号
		return strings.HasSuffix(full, short)
	}
	return strings.Contains(full, short)
}

// cutSite splits the words before a building's number into the site and the part that belongs to the building's label.
// Words without a site are at the road and number that the estate is named after, if any.
func cutSite(words, estate string) (site, part string) {
	name := SplitEstateName(estate)
	if words == "" {
		return name.site(), ""
	}
	words = shortRoadNumber.ReplaceAllString(words, "${1}号")
	if before, after, isNamed := cutEstate(words, FoldDoor(estate), name); isNamed {
		site, part = cutAroundEstate(dropDistrict(before), after)
	} else {
		site, part = cutWithoutEstate(words, name)
	}
	site = numeralsToDigits(strings.Trim(site, addressMarks))
	return cmp.Or(site, name.site()), strings.TrimLeft(part, addressMarks)
}

// cutAroundEstate is cutSite for the words before and after the estate's name.
func cutAroundEstate(before, after string) (site, part string) {
	site = toRoadNumber.FindString(before)
	switch lead := strings.Trim(before[len(site):], addressMarks); {
	case zoneAlone.MatchString(lead):
		part = lead
	case usualPart.MatchString(lead): // 老粮食局宿舍 beside 新粮食局宿舍
		site += lead
	}
	if later := findRoad(after); later != "" {
		return later, part + after[len(later):]
	}
	return site, part + after
}

// cutWithoutEstate is cutSite for words that lack the estate's name. Another name is taken for the estate's if it
// resembles that name or follows a district or road. Otherwise it names buildings of the estate: 教师公寓1栋.
func cutWithoutEstate(words string, estate EstateName) (site, part string) {
	local := dropDistrict(words)
	end := strings.Trim(local, addressMarks)
	endsName := func(name string) bool { return endsInWords(name, end) }
	isEndOfName := end == estate.zone() || slices.ContainsFunc(estate.Names, endsName)
	if isEndOfName && utf8.RuneCountInString(end) > 1 {
		return local, "" // 40号院 in the estate 文化路40号院
	}
	site = findRoad(local)
	name := toEstate.FindString(local)
	if len(name) <= len(site) {
		return site, local[len(site):]
	}
	isPlaced := site != "" || local != words
	isOwn := !garden.MatchString(name[len(site):]) && (isPlaced || estate.resembles(name))
	if isOwn || estate.Names[0] == "" {
		site = name
	}
	return site, local[len(site):]
}

// resembles reports whether other words may be the estate's name: one has the first two characters of the other.
func (n EstateName) resembles(words string) bool {
	hasStart := func(text, other string) bool {
		letters := []rune(strings.TrimLeft(other, "县市第"))
		return len(letters) > 1 && strings.Contains(text, string(letters[:2]))
	}
	return slices.ContainsFunc(n.Names, func(name string) bool { return hasStart(name, words) || hasStart(words, name) })
}

// endsInWords reports whether a text ends in the given words, and these split no number: 140号院 does not end in 40号院.
func endsInWords(text, words string) bool {
	before, hasEnd := strings.CutSuffix(text, words)
	return hasEnd && !splitsNumber(before, words)
}

func splitsNumber(before, after string) bool {
	const digits = "0123456789" + Numerals
	return strings.TrimRight(before, digits) != before && strings.TrimLeft(after, digits) != after
}

// findRoad returns the words up to the end of a public road and its number.
func findRoad(words string) string {
	found := toRoad.FindString(words)
	if innerRoad.MatchString(strings.TrimLeft(found, addressMarks)) {
		return ""
	}
	return found
}

func dropDistrict(words string) string { return afterDistrict.ReplaceAllString(words, "$1") }

// cutEstate splits words around the estate's name, which is given whole and split. It also finds the second name in its
// brackets, and a name with another generic ending or with none: 粮食局宿舍 for 粮食局家属院.
func cutEstate(words, whole string, estate EstateName) (before, after string, isNamed bool) {
	names := append([]string{whole}, estate.Names...)
	for _, name := range estate.Names {
		stem := endsInPart.ReplaceAllString(name, "")
		names = append(names, stem, dropGenericEnding(stem))
	}
	for _, name := range names {
		isWhole := name == whole
		isMerePart := usualPart.MatchString(name) && !isWhole
		if isMerePart || utf8.RuneCountInString(name) < 2 {
			continue
		}
		if at := findName(words, name, isWhole); at >= 0 {
			after = dropNameEnd(name, words[at+len(name):])
			return words[:at], strings.TrimPrefix(after, estate.zone()), true
		}
	}
	return "", "", false
}

// findName returns the first position at which name stands in words and is no part of another name, or -1.
func findName(words, name string, isWhole bool) int {
	for at := range words {
		after, isHere := strings.CutPrefix(words[at:], name)
		if !isHere || splitsNumber(words[:at], name) || continuesAnyName.MatchString(after) {
			continue
		}
		isRoad := len(toRoadNumber.FindString(name+after)) > len(name) && endsInRoad.MatchString(name) &&
			!toRoadNumber.MatchString(name) // 文化路15号 in the estate 文化路小区
		isOtherName := !isWhole && continuesName.MatchString(after)
		isRepeated := strings.HasPrefix(closesName.ReplaceAllString(after, ""), name)
		if !isRoad && !isOtherName && !isRepeated {
			return at
		}
	}
	return -1
}

// dropNameEnd returns the words after an estate's name without those that still belong to it: an ending such as 小区, or
// another name in brackets. Other words in brackets lose only the brackets.
func dropNameEnd(name, after string) string {
	namesBuildings := hasOwnEnding.MatchString(name) && ownBuildings.MatchString(after)
	if namesBuildings || innerRoad.MatchString(after) {
		return after
	}
	after = closesName.ReplaceAllString(after, "")
	m := beginsWithBracket.FindStringSubmatch(after)
	if m == nil {
		return after
	}
	rest := after[len(m[0]):]
	if isSecondName(m[1]) && !garden.MatchString(m[1]) && !strings.HasSuffix(dropGenericEnding(m[1]), "区") {
		return rest
	}
	return m[1] + rest
}

func dropGenericEnding(name string) string { return endsGenerically.ReplaceAllString(name, "") }
