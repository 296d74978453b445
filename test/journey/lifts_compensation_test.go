package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

// compensatedLift is a plan that three homes pay for. It offers the sixth home 10,000 yuan.
type compensatedLift struct {
	*liftAccount
	owner, ground string // the compensated home's owner and id
	community     string
}

func eachCompensatedLift(t *testing.T, test func(t *testing.T, l *compensatedLift)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := &compensatedLift{liftAccount: newPlannedLift(h, threeShares...)}
		other := l.column("SELECT id FROM lift_plans WHERE id <> ?", l.plan)[0]
		l.Post(l.clerk, lifts+"/"+other+"/withdraw", fields{"reason": "另选方案"}).Want(204)
		l.owner = l.owners[5]
		l.ground = l.home(5)
		l.community = h.Staff(model.RoleCommunity, apitest.Street+"001")
		l.offer(10_000, "单元门北侧")
		test(t, l)
	})
}

// offer revises the plan.
func (l *compensatedLift) offer(yuan int, place string) {
	l.T.Helper()
	l.Wait(time.Second)
	terms := withFields(l.fixedTerms(threeShares...), fields{"reason": "协商", "cost_fen": (300_000 - yuan) * 100,
		"compensation_fen": yuan * 100, "works": fields{"place": place}})
	terms["households"].([]any)[5].(map[string]any)["compensation_fen"] = yuan * 100
	delete(terms, "unit_id")
	l.Put(l.clerk, l.at(""), terms).Want(200)
}

func (l *compensatedLift) reply(token string, body fields) apitest.Answer {
	l.Wait(time.Second)
	return l.Put(token, "/api/v1/lift-plans/"+l.plan+"/compensation/"+l.ground, body)
}

func (l *compensatedLift) enterPaper(body fields) apitest.Answer {
	l.Wait(time.Second)
	return l.Put(l.community, l.at("/compensation/"+l.ground), body)
}

func (l *compensatedLift) readShare(token string) apitest.Answer {
	return l.Get(token, "/api/v1/lift-plans/"+l.plan+"/my-share").Want(200)
}

// wantAnswer checks the answer on the staff's page, and the community's tasks about concerns.
func (l *compensatedLift) wantAnswer(answer string, tasks int) {
	l.T.Helper()
	if got := l.Get(l.community, l.at("/page")).Want(200).Text("homes", 5, "compensation", "answer"); got != answer {
		l.T.Fatalf("the answer is %s, want %s", got, answer)
	}
	if got := l.countObjectionTasks(l.community); got != tasks {
		l.T.Fatalf("%d tasks, want %d: %s", got, tasks, l.Get(l.community, staffAPI+"todo").Raw)
	}
}

// countObjectionTasks counts the lines of 今日待办 for cases and objections, including a lift's step to answer them.
func (l *liftAccount) countObjectionTasks(token string) (n int) {
	todo := l.Get(token, staffAPI+"todo").Want(200)
	for i := range todo.Items("items") {
		switch todo.Text("items", i, "code") {
		case "cases", "cases_due", "cases_overdue", "cases_untold", "objections":
			n += int(todo.Number("items", i, "count"))
		case "lift_steps":
			if code := todo.Text("items", i, "places", 0, "step", "code"); code == "answer_concerns" ||
				code == "answer_objections" {
				n++
			}
		}
	}
	return n
}

func TestARefusedCompensationIsOneConcernUntilItIsAccepted(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		l.wantTold(5, "您接受吗")
		l.Get(l.owner, homeScreen).Has(`"code":"answer_compensation"`).Lacks("read_plan")
		l.wantAnswer("unanswered", 0)

		for _, note := range []string{"离窗户太近", "离窗户太近", "", "想要一万五", "想要一万五"} {
			l.reply(l.owner, fields{"accept": false, "note": note}).Want(200)
		}
		l.wantAnswer("refused", 1)
		l.Get(l.owner, homeScreen).Lacks("answer_compensation")
		id := l.Get(l.owner, ownCasesPath).Has(`"total":1`).Text("items", 0, "id")
		l.Get(l.community, cases+id).Has("不接受装电梯的补偿", "离窗户太近", "想要一万五")
		if n := l.count("SELECT COUNT(*) FROM complaint_steps WHERE step = 'message'"); n != 1 {
			t.Errorf("%d notes were added", n)
		}
		l.readShare(l.owner).Has(`"answer":"refused"`)
		for _, relation := range []string{"tenant", "family"} {
			other := l.bind(relation, l.ground, relation)
			l.readShare(other).Lacks(`"compensation":`)
			l.reply(other, fields{"accept": true}).Code(403, "owners_only")
		}
		l.reply(l.owners[0], fields{"accept": true}).Code(403, "not_your_home")
		l.readShare(l.owners[0]).Lacks(`"compensation":`)
		l.Put(l.owners[0], "/api/v1/lift-plans/"+l.plan+"/compensation/"+l.home(0), fields{"accept": true}).
			Code(409, "not_compensated")

		l.reply(l.owner, fields{"accept": true}).Want(200)
		l.wantAnswer("accepted", 0)
		l.Get(l.owner, ownCasesPath+"/"+id).Has(`"status":"archived"`)
		l.Get(l.owner, homeScreen).Lacks("rate_case")
		l.reply(l.owner, fields{"accept": false}).Want(200)
		l.wantAnswer("refused", 1)
	})
}

