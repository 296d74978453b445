package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

const outlinePath = "/api/v1/staff/roster-imports/outline"

func outlineOf(buildings ...fields) fields {
	return fields{"estate": "无册苑", "community": "东试社区", "buildings": buildings}
}

func outlineBuilding(label string, units, floors int, doors string) fields {
	return fields{"label": label, "units": units, "floors": floors, "doors": doors}
}

func TestAnEstateBeginsWithoutAListAndIsFilledInLater(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := &listDesk{App: h, t: t, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		outline := outlineOf(outlineBuilding("1号楼", 1, 2, "01、02"), outlineBuilding("二栋", 0, 2, "东户/西户"))
		preview := h.Post(d.clerk, outlinePath, outline).Want(200)
		wantText(t, "preview", findingsOf(preview)+d.read("SELECT COUNT(*) FROM properties"), "0")
		stored := d.post(d.clerk, "/roster-imports/"+preview.Text("id")+"/apply").Want(200)
		d.wantReport(stored, "created=8 buildings=2")
		estate := stored.Text("estates", 0, "id")
		homes := func(field string) string {
			return columnOfItems(h.Get(d.clerk, "/api/v1/staff/properties?estate_id="+estate).Want(200), field)
		}
		const labels = "[1栋1单元101 1栋1单元102 1栋1单元201 1栋1单元202 2栋1楼东户 2栋1楼西户 2栋2楼东户 2栋2楼西户]"
		wantText(t, "homes", homes("label"), labels)

		s := &street{App: h, clerk: d.clerk, estates: map[string]string{"无册苑": estate}}
		motion := s.put("无册苑", nil)
		for room, name := range map[string]string{"102": "钱乙", "201": "孙桂兰"} {
			h.Do("PATCH", d.clerk, "/api/v1/staff/properties/"+d.home(room),
				fields{"owners": []fields{{"name": name}}, "reason": "当面核实"}).Want(200)
		}
		var residents []string
		for _, room := range []string{"101", "102", "201"} {
			residents = append(residents, s.bind("owner"+room, d.home(room), "owner"))
		}

		send := func(rows string) apitest.Answer {
			return h.Upload(d.clerk, "/api/v1/staff/roster-imports?estate="+estate, "a.csv",
				textTable("楼栋,单元,楼层,房号,登记面积,产权人|"+rows))
		}
		for _, unmatched := range []string{"1,1,1,东户,80,赵甲", "A座,1,1,101,80,赵甲", "1,东,1,101,80,赵甲"} {
			send(unmatched).Code(409, "roster_replaces_estate").Has("与按楼栋建立的房屋对不上")
		}
		const list = "1,一,1,1号,81,赵甲|1,一,,0102室,82,钱乙|1,一,,2-1,83,孙贵兰|1,,,202,84,李丁|" +
			"2,,1,东,85,周戊|2,,,一层西户,86,吴己|2,,二楼,东边,87,郑庚|2,1,2,西户,88,王辛"
		d.wantReport(send(list).Want(201), "updated=8 kept=1 door_respelt manual_value_kept")
		d.wantReport(send(strings.Replace(list, "83", "93", 1)).Want(201), "updated=1 kept=1 manual_value_kept")
		wantText(t, "filled in", homes("label")+homes("area_m2"), labels+"[81 82 93 84 85 86 87 88]")
		wantText(t, "sales", d.read("SELECT COUNT(*) FROM endings"), "0")
		for i, token := range append(residents, s.bind("latecomer", d.home("202"), "owner")) {
			voter, _ := homeOf(s.voters(motion)[i])
			h.Put(token, fmt.Sprintf("/api/v1/motions/%s/ballots/%s", motion, voter), fields{"choice": "agree"}).Want(200)
		}
		d.wantReport(h.Post(d.clerk, outlinePath, outline).Want(200), "")
	})
}

