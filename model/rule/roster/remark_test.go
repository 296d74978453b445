package roster

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestARemarksNumbersAreMasked(t *testing.T) {
	for remark, want := range map[string]string{
		"女儿19900000001":                  "女儿199****0001",
		"199 0000 0001/199-0000-0002":    "199****0001/199****0002",
		"１９９　００００　０００１":                  "199****0001",
		"1 9 9 0 0 0 0 0 0 0 1":          "199****0001",
		"+86 199.0000.0001":              "+86 199****0001",
		"199，0000，0001":                  "199****0001",
		"1990000000119900000002":         "****002",
		"0857—7230001，或723 0002":         "0857****001，或****002",
		"522424 1975-05-01 700x":         "522424********700X",
		"522424750501700":                "522424********1700",
		"卡6222 0212 1201 1302 555":       "卡****555",
		"护照E12345678":                    "护照E****678",
		"2023-05-01 19900000001 1-1-101": "2023-05-01 199****0001 1-1-101",
		"产权人栏：赵试甲（已故）、钱乙；女儿住":            "产权人栏：赵*甲（已故）、钱*；女儿住",
		"产权人栏：赵试甲已故":                     "产权人栏：赵*甲已故",
	} {
		if got := MaskRemark(remark); got != want {
			t.Errorf("%s is shown as %s, want %s", remark, got, want)
		}
	}
}

// The remarks are invented and model-labelled.
func TestARemarksNamesAreMasked(t *testing.T) {
	for remark, want := range map[string]string{
		"女儿李试梅住":             "女儿李*梅住",
		"租户：吴试明 19900000001": "租户：吴*明 199****0001",
		"张三（李四代）":            "张*（李*代）",
		"已卖给欧阳试兰，未过户":        "已卖给欧阳**，未过户",
		"赵试甲已故，由其子赵乙继承":      "赵*甲已故，由其子赵*继承",
		"联系人周试兰、孙试文":         "联系人周*兰、孙*文",
		"钥匙在房试兰那里":           "钥匙在房*兰那里",
		"实际居住人阿依·买买提电话不详":    "实际居住人阿****提电话不详",
		"原业主王试兰2020年去世":      "原业主王*兰2020年去世",
		"房试兰的儿子陈试强常年在外，找王阿姨": "房*兰的儿子陈*强常年在外，找王阿姨",
	} {
		shown := MaskRemark(remark, "房试兰")
		if shown != want {
			t.Errorf("%s is shown as %s, want %s", remark, shown, want)
		}
		if got, unresolved := UnmaskRemark(shown+"；已核", remark, "房试兰"); got != remark+"；已核" || unresolved != "" {
			t.Errorf("%s is saved as %s, unresolved %q", remark, got, unresolved)
		}
	}
	for remark := range strings.FieldsSeq("常年在外 白天不在家，周末在 高龄独居，高血压 安置房 毛坯 孙子住 钱已交 女儿住 党员 已故，于2020年过户 " +
		"张先生代管 李某 卫生间漏水 单位自管房 门面房，文具店 尚未办证 曾经出租 老人行动不便，需上门 人在江苏") {
		if got := MaskRemark(remark); got != remark {
			t.Errorf("%s is shown as %s", remark, got)
		}
	}
}

func TestARemarksDatesDoorsAndAreasStayReadable(t *testing.T) {
	for _, remark := range []string{"2023年5月1日去世", "2023-05-01 10:30", "2019.3.15-2023.12.31", "20230501过户",
		"２０２３／０５／０１", "2019-2023出租", "住12-2-1101", "1-1-101 1-1-102", "101、102、103", "1101 1102打通",
		"1201 120.55㎡", "85.50/92.30", "1200000元", "1,200,000元"} {
		if got := MaskRemark(remark); got != remark {
			t.Errorf("%s is shown as %s", remark, got)
		}
	}
}

