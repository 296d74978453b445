package roster

import (
	"fmt"
	"strings"
	"testing"
)

// Whoever stands beside the owner owns nothing, whatever the heading is and
// wherever its columns are.
func TestOnlyOwnersOwn(t *testing.T) {
	others := strings.Fields("使用人 现住人 实际居住人 居住人 租客 租户 承租人 承租方 缴费人 付款人 家属 代办人 经办人 原业主 原产权人 前业主 上任业主 抵押权人 子女 配偶 " +
		"法定代表人 经营者 同住人 签字人 楼栋长 网格员 联系人 紧急联系人 监护人 委托代理人 管家 保姆 看房人 担保人 借款人 常住人口 户籍人口 家庭成员 户主 住户 客户 收件人 报修人 物业人员 租赁信息 居住信息 银行")
	for _, other := range others {
		one := []any{"1栋", "101", "80"}
		mine, theirs := []any{"赵试甲", person(1), "19900000001"}, []any{"钱试甲", person(2), "19900000002"}
		merge := func(first, second string) []string { return []string{"A1:C1", first, second} }
		for name, tab := range map[string]tab{
			"groups": {rows: [][]any{{"房屋信息", "", "", "产权人", "", "", other},
				{"楼栋", "房号", "面积", "姓名", "身份证号", "电话", "姓名", "身份证号", "电话"},
				append(append(one[:3:3], mine...), theirs...)}, merged: merge("D1:F1", "G1:I1")},
			"groups, the other first": {rows: [][]any{{"房屋信息", "", "", other, "", "", "业主信息"},
				{"楼栋", "房号", "面积", "姓名", "身份证号", "电话", "姓名", "身份证号", "电话"},
				append(append(one[:3:3], theirs...), mine...)}, merged: merge("D1:F1", "G1:I1")},
			"groups without merged cells": {rows: [][]any{{"房屋信息", "", "", "产权人", "", "", other},
				{"楼栋", "房号", "面积", "姓名", "身份证号", "电话", "姓名", "身份证号", "电话"},
				append(append(one[:3:3], mine...), theirs...)}},
			"names of their own": {rows: [][]any{{"楼栋", "房号", "面积", "业主姓名", "业主身份证号", "业主电话", other + "姓名", other + "身份证号",
				other + "电话"},
				append(append(one[:3:3], mine...), theirs...)}},
			"one line": {rows: [][]any{{"楼栋", "房号", "面积", "产权人", "身份证号", "联系电话", other, "身份证号", "联系电话"},
				append(append(one[:3:3], mine...), theirs...)}},
			"one line, the other first": {rows: [][]any{{"楼栋", "房号", "面积", other, "身份证号", "联系电话", "权利人", "身份证号", "联系电话"},
				append(append(one[:3:3], theirs...), mine...)}},
			"a single column": {rows: [][]any{{other, "楼栋", "房号", "面积", "所有权人", "身份证号", "联系电话"},
				append(append([]any{"钱试甲"}, one...), mine...)}},
			"in brackets": {rows: [][]any{{"楼栋", "房号", "面积", "姓名（产权人）", "身份证号", "电话", "姓名（" + other + "）", "证件号码（" + other + "）",
				"电话（" + other + "）"},
				append(append(one[:3:3], mine...), theirs...)}},
		} {
			tab.name = "金园小区"
			rows, report := read(t, workbookOf(t, tab))
			got := homes(rows)
			if len(rows) == 1 && len(rows[0].Owners) == 1 {
				got += fmt.Sprint(" ", rows[0].Owners[0].Document, " ", rows[0].Owners[0].Phone, rows[0].SparePhones)
			}
			if got != "金园小区 1栋101 80.00 赵试甲 "+person(1)+" 19900000001[]" || len(report.Errors) > 0 {
				t.Errorf("%s, %s: %s %s", other, name, got, short(report.Errors))
			}
			told := false
			for _, f := range report.Warnings {
				told = told || f.Code == ColumnUnknown && strings.Contains(f.Heading, other)
			}
			if !told {
				t.Errorf("%s, %s: no warning names the column: %s", other, name, short(report.Warnings))
			}
		}
	}
}

func TestNobodyBecomesAnOwnerByAWordThatIsNotKnown(t *testing.T) {
	const alone = "金园小区 1栋101 80.00 赵试甲"
	check := func(name, want string, rows ...[]any) {
		t.Helper()
		got, report := read(t, workbookOf(t, tab{name: "金园小区", rows: rows}))
		if homes(got) != want || len(report.Errors) > 0 {
			t.Errorf("%s: %s %s", name, homes(got), short(report.Errors))
		}
	}
	heads := []any{"楼栋", "房号", "面积", "姓名", "身份"}
	for _, other := range strings.Fields("房客 家庭成员 住户 婆婆 哥哥 奶奶 业主家属 非业主 户主之侄 护工") {
		check(other, alone, heads, []any{"1栋", "101", "80", "赵试甲", "业主"}, []any{"", "", "", "钱试甲", other})
	}
	for _, owner := range strings.Fields("业主本人 产权人 共有权人 个人 个人客户 退休职工 业主（自住） -") {
		check(owner, alone, heads, []any{"1栋", "101", "80", "赵试甲", owner})
	}
	for group, word := range map[string]string{"抵押情况": "权利人", "原登记情况": "产权人", "变更前": "产权人", "车辆信息": "所有人"} {
		check(group, alone, []any{"房屋信息", "", "", "产权信息", "", group, ""},
			[]any{"楼栋", "房号", "面积", "产权人", "电话", word, "电话"},
			[]any{"1栋", "101", "80", "赵试甲", "19900000001", "钱试甲", "19900000002"})
	}
	for _, name := range []string{"赵试甲 199 0000 0001", "赵试甲199-0000-0001"} {
		check(name, alone, heads[:4], []any{"1栋", "101", "80", name})
	}
}

func TestTablesSideBySideMayHaveOtherWordsForTheSame(t *testing.T) {
	for _, heads := range [][]any{
		{"楼栋", "房号", "姓名", "面积", "室号", "业主", "建筑面积"}, {"楼栋", "房号", "业主", "面积", "房间号", "业主", "面积"},
	} {
		rows, _ := read(t, workbookOf(t, tab{name: "金园小区",
			rows: [][]any{heads, {"1栋", "101", "赵试甲", "80", "201", "钱试甲", "81"}}}))
		if len(rows) != 2 || homes(rows[:1]) != "金园小区 1栋101 80.00 赵试甲" || homes(rows[1:]) != "金园小区 1栋201 81.00 钱试甲" {
			t.Errorf("%v: %s", heads, homes(rows))
		}
	}
}
