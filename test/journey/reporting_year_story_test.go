package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
)

// ordinaryYear is a small street from October 2026 to August 2027. Each estate has six homes of 50 to 100 m², 450 m²
// in all, and each project 500,000 yuan, unless the story says otherwise.
//
// 东社区:
//   - 1号院 takes every step, without the county's files. Nobody enters what was paid. Its homes owe 1,000 each.
//   - 2号院 is handed over before anybody confirms its construction. 80 % are paid.
//   - 3号院, 4号院 and 5号院 share 9,000,000. The zone is given 30 %, and then each reports 100 %.
//
// 西社区:
//   - 0号院 is stopped during its works, with 10 % paid.
//   - 6号院 has ten homes of 80 m², one of them without an area. Its poll ends with 2 yes and 6 no.
//   - In 7号院 three homes answer a survey, all with no.
//   - In 8号院 a clerk types yeses over six noes from phones.
//   - In 9号院 all six owners deny their papers.
//   - 练习小区 is made up, and in no figure.
type ordinaryYear struct {
	*street
	t        *testing.T
	projects map[string]string // paths, by estate
	polls    map[string]string
}

func playOrdinaryYear(t *testing.T, h *apitest.App) *ordinaryYear {
	y := &ordinaryYear{street: &street{App: h, estates: map[string]string{}}, t: t, projects: map[string]string{},
		polls: map[string]string{}}
	y.goTo("2026-10-12")
	y.importHomes()
	y.askResidents()
	y.goTo("2026-12-01")
	y.startWorks()
	y.goTo("2027-03-15")
	y.Put(y.clerk, y.projects["3号院"]+"/zone-payment", fields{"paid_bp": 3000}).Want(200)
	y.report("0号院", fields{"works_done_bp": 2000, "paid_bp": 1000})
	y.Post(y.clerk, y.projects["0号院"]+"/stop", fields{"reason": "资金没有落实"}).Want(200)
	y.goTo("2027-08-03")
	y.finishWorks()
	y.askSatisfaction()
	y.handleCases()
	return y
}

// goTo lets time pass until 11:00 of a day, and logs a new clerk in.
func (s *street) goTo(day quantity.Date) {
	s.Wait(day.Start().Add(11 * time.Hour).Sub(s.Now()))
	s.clerk = s.Staff(model.RoleStreet, apitest.Street)
}

func (y *ordinaryYear) importHomes() {
	add := func(estate, community string, areas ...string) {
		list := "小区,社区,楼栋,单元,房号,面积,产权人\n"
		for i, area := range areas {
			list += fmt.Sprintf("%s,%s,1栋,1单元,%d01,%s,测试%c\n", estate, community, i+1, area, []rune("甲乙丙丁戊己庚辛壬癸")[i])
		}
		y.estates[estate] = y.Upload(y.clerk, importsPath+"?accept_valid=true", "list.csv", []byte(list)).Want(201).Text("estates", 0, "id")
	}
	six := []string{"50", "60", "70", "80", "90", "100"}
	for _, estate := range []string{"1号院", "2号院", "3号院", "4号院", "5号院"} {
		add(estate, "东社区", six...)
	}
	for _, estate := range []string{"0号院", "7号院", "8号院", "9号院", "练习小区"} {
		add(estate, "西社区", six...)
	}
	add("6号院", "西社区", "80", "80", "80", "80", "80", "80", "80", "80", "80", "")
}

func (y *ordinaryYear) openPoll(estate string) string {
	y.polls[estate] = y.put(estate, fields{"paper_check": "single"})
	return y.polls[estate]
}

func (y *ordinaryYear) askResidents() {
	const yes, no = "agree", "oppose"
	sixYeses := []string{yes, yes, yes, yes, yes, yes}
	for _, estate := range []string{"1号院", "2号院"} {
		y.qualify(estate)
		y.sealWith(y.openPoll(estate), sixYeses...)
		y.publicity(estate, fields{"subject": "renovation_scheme"})
	}
	scheme := fields{"kind": "ordinary", "subject": "scheme", "title": "改造方案", "paper_check": "single"}
	y.sealWith(y.put("1号院", scheme), sixYeses...)
	y.sealWith(y.put("2号院", scheme), yes, yes, yes, yes, no) // the home of 100 m² takes no part
	y.sealWith(y.openPoll("6号院"), yes, yes, no, no, no, no, no, no)
	y.sealWith(y.openPoll("练习小区"), yes)
	y.fillSurvey(y.survey("7号院", fields{"title": "意愿问卷", "questions": consentAndRate}), "7号院", 3, fields{"c": false})

	overruled := y.openPoll("8号院")
	y.asEachOwner("8号院", func(token, ballot string) {
		y.Put(token, "/api/v1/"+ballot, fields{"choice": no}).Want(200)
		y.Put(y.clerk, staffAPI+ballot, fields{"channel": "paper", "choice": yes, "signed_on": y.day(0)}).Want(200)
		y.Post(y.clerk, staffAPI+ballot+"/conflict", fields{"stands": "paper", "witnesses": []string{"见证甲", "见证乙"}}).Want(200)
	})
	y.sealWith(overruled)

	y.sealWith(y.openPoll("9号院"), sixYeses...)
	y.asEachOwner("9号院", func(token, _ string) {
		entry := y.Get(token, ownEntries).Want(200).Text("items", 0, "id")
		y.Post(token, ownEntries+"/"+entry+"/denial", fields{}).Want(201)
	})
}

