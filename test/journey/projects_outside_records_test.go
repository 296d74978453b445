package journey

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestOnePersonAloneMakesNoOutsideRecord(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		owner := r.bind("owner", r.stairwell("甲").home(0), "owner")
		community := recorder{&street{App: r.App, clerk: r.second, estates: r.estates}, ""}
		id := r.Post(r.second, recordsPath, community.newRecord("甲", "willingness", nil)).Want(201).Text("id")
		confirm := staffAPI + "endings/" + id + "/confirm"
		r.Post(r.second, confirm, nil).Code(403, "own_ending")
		other := r.Staff(model.RoleCommunity, apitest.Street)
		r.Post(other, confirm, nil).Code(403, "record_needs_street")
		r.wantMention(other, "/api/v1/staff/todo", "变更登记待复核", false)
		r.wantMention(r.clerk, "/api/v1/staff/todo", "变更登记待复核", true)
		r.wantSource("甲", "")
		r.Get(owner, "/api/v1/outside-records/"+id).Want(404)
		r.Post(r.clerk, recordsPath, r.newRecord("甲", "willingness", nil)).Code(409, "record_exists")

		r.Post(r.clerk, confirm, nil).Want(200)
		r.wantSource("甲", "outside passed")
		if since := r.wantWay("甲", "willingness fill_findings").Text("since"); since != "2025-03-01" {
			t.Errorf("the stage began on %s", since)
		}
		for _, path := range []string{"/inbox", "/outside-records/" + id, "/estates/" + r.estates["甲"] + "/works"} {
			r.Get(owner, "/api/v1"+path).Want(200).Has(outsideMark, "共6户，参与5户，同意5户", "2025年3月15日")
		}
		r.Get(r.bind("stranger", r.stairwell("乙").home(0), "owner"), "/api/v1/outside-records/"+id).Want(404)

		r.Post(r.second, "/api/v1/staff/endings/"+id+"/revert", fields{"reason": "抄错了"}).Want(200)
		r.Post(other, "/api/v1/staff/endings/"+id+"/confirm", nil).Code(403, "record_needs_street")
		r.wantSource("甲", "outside passed")
		r.Post(r.clerk, "/api/v1/staff/endings/"+id+"/confirm", nil).Want(200)
		r.wantSource("甲", "outside annulled")
		r.Get(owner, "/api/v1/inbox").Want(200).Has("登记撤回了")
		r.Post(owner, "/api/v1/complaints", fields{"text": "数字不对", "outside_record_id": id}).Code(409, "record_withdrawn")
	}, "甲", "乙")
}

func TestOurRulesJudgeTheTotalsOfARecord(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		try := func(kind string, more fields) apitest.Answer {
			return r.Post(r.clerk, recordsPath+"?dry_run=true", r.newRecord("甲", kind, more))
		}
		for at, more := range map[string]fields{
			"body.participating.heads":   {"participating": newCount(7, 400)},
			"body.participating.area_m2": {"participating": newCount(6, 400)},
			"body.agree.heads":           {"agree": newCount(6, 400)},
			"body.agree.area_m2":         {"agree": newCount(4, 400)},
			"body.roll.area_m2":          {"roll": fields{"heads": 6}},
			"body.ended_on":              {"ended_on": r.day(1)},
			"body.began_on":              {"began_on": "1925-03-01"},
			"body.file_ids":              {"file_ids": []string{}},
			"body.organiser":             {"organiser": " "},
		} {
			if got := try("scheme", more).Want(422).Text("errors", 0, "location"); got != at {
				t.Errorf("%v is refused at %s", more, got)
			}
		}
		ofNinety := func(day string, part, agree, agreeArea float64, more fields) fields {
			body := fields{"began_on": day, "ended_on": day, "roll": newCount(90, 9000), "participating": newCount(part, 100*part),
				"agree": newCount(agree, agreeArea)}
			maps.Copy(body, more)
			return body
		}
		for _, c := range []struct {
			kind, want string
			body       fields
		}{
			{"willingness", "通过", ofNinety("2020-01-01", 60, 40, 0, nil)},
			{"willingness", "未通过", ofNinety("2025-01-01", 60, 39, 0, nil)},
			{"scheme", "通过", ofNinety("2021-01-01", 60, 31, 3000.01, nil)},
			{"scheme", "未通过", ofNinety("2021-01-01", 60, 31, 3000, nil)},
			{"scheme", "未通过", ofNinety("2021-01-01", 60, 44, 4500, fields{"special": true})},
			{"scheme", "通过", ofNinety("2021-01-01", 60, 45, 4500, fields{"special": true})},
			{"manager", "未通过", ofNinety("2021-01-01", 50, 46, 4600, nil)},
			{"manager", "通过", ofNinety("2020-12-31", 50, 46, 4600, nil)},
			{"manager", "未通过", ofNinety("2020-12-31", 60, 45, 4600, nil)},
			{"manager", "未通过", ofNinety("2020-12-31", 50, 46, 4600, fields{"stated_failed": true})},
		} {
			try(c.kind, c.body).Want(201).Has("结论："+c.want, "roll_differs")
		}
		if warnings := try("scheme", nil).Want(201).Items("warnings"); len(warnings) > 0 {
			t.Errorf("the register's own totals get %v", warnings)
		}
		try("publicity", fields{"ended_on": "2025-03-07"}).Want(201).Has("公示期不足")
		if full := try("publicity", fields{"ended_on": "2025-03-08"}).Want(201); strings.Contains(string(full.Raw), "公示期不足") {
			t.Error("seven days after the first are called too few")
		}
		r.wantSource("甲", "")
	}, "甲")
}

