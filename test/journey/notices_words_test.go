package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestTheHomesThatANoticeReachesDecideBetweenObjectionAndSuggestion(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		home := s.homeIn(s.estates["临江花园"])
		elsewhere := s.column("SELECT id FROM properties WHERE estate_id <> ? ORDER BY id", s.estates["临江花园"])[0]
		owner := s.bind("owner", home, "owner")
		s.bind("landlady", elsewhere, "owner")
		landlady := s.bind("landlady", home, "tenant")
		notice := "/api/v1/notices/" + s.publicity("临江花园", nil)
		words := fields{"text": "挡光", "or_suggest": true}

		s.Get(owner, notice).Want(200).Has(`"may_object":true`)
		s.Post(owner, notice+"/objections", words).Want(201).Has(`"status":"submitted"`, "due_on")
		s.Get(landlady, notice).Want(200).Has(`"may_object":false`)
		s.Post(landlady, notice+"/objections", words).Want(201).Has(`"status":"open"`).Lacks("due_on")
		s.Get(landlady, notice).Want(200).Has(`"my_objections":[]`, `"text":"挡光"`)
		s.Post(landlady, notice+"/objections", withFields(words, fields{"file_ids": []string{"photo"}})).
			Code(422, "invalid_request").Has("不能带照片")

		h.Wait(20 * 24 * time.Hour)
		s.Get(h.Resident("owner"), notice).Want(200).Has(`"may_object":false`)
	})
}

func TestObjectionsAndSuggestionsAreTasksUntilOneSaveAnswersThem(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		owner := s.bind("owner", s.homeIn(s.estates["临江花园"]), "owner")
		notice := "notices/" + s.publicity("临江花园", nil)
		wantTasks := func(want float64) {
			t.Helper()
			tasks := counted(s.Get(s.clerk, staffAPI+"todo").Want(200))
			if tasks["objections"] != want || tasks["suggestions"] != want {
				t.Errorf("the tasks are %v, want %v objections and suggestions", tasks, want)
			}
		}
		objection := s.Post(owner, "/api/v1/"+notice+"/objections", fields{"text": "挡光"}).Want(201).Text("id")
		suggestion := s.Post(owner, "/api/v1/"+notice+"/suggestions", fields{"text": "加灯"}).Want(201).Text("id")
		wantTasks(1)
		wantPrinted(t, s.Get(s.clerk, staffAPI+"todo.pdf?estate_id="+s.estates["临江花园"]), "公示异议待处理")

		s.Post(s.clerk, staffAPI+notice+"/objections/"+objection+"/steps",
			fields{"status": "settled", "words": "改到北侧"}).Want(200)
		s.Post(s.clerk, staffAPI+notice+"/suggestions/"+suggestion+"/answer",
			fields{"status": "adopted", "answer": "已列入"}).Want(200)
		wantTasks(0)
		s.Get(owner, "/api/v1/"+notice).Want(200).Has(`"status":"settled"`, "改到北侧")
	})
}

func TestAReadCountsOnlyForTheVersionThatWasSeen(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		owner := s.bind("owner", s.homeIn(s.estates["临江花园"]), "owner")
		notice := "notices/" + s.publicity("临江花园", nil)
		s.Post(s.clerk, staffAPI+notice+"/revise", fields{"title": "方案", "body": "改到北侧", "reason": "改址"}).Want(200)
		for _, tap := range []struct {
			path            string
			read, confirmed float64
		}{
			{"/read?version=1", 0, 0}, {"/confirm?version=1", 0, 0}, {"/read?version=2", 1, 0},
			{"/confirm?version=1", 1, 0}, {"/confirm?version=2", 1, 1},
		} {
			s.Post(owner, "/api/v1/"+notice+tap.path, nil).Want(204)
			got := s.Get(s.clerk, staffAPI+notice).Want(200)
			if got.Number("households_read") != tap.read || got.Number("households_confirmed") != tap.confirmed {
				t.Errorf("after %s: %s", tap.path, got.Raw)
			}
		}
		s.Post(owner, "/api/v1/"+notice+"/read?version=3", nil).Code(422, "invalid_request")
	})
}

