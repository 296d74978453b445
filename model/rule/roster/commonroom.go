package roster

import (
	"regexp"
	"strings"
)

var commonRoom = regexp.MustCompile(`^(?:物业|物管|社区|配套|公建|公用)$|` +
	`(?:物业|物管|社区)(?:管理|服务|办公|经营|配套|活动|养老|工作)*(?:用房|中心|办公室?|[房室处站])|物业管理|` +
	`(?:社区)?(?:居委会?|居民委员会|业委会|业主委员会|党群服务)(?:用房)?|` +
	`(?:公共|公用|共用|公建|配套|管理|设备|消防|环卫)(?:服务|配套)?(?:用房|设施)|公建配套|配套公建|` +
	`(?:变?配电|变电|门卫|门岗|传达|人防|民防|防空)(?:用房|工程|[室房间所站洞])?|` +
	`(?:值班|保安|警卫|警务|收发|监控|消控|消防控制|活动|设备|锅炉|换热|热力|水?泵|水箱|电表|[强弱]电|垃圾)(?:用房|中心|[室房间站])|` +
	`门房|岗亭|机房|开闭所|公厕|公共厕所|公共卫生间|架空层|楼梯间`)

// FindCommonRoom returns the words in a use or room name that indicate a common room of the estate, such as 配电室, or ""
// for none. This is only a hint: the property register decides ownership.
//
// Law: Civil Code art. 274, 「建筑区划内的其他公共场所、公用设施和物业服务用房，属于业主共有」; art. 278 counts exclusive parts only.
func FindCommonRoom(text string) string {
	// fast path for nearly every row
	if text == "住宅" || !strings.ContainsFunc(text, func(r rune) bool { return r > 0xff }) {
		return ""
	}
	return commonRoom.FindString(strings.ReplaceAll(Fold(text), "非人防", ""))
}

var (
	allOwners = regexp.MustCompile(`^(?:本?小区)?(?:全体(?:业主|住户|居民)(?:共有|所有|共用)?|业主(?:共有|共用))$`)
	// premises matches a word for a kind of private property, with its position or number: 门面, 一楼商铺, 车库2.
	premises = regexp.MustCompile(`^(?:临街|沿街|底层|地下|负?[0-9一二三四五六七八九十]+[楼层号#]?)?` +
		`(?:门[面脸]房?|门市[房部]?|商铺|店铺|[店铺]面|铺子|底商|商店|小卖部|商业?网点|(?:商业|商服|营业|经营|办公)用?房|办公室|写字楼|` +
		`仓库|库房|厂房|车[库位棚]|[储贮]藏[室间]|储物[室间]|杂物[间房]|柴房|煤棚|地下室|阁楼|宿舍|住房|[公私]房)(?:[0-9]+号?)?$`)
)

// IsAllOwners reports whether an owner's name means all owners of the estate: 全体业主.
func IsAllOwners(name string) bool {
	return strings.ContainsAny(name, "全共") && allOwners.MatchString(Fold(name))
}

// IsCommonRoomName reports whether a text in place of an owner's name is only a word for a common room: 配电室. It is
// false for a body that may own a home, such as 居委会 or 物业管理处.
func IsCommonRoomName(name string) bool {
	return strings.ContainsAny(lastRune(name), "房室间亭厕") && FindCommonRoom(name) == Fold(name)
}

// NamesNobody reports whether a text in place of an owner's name is only a word for a role, an occupancy or a kind of
// property: 租户, 空置, 门面.
func NamesNobody(text string) bool {
	isPremises := strings.ContainsAny(text, "门铺店商部房室楼库车间棚舍") && premises.MatchString(Fold(text))
	return IsRoleWord(text) || IsCommonRoomName(text) || isPremises
}

// OtherUsePrinted is stored in Property.UsePrinted when an imported home's use is "other", and nothing in its row of
// the owners' list suggested a shared facility (公共用房).
const OtherUsePrinted = "其他"
