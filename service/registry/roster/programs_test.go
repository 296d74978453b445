package roster

import (
	"bytes"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

// Lists in the manner of property software, title registers, the police and
// clerks, with the homes that are in them.
func TestListsOfPrograms(t *testing.T) {
	for _, c := range []struct {
		name, homes, errors, warnings string
		tabs                          []tab
	}{
		{"three side by side with serials and building shared", lines("金园小区 1栋101 80.00 赵试甲", "金园小区 1栋102 80.00 赵试乙",
			"金园小区 1栋201 81.00 钱试甲", "金园小区 1栋202 81.00 钱试乙", "金园小区 1栋301 82.00 孙试甲"), "", "",
			[]tab{{name: "金园小区", rows: [][]any{
				{"楼栋", "序号", "房号", "业主", "面积", "序号", "房号", "业主", "面积", "序号", "房号", "业主", "面积"},
				{"1栋", 1, 101, "赵试甲", 80, 2, 201, "钱试甲", 81, 3, 301, "孙试甲", 82},
				{"1栋", 4, 102, "赵试乙", 80, 5, 202, "钱试乙", 81},
			}}}},
		{"addresses from the province down", lines("新建小区 3栋1单元502 80.00 赵试甲", "新建小区 3栋1单元503 80.00 赵试乙",
			"新建小区 3栋1单元504 80.00 钱试甲", "新建小区 3栋1单元505 80.00 钱试乙"), "", "",
			[]tab{{name: "信息表", rows: [][]any{
				{"序号", "姓名", "住址", "房屋面积"},
				{1, "赵试甲", "贵州省毕节市金沙县鼓场街道新建小区3栋1单元502室", 80},
				{2, "赵试乙", "金沙县鼓场街道办事处新建小区3栋1单元503室", 80},
				{3, "钱试甲", "金沙县鼓场街道解放街12号新建小区3栋1单元504室", 80},
				{4, "钱试乙", "金沙县鼓场街道河滨社区新建小区3栋1单元505室", 80},
			}}}},
		{"户名 where nothing else says owner", "金园小区 3栋101 80.00 赵试甲", "", "C1 owner_uncertain",
			[]tab{{name: "金园小区", rows: [][]any{{"楼号", "门牌", "户名", "建筑面积", "身份证"}, {3, 101, "赵试甲 女", 80, person(1)}}}}},
		{"tenants in a sheet of their own", "金园小区 1栋101 80.00 赵试甲", "", "",
			[]tab{
				{name: "产权人", rows: [][]any{{"小区", "楼栋", "房号", "产权人", "面积"}, {"金园小区", "1栋", "101", "赵试甲", 80}}},
				{name: "租客", rows: [][]any{{"小区", "楼栋", "房号", "租客姓名", "租客电话"}, {"金园小区", "1栋", "101", "钱试甲", "19900000001"}}},
			}},
		{"side by side under stairwells", lines("金园小区 1栋1单元101 80.00 赵试甲", "金园小区 1栋2单元101 81.00 钱试甲"), "", "",
			[]tab{{name: "金园小区1栋", rows: [][]any{
				{"1单元", "", "", "2单元", "", ""},
				{"房号", "产权人", "面积", "房号", "产权人", "面积"},
				{"101", "赵试甲", 80, "101", "钱试甲", 81},
			}, merged: []string{"A1:C1", "D1:F1"}}}},
		{"side by side estates", lines("东试小区 101 80.00 赵试甲", "西试小区 101 81.00 钱试甲"), "", "",
			[]tab{{name: "名册", rows: [][]any{
				{"东试小区", "", "", "", "西试小区", "", ""},
				{"房号", "产权人", "面积", "", "房号", "产权人", "面积"},
				{"101", "赵试甲", 80, "", "101", "钱试甲", 81},
			}, merged: []string{"A1:C1", "E1:G1"}}}},
		{"land and house", "金园小区 1栋1单元101 92.36 赵试甲;钱试甲", "", lines("D1 column_unknown", "F1 column_unknown"),
			[]tab{{name: "金园小区", rows: [][]any{
				{"坐落", "权利人", "证件号码", "面积（㎡）", "", "用途", "", "份额"},
				{"", "", "", "土地", "房屋", "土地", "房屋", ""},
				{"金园小区1幢1单元101室", "赵试甲", person(1), "12.5", "92.36", "城镇住宅用地", "成套住宅", "50%"},
				{"金园小区1幢1单元101室", "钱试甲", person(2), "12.5", "92.36", "城镇住宅用地", "成套住宅", "50%"},
			}, merged: []string{"A1:A2", "B1:B2", "C1:C2", "D1:E1", "F1:G1", "H1:H2"}}}},
		{"土地信息 房屋信息", "金园小区 1栋101 80.11 赵试甲", lines("I2 area_unchosen", "J2 area_unchosen"),
			lines("E2 column_unknown", "F2 column_unknown", "J2 area_kind_mixed"),
			[]tab{{name: "金园小区", rows: [][]any{
				{"不动产单元号", "权利人信息", "", "", "土地信息", "", "房屋信息", "", "", ""},
				{"", "名称", "证件种类", "证件号", "用途", "面积", "坐落", "用途", "建筑面积", "专有建筑面积"},
				{"520523001001GB00001F00010001", "赵试甲", "身份证", person(1), "住宅用地", "12.5", "1幢101", "住宅", "92.36", "80.11"},
			}, merged: []string{"A1:A2", "B1:D1", "E1:F1", "G1:J1"}}}},
		{"building total group", "金园小区 1栋101 80.10 赵试甲", "", lines("B2 column_unknown", "C2 column_unknown"),
			[]tab{{name: "金园小区", rows: [][]any{
				{"楼栋信息", "", "", "房屋信息", "", "", "业主信息", ""},
				{"楼号", "总层数", "面积", "房号", "楼层", "面积", "姓名", "联系方式"},
				{"1", "6", "3200.5", "101", "1", "80.1", "赵试甲", "19900000001"},
			}, merged: []string{"A1:C1", "D1:F1", "G1:H1"}}}},
		{"total area column repeated", lines("金园小区 1栋101 80.00 赵试甲", "金园小区 1栋102 80.00 赵试乙"), "", "D1 area_kind_mixed",
			[]tab{{name: "金园小区", rows: [][]any{
				{"楼栋", "总建筑面积", "房号", "建筑面积", "业主"}, {"1", "3200", "101", "80", "赵试甲"}, {"1", "3200", "102", "80", "赵试乙"},
			}}}},
		{"stacked estates by titles", lines("东试小区 101 80.00 赵试甲", "西试小区 101 81.00 钱试甲"), "", "",
			[]tab{{name: "Sheet1", rows: [][]any{
				{"东试小区业主名册"}, {"房号", "面积", "业主"}, {"101", "80", "赵试甲"}, {},
				{"西试小区业主名册"}, {"房号", "面积", "业主"}, {"101", "81", "钱试甲"},
			}, merged: []string{"A1:C1", "A5:C5"}}}},
		{"sections with community and numbers", lines("东试家属院 101 80.00 赵试甲", "西试花园 101 81.00 钱试甲"), "", "",
			[]tab{{name: "Sheet1", rows: [][]any{
				{"房号", "面积", "业主"}, {"一、新城社区东试家属院"}, {"101", "80", "赵试甲"}, {"二、新城社区西试花园（3户）"}, {"101", "81", "钱试甲"},
			}}}},
		{"sections without a suffix", lines("恒试名都 101 80.00 赵试甲", "金试天下 101 81.00 钱试甲"), "", "4 estate_reckoned",
			[]tab{{name: "Sheet1", rows: [][]any{
				{"房号", "面积", "业主"}, {"恒试名都"}, {"101", "80", "赵试甲"}, {"金试天下"}, {"101", "81", "钱试甲"},
			}, merged: []string{"A2:C2", "A4:C4"}}}},
		{"dates as text", lines("金园小区 1栋1-2 80.00 赵试甲", "金园小区 1栋1-2 80.00 赵试乙", "金园小区  80.00 赵试丙", "金园小区  80.00 赵试丁",
			"金园小区  80.00 赵试戊", "金园小区  80.00 赵试己", "金园小区  80.00 赵试庚"),
			lines("B3 duplicate_property", "B4 cell_is_date", "B5 cell_is_date", "B6 cell_is_date", "B7 cell_is_date",
				"B8 cell_is_date"), "",
			[]tab{{name: "金园小区", rows: [][]any{
				{"楼栋", "房号", "面积", "业主"}, {"1", "1月2日", "80", "赵试甲"}, {"1", "2-Jan", "80", "赵试乙"}, {"1", "2024/1/3", "80",
					"赵试丙"}, {"1", "2024-01-03 00:00:00", "80", "赵试丁"}, {"1", "Jan-04", "80", "赵试戊"}, {"1", 45292, "80", "赵试己"},
				{"1", "45293", 80, "赵试庚"},
			}}}},
		{"owner over kind and name without a subheading", lines("金园小区 1栋101 80.00 赵试甲", "金园小区 1栋102 80.00 金沙县试验公司"), "", "",
			[]tab{{name: "金园小区", rows: [][]any{
				{"楼栋", "房号", "面积", "产权人", ""}, {"1", "101", "80", "个人", "赵试甲"}, {"1", "102", "80", "单位", "金沙县试验公司"},
			}, merged: []string{"D1:E1"}}}},
		{"a co-owner in a column without a name", lines("金园小区 101 80.00 赵试甲", "金园小区 102 80.00 赵试乙"), "", "D1 column_unknown",
			[]tab{{name: "金园小区", rows: [][]any{
				{"房号", "面积", "产权人"}, {"101", "80", "赵试甲", "钱试甲"}, {"102", "80", "赵试乙", "钱试乙"},
			}}}},
		{"household list", lines("金园小区 1栋101 80.00 赵试甲", "金园小区 1栋102 80.00 赵试丙"), "",
			lines("A1 column_unknown", "B1 owner_from_household_head", "C1 others_left_out"),
			[]tab{{name: "金园小区", rows: [][]any{
				{"户号", "姓名", "与户主关系", "身份证号", "楼栋", "房号", "面积"}, {"1", "赵试甲", "户主", person(1), "1", "101", "80"}, {"1", "赵试乙", "妻",
					person(2), "1", "101", "80"}, {"2", "赵试丙", "户主", person(3), "1", "102", "80"},
			}}}},
		{"summary block beside", lines("金园小区 101 80.00 赵试甲", "金园小区 102 80.00 赵试乙", "金园小区 103 80.00 赵试丙"), "",
			lines("E1 column_unknown", "F1 column_unknown", "G1 column_unknown"),
			[]tab{{name: "金园小区", rows: [][]any{
				{"房号", "面积", "产权人", "", "楼栋", "户数", "总面积"}, {"101", "80", "赵试甲", "", "1栋", "12", "960"}, {"102", "80", "赵试乙", "",
					"2栋", "12", "960"}, {"103", "80", "赵试丙"},
			}}}},
		{"numbered names and notes", lines("金园小区 101 80.00 赵试甲;钱试甲", "金园小区 102 80.00 赵试乙;钱试乙", "金园小区 103 80.00 赵试丙",
			"金园小区 104 80.00 赵试丁;钱试丁", "金园小区 105 80.00 赵试戊", "金园小区 106 80.00 赵试己", "金园小区 107 80.00 赵试庚",
			"金园小区 108 80.00 金沙县试验（集团）公司", "金园小区 109 80.00", "金园小区 110 80.00 赵试辛", "金园小区 111 80.00", "金园小区 112 80.00",
			"金园小区 113 80.00", "金园小区 114 80.00 赵试壬;钱试壬", "金园小区 115 80.00 赵试癸;钱试癸", "金园小区 116 80.00 赵试子;钱试子", "金园小区 117 80.00 赵试丑",
			"金园小区 118 80.00", "金园小区 119 80.00 开发商"), lines("C10 owner_missing", "C12 owner_missing", "C13 owner_missing",
			"C14 owner_missing", "C19 owner_missing"), lines("C4 owners_unnamed", "C6 remark_death", "C7 owner_name_aside", "C11 owners_unnamed"),
			[]tab{{name: "金园小区", rows: [][]any{
				{"房号", "面积", "产权人"}, {"101", "80", "1、赵试甲 2、钱试甲"}, {"102", "80", "赵试乙（夫）钱试乙（妻）"}, {"103", "80", "赵试丙夫妇"}, {"104",
					"80", "赵试丁(1/2)、钱试丁(1/2)"}, {"105", "80", "赵试戊（已故）"}, {"106", "80", "赵试己(李试丙代)"}, {"107", "80", "户主：赵试庚"},
				{"108", "80", "金沙县试验（集团）公司"}, {"109", "80", "同101"}, {"110", "80", "赵试辛 等"}, {"111", "80", "nan"},
				{"112", "80", "#VALUE!"}, {"113", "80", "空置"}, {"114", "80", "赵试壬/钱试壬"}, {"115", "80", "赵试癸&钱试癸"},
				{"116", "80", "赵试子和钱试子"}, {"117", "80", "赵试丑1990000****"}, {"118", "80", "未售"}, {"119", "80", "开发商"},
			}}}},
		{"english", "金园小区 1栋1单元101 80.00 赵试甲", "", "",
			[]tab{{name: "金园小区", rows: [][]any{
				{"Building", "Unit", "Room", "Area", "Owner", "Phone"}, {"1", "1", "101", "80", "赵试甲", "19900000001"},
			}}}},
		{"owner code", lines("金园小区 1栋1单元101 80.00 赵试甲", "金园小区 1栋1单元102 80.00 赵试乙"), "",
			lines("A1 column_unknown", "D1 owner_uncertain", "E1 area_from_charges"),
			[]tab{{name: "金园小区", rows: [][]any{{"房屋编号", "房号", "客户编号", "客户名称", "收费面积"}, {"F0001", "1-1-101", "K1", "赵试甲", "80"},
				{"F0002", "1-1-102", "K2", "赵试乙", "80"}}}}},
		{"two addresses", "金园小区 1栋101 80.00 赵试甲", "", "B1 column_unknown",
			[]tab{{name: "金园小区", rows: [][]any{{"业主", "户籍地址", "房屋坐落", "面积"}, {"赵试甲", "金沙县某某小区9栋901", "1栋101", "80"}}}}},
		{"owner's address in the group", "金园小区 101 80.00 赵试甲;赵试乙", "",
			lines("E1 column_unknown", "F1 column_unknown", "C3 co_owner_assumed"),
			[]tab{{name: "金园小区", rows: [][]any{{"房号", "面积", "产权人", "", "使用人", ""}, {"", "", "姓名", "住址", "姓名", "住址"},
				{"101", "80", "赵试甲", "东试小区9栋901", "钱试甲", "西试小区8栋801"}, {"", "80", "赵试乙", "东试小区9栋902"}},
				merged: []string{"A1:A2", "B1:B2", "C1:D1", "E1:F1"}}}},
		{"a lone room", lines("金园小区 101 80.00 赵试甲", "金园小区 102", "金园小区 103 80.00 赵试乙"), "B3 area_missing", "",
			[]tab{{name: "金园小区", rows: [][]any{{"房号", "面积", "业主"}, {"101", "80", "赵试甲"}, {"102"}, {"103", "80", "赵试乙"}}}}},
		{"business list", "金园小区 商铺1 80.00 赵试甲", "", lines("B1 column_unknown", "C1 owner_uncertain"),
			[]tab{{name: "金园小区", rows: [][]any{{"商铺号", "经营者", "产权人/承租人", "面积"}, {"商铺1", "钱试甲", "赵试甲", "80"}}}}},
		{"floors as rows", lines("金园小区 1栋1单元101 赵试甲", "金园小区 1栋2单元101 钱试甲"), "2 area_column_missing", "",
			[]tab{{name: "金园小区1栋", rows: [][]any{{"楼层", "1单元", "", "2单元", ""}, {"", "房号", "业主", "房号", "业主"},
				{"1", "101", "赵试甲", "101", "钱试甲"}}, merged: []string{"B1:C1", "D1:E1", "A1:A2"}}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			rows, report := read(t, workbookOf(t, c.tabs...))
			if got := homes(rows); got != c.homes {
				t.Errorf("homes\n%s\nwant\n%s", got, c.homes)
			}
			if got := short(report.Errors); got != c.errors {
				t.Errorf("errors\n%s\nwant\n%s", got, c.errors)
			}
			if got := short(report.Warnings); got != c.warnings {
				t.Errorf("warnings\n%s\nwant\n%s", got, c.warnings)
			}
		})
	}
}

func TestWhatTheCallerSaysOfAList(t *testing.T) {
	file := workbookOf(t, tab{name: "Sheet1", rows: [][]any{
		{"房号", "业主", "甲", "乙", "面积"}, {"101", "赵试甲", "80", person(1), "33"}, {"102", "赵试乙", "81", person(2), "33"},
	}})
	read := func(o Options) (string, Report) {
		o.Today = "2026-12-17"
		var rows []Row
		report, err := Read(t.Context(), bytes.NewReader(file), int64(len(file)), o, func(r Row) error {
			rows = append(rows, r)
			return nil
		})
		must(t, err)
		return homes(rows) + " " + rows[0].Owners[0].Document, report
	}
	got, report := read(Options{Estate: "验收小区", Building: "3栋",
		Columns: map[string]string{"C": "area", "Sheet1!D": "document", "E": "ignore"}})
	if want := lines("验收小区 3栋101 80.00 赵试甲", "验收小区 3栋102 81.00 赵试乙 "+person(1)); got != want || len(report.Warnings) != 0 {
		t.Errorf("%s, %s", got, short(report.Warnings))
	}
	if got, _ := read(Options{Estate: "验收小区"}); got != lines("验收小区 101 33.00 赵试甲", "验收小区 102 33.00 赵试乙 ") {
		t.Errorf("without a word on the columns: %s", got)
	}
	if names := ListColumnNames(); !slices.Contains(names, "document_kind") || slices.Contains(names, "colour") {
		t.Error("the words for columns are a small set")
	}
}

func TestFindingsShowTheCell(t *testing.T) {
	_, report := read(t, workbookOf(t, tab{name: "金园小区", rows: [][]any{
		{"楼栋", "房号", "面积", "业主", "身份证号", "房屋产权面积约"},
		{"1", "101", "约80", "赵试甲", person(1)}, {"1", "102", "80", "赵试乙", "522424196001010019"}, {"1", "101", "80", "赵试丙"},
	}}))
	want := []Finding{
		{Sheet: "金园小区", Row: 2, Column: "C", Code: AreaInvalid, Heading: "面积", Value: "约80", Label: "1栋101"},
		{Sheet: "金园小区", Row: 3, Column: "E", Code: IDNumberInvalid, Heading: "身份证号", Value: "522424********0019",
			Label: "1栋102"},
		{Sheet: "金园小区", Row: 4, Column: "B", Code: DuplicateProperty, Heading: "房号", Value: "101", Label: "1栋101"},
		{Sheet: "金园小区", Row: 1, Column: "F", Code: ColumnUnknown, Heading: "房屋产权面积约", Probably: "area"},
	}
	got := append(report.Errors, report.Warnings[0])
	for i := range want {
		want[i].Estate = "金园小区"
	}
	if d := cmp.Diff(want, got, cmpopts.IgnoreFields(Finding{}, "Message")); d != "" {
		t.Error(d)
	}
	if m := report.Errors[2].Message; m != "与第 2 行是同一户，本行没有计入" {
		t.Errorf("the repeated row is not named: %s", m)
	}
}
