package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestCorrectingEachKindOfRecord(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		voter, home := homeOf(s.voters(motion)[0])
		ids := s.things(motion, voter, home)
		of := func(kind string) string { return kind + "/" + ids[kind] }
		notice := "notices/" + ids["publicity"]
		s.correctRecord(of("data-requests"), object{"outcome": "done"}).Code(409, "record_final")
		s.Post(s.clerk, staffRoot+of("data-requests")+"/answer", object{"outcome": "done", "answer": "好"}).Want(204)
		for _, c := range []struct {
			kind, field, shownAt string
			wrong                object
		}{
			{"complaints", "place", of("complaints"), object{"text": "居民的原话"}},
			{"mediations", "facts", of("complaints") + "/mediations", object{"outcome": "agreed"}},
			{"meetings", "place", of("meetings"), object{"from": h.Now().Add(48 * time.Hour),
				"until": h.Now().Add(49 * time.Hour)}},
			{"meeting-attendees", "name", of("meetings") + "/attendance", object{"name": " "}},
			{"notice-postings", "place", of("notice-postings") + "/corrections", object{"posted_on": s.day(-1)}},
			{"joint-meetings", "minutes", of("joint-meetings"), object{"held_on": s.day(1)}},
			{"joint-decisions", "text", "joint-decisions", object{"due_on": s.day(-1)}},
			{"supervision-visits", "findings", "supervision-visits", object{"unit": "community:1"}},
			{"project-problems", "text", of("projects") + "/problems", object{"due_on": "2026-02-30"}},
			{"project-papers", "title", of("projects") + "/papers", object{"title": strings.Repeat("长", 101)}},
			{"project-reports", "text", of("projects") + "/reports", object{"works_done": "100.01"}},
			{"complaint-steps", "text", of("complaints"), object{"files": "none"}},
			{"objections", "text", notice + "/objections", object{"received_at": h.Now().Add(-48 * time.Hour)}},
			{"objection-steps", "text", of("objection-steps") + "/corrections", object{"text": ""}},
			{"suggestions", "answer", notice + "/suggestions", object{"status": "open"}},
			{"data-requests", "answer", "data-requests?status=done", object{"outcome": "open"}},
			{"evidence-requests", "answer", of("motions") + "/evidence-requests", object{"outcome": "refused"}},
			{"roll-reports", "answer", of("motions") + "/roll-reports", object{"outcome": "open"}},
			{"lift-hearings", "text", of("lift-plans") + "/page", object{"property_id": "none"}},
		} {
			s.correctRecord(of(c.kind), c.wrong).Code(422, "invalid_request")
			s.correctRecord(of(c.kind), object{c.field: "改对的内容"}).Want(204)
			s.correctRecord(of(c.kind), object{c.field: "改对的内容"}).Code(422, "invalid_request")
			s.Get(s.clerk, staffRoot+c.shownAt).Want(200).Has("改对的内容")
			got := s.Get(s.clerk, staffRoot+of(c.kind)+"/corrections").Want(200)
			if len(got.Items("history")) != 1 || got.Text("history", 0, "staff", "name") == "" {
				t.Errorf("%s: %s", c.kind, got.Raw)
			}
		}
		s.Get(s.Resident("asker"), "/api/v1/"+notice).Want(200).Has("改对的内容", "corrected_at")
		s.Get(s.Resident("asker"), "/api/v1/inbox").Want(200).Has("给您的答复改了", "资料，答复改了：已更正", "答复改了：经核对未作更改")
		former, water := s.Staff(model.RoleCommunity, apitest.Street+"001"), s.Department("water", apitest.Street)
		for _, kind := range []string{"joint-decisions", "supervision-visits"} {
			s.Post(former, staffRoot+of(kind)+"/done", object{"text": "办好了"}).Want(204)
			s.correctRecord(of(kind), object{"state": "open", "unit": "department:water"}).Want(204)
			s.Post(water, staffRoot+of(kind)+"/done", object{"text": "办好了"}).Want(204)
		}
		s.Get(former, staffRoot+"inbox").Want(200).Has("不再由贵单位办理")
		s.Get(water, staffRoot+"inbox").Want(200).Has("责任单位")
		s.Post(s.clerk, staffRoot+of("projects")+"/problems/"+ids["project-problems"]+"/close", object{"text": "好"}).Want(200)
		s.correctRecord(of("project-problems"), object{"state": "open"}).Want(204)
		s.Get(s.clerk, staffRoot+of("projects")).Want(200).Has(`"open_problems":1`)
	})
}