func TestAnOutsideYesNeverOutweighsANoCountedHere(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		no := []string{"oppose", "oppose", "oppose", "agree"}
		survey := func(estate string, homes int) {
			r.fillSurvey(r.askByTemplate(estate), estate, homes, fields{"agree": "oppose"})
		}
		for i, c := range []struct {
			kind, want string
			here       func(estate string)
		}{
			{"willingness", "vote not_passed", func(e string) { r.sealWith(r.put(e, nil), no...) }},
			{"willingness", "vote not_passed", func(e string) { r.sealWith(r.put(e, nil), no[:3]...) }},
			{"scheme", "vote not_passed", func(e string) { r.sealWith(r.openSchemeVote(e), no...) }},
			{"willingness", "survey not_passed", func(e string) { survey(e, 6) }},
			{"willingness", "survey <nil>", func(e string) {
				r.fillSurvey(r.survey(e, fields{"questions": consentAndRate, "anonymous": true}), e, 4, fields{"c": true})
			}},
			{"willingness", "", func(e string) { survey(e, 3) }},
		} {
			before, after := fmt.Sprint("先", i), fmt.Sprint("后", i)
			maps.Copy(r.estates, openBoard(r.App, before, after).estates)
			today := fields{"ended_on": r.day(0)}
			r.record(before, c.kind, today)
			c.here(before)
			c.here(after)
			r.record(after, c.kind, today).Has("只存档")
			r.wantSource(before, c.want)
			r.wantSource(after, c.want)
		}

		// Without a quorum, and with no more than a third against, a vote yields even to an earlier record.
		r.sealWith(r.put("甲", nil), "oppose", "oppose")
		r.record("甲", "willingness", nil)
		r.wantSource("甲", "outside passed")

		r.sealWith(r.put("乙", nil), "agree", "agree", "agree", "agree")
		r.record("乙", "willingness", fields{"ended_on": r.day(0), "agree": newCount(1, 0)})
		r.wantSource("乙", "outside not_passed")
	}, "甲", "乙")
}

func TestAnEstateBeginsWhereItsPaperLeftOff(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		project := r.openProject("甲")
		county := r.Staff(model.RoleCounty, "520523")
		r.wantGaps(project, 0, "willingness")
		r.record("甲", "willingness", nil)
		r.wantGaps(project, 0)
		r.Post(county, project+"/steps/survey/complete", fields{"pass_reason": "摸底表在县里"}).Want(200)
		if got := r.wantWay("甲", "scheme write_scheme").Text("next", "outside"); got != "scheme" {
			t.Errorf("the step offers %q", got)
		}
		vote := r.Post(r.clerk, recordsPath, r.newRecord("甲", "scheme", nil)).Want(201).Text("id")
		r.wantWay("甲", "scheme check_record")
		r.Post(r.second, staffAPI+"endings/"+vote+"/confirm", fields{"reason": "已对照原件"}).Want(200)
		r.wantWay("甲", "vote post_scheme")
		r.record("甲", "publicity", nil)
		r.Post(r.clerk, project+"/steps/design/complete", fields{}).Want(200)

		estate := "/api/v1/staff/estates/" + r.estates["甲"]
		for _, paper := range []string{estate + "/consent.pdf", boardPath + ".pdf"} {
			wantPrinted(t, r.Get(r.clerk, paper).Want(200), outsideMark)
		}
		for _, book := range [][2]string{{estate + "/consent.xlsx", "全小区的结论"}, {boardPath + ".xlsx", "进展表"},
			{boardPath + ".xlsx", "小区"}, {projects + ".xlsx", "项目台账"}} {
			if rows := fmt.Sprint(table(t, r.Get(r.clerk, book[0]).Want(200).Raw, book[1])); !strings.Contains(rows, outsideMark) {
				t.Errorf("%v has no mark: %s", book, rows)
			}
		}

		r.Put(r.clerk, project, r.renewal(fields{"dates": fields{"accepted": fields{"actual": "2025-09-01"}}})).Want(200)
		r.record("甲", "satisfaction", nil)
		r.wantGaps(project, 4, "satisfaction", "management")
		r.record("甲", "satisfaction", fields{"ended_on": "2025-09-01"})
		terms := fields{"mode": "company", "company": "安居物业", "fee_area_fen": 50, "begins_on": "2018-06-01"}
		r.Put(r.clerk, estate+"/management", terms).Code(409, "manager_not_hired")
		r.record("甲", "manager", fields{"began_on": "2018-05-01", "ended_on": "2018-05-20", "company": "安居物业"})
		r.Put(r.clerk, estate+"/management", terms).Want(200)
		r.wantGaps(project, 4)
		terms["company"] = "别家物业"
		r.Put(r.clerk, estate+"/management", terms).Code(409, "manager_not_chosen")
		hire := r.put("甲", fields{"kind": "ordinary", "subject": "hire_manager", "paper_check": "single"})
		r.sealWith(hire, slices.Repeat([]string{"oppose"}, 6)...)
		r.wantGaps(project, 4, "management")
		r.Put(r.clerk, estate+"/management", terms).Code(409, "manager_not_hired")

		r.takeBack(vote).Has("请决定继续、重新表决还是终止")
		r.wantGaps(project, 1, "scheme")
	}, "甲")
}

