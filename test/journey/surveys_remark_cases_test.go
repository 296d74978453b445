package journey

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const roofRemark = "顶楼还是漏水"

// remarkDesk is a survey that is read by door, with a clerk of its community.
type remarkDesk struct {
	*namesOnly
	id, community string
}

func eachRemarkDesk(t *testing.T, test func(t *testing.T, d *remarkDesk)) {
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		d := &remarkDesk{namesOnly: w, id: w.survey("变迁里", object{"by_door": true, "questions": remarkQuestions})}
		d.community = w.Staff(model.RoleCommunity, w.column("SELECT area_code FROM surveys WHERE id = ?", d.id)[0])
		test(t, d)
	})
}

func (d *remarkDesk) write(token, words string) {
	d.t.Helper()
	d.Put(token, "/api/v1/surveys/"+d.id+"/response", object{"answers": object{"s": "dissatisfied", "t": words}}).Want(200)
}

func (d *remarkDesk) typeRemark(home int, relation, words string) {
	d.t.Helper()
	d.Put(d.clerk, staffAPI+"surveys/"+d.id+"/responses/"+d.home(home),
		object{"visit": "answered", "relation": relation, "answers": object{"s": "dissatisfied", "t": words}}).Want(200)
}

func (d *remarkDesk) list() apitest.Answer {
	return d.Get(d.community, staffAPI+"surveys/"+d.id+"/remarks").Want(200)
}

func (d *remarkDesk) post(token string, home int, body object) apitest.Answer {
	return d.Post(token, staffAPI+"surveys/"+d.id+"/remarks/"+d.home(home), body)
}

func (d *remarkDesk) makeCase(home int) string {
	d.t.Helper()
	return d.post(d.community, home, object{"outcome": "case"}).Want(200).Text("complaint_id")
}

func (d *remarkDesk) answerCase(id string) {
	d.t.Helper()
	d.Post(d.community, staffAPI+"complaints/"+id+"/answer", object{"text": "已经补好了", "direct": true}).Want(200)
}

func (d *remarkDesk) report(token, text string) string {
	d.t.Helper()
	return d.Post(token, "/api/v1/complaints", object{"estate_id": d.estates["变迁里"], "text": text}).Want(201).Text("id")
}

func (d *remarkDesk) wantUntold(want string) {
	d.t.Helper()
	wantText(d.t, "calls and visits", fmt.Sprint(counted(d.Get(d.community, staffAPI+"todo"))["cases_untold"]), want)
}

func TestARemarkFromAPhoneBecomesHerCaseOnce(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		d.write(owner, roofRemark)
		read := object{"outcome": "case", "digest": d.list().Text("items", 0, "digest")}
		var clicks sync.WaitGroup
		for _, token := range []string{d.community, d.clerk, d.second} {
			clicks.Go(func() { d.post(token, 3, read).Want(200) })
		}
		clicks.Wait()
		id := d.makeCase(3)
		wantText(t, "cases", fmt.Sprint(d.column("SELECT id FROM complaints")), "["+id+"]")

		hers := d.Get(owner, "/api/v1/complaints/"+id).Want(200)
		wantText(t, "her case", hers.Text("text")+" "+hers.Text("place"), roofRemark+" 1栋1单元")
		wantAt(t, d.list(), hers.Text("number"), "items", 0, "complaint_number")
		d.answerCase(id)
		d.wantUntold("0")
		d.Get(owner, "/api/v1/me/data").Has("您在问卷里写的事，已经登记办理", "办好了吗", hers.Text("number"))
		d.Post(owner, "/api/v1/complaints/"+id+"/rating", object{"stars": 5, "resolved": true}).Want(200)

		// The clerk's page still shows the earlier words.
		d.write(owner, "楼道的灯不亮")
		unread := object{"outcome": "case", "digest": d.list().Lacks("complaint_id").Text("items", 0, "digest")}
		wantAt(t, d.post(d.community, 3, read), id, "complaint_id")
		d.markRead(d.list()) // words that were read leave the list with their answer
		d.write(owner, "楼道的灯都不亮")
		d.post(d.community, 3, unread).Code(409, "no_such_remark")
		wantAt(t, d.Get(owner, "/api/v1/complaints/"+d.makeCase(3)), "楼道的灯都不亮", "text")
	})
}

