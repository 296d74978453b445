package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const crackedStair = "单元门口的台阶裂了"

func TestADirectAnswerCountsForWhoGaveIt(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		community := d.openCommunity()
		id := d.report(crackedStair)
		name := d.column("SELECT a.name FROM areas a JOIN complaints c ON c.area_code = a.code")[0]
		due := d.read(id).Text("due_at")
		d.Get(community, staffAPI+"complaints?list=mine").Want(200).Has(id)
		d.Post(community, cases+id+"/answer", word()).Want(403)
		d.Post(community, cases+id+"/answer", object{"direct": true}).Want(422)
		wantCase(d.answerDirectly(community, id).Want(200), "status", "answered", "due_at", due)
		d.answerDirectly(d.clerk, id).Code(409, "step_not_allowed")
		d.wantMessage(d.resident, "complaint", name+"答复了")
		d.rateAs(d.resident, id, 1).Want(200)
		d.wantHandlerFigures(name, "received", 1, "in_time", 1, "satisfaction_base", 1, "satisfied", 0)

		d.Post(d.resident, ownCasesPath+"/"+id+"/reopen", object{"reason": "还是裂的"}).Has(`"department":{"code":"street"`)
		d.answerDirectly(community, id).Want(409)
		d.Post(community, cases+id+"/take", word()).Want(403)
		d.pass(20 * 24 * time.Hour)
		d.answerDirectly(d.clerk, id).Want(200)
		d.wantHandlerFigures(name, "satisfaction_base", 1)
		d.wantHandlerFigures("鼓场街道办事处", "late", 1, "satisfaction_base", 0)
		d.rateAs(d.resident, id, 5).Want(200)
		d.wantHandlerFigures("鼓场街道办事处", "satisfied", 1)
		d.wantCaseFigures("satisfaction_base", 1)
	})
}

func TestACommunityLeavesSomeCasesToTheStreet(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		community := d.openCommunity()
		ticket := d.report(crackedStair)
		d.exec("UPDATE complaints SET came_by = ? WHERE id = ?", model.ByHotline, ticket)
		hostOfSecret := d.report(crackedStair)
		d.act(d.report("窗口没人", "secret", true), "merge", "into", hostOfSecret).Want(200)
		for reason, id := range map[string]string{
			"这是险情": d.report(gasLeak), "疑似险情": d.report(gasLeak, "no_danger", true), "12345": ticket,
			"涉及保密件": hostOfSecret,
		} {
			d.Get(community, staffAPI+"complaints?list=mine").Want(200).Lacks(id)
			d.Get(community, cases+id).Has(reason).Lacks("direct-answer")
			d.answerDirectly(community, id).Code(403, "street_must_answer").Has(reason)
			host := d.report(crackedStair)
			d.act(id, "merge", "into", host).Want(200)
			d.answerDirectly(community, host).Code(403, "street_must_answer")
			d.answerDirectly(d.clerk, host).Want(200)
		}
		d.answerDirectly(community, d.Post(d.resident, ownCasesPath, word()).Text("id")).Want(404)

		assigned := d.report("下水道堵了", "category", "water_drain_works")
		d.answerDirectly(d.Department("water", apitest.Street), assigned).Want(404)
		d.steps(d.clerk, assigned, "accept", "assign")
		d.answerDirectly(d.Department("water", apitest.Street), assigned).Want(409)
		d.steps(d.clerk, assigned, "take")
		d.answerDirectly(community, assigned).Want(409)
		d.answerDirectly(d.clerk, assigned).Want(409)
		d.Post(community, cases+assigned+"/answer", word()).Want(403)
	})
}

func TestTheStreetGivesACaseToTheCommunityWhichCanReturnIt(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report(crackedStair)
		d.steps(d.clerk, id, "accept")
		d.act(id, "assign", "department", "community").Want(422).Has("没有账号")
		community := d.openCommunity()
		assigned := d.act(id, "assign", "department", d.read(id).Text("community", "code")).Want(200)
		wantCase(assigned, "without_account", nil)
		d.Get(community, staffAPI+"inbox").Want(200).Has("case_assigned")
		d.Get(community, staffAPI+"complaints?list=mine").Want(200).Has(id)
		d.Get(d.clerk, staffAPI+"complaints?list=mine").Want(200).Lacks(id)

		about := d.report("窗口没人", "about_community", true)
		d.steps(d.clerk, about, "accept")
		d.act(about, "assign", "department", "community").Want(422).Has("对社区的意见")
		d.act(about, "merge", "into", id).Want(422).Has("对社区的意见")

		d.steps(community, id, "return")
		d.Get(d.clerk, staffAPI+"complaints?list=mine").Want(200).Has(id)
		d.Get(community, staffAPI+"complaints?list=mine").Want(200).Lacks(id)
		d.act(id, "assign", "department", "community").Want(200)
		past := d.Now().Add(-time.Hour).UTC()
		d.exec("UPDATE complaints SET due_at = ?, next_at = ? WHERE id = ?", past, past, id)
		apitest.Check(t, d.Complaints.HandleDue(t.Context()))
		d.Get(community, staffAPI+"inbox").Want(200).Has("case_overdue")
		d.answerDirectly(community, id).Want(200)
		d.wantHandlerFigures(assigned.Text("department", "name"), "late", 1, "returned", 1)
		d.act(id, "withdraw-answer").Has(`"department":{"code":"community:`)
	})
}

func TestARatingCountsUntilTheResidentGivesAnother(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		id := d.report("下水道堵了", "category", "water_drain_works")
		d.answerDirectly(d.clerk, id).Want(200)
		d.rateAs(d.resident, id, 1).Want(200)
		d.exec("UPDATE complaints SET rated_department = ''") // as 0.3.0 stored it
		d.act(id, "withdraw-answer").Want(200).Has(`"department":{"code":"water"`)
		d.wantHandlerFigures("鼓场街道办事处", "satisfaction_base", 1)
		wantCase(d.answerDirectly(d.clerk, id), "stars", 1.0, "resolved", false)
		d.wantCaseFigures("satisfaction_base", 1, "satisfied", 0)
		d.rateAs(d.resident, id, 5).Want(200)
		d.rateAs(d.resident, id, 5).Want(409)
		d.wantCaseFigures("satisfaction_base", 1, "satisfied", 1)
		d.Post(d.resident, ownCasesPath+"/"+id+"/reopen", object{"reason": "又堵了", "stars": 1}).Want(200)
		d.wantCaseFigures("satisfaction_base", 1, "satisfied", 0)
	})
}
