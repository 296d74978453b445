package roster

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestASheetsNameIsGuessedAsItsEstate(t *testing.T) {
	for sheet, want := range map[string]string{
		"锦绣江南": "锦绣江南", "金园小区": "金园小区", "文化路15号": "文化路15号", "2.锦绣江南": "锦绣江南", "金沙一中": "金沙一中",
		"锦绣江南（48户）": "锦绣江南", "金园小区（48户）": "金园小区", "锦绣江南 (2)": "锦绣江南", "锦绣江南业主名册": "锦绣江南",
		"新城社区锦绣江南": "锦绣江南", "锦绣江南二期": "锦绣江南二期", "供销社": "供销社", "东门桥": "东门桥", "老车站": "老车站",
		"锦绣江南1栋": "锦绣江南1栋", "锦绣江南-2号楼": "锦绣江南2栋", "金园小区3栋": "金园小区3栋",
	} {
		if p := guessEstate(sheet, nil); p.estate+p.home.Building != want || strings.Contains(p.estate, "栋") {
			t.Errorf("%s: %+v, want %s", sheet, p, want)
		}
	}
	for sheet := range strings.FieldsSeq(`Sheet1 sheet2(3) data 工作表1 表一 汇总 总表 汇总表 1栋 一号楼 A座 3# 1-3栋 2单元 1栋2单元 东楼
		北区 二期 A区 第一批 第2页 第三网格 住宅 商铺 门面房 车位 名册 业主名单 房屋信息 2027年 2027.1 1月 打印版 最终 已缴费 未签字 测绘成果
		联系方式 新城社区 鼓场街道 说明 导出结果 1 补录 各小区 小区 附件1`) {
		if p := guessEstate(sheet, nil); p.estate != "" {
			t.Errorf("%s is taken for the estate %s", sheet, p.estate)
		}
	}
}

func readWith(t *testing.T, o Options, tabs ...tab) (rows []Row, _ Report) {
	t.Helper()
	file := workbookOf(t, tabs...)
	o.Today = "2026-12-17"
	report, err := Read(t.Context(), bytes.NewReader(file), int64(len(file)), o, func(r Row) error {
		rows = append(rows, r)
		return nil
	})
	if !errors.Is(err, ErrEstateUnknown) {
		must(t, err)
	}
	return rows, report
}

func TestSheetsAreProposedAsEstates(t *testing.T) {
	propose := map[string]string{}
	for _, c := range []struct {
		name, sheets, want string
		Options
	}{
		{"new ones", "锦绣江南 金园小区 Sheet3", "锦绣江南|金园小区|", Options{Sheets: propose}},
		{"nothing unasked", "锦绣江南 粮站家属院", "|粮站家属院", Options{Stored: []string{"粮站小区"}}},
		{"the caller's estate as ever", "锦绣江南 金园小区", "甲苑|金园小区", Options{Estate: "甲苑"}},
		{"other wordings", "粮站家属院 供销社", "粮站小区|供销社宿舍",
			Options{Sheets: propose, Stored: []string{"粮站小区", "供销社宿舍"}}},
		{"two stored ones", "粮站", "[粮站小区 粮站宿舍]", Options{Sheets: propose, Stored: []string{"粮站小区", "粮站宿舍"}}},
		{"the very name", "粮站宿舍", "粮站宿舍", Options{Sheets: propose, Stored: []string{"粮站小区", "粮站宿舍"}}},
		{"another phase", "金园小区", "[金园小区二期]", Options{Sheets: propose, Stored: []string{"金园小区二期"}}},
		{"two sheets for one", "粮站小区 粮站家属院", "粮站小区|[粮站小区]", Options{Sheets: propose, Stored: []string{"粮站小区"}}},
		{"buildings of the file's estate", "1栋 2栋", "金园小区|金园小区", Options{Sheets: propose, FileName: "金园小区.xlsx"}},
		{"buildings of a named estate", "锦绣江南1栋 锦绣江南2栋", "锦绣江南|锦绣江南", Options{Sheets: propose}},
		{"a file named after one sheet", "金园小区 锦绣江南", "金园小区|锦绣江南", Options{Sheets: propose, FileName: "金园小区.xlsx"}},
		{"one sheet in a named file", "老王整理", "金园小区", Options{Sheets: propose, FileName: "金园小区.xlsx"}},
		{"answers", "金园小区 1栋 2栋", "乙苑|甲苑|甲苑", Options{Sheets: map[string]string{"金园小区": "乙苑", AllSheets: "甲苑"}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var tabs []tab
			for sheet := range strings.FieldsSeq(c.sheets) {
				tabs = append(tabs, tab{name: sheet, rows: [][]any{{"房号", "面积", "产权人"}, {"101", "80", "赵试甲"}}})
			}
			rows, report := readWith(t, c.Options, tabs...)
			var got []string
			for i, s := range report.Sheets {
				got = append(got, s.Estate+strings.TrimSuffix(fmt.Sprint(s.Similar), "[]"))
				if rows[i].Estate != s.Estate || s.Estate != "" && !rows[i].IsValid() {
					t.Errorf("%+v has the row %+v", s, rows[i])
				}
			}
			if strings.Join(got, "|") != c.want {
				t.Errorf("got %q, want %s", got, c.want)
			}
		})
	}
}

func TestAMissingColumnIsOneFinding(t *testing.T) {
	for _, c := range []struct{ name, sheets, want string }{
		{"area", "房号,产权人|101,赵试甲|102,赵试乙", "1 area_column_missing"},
		{"owner", "房号,面积|101,80|102,|103,80", "1 owner_column_missing|B3 area_missing"},
		{"both", "楼栋,房号|1,101|1,102", "1 area_column_missing|1 owner_column_missing"},
		{"room", "面积,产权人|80,赵试甲|81,赵试乙", "1 room_column_missing"},
		{"other errors show", "房号,产权人,身份证号|101,赵试甲,522424196001010019|101,赵试乙|102,不详",
			"1 area_column_missing|C2 id_number_invalid|A3 duplicate_property|B4 owner_missing"},
		{"empty cells", "房号,面积,产权人|101,,赵试甲|102,,赵试乙", "B2 area_missing|B3 area_missing"},
		{"a column in another sheet", "房号,面积|101,80|102,80;房号,产权人|101,赵试甲", "3 owner_missing"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var tabs []tab
			for i, sheet := range strings.Split(c.sheets, ";") {
				tabs = append(tabs, tab{name: fmt.Sprint("Sheet", i+1)})
				for line := range strings.SplitSeq(sheet, "|") {
					var row []any
					for cell := range strings.SplitSeq(line, ",") {
						row = append(row, cell)
					}
					tabs[i].rows = append(tabs[i].rows, row)
				}
			}
			_, report := readWith(t, Options{Estate: "金园小区"}, tabs...)
			if got := strings.ReplaceAll(short(report.Errors), "\n", "|"); got != c.want || len(report.Warnings) > 0 {
				t.Errorf("got %s and %s, want %s", got, short(report.Warnings), c.want)
			}
		})
	}
}
