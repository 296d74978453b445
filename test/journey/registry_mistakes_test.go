package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (s *street) withdrawRecord(path string) apitest.Answer {
	s.T.Helper()
	return s.Post(s.clerk, staffRoot+path+"/corrections", object{"withdraw": true, "reason": "误登"})
}

// withRecords runs a test on each database, with one record of each kind; of returns a record's path.
func withRecords(t *testing.T, test func(s *street, ids map[string]string, of func(string) string)) {
	t.Helper()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		voter, home := homeOf(s.voters(motion)[0])
		ids := s.things(motion, voter, home)
		test(s, ids, func(kind string) string { return kind + "/" + ids[kind] })
	})
}

func TestMistakenRecordsLeaveTheirListsAndStayInTheHistory(t *testing.T) {
	t.Parallel()
	withRecords(t, func(s *street, ids map[string]string, of func(string) string) {
		community, notice := s.Staff(model.RoleCommunity, apitest.Street+"001"), "notices/"+ids["publicity"]
		picture := s.paperPicture(s.T)
		s.correctRecord(of("supervision-visits"), object{"files": picture, "findings": "围挡倒了"}).Want(204)
		s.withdrawRecord(of("complaints")).Code(409, "record_final")
		s.withdrawRecord(of("joint-meetings")).Code(409, "record_final")
		for _, c := range []struct{ kind, parent, list, content string }{
			{"mediations", of("complaints"), "/mediations", "漏水"},
			{"meeting-attendees", of("meetings"), "/attendance", "老某"},
			{"notice-postings", notice, "", "门口"},
			{"project-problems", of("projects"), "/problems", "井盖松动"},
			{"project-papers", of("projects"), "/papers", "合同"},
			{"project-reports", of("projects"), "/reports", "30.00"},
			{"lift-hearings", of("lift-plans"), "/page", "挡光"},
			{"joint-decisions", "", "joint-decisions", "补齐围挡"},
			{"joint-meetings", "", "joint-meetings", "街道会议室"},
			{"supervision-visits", "", "supervision-visits", "工地没有围挡"},
		} {
			s.Get(s.clerk, staffRoot+c.parent+c.list).Want(200).Has(ids[c.kind])
			s.withdrawRecord(of(c.kind)).Want(204)
			s.withdrawRecord(of(c.kind)).Want(404)
			s.Get(s.clerk, staffRoot+c.parent+c.list).Want(200).Lacks(ids[c.kind])
			history := c.parent + "/corrections"
			if c.parent == "" {
				history = "withdrawn-records"
			}
			s.Get(s.clerk, staffRoot+history).Want(200).Has(c.content, "误登")
		}
		s.Get(s.clerk, staffRoot+"withdrawn-records/files/"+picture).Want(200)
		s.Get(s.clerk, staffRoot+of("projects")+"/corrections/files/"+picture).Want(404)
		s.Get(community, staffRoot+"inbox").Want(200).Has("已撤销，不需办理")
		s.Get(s.clerk, staffRoot+of("projects")).Want(200).Has(`"open_problems":0`, `"works_done_bp":0`)
		if n := s.count("SELECT COUNT(*) FROM record_corrections WHERE content LIKE '%老某%'"); n != 0 {
			s.T.Error("the history is not encrypted")
		}

		s.Wait(3 * time.Hour)
		s.clerk = s.Staff(model.RoleStreet, apitest.Street)
		s.Post(s.clerk, staffRoot+of("meetings")+"/minutes", object{"text": "纪要"}).Want(201)
		s.withdrawRecord(of("meetings")).Code(409, "record_final")
		minutes := s.Get(s.clerk, staffRoot+of("meetings")).Text("minutes_id")
		s.Post(s.clerk, office+"/"+minutes+"/withdraw", object{"reason": "没有开"}).Want(200)
		s.withdrawRecord(of("meetings")).Want(204)
		s.Get(s.clerk, staffRoot+of("meetings")).Want(200).Has(`"status":"cancelled"`)
	})
}

