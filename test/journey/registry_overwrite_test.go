package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// wantHistory compares a record's whole history, one line an entry, the latest first.
func (s *street) wantHistory(path string, want ...string) {
	s.T.Helper()
	got := s.Get(s.clerk, path+"/corrections").Want(200)
	var lines []string
	for i := range got.Items("history") {
		line := got.Text("history", i, "reason")
		for j := range got.Items("history", i, "changes") {
			part := func(name string) string { return got.Text("history", i, "changes", j, name) }
			line += "|" + part("label") + ":" + part("before") + ">" + part("after")
		}
		lines = append(lines, line)
	}
	if strings.Join(lines, "\n") != strings.Join(want, "\n") {
		s.T.Errorf("history of %s:\n got %q\nwant %q", path, lines, want)
	}
}

func TestAFormKeepsWhatItOverwrites(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		put := func(path string, body object) { t.Helper(); e.Put(e.clerk, path, body).Want(200) }
		project := projects + "/" + e.Post(e.clerk, projects, e.renewal(object{"estate_id": e.id})).Want(201).Text("id")
		plan := lifts + "/" + e.Post(e.clerk, lifts, e.stairwell(smallName).variant(nil)).Want(201).Text("id")
		e.Post(e.clerk, e.path+"/bodies", object{"kind": "group", "name": "自治小组", "members": 3,
			"set_up_on": e.day(-9), "file_ids": []string{e.paperPicture(t)}}).Want(201)
		body := "/bodies/" + e.page().Text("bodies", 0, "id")
		terms := e.renewal(object{"responsible_person": "测试甲", "contractor": "首次填写"})
		terms["works"].([]map[string]any)[1]["quantity_hundredths"] = 5000
		put(project, terms)
		for _, n := range []int{2, 1, 1} { // entered, replaced, saved unchanged
			day := e.day(-n)
			put(project+"/dates", object{"dates": object{"started": object{"planned": day}}})
			put(project+"/acceptance", object{"on": day, "result": "to_rectify", "opinion": "补栽绿化"})
			put(plan+"/steps/intents", object{"done_on": day})
			put(e.path+"/findings", object{"findings": []object{{"aspect": "worn", "answer": "yes", "words": "脱落"}}})
			put(e.path+"/management", object{"mode": "self", "from_residents_fen": n * 100_00, "begins_on": e.day(0)})
			put(e.path+"/founding/steps/applied", object{"on": day})
			e.patch(body, fields{"recorded_on": day, "reason": "见回执"}).Want(200)
		}
		put(e.path+"/findings", object{"findings": []object{{"aspect": "worn", "answer": "unknown"}}})
		put(plan+"/steps/assessment", object{"note": "已送审"})
		e.Put(e.clerk, plan+"/steps/assessment", object{"done_on": e.day(0)}).Code(409, "gate_unmet")

		moved := ":" + e.day(-2) + ">" + e.day(-1)
		e.wantHistory(plan, "修改办理进度|意愿摸底的完成日期"+moved)
		e.wantHistory(project, "修改验收登记|验收实际"+moved, "修改节点日期|开工计划"+moved,
			"修改项目|责任人:责任某>测试甲|改造内容:停车位（完善类，计划 40，完成 40 个）>停车位（完善类，计划 50，完成 40 个）")
		e.wantHistory(e.path, "修改排查情况|住宅老旧或破损严重:是，脱落>", "见回执|自治小组的备案日期"+moved,
			"收到成立申请|筹建业委会的申请日期"+moved, "修改长效管理|居民一年共交(元):200.00>100.00")
	})
}

func TestAFormKeepsZerosYearsAndNames(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		project := projects + "/" + e.Post(e.clerk, projects, e.renewal(object{"estate_id": e.id})).Want(201).Text("id")
		e.Put(e.clerk, project, e.renewal(object{"money_fen": object{"central": 350_000_00, "county": 150_000_00}})).Want(200)
		e.Put(e.clerk, project, e.renewal(nil)).Want(200)
		e.Get(e.clerk, project+"/corrections").Want(200).Has(`"before":"0.00","after":"50,000.00"`)

		e.Post(e.clerk, e.path+"/bodies", object{"kind": "group", "name": "自治小组", "members": 3,
			"set_up_on": e.day(-9), "file_ids": []string{e.paperPicture(t)}}).Want(201)
		body := "/bodies/" + e.page().Text("bodies", 0, "id")
		named := e.patch(body, fields{"people": []fields{{"name": "测试甲", "office": "member"}}}).Want(200)
		member := body + "/members/" + named.Text("bodies", 0, "people", 0, "id")
		for i, name := range ownerNames[:2] {
			e.patch(member, fields{"property_id": e.homes[i], "reason": "搬家"}).Want(200)
			e.Put(e.clerk, e.path+"/management", object{"mode": "self", "from_residents_fen": 100_00,
				"from_common_fen": i * 50_00, "begins_on": e.day(0)}).Want(200)
			e.Put(e.clerk, e.path+"/founding/steps/prepared",
				object{"on": e.day(0), "preparers": []object{{"name": name, "role": "owner"}}}).Want(200)
			e.patch("", fields{"built_year": 1995 + i, "reason": "查档"}).Want(200)
		}
		e.wantHistory(e.path, "查档|建成年份:1995>1996", "成立筹备组|筹备组成员:测试甲（业主代表）>测试乙（业主代表）",
			"修改长效管理|公共收益一年(元):0.00>50.00", "搬家|测试甲的房屋:1栋1单元101>1栋1单元102")
	})
}