func TestAnEditedRemarkNeverStoresAMask(t *testing.T) {
	const two = "女199 0000 0001，子19900000002"
	const alike = "女19900000001，子19901110001"
	for _, c := range []struct{ name, stored, edited, want, unresolved string }{
		{"moved masks keep their digits", two, "子199****0002 女199****0001", "子19900000002 女199 0000 0001", ""},
		{"a number is replaced", two, "女19900000003", "女19900000003", ""},
		{"a changed mask is refused", two, "女199****0003", "", "199****0003"},
		{"a shortened mask is refused", two, "女199*0001", "", "199*0001"},
		{"a lengthened mask is refused", two, "女199****00012", "", "199****00012"},
		{"equal masks keep their order", alike, "女199****0001，儿199****0001", "女19900000001，儿19901110001", ""},
		{"one of two equal masks is refused", alike, "199****0001", "", "199****0001"},
		{"the list's own stars stay", "199****0009", "女199****0009，棚3*4", "女199****0009，棚3*4", ""},
		{"a name is restored", "产权人栏：赵甲（故）", "空；产权人栏：赵*（故）", "空；产权人栏：赵甲（故）", ""},
	} {
		got, unresolved := UnmaskRemark(c.edited, c.stored)
		if unresolved != c.unresolved || unresolved == "" && got != c.want {
			t.Errorf("%s: %q, unresolved %q", c.name, got, unresolved)
		}
	}
}

func TestWordsAddedToAMaskedRemarkLoseNothing(t *testing.T) {
	parts := rapid.SampledFrom([]string{"19900000001", "7230001", "２０２３", "05", "-", " ", ".", "，", "元", "女儿",
		OwnerCellLead, "赵甲", "（已故）"})
	rapid.Check(t, func(t *rapid.T) {
		stored := strings.Join(rapid.SliceOf(parts).Draw(t, "parts"), "")
		shown := MaskRemark(stored)
		got, unresolved := UnmaskRemark(shown+"；已核", stored)
		if unresolved == "" && got != stored+"；已核" || strings.Contains(shown, "19900000001") {
			t.Fatalf("%s is shown as %s and saved as %s", stored, shown, got)
		}
	})
}

// The remarks are invented and model-labelled.
func TestARemarkHintsAtDeathsAndSales(t *testing.T) {
	for want, remarks := range map[HintKind]string{
		HintDeath: "已故，女儿住 户主2020年去世 老人过世了 赵甲（故） 病故 业主死亡，未过户 已故李试甲 人已不在世 夫妻均已故",
		HintSale:  "已卖 已售 已过户 已经出售 房子卖给李家 2019年转让 已卖未过户 已于2020年5月过户 已被法院拍卖 房和车位已卖",
		"": "未售 已售未交付 已售，尚未交房 门铃故障 电梯已故障 未过户 没有去世 并非已故 没卖掉 准备卖给儿子 计划明年出售 " +
			"待售 因故外出 已售公房 车位已卖 租客去世 小卖部 是否已故 王世故 已换锁 未售出 尚未办理过户",
	} {
		for remark := range strings.FieldsSeq(remarks) {
			var got HintKind
			for _, hint := range FindHints(remark) {
				got += hint.Kind
			}
			if got != want {
				t.Errorf("%s hints at %q, want %q", remark, got, want)
			}
		}
	}
}

func TestAnOpenedRemarkShowsPhonesAndNoDocuments(t *testing.T) {
	for _, remark := range []string{"已故，女儿住 199 0000 0001", "子+8619900000001/0857-7230001，或723 0002",
		"tel 19900000001", "办证电话19900000001", "产权人栏：赵试甲（已故）、钱乙", "2023-05-01 19900000001"} {
		if got := MaskRemarkDocuments(remark); got != remark {
			t.Errorf("%s is shown as %s", remark, got)
		}
	}
	for remark, want := range map[string]string{
		"身份证52242419750501700X 19900000001":  "身份证522424********700X 19900000001",
		"522424 1975 0501 700x，女19900000001": "522424********700X，女19900000001",
		"522424 19901301 123":                "522424 199****1123",
		"522424750501700":                    "522424********1700",
		"护照E22345678":                        "护照E****678",
		"台胞证号：22345678":                      "台胞证号：****678",
		"房权证字第2019001号":                      "房权证字第****001号",
		"卡6222 0212 1201 1302 555":           "卡****555",
	} {
		if got := MaskRemarkDocuments(remark); got != want {
			t.Errorf("%s is shown as %s, want %s", remark, got, want)
		}
	}
}