// asEachOwner binds the owners of an estate with a poll, and passes on the token and the ballot's path of each.
func (y *ordinaryYear) asEachOwner(estate string, act func(token, ballot string)) {
	for _, v := range y.voters(y.polls[estate]) {
		voter, home := homeOf(v)
		act(y.bind("owner-"+home, home, "owner"), "motions/"+y.polls[estate]+"/ballots/"+voter)
	}
}

func (y *ordinaryYear) complete(estate string, steps ...string) {
	y.t.Helper()
	for _, step := range steps {
		y.Post(y.clerk, y.projects[estate]+"/steps/"+step+"/complete", fields{}).Want(200)
	}
}

func (y *ordinaryYear) report(estate string, body fields) {
	y.t.Helper()
	y.Post(y.clerk, y.projects[estate]+"/reports", withFields(fields{"on": y.day(0)}, body)).Want(201)
}

func newWork(item, unit string, planned, done int) fields {
	return fields{"class": "basic", "item": item, "unit": unit, "quantity_hundredths": 100 * planned, "done_hundredths": 100 * done}
}

func (y *ordinaryYear) startWorks() {
	start := func(estate string, more fields) {
		terms := withFields(fields{"estate_id": y.estates[estate], "number": estate, "batch_year": 2026, "contractor": "某建筑公司",
			"works": []fields{}, "dates": fields{"started": fields{"actual": "2026-12-01"}}}, more)
		y.projects[estate] = projects + "/" + y.Post(y.clerk, projects, y.renewal(terms)).Want(201).Text("id")
	}
	planned := fields{"started": fields{"actual": "2026-12-01"}, "finished": fields{"planned": "2027-08-01"}}
	start("1号院", fields{"dates": planned,
		"works": []fields{newWork("给排水管网", "米", 1200, 1150), newWork("停车位", "个", 40, 40), newWork("充电桩", "个", 0, 0)}})
	start("2号院", fields{"dates": planned, "works": []fields{newWork("供电线路", "米", 300, 300), newWork("座椅电梯", "部", 2, 2)}})
	start("0号院", nil)
	for _, estate := range []string{"3号院", "4号院", "5号院"} {
		start(estate, fields{"zone": "河东片区", "total_fen": 0, "money_fen": fields{},
			"zone_budget": fields{"total_fen": 9_000_000_00, "money_fen": fields{"central": 9_000_000_00}}})
	}
	y.complete("1号院", "survey", "design")
	y.complete("2号院", "survey", "design")
	wantAt(y.t, y.wantWay("1号院", "works finished"), true, "next", "waiting")

	// Two homes pay their 1,000 and one pays 400.
	collection := collectionsPath + "/" + y.Post(y.clerk, collectionsPath, fields{"scope": fields{"type": "estate", "id": y.estates["1号院"]},
		"title": "居民出资", "basis": "per_home", "amount_fen": 1000_00, "due_on": "2027-12-31"}).Want(201).Text("id")
	y.Post(y.clerk, collection+"/publish", nil).Want(200)
	colleague := y.Staff(model.RoleStreet, apitest.Street)
	homes := y.column("SELECT id FROM properties WHERE estate_id = ? ORDER BY sort_key", y.estates["1号院"])
	for i, fen := range []int{1000_00, 1000_00, 400_00} {
		receipt := y.Post(y.clerk, collection+"/homes/"+homes[i]+"/receipts",
			fields{"amount_fen": fen, "received_on": y.day(0), "reference": fmt.Sprint(i), "source": "cash"}).Want(201).Text("id")
		y.Post(colleague, staffAPI+"receipts/"+receipt+"/check", nil).Want(200)
	}
}

