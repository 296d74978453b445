package journey

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// find returns the ids of the homes that the search finds, joined.
func (f *placesFixture) find(words string) (ids string) {
	f.T.Helper()
	found := f.get("/search?kind=home&q=" + url.QueryEscape(words))
	for i := range found.Items("items") {
		ids += found.Text("items", i, "id")
	}
	return ids
}

func (f *placesFixture) correctRoll(motion, home string) {
	f.T.Helper()
	path := staffMotion(motion) + "/roll-corrections"
	id := f.Post(f.clerk, path, map[string]any{"property_ids": []string{home}, "reason": "登记有误",
		"file_ids": []string{f.paperPicture(f.T.(*testing.T))}}).Want(201).Text("id")
	f.Post(f.second, path+"/"+id+"/apply", nil).Want(200)
}

func TestPlacesKeepTheirIDsUnderNewLabels(t *testing.T) {
	t.Parallel()
	eachWithPlaces(t, func(t *testing.T, f *placesFixture) {
		id, building := f.find("1-1-5011"), "/buildings/"+f.building(0)
		home, unit := "/properties/"+id, f.stairwell(placesEstate).unit
		owner := f.bind("owner", id, "owner")
		f.post(home+"/renumber", "room", "0401").Code(409, "label_taken")
		f.post(building+"/renumber", "label", "二号楼").Code(409, "label_taken")
		f.post("/units/"+unit+"/renumber", "label", "5栋3单元").Code(422, "invalid_request")
		for _, room := range []string{" ", "5011", "501、502"} {
			f.post(home+"/renumber", "room", room).Code(422, "invalid_request")
		}
		f.post(home+"/renumber?dry_run=true", "room", "501").Has("通知 1 位居民")
		room := f.renumber(home, "room", "501")
		block := f.renumber(building, "label", "五号楼")
		f.Get(owner, "/api/v1/inbox").Has("5栋1单元501")
		for _, list := range [][2]string{{"5栋", "501"}, {"1栋", "5011"}, {"1栋", "501"}} {
			f.expect(fmt.Sprint("homes added by ", list), f.importList(list[0], list[1]).Number("changes", "created"), 0)
			f.expect(fmt.Sprint("search for ", list), f.find(placesEstate+list[0]+"1单元"+list[1]), id)
		}
		f.expect("voters", len(f.voters(f.put(placesEstate, nil))), 8)
		f.expect("last on the walk", f.get("/properties").Text("items", 7, "id"), id)

		stairs := f.renumber("/units/"+unit, "label", "3")
		f.Get("", "/api/v1/public/codes/u:"+unit).Want(200).Has("5栋3单元")
		neighbour := f.find("2-1-301")
		taken := f.renumber("/buildings/"+f.building(0), "label", "1")
		f.expect("a label that another home has now", f.find("1-1-301"), neighbour)
		f.post(block+"/revert").Code(409, "label_taken")
		moved := f.renumber(home, "room", "601", "building", "9")
		f.expect("before the second person", f.get(home).Text("label"), "5栋3单元501")
		f.confirm(moved).Want(200)
		f.expect("moved", f.get(home).Text("label"), "9栋3单元601")
		f.post(room+"/revert").Code(409, "renumbered_since")
		for _, ending := range []string{moved, taken, room, block, stairs} {
			f.revert(ending)
		}
		f.expect("all taken back", f.get(home).Text("label"), "1栋1单元5011")
		f.expect("buildings", f.get("/estates/"+f.estate+"/buildings").Number("total"), 2)
		f.expect("a label that was taken back", f.find("9-3-601"), id)
		f.expect("added by a list of that time", f.importList("5栋", "501").Number("changes", "created"), 0)
	})
}

func TestPlacesTakeTheLabelOfARetiredDuplicate(t *testing.T) {
	t.Parallel()
	eachWithPlaces(t, func(t *testing.T, f *placesFixture) {
		id := f.find("1-1-5011")
		add := func(building string) string {
			return "/properties/" + f.post("/estates/"+f.estate+"/properties", "building", building, "unit", "1",
				"room", "501").Want(201).Text("id")
		}
		twin, far := add("1"), add("5")
		f.retire(twin)
		f.retire(far)
		room := f.renumber("/properties/"+id, "room", "501")
		block := f.renumber("/buildings/"+f.building(0), "label", "5")
		f.expect("the duplicate", f.get(far).Text("label"), "5栋(旧)1单元501")
		f.expect("added", f.importList("5栋", "501").Number("changes", "created"), 0)
		f.expect("found", f.find("5-1-501"), id)
		f.expect("voters", len(f.voters(f.put(placesEstate, nil))), 8)
		f.revert(block)
		f.revert(room)
		f.expect("taken back", f.get(twin).Text("label")+f.get(far).Text("label"), "1栋1单元5015栋1单元501")
	})
}

