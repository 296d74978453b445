package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// wantReaders checks that every count and list of a notice has exactly these homes as its readers.
func (s *street) wantReaders(notice string, homes ...string) {
	s.T.Helper()
	page := s.Get(s.clerk, office+"/"+notice).Want(200)
	unread := s.Get(s.clerk, office+"/"+notice+"/readers?missing=true&page_size=200").Want(200).Lacks(homes...)
	units := s.Get(s.clerk, office+"/"+notice+"/readers/units").Want(200)
	var missing float64
	for i := range units.Items("items") {
		missing += units.Number("items", i, "missing")
	}
	read := float64(len(homes))
	left := page.Number("households") - read
	if page.Number("households_read") != read || unread.Number("total") != left || missing != left {
		s.T.Errorf("%v have read; %v are listed and %v counted as unread; want %v and %v",
			page.Number("households_read"), unread.Number("total"), missing, read, left)
	}
}

func TestAnObjectorCountsAsAReaderOnce(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		all := s.homesIn("临江花园")
		home := func(i int) string { return all[i]["property_id"].(string) }
		owner := s.bind("owner", home(0), "owner")
		tenant := s.bind("tenant", home(1), "tenant")
		id := s.publicity("临江花园", nil)
		phone := "/api/v1/notices/" + id
		enter := func(homeID string) string {
			paper := fields{"name": "老某", "text": "太吵", "property_id": homeID}
			return s.Post(s.clerk, office+"/"+id+"/objections", paper).Want(201).Text("id")
		}

		s.Post(owner, phone+"/objections", fields{"text": "挡光"}).Want(201)
		s.wantReaders(id, home(0))
		s.exec("DELETE FROM notice_reads") // as release 0.8.0 left it
		s.wantReaders(id, home(0))
		s.Get(tenant, phone).Want(200).Has(`"households_read":1`)
		s.Post(owner, phone+"/objections", fields{"text": "噪声"}).Want(201)
		s.Post(owner, phone+"/confirm", nil).Want(204)
		enter(home(0))
		s.wantReaders(id, home(0))
		s.Post(tenant, phone+"/objections", fields{"text": "加灯", "or_suggest": true}).Want(201)
		s.wantReaders(id, home(0), home(1))

		enter(s.column("SELECT id FROM properties WHERE estate_id <> ? ORDER BY id", s.estates["临江花园"])[0])
		enter("")
		mistaken := "objections/" + enter(home(2))
		s.wantReaders(id, home(0), home(1), home(2))
		s.Get(tenant, phone).Want(200).Has(`"households_read":3`)
		s.correctRecord(mistaken, object{"property_id": home(3)}).Want(204)
		s.wantReaders(id, home(0), home(1), home(3))
		s.withdrawRecord(mistaken).Want(204)
		s.wantReaders(id, home(0), home(1))

		s.Post(s.clerk, office+"/"+id+"/revise", fields{"title": "方案", "body": "改到北侧", "reason": "改址"}).Want(200)
		s.wantReaders(id)
		enter(home(4))
		h.Wait(20 * 24 * time.Hour)
		statement := s.Get(h.Staff(model.RoleStreet, apitest.Street), office+"/"+id+"/statement.pdf")
		wantPrinted(t, statement, "已读1户", "其中1件未登记门牌")
	})
}