func TestMistakenPicturesAreReplaced(t *testing.T) {
	t.Parallel()
	withRecords(t, func(s *street, _ map[string]string, of func(string) string) {
		s.Put(s.clerk, staffRoot+of("estates")+"/findings", object{"findings": findings()}).Want(200)
		s.Put(s.clerk, staffRoot+of("lift-plans")+"/steps/scheme", object{"begun_on": s.day(0), "done_on": s.day(0),
			"file_ids": []string{s.paperPicture(s.T)}}).Want(200)
		body := s.Post(s.clerk, staffRoot+of("estates")+"/bodies", object{"kind": "group", "name": "自治小组", "members": 5,
			"set_up_on": s.day(0), "file_ids": []string{s.paperPicture(s.T)}}).Want(201).Text("bodies", 0, "id")
		for _, c := range []struct {
			kind, field, list string
			withoutAny        int
		}{
			{"project-papers", "files", of("projects") + "/papers", 422},
			{"project-reports", "files", of("projects") + "/reports", 204},
			{"meetings", "files", of("meetings"), 204},
			{"lift-plans", "scheme", of("lift-plans") + "/page", 204},
			{"estates", "worn", of("estates") + "/eligibility", 204},
			{"estates", body, of("estates") + "/management", 422},
		} {
			wrong, right := s.paperPicture(s.T), s.paperPicture(s.T)
			s.correctRecord(of(c.kind), object{c.field: wrong}).Want(204)
			s.correctRecord(of("notice-postings"), object{"files": wrong}).Want(422)
			s.correctRecord(of(c.kind), object{c.field: right}).Want(204)
			s.Get(s.clerk, staffRoot+c.list).Want(200).Has(right)
			s.Get(s.clerk, staffRoot+c.list).Want(200).Lacks(wrong)
			s.Get(s.clerk, staffRoot+of(c.kind)+"/corrections/files/"+wrong).Want(200)
			s.correctRecord(of(c.kind), object{c.field: ""}).Want(c.withoutAny)
		}
	})
}

func TestMistakenAnswersAndMarksOfANotice(t *testing.T) {
	t.Parallel()
	withRecords(t, func(s *street, ids map[string]string, of func(string) string) {
		owner, notice := s.Resident("asker"), "notices/"+s.publicity("临江花园", nil)
		objection := s.Post(owner, "/api/v1/"+notice+"/objections", object{"text": "太吵"}).Want(201).Text("id")
		s.withdrawRecord("objections/"+objection).Code(409, "record_final")
		accepted := "objection-steps/" + s.answerObjection(staffRoot+notice, "accepted")
		settled := "objection-steps/" + s.answerObjection(staffRoot+notice, "settled")
		s.Get(s.clerk, staffRoot+"objections").Want(200).Lacks(objection)
		s.withdrawRecord(accepted).Code(409, "record_final")
		s.withdrawRecord(settled).Want(204)
		s.Get(s.clerk, staffRoot+"objections").Want(200).Has(objection)
		s.Get(s.clerk, staffRoot+"objections/"+objection+"/corrections").Want(200).Has("已解决", "原答复")
		s.Get(owner, "/api/v1/inbox").Want(200).Has("“已解决”登记错了")
		s.correctRecord(accepted, object{"text": "周五面谈"}).Want(204)
		s.Get(owner, "/api/v1/"+notice).Want(200).Has("周五面谈", "corrected_at")

		home, other := ids["properties"], s.dwellingsIn("临江花园")[5]["property_id"].(string)
		s.Post(owner, "/api/v1/"+notice+"/read", nil).Want(204)
		s.Post(s.clerk, staffRoot+notice+"/readers", object{"property_ids": []string{home, other}}).Want(204)
		s.correctAs(s.Staff(model.RoleGrid, apitest.Street+"001"), notice, object{"not_told": home}).Want(409)
		s.correctRecord(notice, object{"not_told": home}).Want(204)
		s.correctRecord(notice, object{"not_told": home}).Want(422)
		s.Get(s.clerk, staffRoot+notice).Want(200).Has(`"households_told_in_person":1`, `"households_read":1`)

		s.Wait(6 * 24 * time.Hour)
		s.clerk = s.Staff(model.RoleStreet, apitest.Street)
		list := office + "/" + ids["publicity"] + "/objections"
		s.correctRecord(of("objections"), object{"received_at": s.Now().Add(-time.Minute)}).Want(204)
		s.Post(s.clerk, list, object{"name": "某", "text": "同时收到", "received_at": s.Now().Add(-time.Minute)}).Want(201)
		if got := s.Get(s.clerk, list); got.Text("items", 0, "due_on") != got.Text("items", 1, "due_on") {
			s.T.Errorf("the deadline does not follow the day of receipt: %s", got.Raw)
		}
		s.withdrawRecord(of("objections")).Want(204)
		s.Get(s.clerk, staffRoot+"objections").Want(200).Lacks(ids["objections"])
		s.Get(s.clerk, list).Want(200).Has("由工作人员撤销")
	})
}

