package roster

import (
	"fmt"
	"strings"
	"testing"
)

// page is a sheet of a web page, whose lines are parted by | and whose cells by commas.
func page(name, text string) []byte {
	html := "<!--<x:Name>" + name + "</x:Name>--><table>"
	for line := range strings.SplitSeq(text, "|") {
		html += "<tr><td>" + strings.ReplaceAll(line, ",", "<td>")
	}
	return []byte(html + "</table>")
}

func TestLinesMeanWhatTheySay(t *testing.T) {
	const head = "房号,登记面积,权利人"
	for _, c := range []struct{ name, sheet, text, want, findings string }{
		{"a former owner first", "金园小区", head + ",权属状态|101,70,赵甲,历史|101,80,钱乙,现势|102,60,孙丙,现势",
			"101 80.00 钱乙|102 60.00 孙丙", "D1 former_left_out"},
		{"former co-owners between", "金园小区", head + ",共有情况,状况|101,80,钱乙,共同共有,|101,80,赵甲,共同共有,已注销|101,80,孙丙,共同共有,",
			"101 80.00 钱乙;孙丙", "E1 former_left_out"},
		{"the home written once", "金园小区", head + ",登记状态|101,80,赵甲,历史|,,李丁,历史|,,钱乙,现势", "101 80.00 钱乙", "D1 former_left_out"},
		{"only a former owner", "金园小区", head + ",注销日期|101,80,赵甲,2020-01-02|102,60,孙丙,", "102 60.00 孙丙|101 80.00",
			"C2 owner_missing|D1 former_left_out"},
		{"a state that is not understood", "金园小区", head + ",权属状态|101,80,赵甲,2", "101 80.00", "D2 owner_state_unknown"},
		{"a sheet of former owners", "历史记录", "小区," + head + "|金园小区,101,80,赵甲", "101 80.00", "D2 owner_missing|1 former_left_out"},
		{"a mortgage that ended", "金园小区", head + ",抵押状态|101,80,赵甲,已注销", "101 80.00 赵甲", "D1 column_unknown"},
		{"a struck name", "金园小区", head + "|101,80,<s>赵甲</s>|101,80,钱乙", "101 80.00 钱乙", "C2 name_struck"},
		{"a name struck in part", "金园小区", head + "|101,80,<s>赵甲</s> 钱乙", "101 80.00", "C2 name_partly_struck"},
		{"a sheet of parking spaces", "金园小区地下车位", "小区," + head + "|金园小区,B7,12,赵甲", "B7 12.00 赵甲 parking", ""},
		{"a sheet of both", "住宅及车位", "小区," + head + "|金园小区,101,80,赵甲", "101 80.00 赵甲", "1 use_unclear"},
		{"a cellar with the flat's number", "金园小区", head + ",用途|101,6,赵甲,储藏室|101,80,赵甲,|101,80,钱乙,住宅",
			"101 6.00 赵甲 storage|101 80.00 赵甲|101 80.00 钱乙 residential", "A4 duplicate_property"},
		{"phases", "金园小区", "期,楼栋," + head + "|一期,1栋,101,80,赵甲|,1栋,102,80,孙丙|2,1栋,101,80,钱乙",
			"1期1栋101 80.00 赵甲|1期1栋102 80.00 孙丙|2期1栋101 80.00 钱乙", ""},
		{"a unit", "金园小区", "房号,登记面积(万平米),权利人|101,0.008,赵甲", "101 80.00 赵甲", ""},
		{"a unit that is not known", "金园小区", "房号,登记面积(亩),权利人|101,1,赵甲", "101 赵甲", "B2 area_unit_unknown"},
		{"two areas", "金园小区", "房号,登记建筑面积,专有建筑面积,权利人|101,80,70,赵甲", "101 70.00 赵甲",
			"B1 area_unchosen|C1 area_unchosen|C1 area_kind_mixed"},
		{"shares", "金园小区", head + ",份额|101,80,赵甲,60%|101,80,钱乙,2/5|102,60,孙丙、李丁,各二分之一|103,60,周戊,100%",
			"101 80.00 赵甲;钱乙 3/5 2/5|102 60.00 孙丙;李丁 1/2 1/2|103 60.00 周戊", ""},
		{"shares above the whole", "金园小区", head + ",份额|101,80,赵甲、钱乙,60%、60%", "101 80.00 赵甲;钱乙", "D2 share_unreadable"},
	} {
		rows, report := read(t, page(c.sheet, c.text))
		var got []string
		for _, r := range rows {
			line := strings.TrimSpace(strings.TrimPrefix(homes([]Row{r}), "金园小区") + " " + string(r.Use))
			for _, o := range r.Owners {
				if o.ShareDen > 0 {
					line += fmt.Sprintf(" %d/%d", o.ShareNum, o.ShareDen)
				}
			}
			got = append(got, line)
		}
		findings := strings.ReplaceAll(short(append(report.Errors, report.Warnings...)), "\n", "|")
		if strings.Join(got, "|") != c.want || findings != c.findings {
			t.Errorf("%s:\n got %s; %s\nwant %s; %s", c.name, strings.Join(got, "|"), findings, c.want, c.findings)
		}
	}
}

func TestAShiftedLineKeepsItsHomeOnly(t *testing.T) {
	rows, report := read(t, []byte("小区,房号,登记面积,权利人\n金园小区,101,80,5,赵甲\n金园小区,102,60,钱乙\n"))
	if homes(rows) != lines("金园小区 101", "金园小区 102 60.00 钱乙") || short(report.Errors) != "C2 row_overflows" {
		t.Error(homes(rows), report.Errors)
	}
}
