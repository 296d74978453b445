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

// OtherUsePrinted is stored in Property.UsePrinted when an imported home's use is "other", and nothing in its row of
// the owners' list suggested a shared facility (公共用房).
const OtherUsePrinted = "其他"