func TestMistakenProjectStepsAndProgress(t *testing.T) {
	t.Parallel()
	withRecords(t, func(s *street, _ map[string]string, of func(string) string) {
		project, county := staffRoot+of("projects"), s.Staff(model.RoleCounty, apitest.Street[:6])
		s.Post(s.clerk, project+"/reports", object{"on": s.day(-1), "works_done_bp": 2000, "paid_bp": 0}).Want(201)
		s.correctRecord(of("project-reports"), object{"works_done": "35.5"}).Want(204)
		s.Get(s.clerk, project).Want(200).Has(`"works_done_bp":3550`)
		s.Get(s.Resident("asker"), "/api/v1/"+of("estates")+"/works").Want(200).Has("corrected_at")
		s.correctRecord(of("project-reports"), object{"on": s.day(-2)}).Want(204)
		s.Get(s.clerk, project).Want(200).Has(`"works_done_bp":2000`)

		for _, step := range []string{"survey", "design", "construction", "acceptance"} {
			s.Post(county, project+"/steps/"+step+"/complete", object{"pass_reason": "汛期在即"}).Want(200)
		}
		s.Put(s.clerk, project+"/acceptance", object{"on": s.day(0), "result": "qualified"}).Want(200)
		const accepted = "SELECT COUNT(*) FROM estates WHERE accepted_on = ?"
		before := s.count(accepted, s.day(0))
		s.correctRecord(of("projects"), object{"acceptance": "open"}).Code(409, "record_final")
		s.correctAs(county, of("projects"), object{"design": "open"}).Want(422)
		s.correctAs(county, of("projects"), object{"acceptance": "open"}).Want(204)
		s.correctAs(county, of("projects"), object{"acceptance": "open"}).Want(422) // a second click reopens no other
		if after := s.count(accepted, s.day(0)); before != 1 || after != 0 {
			s.T.Errorf("%d estates were under warranty, and %d are", before, after)
		}
		s.Get(s.clerk, project+"/corrections").Want(200).Has("汛期在即）\",\"after\":\"尚未完成")
		s.Post(s.clerk, project+"/steps/acceptance/complete", object{}).Code(409, "gate_not_met")
	})
}