func TestPlacesStayWithTheirGridWorkerDuringAVote(t *testing.T) {
	t.Parallel()
	eachWithPlaces(t, func(t *testing.T, f *placesFixture) {
		first, other, home := f.building(0), f.building(1), f.find("1-1-201")
		grid := f.Staff(model.RoleGrid, apitest.Street+"001")
		f.Put(f.clerk, "/api/v1/staff/grid-members/"+f.get("/grid-members").Text("items", 0, "id")+"/buildings",
			map[string]any{"building_ids": []string{first}}).Want(200)
		motion := f.put(placesEstate, nil)
		for _, swap := range [][2]string{{first, "9"}, {other, "1"}, {first, "2"}} {
			f.renumber("/buildings/"+swap[0], "label", swap[1])
		}
		f.Do("PATCH", f.clerk, staffHomes+home, map[string]any{"area_m2": 99, "reason": "产权证"}).Want(200)
		f.wantMatters(motion, "correction_waiting 1")
		f.correctRoll(motion, home)
		f.wantMatters(motion)
		f.Get(grid, "/api/v1/staff/todo").Has(`"building":"1栋"`)
		for id, label := range map[string]string{motion: "1栋", f.put(placesEstate, nil): "2栋"} {
			doors := f.Get(grid, staffMotion(id)+"/voters").Want(200)
			voter, property := homeOf(doors.At("items", 0))
			f.expect("doors", []any{doors.Number("total"), doors.Text("items", 0, "building"), property}, []any{4, label, home})
			f.Post(grid, staffMotion(id)+"/voters/"+voter+"/visits", map[string]any{"result": "nobody_home"}).Want(201)
		}
		f.post("/motions/" + motion + "/close").Want(200)
	})
}

func TestPlacesRetiredLeaveLaterWork(t *testing.T) {
	t.Parallel()
	eachWithPlaces(t, func(t *testing.T, f *placesFixture) {
		id := f.find("1-1-5011")
		home, owner, running := "/properties/"+id, f.bind("owner", id, "owner"), f.put(placesEstate, nil)
		f.post(home + "/retire?dry_run=true").Has("提出名册更正（1 户）")
		ending := "/endings/" + f.post(home+"/retire").Want(200).Text("id")
		f.post(ending+"/confirm").Code(403, "own_ending")
		f.expect("before the second person", f.find("5011"), id)
		f.confirm(ending).Want(200)
		f.post(home+"/retire").Code(409, "property_retired")
		f.post(home+"/renumber", "room", "501").Code(409, "property_retired")
		f.importList("1栋", "5011")

		f.expect("search", f.find("5011"), "")
		f.expect("homes", f.get("/estates").Number("items", 0, "properties"), 7)
		f.expect("to bind", f.Get(owner, "/api/v1/estates/"+f.estate+"/properties").Number("total"), 7)
		f.expect("retired", f.get("/properties?retired=true").Text("items", 0, "id"), id)
		f.expect("survey", f.get("/surveys/"+f.survey(placesEstate, nil)+"/doors").Number("total"), 7)
		f.Get(owner, "/api/v1/notices/"+f.publicity(placesEstate, nil)).Want(404)
		f.expect("shares", len(f.Post(f.clerk, lifts, f.stairwell(placesEstate).variant(nil)).Want(201).Items("shares")), 3)
		f.Get(owner, "/api/v1/me/home").Want(200).Has("已注销")
		f.Get(owner, "/api/v1/inbox").Has("已从名册中注销")

		voter := f.Get(owner, "/api/v1/motions/"+running).Text("my_ballots", 0, "voter_id")
		f.Put(owner, "/api/v1/motions/"+running+"/ballots/"+voter, map[string]any{"choice": "agree"}).Want(200)
		f.wantMatters(running, "correction_waiting 1")
		f.correctRoll(running, id)
		f.expect("corrected roll", len(f.voters(running)), 7)

		next := f.put(placesEstate, nil)
		f.expect("next roll", len(f.voters(next)), 7)
		f.get("/motions/" + next + "/preflight").Has("1栋1单元5011")
		f.post("/motions/" + next + "/close").Want(200)
		later := f.get("/motions/" + f.put(placesEstate, nil))
		f.expect("named again", len(later.Items("registry_changes", "retired_homes")), 0)
		f.revert(ending)
		f.expect("restored", len(f.voters(f.put(placesEstate, nil))), 8)
		f.expect("the result names it", strings.Contains(printedWords(t, f.get("/motions/"+next+"/result.pdf")), "5011"), true)
	})
}

