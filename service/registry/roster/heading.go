package roster

import (
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
)

// A field is the kind of data that a column of an owners' list holds.
type field int

const (
	unknown field = iota
	serial        // an ignored column: the row number (序号), or a column that the importer itself added
	community
	estate
	building
	unit
	floor
	room
	address // the home's whole address in one cell (坐落)
	use
	area
	areaSource
	certificate
	owner
	document
	documentKind
	phone
	share       // the ownership share (共有情况, 份额); several rows for one home are then its co-owners
	ownerNumber // the owner's reference number (业主编号), by which another sheet lists the owners
	role        // the person's role (身份, 与业主关系), which says whether the person owns the home
	homeNumber  // the home's reference number (房屋编号) next to 房号, by which another sheet refers to the home
	phase       // the construction phase (期), which is prefixed to the building
	tenure
	builtYear
	note
	occupancy // who lives in the home (居住情况)
	postal    // an owner's postal address (通讯地址)
	fieldCount
)

// fieldNames maps the column names used in Options.Columns and Finding.Probably to their fields.
var fieldNames = map[string]field{
	"estate": estate, "community": community, "building": building, "unit": unit, "floor": floor, "room": room,
	"address": address, "use": use, "area": area, "area_source": areaSource, "certificate": certificate,
	"owner": owner, "document": document, "document_kind": documentKind, "phone": phone, "tenure": tenure,
	"built_year": builtYear, "note": note, "occupancy": occupancy, "postal_address": postal, "ignore": serial,
}

// vocabulary holds fixed column headings that offices use, by field. They are compared with a list's headings in
// normalised form. If a list has several columns for one field, headings before the "|" are preferred to those after
// it.
var vocabulary = map[field]string{
	serial:       "序号 序 编号 行号 no no. 导入问题",
	community:    "社区 社区名称 社区居委会 居委会 居委会名称 村 村居 村委会 社区/村 村/社区 村/居 社区(村)",
	estate:       "小区 小区名称 小区名 住宅小区 物业小区 院落 院落名称 小区/院落 小区院落 楼盘 楼盘名称 老旧小区 老旧小区名称 住宅小区名称 住宅区 苑区 | 项目名称 项目 管理项目 管理区 园区",
	building:     "楼栋 楼幢 栋幢号 栋 幢 楼 座 楼座 楼宇 栋别 栋数 号楼 栋座 楼栋/区域",
	unit:         "单元/分区",
	floor:        "所在层数 所在层/总层数 楼层/总楼层 楼层/总层数 所在楼层/总楼层",
	room:         "户室 室 房间 房号名称 号 楼房号 楼门号 房间名称 房号/铺位号 户室名称 | 户号 户",
	address:      "楼栋房号 房屋信息 房产信息 房屋名称 房产名称 | 住址 家庭住址 家庭地址 住宅地址 现住址 居住地址 现居住地址 居住地",
	use:          "使用性质 用途类型 业态 房屋规划用途 房屋用途",
	areaSource:   "面积来源 面积依据 面积来源依据 面积取得方式 面积数据来源",
	certificate:  "证书号 不动产单元号",
	documentKind: "证件类型 证件种类 证件类别 证件名称 有效证件类型 有效证件种类 身份证件类型 身份证件种类",
	share:        "共有情况 共有方式 共有类型 共有性质 共有形式",
	ownerNumber: "业主编号 业主编码 业主id 业主代码 客户编号 客户编码 客户代码 客户id 客户号 产权人编号 产权人id 权利人编号 权利人id 户主编号 住户编号 人员编号 人员id 人员编码 住户id " +
		"所有人编号 业主序号 业主号 业主档案号",
	role: "身份 人员身份 人员类型 人员类别 住户身份 住户类型 居住身份 客户类型 业主/租客 与业主关系 与产权人关系 与权利人关系 与房主关系 与户主关系 关系 家庭关系 亲属关系 家庭成员关系 " +
		"人员关系 称谓",
	tenure:    "产权性质 产权类型 产权类别 权属性质 权属类型 产权归属 产权 权属 产权情况 产权状况 权属情况 房屋产权 房屋产权性质 房屋性质 产权属性",
	builtYear: "年代",
	phase:     "期 期数 期别 期号 期次 分期 项目分期 小区分期 开发期数 建设期数",
	note:      "备注 备注说明 说明 备 注释 其他说明 附注",
}