func TestAWaitingOrAcceptedRemarkIsItsAuthorsCase(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		accepted := d.arrive(0, nil).fill(d.id, object{"s": "dissatisfied", "t": roofRemark})
		d.post(d.community, 0, object{"outcome": "case"}).Code(409, "no_such_remark")
		d.decide("accept", "accepted", accepted)
		accepted.read("/complaints/" + d.makeCase(0)).Want(200).Has(roofRemark)

		waits := d.arrive(1, nil).fill(d.id, object{"s": "dissatisfied", "t": gasRemark})
		id := d.makeCase(1)
		wantAt(t, waits.read("/complaints/"+id).Lacks("question"), "gas", "danger")
		waits.beDecided("verify", nil)
		d.wantDangerTasks("0")
		wantAt(t, d.list().Lacks("waiting"), id, "items", 0, "complaint_id")

		leaver := d.arrive(2, nil).fill(d.id, object{"s": "dissatisfied", "t": "楼道的灯不亮"})
		d.decide("accept", "accepted", leaver)
		account := d.column("SELECT resident_id FROM waiting_answers WHERE id = ?", leaver.id())[0]
		apitest.Check(t, d.Privacy.CloseAccount(t.Context(), account))
		wantAt(t, d.Get(d.community, staffAPI+"complaints/"+d.makeCase(2)), true, "needs_visit")
	})
}

func TestARemarkOnPaperEndsInACallOrAVisit(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		for home, phone := range []string{"19900000701", "19900000702"} {
			d.Post(d.clerk, staffAPI+"properties/"+d.home(home)+"/owner-phone", object{"phone": phone}).Want(200)
		}
		var cases []string
		for home, relation := range []string{"owner", "tenant", "owner"} {
			d.typeRemark(home, relation, roofRemark)
			cases = append(cases, staffAPI+"complaints/"+d.makeCase(home))
		}
		d.wantUntold("0")

		d.Post(d.clerk, cases[0]+"/accept", object{"text": "受理"}).Want(200)
		d.Post(d.clerk, cases[0]+"/assign", object{"text": "请办理", "department": "water"}).Want(200)
		department := d.Department("water", apitest.Street)
		d.Get(department, cases[0]).Want(200).Has(`"callable":false`).Lacks("0701", "测*", "单元201")
		d.Post(department, cases[0]+"/reveal", object{"reason": "联系"}).Want(200).Lacks("0701", "测试甲")
		d.Post(department, cases[0]+"/take", object{"text": "签收"}).Want(200)
		d.Post(department, cases[0]+"/answer", object{"text": "已经补好了"}).Want(200)
		for _, path := range cases[1:] {
			d.answerCase(strings.TrimPrefix(path, staffAPI+"complaints/"))
		}
		d.wantUntold("3")
		d.Get(d.community, cases[0]).Has(`"untold"`).Lacks(`"door"`, "needs_visit")
		d.Post(d.community, cases[0]+"/reveal", object{"reason": "电话告知办理结果"}).Has("测试甲", "19900000701")
		wantAt(t, d.Get(d.community, cases[1]).Lacks("0702"), "变迁里1栋1单元301", "untold", 0, "door")
		wantAt(t, d.Get(d.community, cases[2]), "变迁里1栋1单元401", "untold", 0, "door")
		for _, path := range cases {
			d.Post(d.community, path+"/tell", object{"reached": true}).Want(200)
		}
		d.wantUntold("0")

		// Nothing ties a case to its door once the retention period is over.
		d.exec("UPDATE complaints SET status = 'archived'")
		d.Wait(4 * 365 * 24 * time.Hour)
		d.runJobs()
		if n := d.count(`SELECT (SELECT COUNT(*) FROM survey_remarks) + COUNT(*) FROM complaints WHERE visit_home_id <> ''`); n != 0 {
			t.Errorf("%d rows still name a home", n)
		}
	})
}