func TestAnAnswerOnCompensationHoldsForItsSumAndSite(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		l.reply(l.owner, fields{"accept": true, "version": 2}).Want(200)
		l.money.revise(fields{"works": fields{"place": "单元门 北侧", "supplier": "某公司"}}).Has(`"version":3`)
		l.wantAnswer("accepted", 0)
		l.reply(l.owner, fields{"accept": true, "version": 2}).Want(200)

		l.offer(10_000, "单元门南侧")
		l.wantAnswer("unanswered", 0)
		l.wantTold(5, "您接受吗")
		l.reply(l.owner, fields{"accept": true, "version": 3}).Code(409, "compensation_changed")
		l.reply(l.owner, fields{"accept": false, "version": 4}).Want(200)

		l.offer(15_000, "单元门南侧")
		l.wantAnswer("unanswered", 1)
		l.Get(l.owner, homeScreen).Has("answer_compensation")
		l.reply(l.owner, fields{"accept": true}).Want(200)
		l.wantAnswer("accepted", 0)
		l.Post(l.clerk, l.at("/withdraw"), fields{"reason": "不装了"}).Want(204)
		l.reply(l.owner, fields{"accept": false}).Code(409, "plan_withdrawn")
	})
}

func TestAPaperOnCompensationReplacesNoLaterAnswer(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		today := l.street.day(0)
		wantPrinted(t, l.Get(l.community, l.at("/compensation.pdf?property_id="+l.ground)), "1栋1单元601", "单元门北侧")
		l.Get(l.community, l.at("/compensation.pdf?property_id="+l.home(0))).Code(409, "not_compensated")
		l.enterPaper(fields{"accept": true, "signed_on": l.street.day(1)}).Want(422)
		l.enterPaper(fields{"signed_on": today}).Want(422)

		wrong := l.enterPaper(fields{"accept": false, "signed_on": today}).Want(200).Text("paper_id")
		l.wantAnswer("refused", 1)
		l.enterPaper(fields{"take_back_id": wrong}).Want(200)
		l.wantAnswer("unanswered", 0)

		l.reply(l.owner, fields{"accept": false}).Want(200)
		l.enterPaper(fields{"accept": true, "signed_on": l.street.day(-1)}).Code(409, "answered_later")
		l.enterPaper(fields{"accept": true, "signed_on": today}).Code(409, "answered_same_day")
		scan := l.paperPicture(t)
		paper := l.Put(l.clerk, l.at("/compensation/"+l.ground), fields{"accept": true, "signed_on": today,
			"after_phone": true, "scan_file_ids": []string{scan}}).Want(200).Text("paper_id")
		l.wantAnswer("accepted", 0)
		l.wantTold(5, "社区录入了您家的补偿协议")
		l.Get(l.community, l.at("/signatures/"+paper+"/scans/"+scan)).Want(200)

		for range 2 {
			l.enterPaper(fields{"take_back_id": paper}).Want(200)
			l.wantAnswer("refused", 1)
		}
	})
}

func TestAReplacedDrawingAsksAnewAboutTheCompensation(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		first := l.paperPicture(t)
		second := l.paperPicture(t)
		l.money.revise(fields{"drawing_ids": []string{first}})
		l.reply(l.owner, fields{"accept": true}).Want(200)
		l.money.revise(fields{"drawing_ids": []string{first, second}})
		l.wantAnswer("accepted", 0)
		l.money.revise(fields{"drawing_ids": []string{second}})
		l.wantAnswer("unanswered", 0)
	})
}