func TestAWithdrawnWaterCutGivesItsReasonAndLeavesEveryList(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		owner := s.bind("owner", s.homeIn(s.estates["临江花园"]), "owner")
		id := s.publicity("临江花园", fields{"kind": "outage", "publicity_days": 0, "body": "请储水。",
			"from": h.Now().Add(time.Hour), "until": h.Now().Add(5 * time.Hour)})
		lists := []string{"me/home", "notices", "public/codes/e:" + s.estates["临江花园"]}
		for _, list := range lists {
			s.Get(owner, "/api/v1/"+list).Want(200).Has(id)
		}
		s.Post(s.clerk, office+"/"+id+"/withdraw", fields{"reason": "不停水了"}).Want(200)
		for _, list := range lists {
			s.Get(owner, "/api/v1/"+list).Want(200).Lacks(id)
		}
		s.Get(owner, "/api/v1/notices/"+id).Want(200).Has(`"status":"withdrawn"`, "不停水了")
		s.Get("", "/api/v1/public/notices/"+id).Code(409, "notice_not_published").Has("不停水了").Lacks("请储水")
	})
}

func TestTheStatementNamesNobodyAndOnlyCountsWithdrawnObjections(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		home := s.homeIn(s.estates["临江花园"])
		owner := s.bind("owner", home, "owner") // Her binding's name is 某人.
		neighbour := s.bind("neighbour", home, "tenant")
		notice := "notices/" + s.publicity("临江花园", nil)
		say := func(what, text string) string {
			return s.Post(owner, "/api/v1/"+notice+what, fields{"text": text}).Want(201).Text("id")
		}
		objection := say("/objections", "我是1栋301的周试兰，电话199 0000 0771。车棚挡光，补偿500元太少。某人")
		s.Do("DELETE", owner, "/api/v1/objections/"+say("/objections", "噪声太大"), nil).Want(204)
		suggestion := say("/suggestions", "我叫吴试明，请加一盏灯，19900000772")
		s.Post(s.clerk, staffAPI+notice+"/objections", fields{"name": "郑试芳", "text": "郑试芳不同意占用绿化"}).Want(201)
		s.Post(s.clerk, staffAPI+notice+"/objections/"+objection+"/steps",
			fields{"status": "settled", "words": "已和周阿姨谈妥"}).Want(200)
		s.Post(s.clerk, staffAPI+notice+"/suggestions/"+suggestion+"/answer",
			fields{"status": "adopted", "answer": "谢谢吴试明，已列入"}).Want(200)
		s.exec("UPDATE safety_checks SET state = 'pass'")
		s.Get(neighbour, "/api/v1/"+notice).Want(200).Has("请加一盏灯").Lacks("吴试明", "0772")
		s.Get(owner, "/api/v1/"+notice).Want(200).Has("我叫吴试明", "周试兰")

		h.Wait(20 * 24 * time.Hour)
		statement := s.Get(h.Staff(model.RoleStreet, apitest.Street), staffAPI+notice+"/statement.pdf")
		wantPrinted(t, statement, "车棚挡光，补偿500元太少", "不同意占用绿化", "谈妥", "请加一盏灯", "另有1件已撤回")
		printed := printedWords(t, statement)
		for _, secret := range []string{"周试兰", "周阿姨", "某人", "301", "0771", "0772", "吴试明", "郑试芳", "噪声"} {
			if strings.Contains(printed, secret) {
				t.Errorf("the statement prints %s: %s", secret, printed)
			}
		}
	})
}

func TestSuperscriptsAndSubscriptsKeepTheirMeaningOnPaper(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const text = "水量10³吨，压力10⁵帕，含量10⁻⁶，CO₂"
		notice := office + "/" + s.publicity("临江花园", fields{"body": text})
		s.Get(s.clerk, notice).Want(200).Has(text).Lacks("glyph_missing")
		wantPrinted(t, s.Get(s.clerk, notice+"/poster.pdf"), "10³吨", "10^5帕", "10^(−6)", "CO2")
	})
}
