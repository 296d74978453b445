package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"gongdi/internal/fault"
	rule "gongdi/model/rule/roster"
	reading "gongdi/service/registry/address"
)

// AllSheets is the key in Options.Sheets that applies to every sheet not listed there. It is not a valid sheet name.
const AllSheets = "*"

// SheetEstate is the estate assumed for those rows of a worksheet that name no estate.
type SheetEstate struct {
	Sheet   string   `json:"sheet"`
	Estate  string   `json:"estate" doc:"the name of the estate assumed for the worksheet's rows; empty while the estate is undecided"`
	Similar []string `json:"similar,omitempty" doc:"the names of stored estates that resemble the worksheet's name"`
}

var (
	// contentWords matches worksheet names that describe the sheet's content instead of naming an estate, such as 汇总表 or
	// 商铺. partWords matches worksheet names that name only a part of an estate, such as 东区 or 3栋.
	contentWords = regexp.MustCompile(`工作[表簿]|表格?$|^表|[总附分]表|合计|总计|目录|封面|说明|备注|模板|示例|样表|打印|导[入出]|查询|结果|` +
		`原始|最[新终]|定稿|[草初]稿|备份|修改|[补新]录|补充|新增|历史|其[他它]|全部|记录|[页版]$|测绘|面积|联系|电话|人员|客户|租[户客]|[缴欠交]费|` +
		`出租|自住|空置|^[已未]|^(?:住宅|住房|商铺|商业|门面|店铺|车位|车库|储藏室|地下室|配套|非住宅|高层|多层|平房|别墅|临街)+[房楼区]?$`)
	partWords = regexp.MustCompile(`^(?:[-~、,.()#至到第东南西北中前后左右上下新老旧甲乙丙丁0-9A-Za-z零一二三四五六七八九十]|` +
		`[区期批组片排楼院栋幢座号层侧边门年月日]|单元|网格|地块)*$`)
	buildingInName = regexp.MustCompile(`[-_]?附?第?(?:[0-9]+(?:[-~、至][0-9]+)*|[A-Za-z]|[一二三四五六七八九十]+)(?:栋|幢|号楼|#|座|单元).*$`)
	countInName    = regexp.MustCompile(`\((?:共?[0-9]+[户套]?|[已未][^()]*)\)$`)
)

// guessEstate returns the estate and building that a sheet's name may refer to, such as 锦绣江南 and 1栋 for 2.锦绣江南1栋（48户）.
// The estate's name need not end in a usual word such as 小区. The parameter "stored" holds the names of the existing
// estates.
func guessEstate(sheet string, stored []string) place {
	name := countInName.ReplaceAllString(copyMark.ReplaceAllString(rule.Compact(sheet), ""), "")
	if p, _ := placeOf(name, stored); p.estate != "" {
		return p
	}
	name = listWords.ReplaceAllString(titleStart.ReplaceAllString(name, ""), "")
	if m := inCommunity.FindStringSubmatch(name); m != nil {
		name = m[2]
	}
	building := buildingInName.FindString(name)
	name = strings.Trim(strings.TrimSuffix(name, building), "-_(")
	if !isStored(name, stored) && (utf8.RuneCountInString(name) < 2 || partWords.MatchString(name) ||
		contentWords.MatchString(name) || noEstate.MatchString(name) || district.FindString(name) == name) {
		return place{}
	}
	p := place{estate: rule.PlaceName(name)}
	if home, ok := rule.Section(p.estate, strings.TrimLeft(building, "-_")); ok {
		p.home = home
	}
	return p
}

// guessEstates checks that the worksheets named in Options.Sheets exist. Unless Options.Sheets is nil, it also guesses
// an estate's name from each worksheet's name and stores the results in r.guesses.
func (r *reader) guessEstates(sheets []string) error {
	for sheet := range r.options.Sheets {
		if sheet != AllSheets && !slices.Contains(sheets, sheet) {
			return fault.InvalidField("query.sheets", "文件中没有工作表“"+rule.Clean(sheet, labelLimit)+"”")
		}
	}
	if r.options.Sheets == nil {
		return nil
	}
	for _, sheet := range sheets {
		if p := guessEstate(sheet, r.options.Stored); p.estate != "" {
			r.guesses[sheet] = p
		}
	}
	return nil
}

// placeSheet returns the default community, estate and building for the homes on a worksheet of an owners' list, and
// how reliable the estate's name is. The parameter "above" holds the lines of text above the first table.
//
// If the user chose an estate for the worksheet in Options.Sheets, that estate is used. If not, the estate is looked
// for in the lines above the table, the worksheet's name, Options.Estate and the file's name. A name guessed from the
// worksheet's name is matched against the existing estates.
func (r *reader) placeSheet(above []string, sheet string) (place, origin) {
	p, from := placeOfSheet(above, sheet, r.options)
	guess := r.guesses[sheet]
	if p.home.Building == "" || guess.estate != "" && strings.Contains(p.home.Building, guess.estate) {
		p.home = cmp.Or(guess.home, p.home)
	}
	if answer := cmp.Or(r.options.Sheets[sheet], r.options.Sheets[AllSheets]); answer != "" {
		p.estate = answer
		return p, stated
	}
	isProposed := guess.estate == p.estate || from == nowhere || from == inferred && len(r.guesses) > 1
	if guess.estate == "" || !isProposed {
		return p, from
	}
	p.estate, r.similar[sheet] = r.matchStored(guess.estate)
	if from == stated && p.estate == guess.estate {
		return p, stated
	}
	return p, inferred
}

// matchStored matches an estate name from an imported workbook to a stored estate, allowing variant spellings. It
// returns the stored name, or name itself if no stored estate is similar. If the match is uncertain, it returns "" and
// the similar names. That happens, for example, if several estates are similar, or another worksheet could mean the
// same estate.
func (r *reader) matchStored(name string) (estate string, similar []string) {
	for _, stored := range r.options.Stored {
		if rule.Fold(stored) == rule.Fold(name) {
			return stored, nil
		}
		if isNear, _ := compareNames(name, stored); isNear && !slices.Contains(similar, stored) {
			similar = append(similar, stored)
		}
	}
	if len(similar) == 0 {
		return name, nil
	}
	if _, isSame := compareNames(name, similar[0]); !isSame || len(similar) > 1 {
		return "", similar
	}
	for _, other := range r.guesses {
		if isNear, _ := compareNames(other.estate, similar[0]); isNear && other.estate != name {
			return "", similar
		}
	}
	return similar[0], nil
}

// compareNames compares two estate names loosely, as a search by name does. isNear is true if a search for at least one
// of the names would find the other. isSame is true if this works in both directions.
func compareNames(a, b string) (isNear, isSame bool) {
	x, y := reading.ParseName(a), reading.ParseName(b)
	there, back := x.Compare(y), y.Compare(x)
	return max(there, back) != reading.OtherName, min(there, back) != reading.OtherName
}

// noteSheet records in the import report which estate, if any, is assumed for the worksheet that lists the home h. It
// does so once for each worksheet, and only if the home's row does not name an estate itself.
func (t *tableReader) noteSheet(h *listedHome) {
	if h.people != nil && t.place.estate == "" && h.row.Estate != "" {
		t = h.people.table
	}
	sheets := &t.report.Sheets
	if h.text[estate] != "" || h.row.Estate != t.place.estate ||
		slices.ContainsFunc(*sheets, func(s SheetEstate) bool { return s.Sheet == t.grid.name }) {
		return
	}
	*sheets = append(*sheets, SheetEstate{Sheet: t.grid.name, Estate: t.place.estate, Similar: t.similar[t.grid.name]})
}