func TestAnObjectionHoldsARecordUntilOthersAnswerIt(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		w := r.stairwell("甲")
		owner := r.bind("owner", w.home(0), "owner")
		project := r.openProject("甲")
		objection := fields{"text": "没有问过我家", "outside_record_id": r.record("甲", "willingness", nil).Text("id")}
		r.Post(r.bind("tenant", w.home(1), "tenant"), "/api/v1/complaints", objection).Code(403, "owners_only")
		id := r.Post(owner, "/api/v1/complaints", objection).Want(201).Text("id")
		r.Post(owner, "/api/v1/complaints", objection).Code(409, "objected_before")
		r.wantSource("甲", "outside undetermined")
		r.Post(r.clerk, recordsPath, r.newRecord("甲", "willingness", fields{"ended_on": "2025-04-01"})).Code(409, "record_objected")
		r.Post(r.clerk, cases+id+"/refuse", word("reason", "repeated")).Code(409, "step_not_allowed")

		answer := fields{"text": "已核对原件", "direct": true}
		r.Post(r.clerk, cases+id+"/answer", answer).Want(200)
		r.Post(r.clerk, cases+id+"/answer", answer).Code(409, "second_person_needed")
		if todo := counted(r.Get(r.second, staffAPI+"todo").Want(200)); todo["cases"] != 1 {
			t.Errorf("the answer that waits for a second person is not among her tasks: %v", todo)
		}
		r.wantGaps(project, 0, "willingness")
		r.wantMention(owner, "/api/v1/complaints/"+id, "已核对原件", false)
		r.wantMention(owner, "/api/v1/inbox", "已核对原件", false)
		r.Post(r.second, cases+id+"/answer", answer).Want(200)
		r.wantGaps(project, 0)
		r.wantMention(owner, "/api/v1/complaints/"+id, "已核对原件", true)

		r.Post(owner, "/api/v1/complaints/"+id+"/reopen", fields{"reason": "还是不对"}).Want(200)
		r.Post(r.second, cases+id+"/answer", answer).Want(200)
		r.Post(r.Staff(model.RoleCommunity, apitest.Street), cases+id+"/answer", answer).Code(403, "record_needs_street")
		r.wantGaps(project, 0, "willingness")
		r.Post(r.Staff(model.RoleStreet, apitest.Street), cases+id+"/answer", answer).Want(200)
		r.wantGaps(project, 0)
	}, "甲")
}

func TestTheRegisterProposesARollThatIsNotWarnedOf(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		list := "小区名称,楼栋,单元,房号,专有部分面积,用途,产权人|名册里,1栋,1单元,101,60.25,住宅,测试甲|" +
			"名册里,1栋,1单元,102,40,商铺,测试乙|名册里,1栋,2单元,101,,住宅,测试丙"
		estate := h.Upload(s.clerk, importsPath+"?accept_valid=true", "list.csv", textTable(list)).Want(201).Text("estates", 0, "id")
		unit := h.Get(s.clerk, staffAPI+"estates/"+estate+"/units").Text("items", 0, "id")

		h.Get(s.clerk, recordsPath+"/roll?type=unit&id="+unit).Want(200).Has(`"dwellings":1`, `"homes":2`, `"area_m2":100.25`)
		h.Get(s.clerk, recordsPath+"/roll?type=estate&id="+estate).Want(200).Has(`"dwellings":2`, `"homes":3`).Lacks("area_m2")
		h.Get(s.clerk, recordsPath+"/roll?type=estate&id="+unit).Want(404)
		elsewhere := apitest.Street + "099"
		h.Post(h.Staff(model.RoleAdmin, apitest.Street), staffAPI+"areas", fields{"code": elsewhere, "name": "别处社区"}).Want(201)
		h.Get(h.Staff(model.RoleCommunity, elsewhere), recordsPath+"/roll?type=estate&id="+estate).Want(404)

		s.estates = map[string]string{"名册里": estate}
		two := fields{"heads": 2}
		record := recorder{street: s}.newRecord("名册里", "willingness", fields{"roll": two, "participating": two, "agree": two})
		h.Post(s.clerk, recordsPath+"?dry_run=true", record).Has(`"warnings":[]`)
	})
}
