package journey

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/events"
	"gongdi/service/evidence/evidencetest"
)

const formerCommunity, nextCommunity = apitest.Street + "001", apitest.Street + "002"

func TestAMovedEstateTakesItsWorkAlong(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		estate, motion := s.estates["临江花园"], s.put("临江花园", nil)
		voter, home := homeOf(s.voters(motion)[0])
		ids := s.things(motion, voter, home)
		former, next := s.Staff(model.RoleCommunity, formerCommunity), s.Staff(model.RoleCommunity, nextCommunity)
		belongsTo := func(own, other string) {
			t.Helper()
			for kind := range strings.FieldsSeq("assemblies surveys lift-plans complaints meetings notices motions properties receipts schemes projects") {
				s.Get(own, staffAPI+kind+"/"+ids[kind]).Want(200)
				s.Get(other, staffAPI+kind+"/"+ids[kind]).Want(404)
			}
			for kind := range strings.FieldsSeq("content-checks data-requests representations grants bindings") {
				list := staffAPI + kind + map[string]string{"content-checks": "?state=pending"}[kind]
				s.Get(own, list).Want(200).Has(ids[kind])
				s.Get(other, list).Want(200).Has("items").Lacks(ids[kind])
			}
			for table := range strings.FieldsSeq("pledges vouchers ledger_lines fund_raises pay_account_changes endings") {
				if s.count("SELECT COUNT(*) FROM "+table+" x JOIN estates e ON e.id = x.estate_id WHERE e.area_code <> x.area_code") > 0 {
					t.Errorf("%s were left behind", table)
				}
			}
			s.holds("a move", s.Reporting)
		}
		s.Post(former, staffAPI+"receipts/"+ids["receipts"]+"/check", nil).Want(200)
		building := s.Get(s.clerk, staffAPI+"estates/"+estate+"/buildings").Text("items", 0, "id")
		s.Put(s.clerk, staffAPI+"grid-members/"+ids["grid-members"]+"/buildings", object{"building_ids": []string{building}})
		s.Post(former, staffAPI+"barred-agents", object{"name": "物业某", "phone": "19900000032", "why": "staff"}).Want(201)
		export, _ := s.taken(former, object{"kind": "voters", "id": motion})
		wide := object{"audience": object{"type": "community", "id": formerCommunity}, "title": "社区的事"}
		wideNotice := s.publicity("", wide)
		s.survey("", wide)

		preview := s.relocate(s.clerk, estate+"?dry_run=true", object{"area_code": nextCommunity}).Want(200)
		for _, words := range []string{"表决 2 项", "公告《社区的事》", "问卷《社区的事》", "网格员", "导出文件"} {
			preview.Has(words)
		}
		belongsTo(former, next)
		ending := s.relocate(s.clerk, estate, object{"area_code": nextCommunity}).Want(200).Text("ending", "id")
		s.relocate(s.clerk, estate, object{"area_code": nextCommunity}).Want(200).Has(nextCommunity).Lacks("ending")
		belongsTo(next, former)
		s.Get(former, staffAPI+"notices/"+wideNotice).Want(200)
		s.Get(former, exportOffice+"/"+export.Text("id")+"/file").Code(409, "export_expired")
		s.Get(s.clerk, staffAPI+"grid-members").Has("items").Lacks(building)
		s.Get(next, staffAPI+"barred-agents").Has("物业某")
		s.Get(next, staffAPI+"assemblies/"+ids["assemblies"]).Has("居民委员会").Lacks("临江社区")
		s.Get(former, staffAPI+"inbox").Has("划归")
		s.Get(next, staffAPI+"inbox").Has("划归")
		s.Get(s.Resident("asker"), "/api/v1/inbox").Has("临江花园现在归")
		s.Post(next, staffAPI+"endings/"+ending+"/revert", object{"reason": "不接收"}).Want(403)

		// A request that was under way during the move wrote the former area.
		s.exec("UPDATE notices SET area_code = ? WHERE id = ?", formerCommunity, ids["notices"])
		s.Wait(time.Minute)
		apitest.Check(t, s.Registry.FinishMoves(t.Context(), events.RowsOfEstate))
		belongsTo(next, former)

		s.takeBackChange(ending).Want(200)
		belongsTo(former, next)
		s.Get(s.clerk, staffAPI+"grid-members").Has(building)
		s.Get(next, staffAPI+"barred-agents").Has("items").Lacks("物业某")
		s.Get(s.Resident("asker"), "/api/v1/inbox").Has("现在归临江社区管")
	})
}

