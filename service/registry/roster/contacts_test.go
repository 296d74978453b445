package roster

import (
	"cmp"
	"strings"
	"testing"
)

func TestOccupancyAndAddressesAreRead(t *testing.T) {
	// Each list continues 楼栋|房号|登记面积|; @1 and @2 stand for addresses.
	for name, c := range map[string]struct{ list, want string }{
		"plain columns":          {"产权人|居住情况|通讯地址\n#赵甲、钱乙|已出租|@1", "let 赵甲@1 钱乙@1"},
		"the phone stays his":    {"产权人|居住状态|电话\n#赵甲|空关|19900000001", "empty 赵甲19900000001"},
		"under the use":          {"产权人|房屋用途\n#赵甲|住宅（出租）", "let 赵甲"},
		"under the tenure":       {"产权人|房屋性质\n#赵甲|空置", "empty 赵甲"},
		"two under the use":      {"产权人|房屋用途\n#赵甲|自住兼出租", "? 赵甲 occupancy_unclear自住兼出租"},
		"the cell is quoted":     {"产权人|居住情况\n#赵甲|在外务工", "? 赵甲 occupancy_unclear在外务工"},
		"a tenant is masked":     {"产权人|居住情况\n#赵甲|租给钱乙19900000001", "? 赵甲 occupancy_unclear租给*************"},
		"a yes":                  {"产权人|是否自住|是否出租\n#赵甲|是|否", "owner_occupied 赵甲"},
		"a no decides nothing":   {"产权人|是否自住\n#赵甲|否", "? 赵甲 occupancy_open"},
		"columns disagree":       {"产权人|使用状况|是否出租\n#赵甲|出租|否", "? 赵甲 occupancy_differs"},
		"lines disagree":         {"产权人|房屋状态\n#赵甲|出租\n|||钱乙|自住", "? 赵甲 钱乙 occupancy_differs"},
		"ticks":                  {"产权人|居住情况|<|<\n^|^|^|^|自住|出租|空置\n#赵甲|||√", "empty 赵甲"},
		"doubtful values":        {"产权人|房屋状态|联系地址\n#赵甲|部分出租|在广东省打工", "? 赵甲 occupancy_unclear部分出租 address_unclear"},
		"a phone is no address":  {"产权人|联系地址\n#赵甲|电话19900000001", "? 赵甲 address_unclear"},
		"a date spoils no row":   {"产权人|居住情况|邮寄地址\n#赵甲|m-d@45000|m-d@45000", "? 赵甲 occupancy_unclear**** address_unclear"},
		"the home's own address": {"产权人|房屋坐落|房产证地址\n#赵甲|甲院1栋101|@1", "? 赵甲 column_unknown"},
		"the same room far away": {"产权人|现住址\n#赵甲|@1", "? 赵甲@1"},
		"letters before living":  {"产权人|房屋坐落|现住址|业主邮寄地址\n#赵甲|甲院1栋101|@1|@2", "? 赵甲@2"},
		"a column each":          {"产权人|通讯地址|共有人|通讯地址\n#赵甲乙|@1|赵甲|@2", "? 赵甲乙@1 赵甲@2"},
		"a line each":            {"产权人|通讯地址\n#赵甲|@1\n|||钱乙|@2", "? 赵甲@1 钱乙@2"},
		"the tenant's":           {"产权人|租户联系地址\n#赵甲|@1", "? 赵甲 column_unknown"},
		"perhaps the tenant's":   {"产权人|租户|联系地址\n#赵甲|孙丙|@1", "? 赵甲 column_unknown column_unknown"},
		"a former owner's":       {"产权人|房屋状态|通讯地址\n#孙丙|已注销|@1\n#赵甲|自住|", "owner_occupied 赵甲 former_left_out"},
	} {
		t.Run(name, func(t *testing.T) {
			expand := strings.NewReplacer("#", "1栋|101|80|", "@1", "贵阳市松柏小区3栋101", "@2", "遵义市试验路2号").Replace
			grids, _, _ := writtenList("--- 甲院\n楼栋|房号|登记面积|" + expand(c.list))
			var got []string
			r := newReader(testOptions, func(row Row) error {
				if !row.IsValid() || row.Estate+row.Label() != "甲院1栋101" {
					t.Errorf("the home is %s", homeInWords(&row))
				}
				got = append(got, cmp.Or(string(row.Occupancy), "?"))
				for _, o := range row.Owners {
					got = append(got, o.Name+o.Phone+o.Address)
				}
				return nil
			})
			must(t, r.readSheet(grids[0]))
			report, err := r.finishReport()
			must(t, err)
			for _, w := range report.Warnings {
				got = append(got, string(w.Code)+w.Value)
			}
			if strings.Join(got, " ") != expand(c.want) {
				t.Errorf("got %v, want %s", got, expand(c.want))
			}
		})
	}
}

func TestAResidenceNamesTheEstateWhereNothingElseDoes(t *testing.T) {
	grids, _, _ := writtenList("--- Sheet1\n楼栋|房号|登记面积|产权人|现住址\n1栋|101|80|赵甲|松柏小区1栋101")
	options, got := testOptions, ""
	options.Estate, options.FileName = "", ""
	must(t, newReader(options, func(row Row) error {
		got = row.Estate + row.Label() + row.Owners[0].Address
		return nil
	}).readSheet(grids[0]))
	if got != "松柏小区1栋101" {
		t.Errorf("the home and its postal address are %q", got)
	}
}
