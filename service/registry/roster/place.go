package roster

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

// A place is the location of some homes, as far as a title, sheet name, section heading or address gives it.
type place struct {
	community string
	estate    string
	home      rule.Home // the building and, if given, the stairwell
}

var (
	saidEstate    = regexp.MustCompile(`(?:小区名称|所属小区|小区|院落名称|项目名称)[:：]\s*([^\s:：]+)`)
	saidCommunity = regexp.MustCompile(`(?:社区名称|所属社区|社区)[:：]\s*([^\s:：]+)`)

	// listWords matches the words that follow a place name in titles and file names.
	listWords = regexp.MustCompile(`(?i)(?:业主|产权|房屋|房产|住户|居民|户主|老旧|改造|信息|花名|名册|名单|登记|一览|明细|清册|清单|台账|情况|基本|统计|汇总|` +
		`数据|户籍|摸底|调查|副本|资料|收费|物业|共(?:计|有)?[0-9]|[0-9]+[户套]|roster|owners|(?:19|20)[0-9]{2}(?:年|[-.0-9]|$)).*$`)
	titleStart = regexp.MustCompile(`^(?:\((?:[一二三四五六七八九十]+|[0-9]+)\)|附[件表][0-9一二三四五六七八九十]*[:：、.]?|关于|` +
		`[一二三四五六七八九十]+、|[0-9]+[、.]|[0-9]{4}年(?:度|[0-9]+月)?|小区[:：]|小区名称[:：])+`)
	// inTitle matches the title of an owners' list from its start to the end of the estate's name, such as 幸福小区 in
	// 幸福小区业主名册.
	inTitle      = regexp.MustCompile(`^.*?(?:小区|家属院|家属区|生活区|宿舍区|花园|家园)(?:[一二三四五六七八九十0-9]+期|[A-Z0-9东南西北]区)?`)
	inBrackets   = regexp.MustCompile(`\(([^()]+)\)$`)
	district     = regexp.MustCompile(`^.*?(?:街道办事处|街道办|街道|[^村新乡镇]镇|[^村新乡镇]乡)`)
	county       = regexp.MustCompile(`^(?:..省|...省)?(?:[^市州]{2,4}[市州])?[^县市区]{1,4}县(?:城关)?`)
	partOfEstate = regexp.MustCompile(`^(?:[一二三四五六七八九十0-9]+期|[A-Z0-9东南西北]区)$`)
	inCommunity  = regexp.MustCompile(`^(.{2,8}社区)(.*)$`)
	// inStreetOffice matches the street office's name in an address. It is removed first, because the 街 in 鼓场街道 is not a
	// road.
	inStreetOffice = regexp.MustCompile(`^.*街道(?:办事处|办)?`)
	inStreet       = regexp.MustCompile(`^.*(?:[0-9一二三四五六七八九十]+号|[路街巷])`)

	// estateEnd matches the usual endings of estate names, and noEstate the words that are not estate names.
	estateEnd = regexp.MustCompile(`(?:小区|家属院|家属区|家属楼|大院|院子|院|宿舍|宿舍楼|宿舍区|生活区|住宅区|苑|园|家园|庄园|村|庄|寨|城|庭|坊|里|府|邸|湾|郡|` +
		`阁|轩|公寓|广场|大厦|大楼|名都|国际|华庭|半岛|山庄|局|厂|校)(?:[一二三四五六七八九十0-9]+期|[A-Z0-9东南西北]区)?(?:（[^（）]*）)?$`)
	noEstate = regexp.MustCompile(`(?i)资产|查询|导出|结果|客户|报表|模板|样表|试行|单位|盖章|公示|日期|^(?:本|各|全部|所有|全体|住宅|某某?|` +
		`[X×*_]{2,}|其他|其它|老旧)?(?:小区|家属院|院|园|村|城|里|局|厂|校)$|幼儿园|合计|总计|小计|[:：；;，。、]`)

	beforeBuilding = regexp.MustCompile(`^(.*(?:小区|家属院|大院|院|村|苑|园|宿舍|庭|坊|里|城|局|厂|校|府|公寓|广场|期|区))(.+)$`)
)

// estateIn finds an estate's name in a text such as 金沙县鼓场街道新城社区金园小区业主名册 or …信息表（粮食局家属院）. If it recognises a community's
// name just before the estate's, it returns that too. It accepts only a name that looks like a place name or is in
// stored, the names of the existing estates.
func estateIn(said string, stored []string) (place, bool) {
	s := rule.Compact(said)
	if m := inBrackets.FindStringSubmatch(s); m != nil && !partOfEstate.MatchString(m[1]) {
		if p, ok := estateIn(m[1], stored); ok {
			return p, true
		}
		s = strings.TrimSuffix(s, m[0])
	}
	if isStored(s, stored) {
		return place{estate: rule.PlaceName(s)}, true
	}
	s = titleStart.ReplaceAllString(strings.Trim(titleStart.ReplaceAllString(s, ""), "()《》\"“”"), "")
	if m := inTitle.FindString(s); m != "" && titlePattern.MatchString(s) {
		s = m
	}
	s = listWords.ReplaceAllString(s, "")
	if short := county.ReplaceAllString(district.ReplaceAllString(s, ""), ""); len([]rune(short)) > 2 || short == "" {
		s = short
	}
	var p place
	if m := inCommunity.FindStringSubmatch(s); m != nil {
		p.community, s = rule.PlaceName(m[1]), m[2]
	}
	name := rule.PlaceName(s)
	if n := len([]rune(name)); n >= 2 && n <= 30 && !noEstate.MatchString(name) && estateEnd.MatchString(name) ||
		isStored(s, stored) {
		p.estate = name
	}
	return p, p.estate != "" || p.community != "" && s == ""
}