// A meaning says which kind of data a column of an owners' list holds, such as room numbers or floor areas, judging by
// the column's headings. If several columns hold the same kind of data, the import prefers the one with the lowest
// rank.
type meaning struct {
	field field
	rank  int
	who   personRole // the person whose name, ID number or phone number the column holds
	kind  areaKind   // the kind of area, for an area column
}

var knownHeadings = func() map[string]meaning {
	words := make(map[string]meaning, 400)
	for f, text := range vocabulary {
		rank := 0
		for word := range strings.FieldsSeq(text) {
			if word == "|" {
				rank++
				continue
			}
			words[word] = meaning{field: f, rank: rank}
		}
	}
	return words
}()

const numberWord = `(?:no\.?|number|#)?$`

// forms holds the patterns for column headings that offices compose from a few words, usually a noun plus a word for
// "number", such as 商铺编号 or 楼栋单元门牌号.
var forms = []struct {
	field field
	rank  int
	words *regexp.Regexp
}{
	{certificate, 0, regexp.MustCompile(`^(?:房屋|房产|房地产|不动产|房|产权?|所有权|权属?|登记)+(?:证书?|证明)(?:编号|号码?|字号|书号)?$|^房本号$|` +
		`^(?:房屋|不动)?产权(?:编号|号码?|字号)$|^所有权号$|^证书编号$`)},
	{address, 0, regexp.MustCompile(`^(?:楼宇|楼栋?|[栋幢座])号?单元号?(?:楼?层)?(?:房号?|室号?|门牌号?|房间号?|户号|房屋号)$`)},
	{address, 0, regexp.MustCompile(`^(?:房屋|房产|房地产?|不动产|物业|产权|标的|资产|住房|住宅|房间|门牌|详细|具体|完整|所在|用[水电气热]|供[水电气暖热]|` +
		`收费)*(?:[坐座]落|地址|位置|所在地|全称|全名)(?:地址|位置)?$`)},
	{room, 2, regexp.MustCompile(`^门牌(?:号码?)?$`)}, // next to a 房号 column, 门牌 is the street number
	{room, 0, regexp.MustCompile(`^(?:单元|完整|物业|住宅)?(?:房间?|房屋|户室?|室|住房|商铺|店铺|铺[面位]?|门店|门面|商户|门|门户|户门|套房?)(?:号码?|牌号|室号)$`)},
	{room, 1, regexp.MustCompile(`^(?:房间?|房屋|房产|户室?|住房|商铺|店铺|铺[面位]|门店|门面|商户|资产|房源)(?:编号|编码|代码)$`)},
	{room, 2, regexp.MustCompile(`^(?:车位|泊位|车库|储藏[室间])(?:编?号|号码|编码)$`)},
	{building, 0, regexp.MustCompile(`^(?:自然|逻辑|大)?(?:楼[栋幢宇座]?|[栋幢座])(?:牌号|号|名称?)$`)},
	{building, 1, regexp.MustCompile(`^(?:楼[栋幢宇座]?|[栋幢座])(?:编号|编码|代码)$`)},
	{unit, 0, regexp.MustCompile(`^(?:单元门?|门洞|楼[道梯门]|梯位?)(?:号|名称?)?$`)},
	{unit, 1, regexp.MustCompile(`^(?:单元|门洞|楼[道梯门])(?:编号|编码|代码)$`)},
	{floor, 0, regexp.MustCompile(`^(?:所[在处]|物理|实际|名义)?楼?层(?:号|次|名称?)?$`)},
	{use, 0, regexp.MustCompile(`^(?:规划|设计|证载|实际|使用)?用途(?:名称|说明)?$|^(?:房[产间屋]|住[宅房]|资产|物业)(?:类型|类别)$|^物业性质$`)},
	{builtYear, 0, regexp.MustCompile(`^(?:建成|建造|建设|修建|始建|竣工|建房|建筑|完工)(?:年份?|年代|时间|日期|年限)$`)},
	{estate, 0, regexp.MustCompile(`^(?:(?:housing|residential)?estate|compound)(?:name)?$`)},
	{community, 0, regexp.MustCompile(`^community(?:name)?$`)},
	{building, 0, regexp.MustCompile(`^(?:building|block|bldg\.?)` + numberWord)},
	{unit, 0, regexp.MustCompile(`^(?:unit|entrance|stairwell)` + numberWord)},
	{floor, 0, regexp.MustCompile(`^(?:floor|storey|level)` + numberWord)},
	{room, 0, regexp.MustCompile(`^(?:room|apartment|apt\.?|flat|door|house)` + numberWord)},
	{address, 0, regexp.MustCompile(`^(?:full|home|house|property)?address$`)},
	{use, 0, regexp.MustCompile(`^(?:property)?(?:use|usage)$`)},
	{builtYear, 0, regexp.MustCompile(`^(?:year)?built(?:year)?$`)},
	{note, 0, regexp.MustCompile(`^(?:remark|note|comment)s?$`)},
	{share, 0, regexp.MustCompile(`^(?:产权|权利人?|共有|持证|所有权|占有|所占|持有|按份共有)*(?:份额|比例|占比)(?:比例)?$`)},
}