func (y *ordinaryYear) finishWorks() {
	finish := func(estate, day string, progress fields) {
		y.Put(y.clerk, y.projects[estate]+"/dates", fields{"dates": fields{"finished": fields{"actual": day}}}).Want(200)
		y.report(estate, withFields(fields{"works_done_bp": 10000}, progress))
	}
	handOver := func(estate, day string) {
		y.Put(y.clerk, y.projects[estate]+"/acceptance",
			fields{"on": day, "result": "qualified", "reported_on": day, "handed_over_on": day}).Want(200)
	}
	finish("1号院", "2027-07-30", nil)
	y.complete("1号院", "construction")
	handOver("1号院", "2027-08-02")
	y.file(y.projects["1号院"], "acceptance_report", "验收报告")
	y.file(y.projects["1号院"], "handover_record", "移交记录")
	y.complete("1号院", "acceptance")

	finish("2号院", "2027-08-02", fields{"paid_bp": 8000}) // a day after its plan
	handOver("2号院", "2027-08-03")
	for _, estate := range []string{"3号院", "4号院", "5号院"} {
		finish(estate, "2027-07-01", fields{"paid_bp": 10000})
		handOver(estate, "2027-07-20")
	}
}

func (y *ordinaryYear) askSatisfaction() {
	for estate, grades := range map[string][]string{
		"1号院": {"very_satisfied", "satisfied", "satisfied", "satisfied", "fairly", "dissatisfied"},
		"5号院": {"satisfied", "satisfied", "satisfied", "very_dissatisfied", "unknown"},
	} {
		y.wantWay(estate, "evaluation satisfaction")
		survey := y.survey(estate, fields{"fairly_counts": false,
			"questions": []fields{{"code": "s", "type": "satisfaction", "label": "总体是否满意", "overall": true}}})
		homes := y.column("SELECT id FROM properties WHERE estate_id = ? ORDER BY sort_key", y.estates[estate])
		for i, grade := range grades {
			y.Put(y.clerk, staffAPI+"surveys/"+survey+"/responses/"+homes[i], fields{"visit": "answered", "answers": fields{"s": grade}}).Want(200)
		}
		y.Post(y.clerk, staffAPI+"surveys/"+survey+"/close", nil).Want(200)
	}
	y.Wait(time.Minute)
	y.Put(y.clerk, staffAPI+"estates/"+y.estates["1号院"]+"/management", fields{"mode": "community", "begins_on": y.day(0)}).Want(200)
	y.complete("1号院", "evaluation")
}

// handleCases files fourteen cases in August. By its category each would go to 城管, which is given none.
func (y *ordinaryYear) handleCases() {
	reporters := map[string]string{}
	file := func(estate string) string {
		token := y.Resident(fmt.Sprint("reporter-", len(reporters)))
		id := y.Post(token, ownCasesPath, fields{"text": "路面破损", "category": "municipal_maintain", "contact": "none",
			"estate_id": y.estates[estate]}).Want(201).Text("id")
		reporters[id] = token
		return id
	}
	water := y.Department("water_supply", apitest.Street)
	housing := y.Department("housing", apitest.Street)
	assign := func(id, department string) {
		y.Post(y.clerk, cases+id+"/assign", word("department", department)).Want(200)
	}
	accept := func(estate, department string) string {
		id := file(estate)
		y.steps(y.clerk, id, "accept")
		assign(id, department)
		return id
	}
	merge := func(id, into string) { y.Post(y.clerk, cases+id+"/merge", word("into", into)).Want(200) }

	// Nine on one matter. Four are merged: one of them from the other community, and one through another.
	var five []string
	for range 5 {
		five = append(five, accept("6号院", "water_supply"))
	}
	merge(file("6号院"), five[0])
	merge(file("1号院"), five[0])
	between := file("6号院")
	merge(file("6号院"), between)
	merge(between, five[1])
	for _, id := range five {
		y.steps(water, id, "take", "answer")
	}
	for i, stars := range []int{5, 4, 2} {
		y.Post(reporters[five[i]], ownCasesPath+"/"+five[i]+"/rating", fields{"stars": stars, "resolved": true}).Want(200)
	}
	y.steps(y.clerk, five[0], "call-back")

	// 住建 returns one, and has one reopened with one star. The water company answers both in time.
	returned := accept("7号院", "housing")
	y.steps(housing, returned, "return")
	reopened := accept("7号院", "housing")
	y.steps(housing, reopened, "take", "answer")
	y.Post(reporters[reopened], ownCasesPath+"/"+reopened+"/reopen", fields{"reason": "又坏了", "stars": 1}).Want(200)
	for _, id := range []string{returned, reopened} {
		assign(id, "water_supply")
		y.steps(water, id, "take", "answer")
	}

	// One is refused, 住建 answers one after four weeks, and one has just come in.
	y.Post(y.clerk, cases+file("7号院")+"/refuse", word("reason", "repeated")).Want(200)
	late := accept("7号院", "housing")
	y.goTo("2027-08-31")
	y.steps(y.Department("housing", apitest.Street), late, "take", "answer")
	file("7号院")
}