func isStored(name string, stored []string) bool {
	return name != "" && slices.ContainsFunc(stored, func(s string) bool { return rule.Fold(s) == rule.Fold(name) })
}

// placeOf parses a row or heading that gives only the location of the homes below it, such as 1栋, 2号楼1单元, 东试小区 or
// 东试小区3栋.
func placeOf(said string, stored []string) (place, bool) {
	if said == "" {
		return place{}, false
	}
	short := listWords.ReplaceAllString(rule.Compact(said), "") // turns 东试小区1栋业主名册 into 东试小区1栋
	p, _ := beforeSection(short, stored)
	if home, ok := rule.Section(p.estate, short); ok {
		p.home = home
		return p, true
	}
	return estateIn(said, stored)
}

// beforeSection extracts the estate from a heading that names an estate and then a building, such as 金园小区 from 金园小区1栋.
// The estate's name must end in a usual word such as 小区 or 苑. The parameter "stored" holds the names of the existing
// estates.
func beforeSection(said string, stored []string) (place, bool) {
	m := beforeBuilding.FindStringSubmatch(rule.Compact(said))
	if m == nil {
		return place{}, false
	}
	if _, ok := rule.Section("", m[2]); !ok {
		return place{}, false
	}
	return estateIn(m[1], stored)
}

// An origin says where an import found the name of the estate that a worksheet is about, and so how reliable that name
// is.
type origin int

const (
	nowhere  origin = iota
	stated          // the list or the caller names the estate
	inferred        // the sheet's or file's name looks like an estate's name
)

// placeOfSheet returns the default location of the homes on an imported worksheet, and whether the estate's name was
// stated, inferred or not found. It tries, in order: a row such as 小区名称：…, the worksheet's name, the title,
// Options.Estate and the file's name.
func placeOfSheet(above []string, sheet string, o Options) (place, origin) {
	var said, title place
	for _, text := range above {
		labelled := readLabelledPlace(text)
		said.estate = cmp.Or(said.estate, labelled.estate)
		said.community = cmp.Or(said.community, labelled.community)
		if p, ok := placeOf(text, o.Stored); ok && title.estate == "" {
			title = p
		}
	}
	fromSheet, _ := placeOf(copyMark.ReplaceAllString(rule.Compact(sheet), ""), o.Stored)
	fromFile, _ := estateIn(strings.TrimSuffix(path.Base(o.FileName), path.Ext(o.FileName)), o.Stored)
	p := place{home: title.home, community: cmp.Or(said.community, title.community, fromSheet.community,
		fromFile.community)}
	if p.home.Building == "" {
		p.home = fromSheet.home
	}
	switch {
	case said.estate != "":
		p.estate = said.estate
	case fromSheet.estate != "" && (fromSheet.estate == title.estate || isStored(fromSheet.estate, o.Stored)):
		p.estate = fromSheet.estate
	case fromSheet.estate != "":
		p.estate = fromSheet.estate
		return p, inferred
	case title.estate != "":
		p.estate = title.estate
	case o.Estate != "":
		p.estate = rule.PlaceName(o.Estate)
	case fromFile.estate != "":
		p.estate = fromFile.estate
		return p, inferred
	default:
		return p, nowhere
	}
	return p, stated
}

var copyMark = regexp.MustCompile(`(?:\([0-9]+\)|副本)$`)

// estateOfAddress returns the estate named before the building in an address (坐落), such as 验收小区 in
// 金沙县文化路15号验收小区1幢1单元101号.
func estateOfAddress(address string, stored []string) string {
	s := rule.Compact(address)
	at := atBuilding.FindStringIndex(s)
	if at == nil || at[0] == 0 {
		return ""
	}
	s = inStreetOffice.ReplaceAllString(s[:at[0]], "")
	if strings.ContainsAny(s, "路街巷号") {
		s = inStreet.ReplaceAllString(s, "")
	}
	p, _ := estateIn(s, stored)
	if whole := endsInZone.ReplaceAllString(p.estate, ""); isStored(whole, stored) && !isStored(p.estate, stored) {
		return whole // the zone is a part of its buildings' labels
	}
	return p.estate
}

// beginsWithPart reports whether an address begins with name, and name is usual for a part of an estate: 北院, 牡丹苑.
func beginsWithPart(address, name string) bool {
	return strings.HasPrefix(rule.Compact(address), name) && courtName.MatchString(name)
}

var courtName = regexp.MustCompile(`^(?:[一二三四五六七八九十0-9]+期|[A-Z0-9东南西北]区)?(?:.[院村]|..?[苑园]|[东南西北前后新老]大院)$`)

var endsInZone = regexp.MustCompile(`[A-Z0-9东南西北]区$`)

var atBuilding = regexp.MustCompile(`(?:第?[0-9A-Za-z一二三四五六七八九十甲乙丙丁]+(?:-[0-9]+)?(?:栋|幢|号楼|#楼|#|座)|` +
	`[0-9]+-[0-9]+-[0-9]|[0-9一二三四五六七八九十]+单元).*$`)

// readLabelledPlace returns the estate and the community that a text names after a label, as in 小区名称：东试小区.
func readLabelledPlace(text string) (p place) {
	if m := saidEstate.FindStringSubmatch(text); m != nil {
		p.estate = rule.PlaceName(m[1])
	}
	if m := saidCommunity.FindStringSubmatch(text); m != nil {
		p.community = rule.PlaceName(m[1])
	}
	return p
}
