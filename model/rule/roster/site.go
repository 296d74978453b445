package roster

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// A cell that holds a whole address has words before its building's number. The county, the street, the road with its
// number and the estate's name are not part of the building's label. All other words are: 东区1栋, 附1栋, 40号院1栋.

const (
	roadNumber    = `[甲乙丙]?[0-9` + Numerals + `]+(?:-[0-9]+)?号(?:附[0-9]+号|之[` + Numerals + `])?院?`
	road          = `(?:[^临沿](?:[路街巷弄]|大道|胡同)(?:[东南西北中0-9` + Numerals + `]段)?(?:[东南西北]侧|以[东南西北]|交[叉汇][口处])?)`
	genericEnding = `(?:职工)?(?:小区|家属[院区楼]|宿舍[楼区]?|生活区|住宅[区楼]|大院|公寓)`
	addressMarks  = "-,、/_·. "
)

var (
	// afterDistrict matches an address up to its last administrative division, and captures the rest.
	afterDistrict = regexp.MustCompile(`^(?:.*:|.{2,}(?:[省市县镇乡]|街道办事处|街道办|街道|社区|居委会))([^场].*|)$`)
	toRoadNumber  = regexp.MustCompile(`^.*` + road + roadNumber)
	toRoad        = regexp.MustCompile(`^.*` + road + `(?:` + roadNumber + `)?`)
	// toEstate matches up to the end of a name that looks like an estate's. A name of two characters, such as 梅苑 or
	// 北院, is a part of an estate.
	toEstate        = regexp.MustCompile(`^.*(?:..` + genericEnding + `|[^号区期园苑]{2}(?:[院苑园村庄城庭府邸湾局厂校学]|广场|大厦))`)
	endsGenerically = regexp.MustCompile(genericEnding + `$`)
	// closesName matches what may follow an estate's name and belongs to no building: )小区 or 院内.
	closesName = regexp.MustCompile(`^[)”"》:]*(?:` + genericEnding + `)?(?:院?内|院)?`)
	// continuesName matches words that make another name of the same beginning: 文化路 does not name 文化小区.
	continuesName = regexp.MustCompile(`^(?:[东南西北中]?[路街巷]|大道|胡同|社区|[镇乡学]|花园|家园|新村)`)
	// garden matches a name such as 牡丹苑, which is a part of an estate unless it is the estate's own.
	garden            = regexp.MustCompile(`^..[苑园]$`)
	beginsWithBracket = regexp.MustCompile(`^\([^()]{3,}\)`)
	// usualPart matches the words by which headings tell buildings of one number apart.
	usualPart = regexp.MustCompile(`^(?:(?:[0-9A-Z` + Numerals + sides + `前后新老]+号?[区期院]|` +
		`[附新老旧` + sides + `]|[0-9A-Z]+)-?)+$`)
	shortLabel = regexp.MustCompile(`^.*?(` + buildingNumber + `)$`)
)

// An Address is a home's address as one row of a list gives it.
type Address struct {
	Home
	// Site is the road with its number, or an unknown estate's name, that stood before the building: 文化路15号. It is
	// needed only where the estate has buildings of the same number at several sites.
	Site string
}

// ParseAddress is ParseHome for a home in an estate whose name is known. Wherever the building is written, it gets the
// label that a cell of its own would give it: 海试家园东区1栋1单元101 is in 东区1栋.
func ParseAddress(estate, building, unit, room string) Address {
	a := Address{Home: parseCells(building, unit, room)}
	if a.Building == "" || a.Building == Building(building) {
		return a
	}
	for _, cell := range []string{building, unit, room} {
		m := fullLabel.FindStringSubmatch(roomLabel(cell))
		if m == nil || Building(m[2]) != a.Building {
			continue
		}
		site, part := cutSite(m[1], estate)
		a.Site = numeralsToDigits(site)
		a.Building = Building(part + m[2])
		break
	}
	return a
}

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

// ShortenBuilding returns a building's label without the words before its number: 1栋 for 东区1栋. Releases up to 0.8.0
// stored that label for an address in one cell.
func ShortenBuilding(label string) string {
	if isNormalLabel(label, "栋") {
		return label
	}
	if m := shortLabel.FindStringSubmatch(label); m != nil {
		return m[1]
	}
	return label
}

// cutSite splits the words before a building's number into the site and the part that belongs to the building's label.
func cutSite(words, estate string) (site, part string) {
	if words == "" {
		return "", ""
	}
	estate = FoldDoor(estate)
	if before, after, isNamed := cutEstate(words, estate); isNamed {
		site = toRoadNumber.FindString(dropDistrict(before))
		if later := toRoad.FindString(after); later != "" {
			site = later
			after = after[len(later):]
		}
		return strings.Trim(site, addressMarks), strings.TrimLeft(after, addressMarks)
	}
	words = dropDistrict(words)
	name := toEstate.FindString(words)
	if estate != "" && garden.MatchString(name) {
		name = ""
	}
	site = max(toRoad.FindString(words), name) // the longer one
	if end := strings.Trim(words, addressMarks); utf8.RuneCountInString(end) > 1 && strings.HasSuffix(estate, end) {
		site = words // 40号院 in the estate 文化路40号院
	}
	return strings.Trim(site, addressMarks), strings.TrimLeft(words[len(site):], addressMarks)
}

func dropDistrict(words string) string { return afterDistrict.ReplaceAllString(words, "$1") }

// cutEstate splits words around the estate's name. It also finds the second name in its brackets, and a name with
// another generic ending or with none: 粮食局宿舍 for 粮食局家属院.
func cutEstate(words, estate string) (before, after string, isNamed bool) {
	first, second, _ := strings.Cut(strings.TrimSuffix(estate, ")"), "(")
	for _, name := range []string{estate, first, second, dropGenericEnding(first), dropGenericEnding(second)} {
		at := strings.LastIndex(words, name)
		if at < 0 || utf8.RuneCountInString(name) < 2 || usualPart.MatchString(name) && name != estate {
			continue
		}
		after = words[at+len(name):]
		if name != estate && continuesName.MatchString(after) {
			continue
		}
		after = closesName.ReplaceAllString(after, "")
		return words[:at], beginsWithBracket.ReplaceAllString(after, ""), true
	}
	return "", "", false
}

func dropGenericEnding(name string) string { return endsGenerically.ReplaceAllString(name, "") }