// nameOf returns the meaning of a column heading that exactly matches a known heading or pattern.
func nameOf(word string) meaning {
	if m, ok := knownHeadings[word]; ok {
		return m
	}
	for _, f := range forms {
		if f.words.MatchString(word) {
			return meaning{field: f.field, rank: f.rank}
		}
	}
	return meaning{}
}

// qualifiers are words that may precede a known column heading without changing its meaning.
var qualifiers = []string{"房屋", "房产", "物业", "不动产", "所属", "所在", "本人", "产权", "居住", "现", "新"}

var (
	headingSeparators = regexp.MustCompile(`[-/、或及和与,;|+]`)
	trailingNumber    = regexp.MustCompile(`[0-9一二三]$`)
)

// meaningOf returns the meaning of a column from its headings, listed top down, such as 产权人 above 姓名. The lowest
// heading normally decides the field; those above it say whose data it is or what it describes.
func meaningOf(headings []string) meaning {
	if len(headings) == 0 {
		return meaning{}
	}
	last, aside := workbook.NormalizeHeading(headings[len(headings)-1])
	group := ""
	for _, h := range headings[:len(headings)-1] {
		word, inside := workbook.NormalizeHeading(h)
		group += word + inside
	}
	if last == "" || len(last) > 90 {
		return meaning{}
	}
	if m := translated.FindStringSubmatch(last); m != nil {
		name, again := m[1]+m[4], m[2]+m[3]
		if meaningOf([]string{name}).field == meaningOf([]string{again}).field { // a real translation, unlike 房间code
			last = name
		}
	}
	if m, ok := areaMeaning(group, last, aside); ok {
		return m
	}
	if aboutLand.MatchString(group) {
		return meaning{}
	}
	for _, whole := range []string{group + last, last + group} { // the parts may be in either order, as in 用途 above 房屋
		if m := nameOf(whole); m.field != unknown {
			return m
		}
	}
	if m, ok := contactMeaning(group, last, aside); ok {
		return m
	}
	if m, ok := personMeaning(group, last, aside); ok {
		if otherRight.MatchString(group) {
			m.who = somebody
		}
		return m
	}
	m := wordMeaning(last)
	if whose := whoOf(group); m.field == address && whose != anyone { // a person's address, not the home's
		return meaning{field: address, rank: 9, who: whose}
	}
	return m
}

