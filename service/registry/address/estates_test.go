package address

import (
	"strings"
	"testing"

	rule "gongdi/model/rule/roster"
)

func TestATextNamesTheEstatesThatTheSearchWouldFind(t *testing.T) {
	var estates Estates
	for name := range strings.FieldsSeq(`市教育局家属院 浦试小区11-14栋 浦试小区1至3、5栋 长安路小区 供电局小区 馨试苑 粮食局宿舍
金园小区 金园小区二期 河试家园三期 3号院 水泥厂宿舍 水泥厂小区 金江明珠小区 临试花园 东试·御景`) {
		estates.Add(name, name)
	}
	for want, texts := range map[string]string{
		"市教育局家属院":     "教育局家属院2栋|市教育局宿舍|教育局2-1-101|贵阳市教育局家属院",
		"浦试小区11-14栋":  "浦试小区12栋|浦试小区十四号楼|浦试12-1-101|浦试小区11-14栋门口",
		"浦试小区1至3、5栋":  "浦试小区5栋|浦试小区2栋1单元",
		"长安路小区":       "长安路小区门口|长安路3栋|长安路家属院",
		"馨试苑":         "长安路88号馨试苑|馨试苑路灯坏了，供电局没来修|馨试苑，馨试苑",
		"粮食局宿舍":       "粮食局家属院1-2-101先交500|县粮食局职工宿舍",
		"金园小区":        "金园小区3栋|金园3栋|金园",
		"金园小区二期":      "金园小区二期3栋|金园2期|金园小区（二期）",
		"河试家园三期":      "河试家园2栋",
		"3号院":         "人民路3号院|三号院1栋",
		"水泥厂宿舍":       "水泥厂宿舍1栋",
		"金江明珠小区":      "金江明珠门口",
		"东试·御景":       "东试御景",
		"水泥厂宿舍 水泥厂小区": "水泥厂家属院|水泥厂1栋",
		"馨试苑 金园小区":    "馨试苑和金园小区之间",
		"浦试小区11-14栋 浦试小区1至3、5栋": "浦试小区门口",
		"": `长安路与河滨路交叉口|家中停电，供电局没来修|长安路88号|长安路|教育局不作为|县教育局家属院|浦试小区8栋|13号院|河试家园二期` +
			`|临试花园社区|临试花园路12号|金园路|黄金园艺`,
	} {
		for text := range strings.SplitSeq(texts, "|") {
			var got []string
			for _, m := range estates.Find(rule.Fold(text)) {
				got = append(got, m.ID)
			}
			if strings.Join(got, " ") != want {
				t.Errorf("%s names %v, want %s", text, got, want)
			}
		}
	}
}
