package projects

import (
	"testing"

	"gongdi/internal/workbook"
)

func TestANameIsReadUnderItsGroup(t *testing.T) {
	for _, c := range []struct{ group, name, want string }{
		{"", "项目编号", "项目编号"}, {"项目", "编号", "项目编号"}, {"基本情况", "小区名称", "小区"}, {"小区", "名称", "小区"}, {"建筑面积(m²)", "", "建筑面积(m²)"},
		{"资金来源（万元）", "中央", "中央资金(元)"}, {"资金来源", "原产权单位", "原产权单位资金(元)"}, {"基本情况", "原产权单位", "原产权单位"}, {"总投资", "合计", "总投资(元)"},
		{"到位资金", "中央", ""}, {"实际完成投资", "总投资", ""}, {"到位资金", "财政", "财政到位(元)"}, {"到位资金", "财政到位(元)", "财政到位(元)"},
		{"开工", "计划", "开工计划"}, {"开工时间", "实际", "开工实际"}, {"计划时间", "完工", "完工计划"}, {"实际", "验收日期", "验收实际"}, {"移交", "移交计划", "移交计划"},
		{"施工单位", "名称", "施工单位"}, {"参建单位", "监理单位", "监理单位"}, {"工程进度（%）", "形象进度", "形象进度(%)"}, {"坐标", "经度", "经度"},
		{"其他", "备注", ""}, {"", "", ""},
	} {
		group := normalizeHead(c.group)
		name := normalizeHead(c.name)
		got := ""
		if i := columnOf(group, name); i >= 0 {
			got = columns[i].head
		}
		if got != c.want {
			t.Errorf("%s over %s is %q, want %q", c.group, c.name, got, c.want)
		}
	}
}

func TestAnOfficesHeadingIsRead(t *testing.T) {
	for want, names := range map[string][]string{
		"总投资(元)":  {"预计投资额", "预计总投资（万元）", "概算投资", "项目预算金额", "工程总造价", "投资估算", "拟投资金额", "总投资（计划）"},
		"中央资金(元)": {"中央补助资金", "其中：中央财政补助", "申请中央预算内投资"},
		"县级资金(元)": {"县级配套资金", "区财政资金"}, "居民资金(元)": {"居民自筹", "业主出资金额"},
		"批次年份": {"计划年度", "计划改造年份", "实施年度"}, "建成年份": {"建成年月", "建设年代", "建筑年代"},
		"完工计划": {"计划竣工时间", "预计完工日期", "竣工时间（计划）", "计划完成时间"}, "完工实际": {"实际竣工日期"},
		"开工计划": {"拟开工时间", "开工时间（预计）"}, "小区": {"改造小区名称", "小区（院落）名称"},
		"": {"已完成投资", "累计完成投资额", "实际投资", "总投资（已支付）", "中央资金（到位）", "已拨付中央补助资金", "结算金额",
			"2027年计划投资", "竣工时间", "县", "产权人", "序号"},
	} {
		for _, name := range names {
			got := ""
			if i := newHeading(0, "", name, name).column; i >= 0 {
				got = columns[i].head
			}
			if got != want {
				t.Errorf("%s is %q, want %q", name, got, want)
			}
		}
	}
}

// TestEveryColumnIsFoundByItsOwnName reads what an export writes.
func TestEveryColumnIsFoundByItsOwnName(t *testing.T) {
	for _, part := range sections {
		for _, c := range part.columns {
			group := normalizeHead(part.name)
			name := normalizeHead(c.head)
			if i := columnOf(group, name); i < 0 || columns[i].head != c.head {
				t.Errorf("%s over %s is column %d", part.name, c.head, i)
			}
		}
	}
}

func TestTheNearerUnitCounts(t *testing.T) {
	for _, c := range []struct {
		above, group, name string
		want               int
	}{
		{"", "", "总投资", 0}, {"单位：万元", "", "总投资", 4}, {"金额单位：人民币万元", "", "总投资", 4}, {"单位：万元", "资金来源（元）", "中央", 0},
		{"单位：元", "资金来源(万元)", "中央", 4}, {"", "资金来源(万元)", "居民(元)", 0}, {"施工单位：某公司", "", "总投资", 0},
		{"", "", "建筑面积（万㎡）", 4}, {"", "", "单元数", 0},
	} {
		m := columns[columnOf(normalizeHead(c.group), normalizeHead(c.name))].measure()
		if got := unitOf(m, c.name, c.group, []string{c.above}); got != (workbook.Unit{Written: got.Written, Power: c.want}) {
			t.Errorf("%s, %s, %s: %v, want the power %d", c.above, c.group, c.name, got, c.want)
		}
	}
}
