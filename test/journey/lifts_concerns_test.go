package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

func (l *liftAccount) raiseConcern(owner, text string) apitest.Answer {
	l.T.Helper()
	return l.Post(owner, ownCasesPath, fields{"text": "对装电梯有意见：" + text, "lift_plan_id": l.plan}).Want(201)
}

func (l *liftAccount) answerConcern(id string) {
	l.T.Helper()
	l.Post(l.clerk, cases+id+"/answer", word("direct", true)).Want(200)
}

// wantConcern checks which case is the lift's next step and stands under 还缺; an empty id is none.
func (l *liftAccount) wantConcern(id string) {
	l.T.Helper()
	way := l.Get(l.clerk, l.at("/way")).Want(200)
	isNext := way.Text("next", "code") == "answer_concerns"
	isLacking := strings.Contains(string(way.Raw), `"code":"concerns"`)
	if isNext != (id != "") || isLacking != isNext || isNext && way.Text("next", "target_id") != id {
		l.T.Fatalf("want the case %q: %s", id, way.Raw)
	}
}

func wantDueOn(t *testing.T, c apitest.Answer, day quantity.Date) {
	t.Helper()
	due, err := time.Parse(time.RFC3339, c.Text("due_at"))
	if err != nil || quantity.DateOf(due) != day {
		t.Errorf("want it due on %s: %s, %v", day, c.Text("due_at"), err)
	}
}

// The clock starts on Monday, 12 October 2026.
func TestAConcernDuringTheVoteIsAnsweredBeforeItEnds(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		ground := l.owners[5]
		early := l.raiseConcern(ground, "进出不方便")
		wantDueOn(t, early, "2026-10-19")
		l.answerConcern(early.Text("id"))

		vote := l.draftLiftVote(fields{"closes_at": quantity.Date("2026-10-16").Start()})
		l.Put(l.clerk, l.at("/motion"), fields{"motion_id": vote}).Want(204)
		l.Post(l.clerk, staffAPI+"motions/"+vote+"/publish", nil).Want(200)
		filed := l.raiseConcern(ground, "挡光")
		id := filed.Text("id")
		wantDueOn(t, filed, "2026-10-15")
		l.wantNext("vote", "answer_concerns", false)
		l.wantConcern(id)
		l.Get(l.clerk, staffAPI+"board/lifts").Has("答复业主对电梯的意见").Lacks("单元601", "挡光")
		l.Get(l.clerk, l.at("/page")).Has(`"concerns":[{"case_id":"`+id+`","home":"1栋1单元601","text":"对装电梯有意见：挡光"`,
			`"due_on":"2026-10-15"}]`)
		wantDueOn(t, l.Post(l.clerk, cases+id+"/accept", fields{"category": "other", "text": "受理"}).Want(200), "2026-10-15")

		l.answerConcern(id)
		l.wantConcern("")
		l.Post(l.clerk, cases+id+"/withdraw-answer", word()).Want(200)
		l.wantConcern(id)
		l.answerConcern(id)
		l.Post(ground, ownCasesPath+"/"+id+"/reopen", fields{"reason": "还是挡"}).Want(200)
		l.wantConcern("")

		if danger := l.raiseConcern(ground, "楼道里有很重的煤气味"); danger.Text("danger") != "gas" {
			t.Errorf("%s", danger.Raw)
		} else {
			wantDueOn(t, danger, "2026-10-12")
		}
	})
}

func TestAConcernFollowsItsCaseAndTheLeadingVariant(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		owner := l.owners[0]
		refused := l.raiseConcern(owner, "有噪声").Text("id")
		l.Post(l.clerk, cases+refused+"/refuse", word("reason", "repeated")).Want(200)
		l.wantConcern("")

		host := l.Post(owner, ownCasesPath, fields{"text": "楼道灯不亮", "estate_id": l.estates["结算1号院"]}).Want(201).Text("id")
		merged := l.raiseConcern(owner, "挡光").Text("id")
		l.Post(l.clerk, cases+merged+"/merge", word("into", host)).Want(200)
		l.wantConcern(host)
		l.answerConcern(host)
		l.wantConcern("")

		other := l.Post(l.clerk, lifts, l.fixedTerms(threeShares...)).Want(201).Text("id")
		id := l.Post(owner, ownCasesPath, fields{"text": "挡光", "lift_plan_id": other}).Want(201).Text("id")
		l.wantConcern(id)
		l.Get(l.clerk, l.at("/page")).Has(id)
	})
}

func TestALiftsPublicityShowsItsDrawingsAndRemindsWhoObjected(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const estate = "供电局家属院"
		const reminder = "现在可以正式提"
		w := open(t, h).stairwell(estate)
		owner := w.bind("owner", w.home(0), "owner")
		tenant := w.bind("tenant", w.home(0), "tenant")
		silent := w.bind("silent", w.home(1), "owner")
		neighbour := w.bind("neighbour", w.homeOutside(estate), "owner")
		stranger := w.bind("stranger", w.stairwell("临江花园").home(0), "owner")
		drawing := w.paperPicture(t)
		plan := w.Post(w.clerk, lifts, w.variant(fields{"drawing_ids": []string{drawing}})).Want(201).Text("id")
		concern := fields{"text": "挡光", "lift_plan_id": plan}
		answered := w.Post(owner, ownCasesPath, concern).Want(201).Text("id")
		w.Post(w.clerk, cases+answered+"/answer", word("direct", true)).Want(200)
		w.Post(neighbour, ownCasesPath, concern).Want(201)
		objectable := "/api/v1/notices?lift_plan_id=" + plan
		drawingPath := "/api/v1/lift-plans/" + plan + "/drawings/" + drawing
		w.Get(owner, objectable).Has(`"total":0`)
		w.Get(neighbour, drawingPath).Want(404)

		id := w.publicity(estate, fields{"subject": "lift_scheme", "publicity_days": 10,
			"about": fields{"type": "lift_plan", "id": plan, "version": 1}})
		apitest.Check(t, h.Notices.Deliver(t.Context()))
		page := "/api/v1/notices/" + id
		for _, token := range []string{owner, neighbour} {
			w.Get(token, "/api/v1/inbox").Has(reminder, "2026年10月22日")
			w.Get(token, page).Has(reminder, drawing, `"may_object":true`)
			w.Get(token, objectable).Has(id)
			w.Get(token, drawingPath).Want(200)
		}
		w.Get(silent, "/api/v1/inbox").Has(id).Lacks(reminder)
		w.Get(silent, page).Has(`"may_object":true`).Lacks(reminder)
		w.Get(tenant, page).Has(drawing, `"may_object":false`)
		w.Get(tenant, objectable).Has(`"total":0`)
		w.Get(stranger, objectable).Has(`"total":0`)
		w.Get(stranger, drawingPath).Want(404)
		wantPrinted(t, w.Get(w.clerk, staffAPI+"notices/"+id+"/poster.pdf"), "图纸1份", "图纸（1/1）")

		w.endPublicity(id)
		w.Get(owner, objectable).Has(`"total":0`)
		w.Get(owner, page).Has(drawing).Lacks(reminder)
		wantPrinted(t, w.Get(w.clerk, staffAPI+"notices/"+id+"/statement.pdf"), "另提出意见2件", "已答复1件，尚未答复1件")
	})
}
