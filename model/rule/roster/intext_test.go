package roster

import (
	"cmp"
	"testing"
)

func TestOnlyResidentNumbersAreMaskedInAText(t *testing.T) {
	number := "52242419750501700" + string(residentCheck("52242419750501700"))
	const hidden = "522424************"
	for text, want := range map[string]string{
		"测试甲（" + number + "）":                                 "测试甲（" + hidden + "）",
		"101 522424 19750501 " + number[14:] + " 19900000100": "101 " + hidden + " 19900000100",
		"<td>５２２４２４" + number[6:] + "</td>":                   "<td>" + hidden + "</td>",
		"测试乙522424750501700":                                  "测试乙522424*********",
		"身份证号52242419750501701x":                              "身份证号" + hidden,
		"电话19900000100，0857-7200000":                          "",
		"账号6217001234567890123，账号：522424750501700":            "",
		"项目代码2401-520523-04-01-123456":                        "",
		"带身份证到社区居委会办理。项目编号：520523202601010001":                "",
		"12000 30001 15000":                                   "",
	} {
		if got := MaskNumbersIn(text); got != cmp.Or(want, text) {
			t.Errorf("%s becomes %s", text, got)
		}
	}
}
