package journey

import (
	"net/url"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

func TestAConversationReachesBothSidesAndNoNeighbour(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		id := d.report("下水道堵了", "category", "water_drain_works")
		own := ownCasesPath + "/" + id
		community := d.Staff(model.RoleCommunity, d.column("SELECT area_code FROM complaints")[0])
		joined := d.joinAs("joined", id)
		merged := d.Resident("merged") // whose own case has no estate
		d.act(d.Post(merged, ownCasesPath, word()).Text("id"), "merge", "into", id).Want(200)
		d.steps(d.clerk, id, "accept", "assign")
		due := d.read(id).Text("due_at")

		d.Post(community, cases+id+"/messages", object{"text": "请问是几楼"}).Want(201)
		d.wantMessage(d.resident, "complaint", "有留言")
		d.Get(d.resident, own).Has("请问是几楼")
		d.Get(d.resident, "/api/v1/me/home").Has(`"do":"reply"`)
		d.Get(joined, "/api/v1/me/home").Want(200).Lacks(`"do":"reply"`)
		picture := d.uploadPhoto()
		for range 2 {
			d.Do("POST", d.resident, own+"/messages", object{"text": "五楼，找19900001234", "file_ids": []string{picture}},
				"Idempotency-Key", "second-tap-0001").Want(201)
		}
		d.Get(d.resident, "/api/v1/me/home").Want(200).Lacks(`"do":"reply"`)
		d.wantCount(d.read(id), `"text":"五楼`, 1)
		wantCase(d.read(id), "due_at", due, "status", "assigned", "last_message", "resident")
		for _, token := range []string{d.clerk, water, community} {
			d.wantCount(d.Get(token, staffAPI+"inbox"), `"case_message"`, 1)
			d.Get(token, cases+id+"/files/"+picture).Want(200)
		}
		d.Get(water, cases+id).Has("五楼").Lacks("19900001234")
		d.Post(water, cases+id+"/reveal", object{"reason": "上门"}).Has("五楼").Lacks("19900001234")
		for _, neighbour := range []string{joined, merged} {
			d.Get(neighbour, own).Want(200).Has(id).Lacks("几楼", "五楼", "message", picture)
			d.Get(neighbour, "/api/v1/inbox").Want(200).Lacks("留言")
			d.Get(neighbour, "/api/v1/me/data").Want(200).Lacks("五楼")
			d.Get(neighbour, own+"/files/"+picture).Want(404)
			d.Post(neighbour, own+"/messages", word()).Want(403)
		}
		d.Post(d.Resident("stranger"), own+"/messages", word()).Want(404)
		d.Post(d.Department("market_regulation", apitest.Street), cases+id+"/messages", word()).Want(404)
	})
}

func TestMessagesAreValidatedAndErasedWithTheirCase(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report("路灯坏了")
		foreign := d.Upload(d.Resident("other"), "/api/v1/files", "photo.png", photo(t)).Text("id")
		d.addMessage(id, object{"text": " "}).Want(422)
		d.addMessage(id, word("file_ids", []string{foreign})).Want(422)
		picture := d.uploadPhoto()
		d.addMessage(id, object{"file_ids": []string{picture}}).Want(201)
		for range 29 {
			d.addMessage(id, object{"text": "在车棚旁边"}).Want(201)
		}
		d.addMessage(id, word()).Code(429, "too_many_messages")
		d.addMessage(id, object{"text": gasLeak}).Want(201)
		d.addMessage(id, object{"text": gasLeak, "danger_answer": "yes"}).Code(429, "too_many_messages")
		d.answerDanger(id, "yes")
		d.addMessage(id, object{"danger_answer": "yes"}).Code(429, "too_many_messages")
		d.Get(d.resident, "/api/v1/me/data").Has("在车棚旁边")
		if d.count("SELECT COUNT(*) FROM complaint_steps WHERE words LIKE '%车棚%' OR detail LIKE '%车棚%'") > 0 {
			t.Error("a message is stored in plain text")
		}
		d.act(id, "merge", "into", d.file()).Want(200)
		d.Privacy.Retention = 30 * 24 * time.Hour
		d.pass(40 * 24 * time.Hour)
		apitest.Check(t, d.Privacy.Erase(t.Context()))
		d.read(id).Has(`"actions":[]`).Lacks("车棚", picture)
		d.Get(d.resident, "/api/v1/me/data").Want(200).Lacks("车棚")
		d.act(id, "unmerge").Code(409, "step_not_allowed")
	})
}

