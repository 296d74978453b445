package journey

import (
	"fmt"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// importNamedEstates imports estates whose homes are 1栋1单元101, 1栋1单元202 and 1栋2单元101, and returns their ids.
func importNamedEstates(h *apitest.App, clerk string, names ...string) map[string]string {
	ids := map[string]string{}
	for i, name := range names {
		list := fmt.Sprintf("小区,楼栋,单元,房号,面积,产权人|%[1]s,1,1,101,80,赵试%[2]c|%[1]s,1,1,202,80,钱试%[2]c|%[1]s,1,2,101,80,孙试%[2]c",
			name, []rune("甲乙丙丁戊己庚辛")[i])
		ids[name] = h.Upload(clerk, importsPath, "list.csv", textTable(list)).Want(201).Text("estates", 0, "id")
	}
	return ids
}

func TestATransferIsProposedForTheHomeThatItsRemarkNames(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		clerk := h.Staff(model.RoleStreet, apitest.Street)
		estates := importNamedEstates(h, clerk, "粮食局宿舍", "市教育局家属院")
		for name, fen := range map[string]int{"粮食局宿舍": 800_00, "市教育局家属院": 500_00} {
			id := h.Post(clerk, collectionsPath, fields{"scope": fields{"type": "estate", "id": estates[name]}, "title": "屋面",
				"basis": "per_home", "amount_fen": fen, "due_on": today(h)}).Want(201).Text("id")
			h.Post(clerk, collectionsPath+"/"+id+"/publish", nil).Want(200)
		}
		read := func(heading, row string) apitest.Answer {
			list := fmt.Sprintf("交易日期,收入金额,对方户名,%s|%s,%s", heading, today(h), row)
			return h.Upload(clerk, bankLists, "bank.csv", textTable(list)).Want(201)
		}
		wantFirst := func(list apitest.Answer, want string, isPreselected bool) {
			t.Helper()
			got := list.Text("items", 0, "candidates", 0, "estate") + list.Text("items", 0, "candidates", 0, "contributor", "label")
			if got != want || (list.At("items", 0, "proposed_pledge_id") != nil) != isPreselected {
				t.Errorf("want %s, preselected %v: %s", want, isPreselected, list.Raw)
			}
		}
		const forMother = "800,赵试甲,替母亲交1栋1单元202"
		wantFirst(read("无关", forMother), "粮食局宿舍1栋1单元101", true)
		for _, heading := range []string{"交易地点/附言", "对方备注内容", "摘要描述", "用途及说明", "地点（附言）"} {
			list := read(heading, forMother)
			wantFirst(list, "粮食局宿舍1栋1单元202", true)
			wantAt(t, list, 1, "known") // It is the transfer that was first read without its remark.
		}
		wantFirst(read("附言", "500,路人,粮食局家属院1-2-101 先交500"), "粮食局宿舍1栋2单元101", false)
		wantFirst(read("附言", "500,路人,教育局宿舍1-2-101"), "市教育局家属院1栋2单元101", true)
		read("附言", "500,路人,农机厂宿舍1-2-101").Lacks("proposed_pledge_id").Has("附言写的小区与名册对不上")
	})
}

func TestATicketGetsTheEstateThatItNames(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		clerk := h.Staff(model.RoleStreet, apitest.Street)
		importNamedEstates(h, clerk, "市教育局家属院", "浦试小区11-14栋", "长安路小区", "供电局小区", "馨试苑")
		tickets := [][3]string{
			{"教育局家属院2栋", "漏水", "市教育局家属院"}, {"浦试小区12栋", "漏水", "浦试小区11-14栋"},
			{"长安路与河滨路交叉口", "井盖坏了", ""}, {"", "家中停电，供电局没来修", ""}, {"长安路88号馨试苑", "漏水", "馨试苑"},
			{"", "馨试苑和供电局小区之间有垃圾", ""}, {"农机厂宿舍", "漏水", ""},
		}
		list := "工单号,来电日期,事发地址,诉求内容"
		for i, ticket := range tickets {
			list += fmt.Sprintf("|T%d,%s,%s,%s", i, today(h), ticket[0], ticket[1])
		}
		got := h.Upload(clerk, imports, "a.csv", textTable(list)).Want(201)
		wantText(t, "findings", findingsOf(got), "D7 estate_ambiguous, C8 estate_unknown")
		for i, ticket := range tickets {
			estate, _ := h.Get(clerk, cases+got.Text("items", i, "id")).Want(200).At("estate").(string)
			wantText(t, ticket[0]+ticket[1], estate, ticket[2])
		}
	})
}