func TestRefusalsOnPaperAndOnTwoVariantsAreOneConcernOfHers(t *testing.T) {
	eachCompensatedLift(t, func(_ *testing.T, l *compensatedLift) {
		l.enterPaper(fields{"accept": false, "signed_on": l.street.day(0)}).Want(200)
		l.reply(l.owner, fields{"accept": false, "note": "太少了"}).Want(200)
		l.plan = l.Post(l.clerk, lifts, l.fixedTerms(threeShares...)).Want(201).Text("id")
		l.offer(12_000, "单元门南侧")
		l.reply(l.owner, fields{"accept": false}).Want(200)
		l.wantAnswer("refused", 1)
		l.answerConcern(l.Get(l.owner, ownCasesPath).Has(`"total":1`).Text("items", 0, "id"))
		l.wantTold(5, "这个答复您接受吗")
	})
}

func TestAnOwnerHearsThatHerCoOwnerChangedTheAnswer(t *testing.T) {
	eachCompensatedLift(t, func(_ *testing.T, l *compensatedLift) {
		l.reply(l.owner, fields{"accept": false}).Want(200)
		l.reply(l.bind("husband", l.ground, "owner"), fields{"accept": true}).Want(200)
		l.wantTold(5, "同户的业主改了对电梯补偿的答复")
	})
}

func TestAnHeirIsAskedAnewAboutTheCompensation(t *testing.T) {
	eachCompensatedLift(t, func(_ *testing.T, l *compensatedLift) {
		l.enterPaper(fields{"accept": true, "signed_on": l.street.day(0)}).Want(200)
		owner := l.Get(l.clerk, staffHomes+l.ground+"/page").Text("home", "owners", 0, "id")
		death := l.Post(l.clerk, staffHomes+l.ground+"/deaths", fields{"owner_id": owner, "on": l.street.day(0), "reason": "证明"})
		l.Post(l.colleague, staffAPI+"endings/"+death.Want(200).Text("id")+"/confirm", fields{"reason": "已核实"}).Want(200)
		l.wantAnswer("unanswered", 0)
	})
}

func TestADeniedPaperOnCompensationIsNoAcceptance(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		l.enterPaper(fields{"accept": true, "signed_on": l.street.day(0)}).Want(200)
		l.Get(l.owner, homeScreen).Has("check_entry", "您家签的电梯补偿协议").Lacks("answer_compensation")
		l.denyEntry(l.owner, l.ground, l.plan).Want(201)
		l.wantAnswer("unanswered", 0)
		l.Get(l.community, l.at("/page")).Has(`"denied":true`)

		struck := l.strikeTogether(l.colleague, l.wantDoubts("compensation denied")...)
		l.wantAnswer("unanswered", 0)
		l.Get(l.community, l.at("/page")).Lacks(`"denied":true`)
		l.Get(l.owner, homeScreen).Has("answer_compensation")

		l.revertAtStreet(struck.Text("ending", "id"))
		l.decideDoubt(l.clerk, l.wantDoubts("compensation denied")[0], "stands", l.paperPicture(t)).Want(200)
		l.wantAnswer("accepted", 0)
	})
}

// sell sells the compensated home, and returns the id of the sale.
func (l *compensatedLift) sell() string {
	l.Wait(time.Second)
	l.Post(l.clerk, staffHomes+l.ground+"/transfer",
		fields{"owners": []fields{{"name": "测试买家"}}, "transferred_on": l.street.day(0), "reason": "买卖"}).Want(200)
	return l.Get(l.clerk, staffAPI+"endings?of="+l.ground).Want(200).Text("items", 0, "id")
}

func TestABuyerIsAskedAnewAboutTheCompensation(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		l.reply(l.owner, fields{"accept": true}).Want(200)
		l.reply(l.owner, fields{"accept": false, "note": "太少了"}).Want(200)
		sale := l.sell()
		buyer := l.bind("buyer", l.ground, "owner")
		l.readShare(buyer).Has(`"answer":"unanswered"`)
		l.Get(buyer, "/api/v1/inbox").Has("您接受吗")
		l.reply(buyer, fields{"accept": true}).Want(200)
		l.wantAnswer("accepted", 1) // The seller is still owed an answer.

		l.takeBackChange(sale).Want(200)
		l.wantAnswer("refused", 1)
	})
}