func TestAFaultyOutlineIsRefusedWithItsCause(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	clerk := open(t, h).clerk
	for cause, outline := range map[string]fields{
		"最多建立 5000 户": outlineOf(outlineBuilding("1", 20, 40, "1 2 3 4 5 6 7")),
		"1栋填了两次":      outlineOf(outlineBuilding("1", 1, 2, "1"), outlineBuilding("一号楼", 1, 2, "1")),
		"“东”填了两次":     outlineOf(outlineBuilding("1", 1, 2, "东户、东")),
		"“101”无法识别":   outlineOf(outlineBuilding("1", 1, 2, "101、102")),
		"不要填户数":       outlineOf(outlineBuilding("1", 1, 2, "2")),
		"一栋楼的楼栋号":     outlineOf(outlineBuilding("1至5栋", 1, 2, "1")),
		"名称无法识别":      outlineOf(outlineBuilding("合计", 1, 2, "1")),
		"起始层高于最高层":    outlineOf(fields{"label": "1", "units": 1, "first_floor": 3, "floors": 2, "doors": "1"}),
	} {
		h.Post(clerk, outlinePath, outline).Want(422).Has(cause)
	}
	outsider := h.Staff(model.RoleCommunity, apitest.Street+"001")
	h.Post(outsider, outlinePath, outlineOf(outlineBuilding("1", 1, 2, "1"))).Code(403, "outside_area")
}

// countedDoors lists homes that are numbered through each stairwell of 1栋, two on a floor.
func countedDoors(homes int, units ...string) string {
	list := "小区,楼栋,单元,房号,登记面积,产权人"
	for _, unit := range units {
		for i := range homes {
			list += fmt.Sprintf("|无册苑,1栋,%s,%d楼%d号,80,赵%c", unit, i/2+1, i+1, '甲'+rune(len(list)))
		}
	}
	return list
}

func TestAListReplacesTheOutlinedHomesThatItLacks(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := &listDesk{App: h, t: t, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		outline := "/roster-imports/" + h.Post(d.clerk, outlinePath,
			outlineOf(outlineBuilding("1栋", 2, 3, "01、02"), outlineBuilding("2栋", 0, 1, "01、02"))).Want(200).Text("id")
		estate := d.post(d.clerk, outline+"/apply").Want(200).Text("estates", 0, "id")
		homes := func() string { return string(h.Get(d.clerk, staffAPI+"properties?estate_id="+estate).Want(200).Raw) }
		counts := func() string {
			return d.read("SELECT COUNT(*) FROM properties WHERE label LIKE '1栋%'") + " homes, " +
				d.read("SELECT COUNT(*) FROM units") + " stairwells"
		}
		replace := func(list, want string) (path string) {
			t.Helper()
			path = "/roster-imports/" + d.send(d.clerk, "replace=true&reason=door", clerksList, list).Want(201).Text("id")
			wantText(t, "replaced", counts(), want)
			return path
		}
		revert := func(path string) {
			t.Helper()
			d.post(d.clerk, path+"/revert").Want(200)
			wantText(t, "reverted", counts(), "12 homes, 3 stairwells")
		}
		before := homes()
		renamed := replace(countedDoors(6, "东单元", "西单元"), "12 homes, 3 stairwells")
		d.post(d.clerk, outline+"/revert").Code(409, "import_followed")
		revert(renamed)
		wantText(t, "restored", homes(), before)

		list := countedDoors(6, "1单元", "2单元")
		preview := d.send(d.clerk, "dry_run=true", clerksList, list).Want(200).Has("将删除对不上的 8 户")
		d.wantReport(preview, "created=8 updated=4 missing=2 door_respelt")
		wantText(t, "named", preview.Text("estates", 0, "homes", 0, "kind")+preview.Text("estates", 0, "homes", 0, "label"),
			"removed1栋1单元201")
		d.send(d.clerk, "", clerksList, list).Code(409, "roster_replaces_estate")
		wantText(t, "refused", homes(), before)
		revert(replace(list, "12 homes, 3 stairwells"))
		revert(replace(countedDoors(6, "东单元", "西单元"), "12 homes, 3 stairwells")) // also homes of a reverted list
		revert(replace(countedDoors(5, "1单元", "2单元"), "18 homes, 3 stairwells"))

		(&street{App: h, clerk: d.clerk}).bind("early", d.home("301"), "tenant")
		stored := replace(list, "13 homes, 3 stairwells")
		added := d.post(d.clerk, "/estates/"+estate+"/properties", "building", "1栋", "unit", "1单元", "room", "201").Want(201)
		d.post(d.clerk, stored+"/revert").Code(409, "import_built_on")
		d.post(d.clerk, "/properties/"+added.Text("id")+"/remove").Want(204)
		revert(stored)
	})
}
