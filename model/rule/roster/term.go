package roster

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Use is a home's designated use (房屋用途). The empty value means not given, and counts as a dwelling when households are
// counted.
type Use string

// The purposes for which a property is used (房屋用途).
const (
	Residential Use = "residential" // 住宅
	Mixed       Use = "mixed"       // 商住两用
	Commercial  Use = "commercial"  // 商铺
	Office      Use = "office"      // 办公
	Parking     Use = "parking"     // 车位, 车库
	Storage     Use = "storage"     // 储藏室
	Common      Use = "common"      // 公共用房
	OtherUse    Use = "other"       // 其他
)

// Tenure is a home's type of ownership (产权性质). The empty value means not given.
type Tenure string

// The types of ownership. In an owners' vote, all homes of the first two types count as one voter, the developer
// (judicial interpretation of 2020, art. 9).
const (
	DeveloperUnsold      Tenure = "developer_unsold"      // 建设单位未售
	DeveloperUndelivered Tenure = "developer_undelivered" // 已售未交付
	Private              Tenure = "private"               // 私有
	UnitOwned            Tenure = "unit"                  // 单位产权
	OtherTenure          Tenure = "other"                 // 其他
)

// AreaSource is the source of a floor area (面积来源), in the legal order of priority (judicial interpretation of 2020,
// art. 8). The empty value means not given.
type AreaSource string

// The sources of a home's floor area. In an owners' vote, only the property register (不动产登记簿), a measurement (实测) and
// the sales contract (买卖合同) are lawful sources.
const (
	Registry AreaSource = "registry" // 不动产登记簿
	Survey   AreaSource = "survey"   // 实测
	Contract AreaSource = "contract" // 买卖合同
	Declared AreaSource = "declared" // 申报
)

// word maps keywords to a code. In a table of them, the first entry with a keyword in the text wins.
type word[T ~string] struct {
	code  T
	words []string
}

var uses = []word[Use]{
	{Mixed, []string{"商住", "住商", "商业住宅", "住宅兼", "兼住", "住改商", "下商上住"}},
	{Parking, []string{"车位", "车库", "停车", "泊位", "车棚"}},
	{Storage, []string{"储藏", "储物", "贮藏", "杂物", "杂屋", "地下室", "仓库", "仓储", "煤棚", "柴房", "煤房", "附属房",
		"库房", "柴火", "柴间", "柴棚", "柴草", "煤屋", "煤间", "杂间", "杂房", "储存", "贮物", "仓房"}},
	{Residential, []string{"住", "公寓", "宿舍", "民居", "别墅", "商品房", "家属房"}},
	{Office, []string{"办公", "写字", "商务"}},
	{Commercial, []string{"商", "铺", "门面", "门市", "店", "经营", "市场", "餐饮", "宾馆"}},
}

var tenures = []word[Tenure]{
	{DeveloperUndelivered, []string{"未交付", "未交房", "已售未交", "未移交"}},
	{DeveloperUnsold, []string{"未售", "未出售", "尚未出售", "未销售", "待售"}},
	{Private, []string{"私", "个人", "商品房", "房改", "自有", "经济适用", "集资", "安置房", "回迁"}},
	{UnitOwned, []string{"单位", "公房", "公有", "国有", "集体", "直管", "公产", "机关", "企业", "事业"}},
}

var areaSources = []word[AreaSource]{
	{Declared, []string{"申报", "自报", "自述", "住户报", "业主报", "估"}},
	{Survey, []string{"实测", "测绘", "测量", "丈量"}},
	{Contract, []string{"合同", "购房协议", "买卖协议"}},
	{Registry, []string{"登记", "产权证", "房产证", "不动产", "证载", "房权证", "权证", "产证", "证书"}},
}

func decideByWords[T ~string](text string, table []word[T], otherwise T) T {
	if IsBlank(text) {
		return ""
	}
	s := Fold(text)
	for _, row := range table {
		for _, w := range row.words {
			if strings.Contains(s, w) || s == string(row.code) {
				return row.code
			}
		}
	}
	return otherwise
}

var (
	bothUses   = regexp.MustCompile(`住[^/、+和及兼,]*[/、+和及兼,](商|铺|门面|经营)|(商|铺|门面|经营)[^/、+和及兼,]*[/、+和及兼,]住`)
	notForHome = strings.NewReplacer("非住宅", "", "非居住", "")
)

// UseOf parses a home's use (房屋用途). It returns "" for a blank text and OtherUse for an unrecognised one.
func UseOf(text string) Use {
	s := Compact(text)
	if main := withoutBrackets(s); main != "" && notForHome.Replace(main) != "" {
		s = main
	}
	if s == "公共用房" || s == string(Common) { // our own label; see FindCommonRoom for other words
		return Common
	}
	if bothUses.MatchString(s) {
		return Mixed
	}
	if rest := notForHome.Replace(s); rest != s {
		return cmp.Or(decideByWords(rest, uses, OtherUse), OtherUse)
	}
	return decideByWords(s, uses, OtherUse)
}

// TenureOf parses a home's type of ownership (产权性质). It returns "" for a blank text and OtherTenure for an unrecognised
// one.
func TenureOf(text string) Tenure { return decideByWords(text, tenures, OtherTenure) }

// AreaSourceOf parses the source of a floor area (面积来源). It returns "" for an unrecognised text.
func AreaSourceOf(text string) AreaSource { return decideByWords(text, areaSources, "") }

var (
	fullYear  = regexp.MustCompile(`(?:^|[^0-9])((?:18|19|20)[0-9]{2})(?:[^0-9]|$)`)
	shortYear = regexp.MustCompile(`^([5-9][0-9])年`)
	compact   = regexp.MustCompile(`^((?:19|20)[0-9]{2})(?:0[1-9]|1[0-2])(?:[0-3][0-9])?$`)
	serial    = regexp.MustCompile(`^[1-9][0-9]{4}(?:\.[0-9]+)?$`)
)

// BuiltYear parses a year of completion (建成年份): 1996, 1996年, 1996-05, 98年, or a spreadsheet's serial date counted from
// 1899-12-30.
func BuiltYear(text string) (int, bool) {
	s := plainNumber(Compact(text))
	for _, form := range []*regexp.Regexp{fullYear, compact} {
		if m := form.FindStringSubmatch(s); m != nil {
			n, err := strconv.Atoi(m[1])
			return n, err == nil
		}
	}
	if m := shortYear.FindStringSubmatch(s); m != nil {
		n, err := strconv.Atoi(m[1])
		return 1900 + n, err == nil
	}
	if !serial.MatchString(s) {
		return 0, false
	}
	days, err := strconv.Atoi(s[:5])
	return time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC).AddDate(0, 0, days).Year(), err == nil
}