// wordMeaning returns the meaning of one column heading. It tries the heading as it is, as several joined headings
// (楼栋/幢号), without a leading qualifier, and without a trailing number.
func wordMeaning(word string) meaning {
	if m := nameOf(word); m.field != unknown {
		return m
	}
	if f := joinedField(word); f != unknown {
		return meaning{field: f}
	}
	for _, q := range qualifiers {
		if rest, ok := strings.CutPrefix(word, q); ok && nameOf(rest).field != unknown {
			return nameOf(rest)
		}
	}
	if short := trailingNumber.ReplaceAllString(word, ""); short != word {
		return nameOf(short)
	}
	return meaning{}
}

// joinedField returns the field for a heading made of several names, such as two names for one field (楼栋/幢号) or a whole
// address in one column (楼栋-单元-房号).
func joinedField(word string) field {
	parts := slicex.Map(headingSeparators.Split(word, -1), func(p string) field { return nameOf(p).field })
	first := parts[0]
	if len(parts) < 2 || slices.Contains(parts, unknown) {
		return unknown
	}
	if !slices.ContainsFunc(parts, func(f field) bool { return f != first }) {
		return first
	}
	label := func(f field) bool { return f >= estate && f <= address }
	switch {
	case slices.ContainsFunc(parts, func(f field) bool { return !label(f) }):
		return unknown
	case slices.Contains(parts, room):
		return address
	case slices.Contains(parts, building):
		return building
	}
	return unknown
}

// An areaKind is the kind of floor area in a column. The values are in order of preference: the law counts the
// exclusive area, 专有部分面积 (民法典 art. 278), which is registered as 建筑面积.
type areaKind int

const (
	noArea areaKind = iota
	exclusiveArea
	grossArea
	plainArea
	totalArea   // a total area (总面积, 合计)
	chargedArea // the billing area (计费面积), from which fees are computed
	innerArea   // the inner area (套内面积)
	sharedArea  // the share of common parts (分摊面积); counts only together with the inner area
	otherArea   // an area that is never a home's, such as land or a whole building
)

// isHomes reports whether this kind of area, such as 建筑面积 or 套内面积, can by itself serve as a home's floor area. The
// share of common parts (分摊面积) and land areas cannot.
func (k areaKind) isHomes() bool { return k < sharedArea }

var areaWords = []struct {
	kind  areaKind
	words *regexp.Regexp
}{
	{otherArea, regexp.MustCompile(`^[原旧前]|土地|宗地|占地|用地|使用权|阳台|均|露台|花园|地下|储藏|储物|车库|车位|附属|附房|杂物|夹层|赠送|违|搭建|加建|自建|` +
		`扩建|院子|^(楼栋|整栋|本栋|全栋|整幢|本幢|幢|栋|楼宇|全楼|整楼|本楼|楼层|单元|小区|院落|项目)`)},
	{sharedArea, regexp.MustCompile(`分摊|公摊`)},
	{otherArea, regexp.MustCompile(`公共|共有|共用|公用`)},
	{exclusiveArea, regexp.MustCompile(`专有|[分每单]户|[每单]套`)},
	{innerArea, regexp.MustCompile(`套内|使用|室内|实用|净|居住`)},
	{chargedArea, regexp.MustCompile(`计费|收费|缴费|计租|收缴|供暖|供热|采暖|物业费|计价|核算|管理|服务`)},
	{totalArea, regexp.MustCompile(`总|合计|小计|共计`)},
	{grossArea, regexp.MustCompile(`建筑|建面`)},
}

var (
	englishArea   = regexp.MustCompile(`^(?:gross|floor|building|home|registered)?(?:floor)?area$`)
	aboutLand     = regexp.MustCompile(`土地|宗地`)
	areaEnd       = regexp.MustCompile(`(面积|建面)(合计|小计|总计|数|大小)?$|^平方[数米]?$|^平米数?$`)
	plainAreaWord = regexp.MustCompile(`^(房屋|房产|房本|产权|登记|证载|证|书|上|实测|测绘|合同|申报|住房|住宅|房间|不动产|权|产|实际|建筑|面积|权属|套|户型?|` +
		`购房|商铺|图纸|总计|数|大小|信息|平方|平米|的)*$`)
	underAreas = regexp.MustCompile(`^(?:其中)?(套内|分摊|公摊|公用|合计|小计|总计|总|共计|建筑|房屋|土地|专有|专有部分|使用|产权|登记|实测|合同|计费|收费|` +
		`套内建筑|住宅)$`)
)