func TestOnlyAPlainNoCalmsADanger(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		denied := d.report(gasLeak, "no_danger", true, "category", "other")
		calm := d.report("路灯坏了", "no_danger", true, "category", "other")
		d.wantTerm(denied, "", d.read(calm).Text("due_at"))
		d.wantCount(d.Get(d.clerk, staffAPI+"complaints"), `"suspected_danger":"gas"`, 1)
		d.Get(d.clerk, staffAPI+"inbox").Want(200).Lacks("case_danger")
		wantCase(d.act(denied, "mark-danger"), "suspected_danger", nil)
		wantCase(d.act(denied, "lift-danger"), "suspected_danger", nil)
		wantCase(d.read(d.report(gasLeak, "no_danger", false)), "danger", "gas")
		wantCase(d.read(d.report(gasLeak, "no_danger", true, "danger", "injury")), "danger", "gas")

		d.steps(d.clerk, calm, "accept")
		wantCase(d.act(calm, "messages", "text", gasLeak).Want(201), "danger", nil)
		wantCase(d.addMessage(calm, object{"text": gasLeak, "no_danger": true}), "danger", nil, "suspected_danger", "gas")
		d.addMessage(calm, object{"text": gasLeak}).Has(`"119"`)
		d.addMessage(calm, object{"text": gasLeak, "no_danger": true}).Want(201)
		d.wantTerm(calm, "gas", d.twoHoursAfter(calm, "danger_at"))
		d.read(calm).Has("robot_note")

		answered := d.reach(complaint.Answered)
		wantCase(d.Post(d.resident, ownCasesPath+"/"+answered+"/reopen", object{"reason": gasLeak}), "danger", "gas")
	})
}

func TestACaseIsFoundByItsWordsWithinOnesRights(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report("屋顶一直漏水，ＰＶＣ管裂了，电话19900001234", "category", "other", "place", "东门旁")
		d.addMessage(id, object{"text": "天花板发霉"}).Want(201)
		d.steps(d.clerk, d.report("水表漏水", "category", "water_drain_works"), "accept", "assign")
		d.Post(d.resident, ownCasesPath, object{"text": "桥下漏水", "category": "other"}).Want(201)
		water := d.Department("water", apitest.Street)
		community := d.Staff(model.RoleCommunity, d.column("SELECT area_code FROM complaints WHERE id = ?", id)[0])
		for _, c := range []struct {
			token, query string
			want         int
		}{
			{d.clerk, "漏水", 3}, {community, "漏水", 2}, {water, "漏水", 1}, {water, "发霉", 0},
			{d.clerk, "漏水 屋顶", 1}, {d.clerk, "屋顶 发霉", 1}, {d.clerk, "东门", 1}, {d.clerk, "pvc", 1},
			{d.clerk, "19900001234", 0}, {d.clerk, "%%", 0}, {d.clerk, "屋顶 水表", 0},
			{d.clerk, d.read(id).Text("number"), 1},
		} {
			for _, path := range []string{"complaints?q=", "search?kind=case&q="} {
				if got := d.Get(c.token, staffAPI+path+url.QueryEscape(c.query)).Want(200).Items("items"); len(got) != c.want {
					t.Errorf("%s%s: %d cases, want %d", path, c.query, len(got), c.want)
				}
			}
		}
		query := "q=" + url.QueryEscape("漏水")
		wantCase(d.Get(d.clerk, staffAPI+"complaints?list=mine&page_size=1&"+query), "total", 2.0)
		d.Get(d.clerk, staffAPI+"complaint-statistics?"+query).Has(`"received":3`)
		wantCase(d.Get(d.Staff(model.RoleCounty, "520523"), staffAPI+"complaint-statistics?"+query), "total", 0.0)
	})
}
