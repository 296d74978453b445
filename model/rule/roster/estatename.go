package roster

import (
	"cmp"
	"regexp"
	"strings"
	"unicode/utf8"
)

const partLetter = `[-~、,#至到第0-9A-Z` + Numerals + sides + `前后上下内外新老旧附副主]`

var (
	withBrackets = regexp.MustCompile(`^([^()]+)\(([^()]+)\)([^()]*)$`)
	alsoCalled   = regexp.MustCompile(`^(?:原名?|又名|又称|俗称|简称|即):?`)
	// merePart matches words that many estates may share, and that name none: 东院, 二期, 11-14栋, 老宿舍, 安置房.
	merePart = regexp.MustCompile(`^(?:` + partLetter + `|[区期院苑园楼栋幢座片段侧边排组批房]|号楼|单元|部分|组团|地块|` +
		`[多高]层|平房|商铺|门面|安置|[公廉]租|商品|住宅|房改|集资)+$|^(?:` + partLetter + `[区片]?)?` + genericEnding + `$|` +
		`^(?:[已未待含]|不含)`)
	// endsInDistrict matches words that end in an administrative division, and endsInRoad in a road or its number.
	endsInDistrict = regexp.MustCompile(`(?:^[市县]|..(?:[省市县镇乡]|` + subdistrict + `|[^小东南西北]区))$`)
	endsInRoad     = regexp.MustCompile(road + `(?:` + roadNumber + `|[0-9]+#?)?$`)
)

// EstateName is an estate's name, split at its brackets. Its texts are normalised by FoldDoor.
type EstateName struct {
	// Names each name the estate alone: 桃试路102号 and 财税宿舍 for 桃试路102号（财税宿舍）. There is at least one.
	Names []string
	// Part is what stands in the brackets if it is no name: 东院 for 粮食局宿舍（东院）.
	Part string
}

// SplitEstateName splits an estate's name at its brackets.
func SplitEstateName(name string) EstateName {
	name = FoldDoor(name)
	m := withBrackets.FindStringSubmatch(name)
	if m == nil {
		return EstateName{Names: []string{name}}
	}
	first := m[1] + m[3]
	second := alsoCalled.ReplaceAllString(m[2], "")
	switch {
	case !isSecondName(second):
		return EstateName{Names: []string{first}, Part: m[2]}
	case merePart.MatchString(first):
		return EstateName{Names: []string{second}, Part: first}
	}
	return EstateName{Names: []string{first, second}}
}

func isSecondName(words string) bool {
	isPart := utf8.RuneCountInString(words) < 3 || merePart.MatchString(words) || usualPart.MatchString(words)
	isBareRoad := endsInRoad.MatchString(words) && !toRoadNumber.MatchString(words)
	isDistrict := dropDistrict(words) == ""
	return !isPart && !isBareRoad && !isDistrict
}

// site returns the road and number that the estate is named after, if any.
func (n EstateName) site() string {
	for _, name := range n.Names {
		if site := toRoadNumber.FindString(dropDistrict(name)); site != "" {
			return numeralsToDigits(site)
		}
	}
	return ""
}

// zone returns the zone, yard or phase that the estate's name has in brackets or at its end, if any.
func (n EstateName) zone() string {
	part := cmp.Or(n.Part, endsInPart.FindString(n.Names[0]))
	if !strings.ContainsAny(part, "区期院苑") {
		return ""
	}
	return part
}

// LeadsToEstate reports whether the words before an estate's name in an address are only a county, street, community
// or road. Other words may make it another estate's name, as 热 does before 电厂家属院. So may a road's number, if the
// estate is named after another.
func LeadsToEstate(words, estate string) bool {
	words = strings.Trim(FoldDoor(words), addressMarks+`("“《`)
	own := SplitEstateName(estate).site()
	given := numeralsToDigits(toRoadNumber.FindString(dropDistrict(words)))
	if own != "" && given != "" {
		return IsSameSite(own, given)
	}
	isRoad := endsInRoad.MatchString(words) && !innerRoad.MatchString(dropDistrict(words))
	return words == "" || isRoad || endsInDistrict.MatchString(words)
}