func TestPlacesWithMoneyOrAnAgreementStay(t *testing.T) {
	t.Parallel()
	eachWithPlaces(t, func(t *testing.T, f *placesFixture) {
		m := moneyOf(f.street, placesEstate)
		home := func(i int) string { return "/properties/" + m.home(i) }
		paid, unpaid := m.pledge(0, nil).Want(200).Text("id"), m.pledge(1, nil).Want(200).Text("id")
		proposed := "/endings/" + f.post(home(0)+"/retire").Want(200).Text("id")
		m.receive(paid, 100, "A")
		f.confirm(proposed).Code(409, "money_stands")
		f.post("/estates/"+f.estate+"/retire", "cause", "demolished").Code(409, "money_stands")
		f.Put(m.owners[2], "/api/v1/lift-plans/"+m.plan+"/agreement/"+m.home(2),
			map[string]any{"agreement_version": 1, "accept": true}).Want(200)
		f.post(home(2)+"/retire").Code(409, "agreement_stands")
		f.post(home(2)+"/renumber", "room", "401", "unit", "2").Code(409, "agreement_stands")

		page, before := "/lift-plans/"+m.plan+"/page", m.status(unpaid)
		ending := f.retire(home(1))
		f.expect("the unpaid pledge", m.status(unpaid), "withdrawn")
		f.get(page).Has("方案中仍有这一户")
		f.revert(ending)
		f.expect("the restored pledge", m.status(unpaid), before)

		byArea := f.Post(f.clerk, lifts, m.variant(map[string]any{"sharing": map[string]any{"mode": "area"}})).Want(201)
		f.Do("PATCH", f.clerk, staffHomes+m.home(3), map[string]any{"area_m2": 99, "reason": "产权证"}).Want(200)
		f.expect("by floor", len(f.get(page).Items("registry_changes", m.plan)), 0)
		f.expect("by area", f.get(page).Text("registry_changes", byArea.Text("id"), 0, "property_id"), m.home(3))

		f.renumber("/buildings/"+f.building(0), "label", "5")
		f.get("/pledges/" + paid).Has("5栋1单元201")
		plan := f.get("/lift-plans/" + byArea.Text("id"))
		f.expect("the plan's stairwell", plan.Text("unit"), placesEstate+"5栋1单元")
		f.expect("signed shares", plan.At("shares"), byArea.At("shares"))
	})
}

func TestPlacesRetireWithTheirEstate(t *testing.T) {
	t.Parallel()
	eachWithPlaces(t, func(t *testing.T, f *placesFixture) {
		estate, resident := "/estates/"+f.estate, f.Resident("resident")
		expectListed := func(estates, homes int) {
			t.Helper()
			f.expect("estates", f.get("/estates").Number("total"), estates)
			f.expect("retired estates", f.get("/estates?retired=true").Number("total"), 1-estates)
			f.expect("candidates", f.get("/project-candidates").Number("total"), estates)
			f.expect("found", len(f.get("/search?kind=estate&q="+placesEstate).Items("items")), estates)
			f.expect("to choose", f.Get(resident, "/api/v1/estates").Number("total"), estates)
			f.expect("homes", f.get("/properties").Number("total"), homes)
		}
		earlier := f.retire("/properties/" + f.find("5011"))
		expectListed(1, 7)
		ending := f.retire(estate)
		expectListed(0, 0)
		f.get("/estates?id=" + f.estate).Has("retired_at")
		f.post(estate+"/retire").Code(409, "estate_retired")
		f.post(earlier+"/revert").Code(409, "estate_retired")
		f.Post(f.clerk, "/api/v1/staff/notices", f.noticeFor(placesEstate, nil)).Code(422, "invalid_request")
		f.revert(ending)
		expectListed(1, 7)

		motion := f.put(placesEstate, nil)
		f.post(estate+"/retire").Code(409, "estate_has_history")
		f.retire(estate, "cause", "demolished")
		f.get("/endings?open=true").Has("尚未结束的须另行终止")
		f.expect("the running vote", len(f.voters(motion)), 7)
	})
}