func TestAWrittenObjectionHasADoorAMaskedNumberAndOnlyADay(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		home := s.homesIn("临江花园")[0]
		list := office + "/" + s.publicity("临江花园", nil) + "/objections"
		other := office + "/" + s.publicity("临江花园", nil) + "/objections"
		h.Wait(48 * time.Hour)
		s.clerk = h.Staff(model.RoleStreet, apitest.Street)
		paper := fields{"name": "郑试芳", "text": "占用绿化", "phone": "199 0000 0773", "property_id": home["property_id"],
			"received_on": s.day(-2)}
		for _, wrong := range []fields{{"phone": "1990"}, {"received_on": s.day(1)}, {"received_on": "2026-02-30"},
			{"received_at": h.Now()}} {
			s.Post(s.clerk, list, withFields(paper, wrong)).Code(422, "invalid_request")
		}
		s.Post(s.clerk, list, withFields(paper, fields{"received_on": s.day(-3)})).
			Code(409, "notice_not_published").Has("早于公示发布")
		id := s.Post(s.clerk, list, paper).Want(201).Has("199****0773").Lacks("19900000773").Text("id")
		s.Get(s.clerk, list).Want(200).Lacks("19900000773", "23:59").
			Has("199****0773", home["label"].(string), `"received_on":"`+s.day(-2)+`"`)
		if stored := s.column("SELECT phone FROM objections")[0]; strings.Contains(stored, "19900000773") {
			t.Errorf("the number is stored in clear: %s", stored)
		}

		purpose := fields{"reason": "约时间面谈"}
		s.Post(s.clerk, other+"/"+id+"/reveal", purpose).Want(404)
		s.Post(s.clerk, list+"/"+id+"/reveal", fields{"reason": " "}).Code(422, "invalid_request")
		s.Post(s.clerk, list+"/"+id+"/reveal", purpose).Want(200).Has("郑试芳", "19900000773")
		if n := s.count("SELECT COUNT(*) FROM audit_log WHERE object_type = 'notice' AND action LIKE '%contact'"); n != 1 {
			t.Errorf("one reveal has %d lines in the audit log", n)
		}
		s.correctRecord("objections/"+id, object{"phone": "19900000774"}).Want(204)
		s.Get(s.clerk, list).Want(200).Has("199****0774")

		// The console of release 0.8.0 sent an earlier day like this.
		earlier := s.Post(s.clerk, list, fields{"name": "老某", "text": "太吵", "received_at": s.day(-1) + "T23:59:00+08:00"})
		for _, record := range []string{id, earlier.Want(201).Text("id")} {
			s.Get(s.clerk, staffAPI+"objections/"+record+"/corrections").Want(200).Lacks("23:59", "1990000077")
		}
		h.Wait(20 * 24 * time.Hour)
		statement := s.Get(h.Staff(model.RoleStreet, apitest.Street), strings.TrimSuffix(list, "objections")+"statement.pdf")
		wantPrinted(t, statement, "12026年10月12日", "22026年10月13日")
		for _, hidden := range []string{"23:59", "23时", "00:00", "0时", "0774"} {
			if printed := printedWords(t, statement); strings.Contains(printed, hidden) {
				t.Errorf("the statement prints %s: %s", hidden, printed)
			}
		}
	})
}

func TestTheWorkbookOfDoorsToRemindHasMaskedOwnersAndIsLogged(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		home := s.homesIn("临江花园")[5] // a dwelling with two owners
		owners := s.column("SELECT name_masked FROM owners WHERE property_id = ? ORDER BY position", home["property_id"])
		want := []string{home["label"].(string), strings.Join(owners, "、")}
		if !strings.Contains(want[1], "*") {
			t.Fatalf("the home has no masked owner: %v", want)
		}
		check := func(kind, id string, exports int) {
			t.Helper()
			rows := cells(t, s.Get(s.clerk, staffAPI+kind+"/"+id+"/reminders.xlsx").Want(200))
			if !slices.ContainsFunc(rows, func(row []string) bool { return len(row) > 3 && slices.Equal(row[2:4], want) }) {
				t.Errorf("%s: no row has %v: %v", kind, want, rows)
			}
			logged := s.count("SELECT COUNT(*) FROM audit_log WHERE object_id = ? AND action LIKE '%export'", id)
			wantText(t, "the logged exports of "+kind, fmt.Sprint(logged), fmt.Sprint(exports))
		}
		notice := s.publicity("临江花园", nil)
		check("notices", notice, 1)
		check("surveys", s.survey("临江花园", nil), 1)

		s.Get("", "/api/v1/public/notices/"+notice).Want(200).Has(`"status":"published"`)
		h.Wait(20 * 24 * time.Hour)
		s.clerk = h.Staff(model.RoleStreet, apitest.Street)
		s.Get("", "/api/v1/public/notices/"+notice).Want(200).Has(`"status":"ended"`)
		check("notices", notice, 2)
	})
}

func TestThePublicConsentRateCountsThoseWhoDoNotKnow(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		homes := s.homesIn("临江花园")[4:] // the first four are shops
		id := s.survey("临江花园", fields{"questions": []fields{{"code": "c", "type": "yesno", "label": "改吗", "consent": true}}})
		for i, answer := range []any{true, true, true, false, "unknown"} {
			s.enterPaper(id, homes[i]["property_id"].(string), fields{"c": answer})
		}
		s.Post(s.clerk, staffAPI+"surveys/"+id+"/close", nil).Want(200)
		s.Wait(time.Minute)
		s.exec("UPDATE surveys SET results_open = 1 WHERE id = ?", id)
		public := s.Get("", "/api/v1/public/surveys/"+id+"/results").Want(200).Has(`"per_household":true`)
		if rate := public.Number("results", "questions", 0, "consent_rate"); rate != 60 {
			t.Errorf("three of five agree, and the rate is %v", rate)
		}
	})
}