func TestAMovedEstateKeepsWhatWasSigned(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		estate, why := s.estates["临江花园"], object{"reason": "核对"}
		sealed, running, tampered := s.put("临江花园", nil), s.put("临江花园", nil), s.put("临江花园", nil)
		_, home := homeOf(s.voters(sealed)[0])
		owner := s.bind("owner", home, "owner")
		cast := func(motion, choice string) {
			voter, _ := homeOf(s.voters(motion)[0])
			s.Put(owner, "/api/v1/motions/"+motion+"/ballots/"+voter, object{"choice": choice}).Want(200)
		}
		cast(sealed, "agree")
		cast(running, "oppose")
		s.Post(s.clerk, staffAPI+"motions/"+sealed+"/close", why).Want(200)
		s.exec("UPDATE motions SET title = '改过的' WHERE id = ?", tampered)
		bundle := func(motion string) []byte {
			return s.Get(s.clerk, staffAPI+"motions/"+motion+"/evidence.zip").Want(200).Raw
		}
		before := bundle(sealed)
		_, scene, _ := strings.Cut(readCode(t, s.Get(s.clerk, staffAPI+"codes/motion/"+running).Want(200).Raw), "scene=")
		draft := s.Post(s.clerk, staffAPI+"notices", s.noticeFor("", object{
			"audience": object{"type": "unit", "id": s.stairwell("临江花园").unit}})).Want(201).Text("id")
		s.holds("before", s.Reporting)

		s.relocate(s.clerk, estate, object{"name": "望江苑"}).Want(200)
		s.Get(s.clerk, staffAPI+"overview").Has(`"estate":"望江苑"`).Lacks(`"estate":"临江花园"`)
		s.relocate(s.clerk, estate, object{"area_code": nextCommunity}).Want(200)
		if !bytes.Equal(before, bundle(sealed)) {
			t.Error("the bundle has changed")
		}
		if rows := strings.Join(sheetRows(t, s.Get(s.clerk, staffAPI+"motions/"+sealed+"/result.xlsx").Raw), ""); strings.Contains(rows, "望江苑") {
			t.Errorf("the result has the new name: %.200s", rows)
		}
		s.Get("", "/api/v1/public/codes/"+scene).Want(200).Has(running)
		s.Get(s.clerk, staffAPI+"notices/"+draft).Has("望江苑1栋1单元")
		cast(running, "agree")
		s.Post(s.clerk, staffAPI+"motions/"+running+"/close", why).Want(200)
		after := bundle(running)
		report, err := evidencetest.Verify(bytes.NewReader(after), int64(len(after)), nil)
		apitest.Check(t, err)
		if !report.IsValid() || report.Tally.Agree.Heads != 1 {
			t.Errorf("%+v", report)
		}
		s.Post(s.clerk, staffAPI+"motions/"+tampered+"/close", why).Code(409, "evidence_broken")
	})
}