func TestMistakenAnswerOfACaseAndTheErasureOfItsHistory(t *testing.T) {
	t.Parallel()
	withRecords(t, func(s *street, ids map[string]string, of func(string) string) {
		owner, water := s.Resident("asker"), s.Department("water", apitest.Street)
		path := cases + ids["complaints"]
		s.Post(s.clerk, path+"/assign", word("department", "water")).Want(200)
		s.steps(water, ids["complaints"], "take", "contact")
		wrong := s.Upload(water, staffRoot+"files", "a.png", photo(s.T)).Want(201).Text("id")
		s.Post(water, path+"/answer", object{"text": "请打19900000001", "file_ids": []string{wrong}}).Want(200)
		answer := "complaint-steps/" + s.Get(water, path).Text("steps", 5, "id")
		s.correctRecord(answer, object{"text": "街道改的"}).Code(409, "record_final")
		s.correctRecord(of("complaint-steps"), object{"text": "来电19900000002"}).Want(204)
		s.Get(water, staffRoot+of("complaint-steps")+"/corrections").Want(200).Lacks("1990000")
		s.Get(s.Department("construction_group", apitest.Street), staffRoot+answer+"/corrections").Want(404)
		s.Get(owner, "/api/v1/inbox").Want(200).Lacks("回话改了")
		s.correctAs(water, answer, object{"text": "台阶已修好", "files": ""}).Want(204)
		s.Get(water, staffRoot+answer+"/corrections").Want(200).Has("请打19900000001") // its own words
		s.Get(owner, "/api/v1/"+of("complaints")).Want(200).Has("台阶已修好", "corrected_at")
		s.Get(owner, "/api/v1/inbox").Want(200).Has("回话改了")
		s.Get(owner, "/api/v1/"+of("complaints")+"/files/"+wrong).Want(404)

		s.correctRecord(of("suggestions"), object{"status": "not_adopted"}).Want(204)
		s.correctRecord(of("evidence-requests"), object{"answer": "请勿外传"}).Want(204)
		for _, kind := range []string{"mediations", "meeting-attendees", "project-papers"} {
			s.withdrawRecord(of(kind)).Want(204)
		}
		s.exec("UPDATE complaints SET status = 'archived'")
		s.correctAs(water, answer, object{"text": "再改"}).Code(409, "record_final")
		s.Privacy.Retention = 30 * 24 * time.Hour
		for _, want := range [][2]int{{7, 2}, {1, 1}} { // the project's paper stays
			s.Wait(20 * 24 * time.Hour)
			apitest.Check(s.T, s.Privacy.Erase(s.T.Context()))
			if got := [2]int{s.count("SELECT COUNT(*) FROM record_corrections"),
				s.count("SELECT COUNT(*) FROM files WHERE about_type = 'record_correction'")}; got != want {
				s.T.Errorf("entries and files: %v, want %v", got, want)
			}
		}
	})
}

func TestMistakenRefusalOfACase(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		owner := e.bind("owner", e.homes[0], "owner")
		filed := e.Post(owner, "/api/v1/complaints", object{"text": "台阶开裂", "estate_id": e.id, "contact": "none"}).Want(201)
		path, own := cases+filed.Text("id"), "/api/v1/complaints/"+filed.Text("id")
		refuse := func() string {
			e.Post(e.clerk, path+"/refuse", word("reason", "repeated", "text", "看错了")).Want(200)
			return "complaint-steps/" + e.Get(e.clerk, path).Text("steps", 1, "id")
		}
		step := refuse()
		e.Post(e.Staff(model.RoleCommunity, apitest.Street+"001"), staffRoot+step+"/corrections",
			object{"withdraw": true, "reason": "错"}).Code(409, "record_final")
		e.withdrawRecord(step).Want(204)
		e.withdrawRecord(step).Want(404)
		if got := e.Get(owner, own); got.Text("status") != "submitted" || got.Text("due_at") != filed.Text("due_at") ||
			len(got.Items("steps")) != 1 {
			t.Errorf("the case: %s", got.Raw)
		}
		e.Get(owner, "/api/v1/inbox").Want(200).Has("重新等受理了")
		e.Get(e.clerk, path+"/corrections").Want(200).Has(`"withdrawn":"不予受理（`+e.day(0)[:4]+"年", "同一事项正在办理", "看错了")

		e.waitDays(40)
		apitest.Check(t, h.Complaints.HandleDue(t.Context()))
		e.Get(e.clerk, staffRoot+"inbox").Want(200).Has("逾期未办结")

		step = refuse()
		e.Privacy.Retention = 30 * 24 * time.Hour
		e.waitDays(31)
		apitest.Check(t, e.Privacy.Erase(t.Context()))
		e.withdrawRecord(step).Code(409, "record_final")
	})
}