func TestACompensationIsPaidOnceAndItsAnswerIsThenFinal(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		l.reply(l.owner, fields{"accept": true}).Want(200)
		l.votes(l.plan, l.owners, func(motion apitest.Answer) {
			l.Put(l.clerk, l.at("/motion"), fields{"motion_id": motion.Text("id")}).Want(204)
		})
		for i := range threeShares {
			l.signShare(i, 2)
		}
		l.pay(threeShares...)
		payOut := func(home string, yuan int) apitest.Answer {
			return l.Post(l.clerk, staffAPI+"expenses", fields{"purpose": l.purpose(), "source": "cash", "note": "补偿",
				"amount_fen": yuan * 100, "paid_on": l.street.day(0), "reference": store.NewID(), "compensated_id": home})
		}
		payOut(l.home(0), 1).Want(422)
		payOut(l.ground, 10_001).Code(409, "above_compensation")
		paid := payOut(l.ground, 10_000).Want(201)
		payOut(l.ground, 1).Code(409, "above_compensation")
		l.reply(l.owner, fields{"accept": false}).Code(409, "compensation_closed")
		l.check(paid).Want(200)
		l.check(l.Post(l.clerk, staffAPI+"receipts/"+paid.Text("id")+"/reverse", fields{"reason": "记错了"})).Want(200)
		l.reply(l.owner, fields{"accept": true}).Want(200)

		l.spend("cash", 300_000)
		l.settle(0)
		l.reply(l.owner, fields{"accept": false}).Code(409, "compensation_closed")
		l.sell()
		l.wantAnswer("accepted", 0)
	})
}

func TestAnOwnerWhoPaysNothingFindsThePlanOnHerHomeScreen(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		for _, owner := range []string{l.owners[4], l.bind("late", l.home(3), "owner")} {
			home := l.Get(owner, homeScreen).Has(`"code":"read_plan"`)
			for i := range home.Items("unread_messages") {
				l.Post(owner, "/api/v1/inbox/"+home.Text("unread_messages", i, "id")+"/read", nil)
			}
			l.Get(owner, homeScreen).Lacks("read_plan")
		}
		l.Get(l.owners[0], homeScreen).Lacks("read_plan")
	})
}

func TestTheAnswerToAConcernIsAcceptedAndNotRepaired(t *testing.T) {
	eachCompensatedLift(t, func(t *testing.T, l *compensatedLift) {
		id := l.raiseConcern(l.owner, "挡光").Text("id")
		l.answerConcern(id)
		l.Get(l.owner, "/api/v1/inbox").Has("这个答复您接受吗").Lacks("办好")
		l.Get(l.owner, homeScreen).Has("这个答复您接受吗").Lacks("办好")
		l.Post(l.owner, ownCasesPath+"/"+id+"/rating", fields{"resolved": false, "stars": 1}).Want(200)
		l.Post(l.community, cases+id+"/call-back", word("result", "resolved")).Want(200)
		l.Get(l.community, cases+id).Has("不接受答复", "回访：接受答复").Lacks("解决")
	})
}

func TestAnObjectionToALiftIsOneTask(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		community := l.Staff(model.RoleCommunity, apitest.Street+"001")
		wantTasks := func(ofCommunity, ofStreet int) {
			t.Helper()
			if c, s := l.countObjectionTasks(community), l.countObjectionTasks(l.clerk); c != ofCommunity || s != ofStreet {
				t.Fatalf("the community has %d tasks and the street %d, want %d and %d", c, s, ofCommunity, ofStreet)
			}
		}
		id := l.raiseConcern(l.owners[0], "挡光").Text("id")
		wantTasks(1, 1)
		l.answerConcern(id)
		id = l.Post(l.owners[0], ownCasesPath, fields{"text": "挡光", "lift_plan_id": l.plan, "secret": true}).Text("id")
		wantTasks(0, 1)
		l.answerConcern(id)

		notice := "notices/" + l.publicity("结算1号院", fields{"subject": "lift_scheme", "publicity_days": 10,
			"about": fields{"type": "lift_plan", "id": l.plan, "version": 1}})
		id = l.Post(l.owners[0], "/api/v1/"+notice+"/objections", fields{"text": "挡光"}).Want(201).Text("id")
		l.wantNext("publicity", "answer_objections", false)
		wantTasks(1, 1)
		l.Post(l.clerk, staffAPI+notice+"/objections/"+id+"/steps", fields{"status": "unsettled", "words": "没谈成"}).Want(200)
		l.wantNext("publicity", "answer_objections", true) // It still holds up the permit.
		wantTasks(1, 1)
	})
}