func TestAMovedEstateIsNotMergedAndStaysInItsStreet(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		former := s.Staff(model.RoleCommunity, formerCommunity)
		list := s.Upload(former, importsPath, "list.xlsx", listIn(t, "临江社区")).Want(201)
		estate, imported := list.Text("estates", 0, "id"), importsPath+"/"+list.Text("id")
		dry := s.Upload(former, importsPath+"?dry_run=true", "list.xlsx", listIn(t, "临江社区")).Want(200).Text("id")
		s.relocate(former, estate, object{"area_code": nextCommunity}).Code(403, "move_by_street")
		s.relocate(s.clerk, estate, object{"area_code": "520523002001"}).Code(422, "estate_other_street")
		for _, body := range []object{{"area_code": apitest.Street}, {"area_code": apitest.Street + "099"}, {"area_code": ""}, {"name": " "}} {
			s.relocate(s.clerk, estate, body).Code(422, "invalid_request")
		}
		s.relocate(former, estate, object{"name": " 临江花园", "built_year": 1980}).Code(409, "estate_name_taken")
		renamed := s.relocate(former, estate, object{"name": "石岭小区", "area_code": formerCommunity}).Want(200)
		renamed.Has(`"built_year":2003`)
		s.relocate(s.clerk, s.estates["石岭小区"], object{"area_code": nextCommunity}).Want(200)
		s.relocate(s.clerk, estate, object{"area_code": nextCommunity}).Code(409, "estate_name_taken")
		moved := s.relocate(s.clerk, estate, object{"area_code": nextCommunity, "name": "石岭二区"}).Want(200)
		if again := s.Upload(s.clerk, importsPath+"?dry_run=true", "list.xlsx", listIn(t, "临江社区")); again.Text("estates", 0, "id") != estate {
			t.Errorf("the former name and community do not find it: %s", again.Raw)
		}
		s.Post(former, imported+"/revert", object{"reason": "导错了"}).Want(404)
		s.Post(former, importsPath+"/"+dry+"/apply", object{}).Want(404)

		s.takeBackChange(renamed.Text("ending", "id")).Code(409, "estate_changed_since")
		s.takeBackChange(moved.Text("ending", "id")).Want(200)
		s.takeBackChange(renamed.Text("ending", "id")).Want(200)
		s.Get(former, staffAPI+"estates").Has("临江里")
		s.Get(former, imported).Want(200)
		s.Upload(s.clerk, importsPath+"?dry_run=true", "list.csv", []byte("小区,楼栋,房号,面积,产权人\n石岭二区,1栋,101,80.5,测试甲\n")).Has(estate)

		s.exec("UPDATE estates SET retired_at = created_at WHERE id = ?", estate)
		s.relocate(s.clerk, estate, object{"name": "别名"}).Code(409, "estate_retired")
		s.relocate(s.clerk, s.estates["临江花园"], object{"name": "临江里"}).Want(200).Has("已注销的同名小区")
	})
}

func TestAFormerCommunityReadsNoAnswersGivenAfterAMove(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		former := s.Staff(model.RoleCommunity, formerCommunity)
		home := s.dwellingsIn("临江花园")[0]["property_id"].(string)
		wide := object{"audience": object{"type": "community", "id": formerCommunity}, "questions": []object{
			{"code": "mood", "type": "satisfaction", "label": "满意吗"}, {"code": "why", "type": "text", "label": "原因"}}}
		ended := staffAPI + "surveys/" + s.survey("", wide)
		s.Post(s.clerk, ended+"/close", nil).Want(200)
		id := s.survey("", wide)
		running := staffAPI + "surveys/" + id
		s.Get(former, staffAPI+"overview").Want(200).Has(id)
		s.Wait(time.Second)
		move := s.relocate(s.clerk, s.estates["临江花园"], object{"area_code": nextCommunity}).Want(200)
		s.Put(s.Staff(model.RoleCommunity, nextCommunity), running+"/responses/"+home,
			object{"visit": "answered", "relation": "owner", "answers": object{"why": "划走以后说的"}}).Want(200)

		routes := []string{"/texts", "/answers.csv", "/results.xlsx", "/results?by=estate", "/report.pdf", "/responses/" + home}
		wantHidden := func() {
			t.Helper()
			for _, route := range append(routes, "/wishes") {
				s.Get(former, running+route).Want(404)
			}
			s.Post(former, running+"/results-page", object{"open": true}).Want(404)
			s.Get(former, ended+"/results?compare="+id).Want(422)
			s.Get(former, staffAPI+"overview").Want(200).Has("satisfaction").Lacks(id)
			s.Get(former, running+"/doors").Want(200).Has("items").Lacks(home)
			s.Get(former, ended+"/results").Want(200)
			s.Get(s.clerk, running+"/texts").Has("划走以后说的")
		}
		wantHidden()
		nextRound := s.Post(s.clerk, running+"/copy", nil).Want(201).Text("id")
		s.Get(former, staffAPI+"surveys/"+nextRound).Want(200)

		s.exec("UPDATE surveys SET area_code = audience_id") // as a move by 0.2.0 left it
		migration, err := os.ReadFile("../../model/migration/0657_surveys_of_moved_estates.sql")
		apitest.Check(t, err)
		s.exec(string(migration))
		wantHidden()

		s.takeBackChange(move.Text("ending", "id")).Want(200)
		for _, route := range routes {
			s.Get(former, running+route).Want(200)
		}
	})
}