func TestCorrectingACaseMovesItToItsCommunity(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		from, to := s.estates["临江花园"], s.estates["石岭小区"]
		former := s.Staff(model.RoleCommunity, apitest.Street+"001")
		var area string
		apitest.Check(t, h.DB.Read(t.Context()).Raw("SELECT area_code FROM estates WHERE id = ?", to).Scan(&area).Error)
		next := s.Staff(model.RoleCommunity, area)
		owner := s.bind("owner", s.homesIn("临江花园")[0]["property_id"].(string), "owner")
		path := "complaints/" + s.Post(owner, "/api/v1/complaints",
			object{"text": "台阶开裂", "estate_id": from, "contact": "none"}).Want(201).Text("id")
		due := s.Get(former, staffRoot+path).Want(200).Text("due_at")
		s.Post(former, staffRoot+path+"/corrections", object{"values": object{"estate_id": to}, "reason": "错"}).Want(422)
		s.correctRecord(path, object{"estate_id": to, "place": "３号楼门口"}).Want(204)
		s.Get(former, staffRoot+path).Want(404)
		s.Get(next, staffRoot+path).Want(200).Has("石岭小区", `"3栋"`, due)
		s.Get(next, staffRoot+path+"/corrections").Want(200).Has(`"before":"临江花园"`, "登记有误")
		s.Get(next, staffRoot+"inbox").Want(200).Has("改为“石岭小区”")
		s.Get(former, staffRoot+"inbox").Want(200).Has("改为“石岭小区”")
		s.Get(owner, "/api/v1/inbox").Want(200).Has("改为“石岭小区”")

		path = "complaints/" + s.Post(s.clerk, staffRoot+"complaints",
			object{"text": "路灯不亮", "channel": "call", "phone": "19900000001"}).Want(201).Text("id")
		s.correctRecord(path, object{"phone": "199****0002"}).Want(422)
		s.correctRecord(path, object{"phone": "19900000002"}).Want(204)
		if got := s.Get(s.clerk, staffRoot+path+"/corrections"); strings.Contains(string(got.Raw), "1990000") {
			t.Errorf("a phone is not masked: %s", got.Raw)
		}
		if got := s.Post(s.clerk, staffRoot+path+"/reveal", object{"reason": "回访"}); got.Text("phone") != "19900000002" {
			t.Errorf("%s", got.Raw)
		}
	})
}

func TestCorrectingAMeetingRevisesItsNotice(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		owner := s.bind("owner", s.homesIn("临江花园")[0]["property_id"].(string), "owner")
		made := s.Post(s.clerk, staffRoot+"meetings", object{"kind": "council", "title": "议事会", "place": "一楼",
			"audience": object{"type": "estate", "id": s.estates["石岭小区"]},
			"from":     h.Now().Add(3 * time.Hour), "until": h.Now().Add(5 * time.Hour)}).Want(201)
		path, notice := "meetings/"+made.Text("id"), "notices/"+made.Text("notice_id")
		s.correctRecord(path, object{"place": "二楼"}).Want(204)
		s.Get(s.clerk, staffRoot+notice).Want(200).Has(`\n地点：二楼`, `"draft"`)
		s.Put(s.clerk, staffRoot+notice, object{"kind": "meeting", "title": "议事会", "body": "请到二楼开会",
			"about":    object{"type": "meeting", "id": made.Text("id")},
			"audience": object{"type": "estate", "id": s.estates["临江花园"]}}).Want(200)
		s.Post(s.clerk, staffRoot+notice+"/publish", nil).Want(200)
		s.correctRecord(path, object{"until": h.Now()}).Want(422)
		s.correctRecord(path, object{"place": "三楼"}).Want(204)
		s.correctRecord(path, object{"place": "四楼"}).Want(204)
		s.Get(owner, "/api/v1/"+path).Want(200).Has("四楼")
		s.Get(owner, "/api/v1/"+notice).Want(200).Has(`"更正后的地点：四楼\n请到二楼开会"`, `"version":3`)
		apitest.Check(t, h.Notices.Deliver(t.Context()))
		s.Get(owner, "/api/v1/inbox").Want(200).Has("改了，请再看一遍")
		s.Post(s.clerk, staffRoot+path+"/cancel", object{"reason": "下雨"}).Want(200)
		s.correctRecord(path, object{"place": "五楼"}).Code(409, "record_final")
	})
}