func TestADangersTaskLastsUntilThatRemarkIsACaseOrNoDanger(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		d.write(owner, gasRemark)
		d.Post(d.clerk, staffAPI+"complaints", object{"estate_id": d.estates["变迁里"], "place": "1栋1单元501", "text": gasRemark}).Want(201)
		d.report(owner, "楼道里着火了")
		d.report(d.bind("neighbour", d.home(2), "owner"), gasRemark)
		d.list().Has(`"task":true`).Lacks("complaint_id")
		d.wantDangerTasks("1")

		d.post(d.community, 3, object{"outcome": "no_danger"}).Want(403)
		for range 2 {
			d.post(d.clerk, 3, object{"outcome": "no_danger"}).Want(200).Lacks("complaint_id")
		}
		d.write(owner, gasRemark)
		d.wantDangerTasks("0")
		d.list().Has(`"no_danger":true`).Lacks(`"task"`)
		d.answerCase(d.makeCase(3)) // a community may not answer a danger, or a suspected one

		d.write(owner, "燃气管漏气")
		d.wantDangerTasks("1")
		d.arrive(3, nil).fill(d.id, object{"s": "dissatisfied", "t": "外墙的瓷砖快掉下来了"})
		rows := d.list()
		for row, left := range []string{"1", "0"} {
			d.post(d.community, 3, object{"outcome": "case", "digest": rows.Text("items", row, "digest")}).Want(200)
			d.wantDangerTasks(left)
		}

		// A case of the words that replaced a danger is not that danger's case.
		d.typeRemark(0, "owner", gasRemark)
		d.markRead(d.list())
		d.typeRemark(0, "owner", roofRemark)
		d.makeCase(0)
		d.wantDangerTasks("1")
		d.post(d.clerk, 0, object{"outcome": "no_danger", "digest": d.list().Text("erased_dangers", 0, "digest")}).Want(200)
		d.wantDangerTasks("0")
	})
}

func TestHerOwnReportIsTheRemarksCaseInEitherOrder(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		first := d.bind("first", d.home(0), "owner")
		d.write(first, gasRemark)
		cases := []string{d.report(first, gasRemark+"\n味道很大")}

		second := d.bind("second", d.home(1), "owner")
		cases = append(cases, d.report(second, gasRemark))
		d.write(second, gasRemark)

		third := d.arrive(2, nil).fill(d.id, object{"s": "dissatisfied", "t": gasRemark})
		d.wantDangerTasks("1")
		cases = append(cases, d.report(third.token, gasRemark))
		d.wantDangerTasks("0")
		wantText(t, "cases", columnOfItems(d.list(), "complaint_id"), fmt.Sprint(cases))
		wantText(t, "the clerk's click", d.makeCase(0), cases[0])
	})
}

func TestTheUpgradeRevivesNoTaskForADangerThatWasRead(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		d.write(owner, gasRemark)
		d.exec("UPDATE survey_homes SET danger_at = NULL") // as reading did in 0.6.0
		d.typeRemark(0, "owner", gasRemark)
		for range 2 {
			apitest.Check(t, d.Surveys.BackfillDangers(t.Context()))
		}
		d.write(owner, gasRemark)
		d.wantDangerTasks("1")
		wantText(t, "tasks", columnOfItems(d.list(), "task"), "[true <nil>]")
		d.write(owner, "燃气管漏气")
		d.wantDangerTasks("2")
	})
}

func TestOnlyWordsThatAreReadByDoorBecomeACase(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		d.typeRemark(0, "owner", "")
		d.typeRemark(1, "owner", roofRemark)
		d.post(d.clerk, 0, object{"outcome": "case"}).Code(409, "no_such_remark")
		d.post(d.clerk, 1, object{"outcome": "no_danger"}).Code(409, "no_such_remark")
		d.post(d.clerk, 1, object{"outcome": "other"}).Want(422)
		d.Post(d.clerk, staffAPI+"surveys/"+d.id+"/remarks/nowhere", object{"outcome": "case"}).Want(404)

		owner := d.bind("owner", d.home(3), "owner")
		for _, anonymous := range []bool{false, true} {
			d.id = d.survey("变迁里", object{"anonymous": anonymous, "questions": remarkQuestions[:3]})
			d.write(owner, gasRemark)
			for _, outcome := range []string{"case", "no_danger"} {
				d.post(d.clerk, 3, object{"outcome": outcome}).Code(409, "survey_not_by_door")
			}
		}
		d.wantDangerTasks("0")
		d.report(owner, gasRemark)
		if n := d.count("SELECT COUNT(*) FROM survey_remarks"); n != 0 {
			t.Errorf("%d remarks are tied to a door", n)
		}
	})
}