// areaMeaning interprets the headings of an area column, such as 建筑面积, 合计 below 建筑面积, or 面积 below 土地. It returns false
// if the headings are not about an area.
func areaMeaning(group, last, aside string) (meaning, bool) {
	word := last
	switch {
	case areaEnd.MatchString(last):
		if nameOf(last).field != unknown {
			return meaning{}, false
		}
		if last == "面积" {
			word = strings.TrimSuffix(group, "信息") + last
		}
	case englishArea.MatchString(last):
		word = "面积"
	case strings.Contains(group, "面积") && underAreas.MatchString(last):
		word = last + "面积"
	default:
		return meaning{}, false
	}
	said := word
	if underAreas.MatchString(aside) { // a qualifier in brackets, as in 面积（套内）
		said += aside
	}
	for _, w := range areaWords {
		if w.words.MatchString(said) {
			return meaning{field: area, rank: int(w.kind), kind: w.kind}, true
		}
	}
	if plainAreaWord.MatchString(word) || word != last {
		return meaning{field: area, rank: int(plainArea), kind: plainArea}, true
	}
	return meaning{}, true
}

// translated matches a column heading followed or preceded by its English translation, such as 业主Owner or RoomNo.房号.
var translated = regexp.MustCompile(`^(\p{Han}+)/?([a-z][a-z.#]{2,})$|^([a-z][a-z.#]{2,})/?(\p{Han}+)$`)

var guesses = []struct {
	name  string
	words *regexp.Regexp
}{
	{"postal_address", regexp.MustCompile(`(通[讯信]|联[系络]|邮[寄政]|收[件信]|送达).*址|` + residenceWords)},
	{"occupancy", regexp.MustCompile(`自住|空置`)},
	{"area", regexp.MustCompile(`面积|平米|平方`)},
	{"document_kind", regexp.MustCompile(`证件.*(类|种)`)},
	{"document", regexp.MustCompile(`身份证|证件|信用代码|公民身份`)},
	{"phone", regexp.MustCompile(`电话|手机|联系方式|tel|mobile|phone`)},
	{"certificate", regexp.MustCompile(`权证|产证|房产证|不动产.*证`)},
	{"building", regexp.MustCompile(`栋|幢|楼号|楼座|building`)},
	{"unit", regexp.MustCompile(`单元|梯|unit`)},
	{"floor", regexp.MustCompile(`楼层|层数|floor`)},
	{"room", regexp.MustCompile(`房.*号|室.*号|门牌|铺.*号|room`)},
	{"estate", regexp.MustCompile(`小区|楼盘|院落`)},
	{"community", regexp.MustCompile(`社区|居委`)},
	{"address", regexp.MustCompile(`地址|坐落|座落|位置`)},
	{"use", regexp.MustCompile(`用途|业态`)},
	{"built_year", regexp.MustCompile(`年代|年份|建成|竣工`)},
	{"owner", regexp.MustCompile(`产权|业主|权利人|房主|姓名|户名|所有|owner|name`)},
	{"note", regexp.MustCompile(`备注|说明`)},
}

// guessColumn returns the likely meaning of an unknown column, as a name accepted by Options.Columns. It returns "" if
// it has no guess. It makes none for a column about somebody who does not own the home, or for an area that cannot be a
// home's floor area.
func guessColumn(c *column) string {
	if c.who == somebody || !c.kind.isHomes() {
		return ""
	}
	word, _ := workbook.NormalizeHeading(c.heading[strings.LastIndexByte(c.heading, ' ')+1:])
	for _, g := range guesses {
		if g.words.MatchString(word) {
			return g.name
		}
	}
	return ""
}
