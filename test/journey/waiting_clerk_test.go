package journey

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestTheClerksListTicksOnlyWhatNothingSpeaksAgainst(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		first := w.arrive(0, object{"name": "测试 甲"}).choose("oppose")
		w.arrive(1, object{"name": "测试庚"}).choose("oppose")
		w.arrive(2, object{"relation": "family"}).choose("oppose")
		w.arrive(3, object{"phone_code": "", "contact_phone": leftNumber}).choose("oppose")
		for home := 4; home < 7; home++ {
			w.arrive(home, nil).choose("oppose")
		}
		if death := w.reportDeath(4, 9); death.Text("status") == "proposed" {
			w.act(w.second, death.Text("id"), "confirm").Want(200)
		}
		w.claim("owner", 5, "己", "document", "verified")
		w.wantList("201 ticked", "301 look name_differs", "401 look not_owner", "501 unconfirmed phone_unconfirmed",
			"601 look owner_deceased", "701 look owner_bound", "801 unconfirmed no_listed_name")
		w.Get(w.clerk, waitingAnswers+"?estate_id="+w.estates["变迁里"]).
			Has(`"name":"测试庚"`, `"listed_names":["测试乙"]`, "19900000802", leftNumber).Lacks("oppose")
		if n := w.count("SELECT COUNT(*) FROM audit_log WHERE object_type = 'binding' AND action LIKE '%read'"); n != 2 {
			t.Errorf("%d readings are logged", n)
		}

		w.Upload(w.clerk, importsPath, "list.csv", listIn(t, "别处社区")).Want(201)
		stranger := w.Staff(model.RoleCommunity, w.column("SELECT code FROM areas WHERE name = '别处社区'")[0])
		w.Get(stranger, waitingAnswers).Has(`"total":0`)
		ids := []string{first.id()}
		w.Post(stranger, waitingAnswers+"/decide", object{"accept": ids}).Want(422)
		for _, body := range []object{{"accept": ids, "refuse": ids}, {"accept": []string{first.id(), w.poll}},
			{"accept": slices.Repeat(ids, 501)}} {
			w.Post(w.clerk, waitingAnswers+"/decide", body).Want(422)
		}
		first.wantState("waiting")
	})
}

func TestAcceptingNeverReplacesAHomesAnswer(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		neighbour := w.arrive(0, nil).choose("agree")
		owner := w.arrive(0, nil).choose("oppose")
		afterPaper := w.arrive(1, nil).choose("oppose")
		w.typePaper(1, "agree", nil).Want(200)
		w.wantList("201 look several_answers", "201 look several_answers", "301 look home_has_answered")
		for range 2 {
			w.decide("accept", "accepted home_has_answered home_has_answered", neighbour, owner, afterPaper)
		}
		w.decide("refuse", "accepted", neighbour)
		w.wantList("201 look home_has_answered", "301 look home_has_answered")

		w.retract(w.clerk, 0).Code(403, "own_entry")
		w.retract(w.second, 0).Want(200)
		neighbour.wantState("not_counted")
		w.decide("accept", "accepted accepted", neighbour, owner)
		w.Get(w.clerk, waitingAnswers+"?state=accepted&property_id="+w.home(0)).Has("19900000801", "19900000802", "测试甲")
		w.wantResult(1, 1)
	})
}

func TestAnAcceptedAnswerWeighsAsAPaperAndIsNotShownToItsClerk(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		bound := w.bind("bound", w.home(1), "owner")
		var all []*answerer
		for _, home := range []int{0, 1, 2, 5} {
			all = append(all, w.arrive(home, nil).choose("agree"))
		}
		all = append(all, w.arrive(3, object{"name": "测试庚"}).choose("agree"))
		w.decide("accept", "accepted accepted accepted accepted accepted", all...)
		w.decide("refuse", "refused", w.arrive(4, nil).choose("agree"))
		last := w.arrive(6, nil).choose("agree")

		w.Get(w.clerk, staffAPI+w.ballotOf(w.poll, 0)).Has(`"own":false`, `"own_acceptance":true`).Lacks("agree")
		w.Get(w.clerk, staffMotion(w.poll)+"/entries").Has(`"accepted":true`).Lacks("scan_missing")
		w.typePaper(0, "agree", nil).Code(422, "reason_required")
		w.typePaper(0, "oppose", nil).Code(422, "reason_required")
		w.typePaper(0, "oppose", object{"reason": "又交了征询表"}).Want(200)

		w.Get(bound, "/api/v1/inbox").Has("有人用手机替您家答了")
		w.Get(bound, "/api/v1/me/entries").Has(`"accepted":true`, `"says":"同意"`)
		doubt := w.deny(bound, w.poll, 1).Want(201).Text("id")
		strike := object{"outcome": "struck", "reason": "邻居答的"}
		w.Post(w.clerk, doubtsPath+"/"+doubt+"/decide", strike).Want(202)
		w.Post(w.second, doubtsPath+"/"+doubt+"/decide", strike).Want(200)

		later, _ := w.claim("later", 5, "己", "document", "verified")
		w.cast(later, w.poll, 5, "oppose").Want(200)

		w.wantMatters(w.poll, "answers_waiting 1")
		w.decide("refuse", "refused", last)
		const words = "手机作答，社区核对后计入2份。核对通过的5份中，姓名与名册对不上的1份，后被工作人员撤回或改录的2份，" +
			"后由已核实的住户更改的1份；另有不予计入或本人撤回的2份，未核对的0份。"
		w.wantResult(2, 2, words, "1份由工作人员按征询表录入，其中1份没有扫描件")
		w.Get(bound, "/api/v1/motions/"+w.poll+"/participation").Has(`"took_part":"paper","accepted":true`)
		all[2].read("/me/bindings/" + all[2].request + "/answer?motion_id=" + w.poll).Has(`"outcome":"not_passed"`)
		w.tally().Has(`"phone_answers":{"counted":2,"accepted":5,"unmatched":1,"refused":2,"undecided":0,"overridden":2,"flagged":2}`)
		wantPrinted(t, w.Get(w.clerk, staffAPI+"estates/"+w.estates["变迁里"]+"/consent.pdf"), words)
		book := w.Get(w.clerk, staffMotion(w.poll)+"/result.xlsx").Want(200).Raw
		var ways []string
		for _, row := range table(t, book, "名册")[1:] {
			ways = append(ways, row[5])
		}
		wantText(t, "the roll", fmt.Sprint(ways), "[纸质 未参与 手机作答，社区核对 手机作答，社区核对 未参与 线上 未参与]")
		if channels := fmt.Sprint(table(t, book, "渠道")); !strings.Contains(channels, "纸质（含“手机作答，社区核对”2户）") {
			t.Error(channels)
		}
		wantPrinted(t, w.Get(w.clerk, staffMotion(w.poll)+"/participation.pdf"), "其他住户请带身份证件")
		accepted := w.Get(w.clerk, waitingAnswers+"?state=accepted").Want(200)
		if n := strings.Count(string(accepted.Raw), `"overridden":true`); n != 2 {
			t.Errorf("%d of 2 overridden answers are marked", n)
		}
	})
}

func TestAnAnswerThatWasTypedOverStaysSoWhenAPhoneReplacesThePaper(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		typedOver := w.arrive(0, nil).choose("agree")
		phoneFirst := w.arrive(1, nil).choose("agree")
		restored := w.arrive(2, nil).choose("agree")
		w.decide("accept", "accepted accepted accepted", typedOver, phoneFirst, restored)
		w.cast(w.bind("first", w.home(1), "owner"), w.poll, 1, "oppose").Want(200)
		for home := range 3 {
			w.typePaper(home, "oppose", object{"reason": "又交了征询表"}).Want(200)
		}
		w.cast(w.bind("later", w.home(0), "owner"), w.poll, 0, "oppose").Want(200)
		w.retract(w.second, 2).Want(200)

		typedOver.wantState("not_counted")
		phoneFirst.wantState("accepted")
		restored.wantState("accepted")
		w.wantResult(1, 2, "后被工作人员撤回或改录的1份，后由已核实的住户更改的1份")
	})
}

func TestAnAnswerThatAPhoneReplacedIsNotTypedOverByALaterPaper(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		replaced := w.arrive(0, object{"relation": "tenant"}).choose("oppose")
		w.decide("accept", "accepted", replaced)
		w.cast(w.bind("second tenant", w.home(0), "tenant"), w.poll, 0, "oppose").Want(200)
		w.typePaper(0, "agree", object{"reason": "业主交了征询表"}).Want(200)

		replaced.wantState("accepted")
		w.wantResult(1, 0, "后被工作人员撤回或改录的0份，后由已核实的住户更改的1份")
	})
}

func TestAnswersAcceptedAfterTheCloseRestOnTheirOwnReceiptLine(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.poll = w.put("变迁里", object{"count_until": w.Now().Add(48 * time.Hour)})
		answeredOn := w.day(0)
		first := w.arrive(0, nil).choose("agree")
		w.Wait(time.Minute)
		last := w.arrive(1, nil)
		lastAt := last.try("agree").Text("answered_at")
		w.Wait(24 * time.Hour)
		w.logStaffIn()
		apitest.Check(t, w.Voting.RemindOfMatters(t.Context()))
		w.Get(w.clerk, staffAPI+"inbox").Has("2 份手机作答还没核对")
		w.Get(w.clerk, staffMotion(w.poll)).Has(`"waiting_answers":2`)
		w.Get(w.clerk, staffAPI+"checklists/"+w.poll).Has("answers_waiting", "/waiting-answers?motion="+w.poll)
		w.Get(w.clerk, staffAPI+"board").Has(`"waiting_answers":2`, "核对手机作答").Lacks(`"close"`)

		w.decide("accept", "accepted accepted", last, first)
		w.Get(w.clerk, staffAPI+w.ballotOf(w.poll, 0)).Has(`"signed_on":"` + answeredOn)
		w.Get(w.clerk, staffMotion(w.poll)+"/seal-preflight").Has(`"own_papers":{"agree":0,`)
		w.retract(w.second, 1).Want(200)
		receipts := staffMotion(w.poll) + "/receipts"
		line := w.Get(w.clerk, receipts).Has(`"total":1`, `"sheets":2`, `"collectors":[]`, `"received_at":"`+lastAt,
			`"noted_at":"`+lastAt).Lacks("room").Text("items", 0, "id")
		w.Get(w.clerk, staffMotion(w.poll)).Lacks("papers_unentered")
		w.Post(w.second, receipts+"/"+line+"/strike", object{"reason": "有误"}).Code(409, "receipt_of_answers")
		w.typePaper(2, "oppose", object{"signed_on": answeredOn, "receipt_id": line}).Has(`"receipt_missing":true`)

		w.Post(w.clerk, staffMotion(w.poll)+"/extend", object{"closes_at": w.Now().Add(time.Hour), "reason": "不足"}).Want(200)
		w.wantResult(1, 1)
		ballots := filesIn(t, w.Get(w.clerk, staffMotion(w.poll)+"/evidence.zip").Raw)["ballots.jsonl"]
		if !strings.Contains(string(ballots), `"proof":"accepted"`) || strings.Contains(string(ballots), "online") {
			t.Errorf("%s", ballots)
		}
	})
}

func TestTwoClerksWhoAcceptAtOnceEnterOneAnswerForEachHome(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		survey := w.survey("变迁里", nil)
		for _, home := range []int{0, 0, 1, 2} {
			w.arrive(home, nil).choose("agree").fill(survey, object{"s": "satisfied"})
		}
		w.passClose()
		var both sync.WaitGroup
		for clerk, order := range map[string]string{w.clerk: "ASC", w.second: "DESC"} {
			ids := w.column("SELECT id FROM waiting_answers ORDER BY id " + order)
			both.Go(func() { w.Post(clerk, waitingAnswers+"/decide", object{"accept": ids}).Has(`"total":8`) })
		}
		both.Wait()
		wantText(t, "ballots, sheets, responses and messages", fmt.Sprint(w.count("SELECT COUNT(*) FROM ballots"),
			w.count("SELECT SUM(sheets) FROM paper_receipts"), w.count("SELECT SUM(version) FROM survey_responses"),
			w.count("SELECT COUNT(*) FROM resident_tidings WHERE kind = 'answer_decided'")), "3 3 3 6")
		w.wantResult(3, 0)
	})
}

func TestAnAnswerThatRacesTheSealIsInTheResult(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		var ids []string
		for home := range 6 {
			ids = append(ids, w.arrive(home, nil).choose("agree").id())
		}
		afterwards := w.arrive(6, nil).choose("agree")
		w.typePaper(6, "agree", nil).Want(200)
		w.passClose()
		outcomes := make([]string, len(ids))
		var all sync.WaitGroup
		for i, id := range ids {
			all.Go(func() {
				outcomes[i] = string(w.Post(w.second, waitingAnswers+"/decide", object{"accept": []string{id}}).Raw)
			})
			all.Go(func() { w.Post(w.clerk, staffMotion(w.poll)+"/close", object{}) })
		}
		all.Wait()
		w.Post(w.clerk, staffMotion(w.poll)+"/close", object{}) // unless one of those came last
		w.decide("accept", "too_late", afterwards)
		if accepted := strings.Count(fmt.Sprint(outcomes), `"accepted"`); accepted != len(ids) {
			t.Errorf("the answers are %v", outcomes)
		}
		w.tally().Has(`"status":"closed"`, `"participating":{"heads":7,`, `"undecided":1,`)
		w.verifyResult(w.poll)
	})
}

func TestAPollsQuestionnaireIsAcceptedWithItsChoice(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		var survey string
		w.poll, survey = w.form("变迁里", object{"items": []object{{"code": "roof", "label": "屋面"}}})
		a := w.arrive(0, nil)
		a.read("/me/bindings/"+a.request+"/answer?motion_id="+w.poll).Has("最想改造的内容", "屋面")
		a.try("agree").Want(422).Has("body.answers.w")
		body := object{"motion_id": w.poll, "choice": "agree", "items": []string{"roof"},
			"answers": object{"w": []string{"lift"}, "d": true}}
		a.send(body).Want(422).Has("body.answers.d")
		a.send(withFields(body, object{"sensitive_consents": []string{"d"}})).Want(200)
		w.decide("accept", "accepted", a)
		w.wantResult(1, 0)
		w.tally().Has(`"label":"屋面","heads":1`)
		w.Get(w.clerk, staffAPI+"surveys/"+survey+"/results").Has(`"channels":{"accepted":1}`)
	})
}

func TestStaffNeverTypeOverASurveysAcceptedAnswerAndOnlyAnotherTakesItBack(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		id := w.survey("变迁里", nil)
		survey := staffAPI + "surveys/" + id
		a := w.arrive(0, nil).fill(id, object{"s": "satisfied"})
		b := w.arrive(5, nil).fill(id, object{"s": "satisfied"})
		a.read("/surveys/" + id).Want(404)
		w.Get(w.clerk, survey).Has(`"waiting_answers":2`)
		w.Get(w.clerk, survey+"/results").Has(`"responses":0`)
		w.decide("accept", "accepted accepted", a, b)
		paper := object{"visit": "answered", "relation": "owner", "answers": object{"s": "satisfied"}}
		w.Put(w.second, survey+"/responses/"+w.home(0), paper).Code(409, "owner_has_answered")
		w.Put(w.clerk, survey+"/responses/"+w.home(1), paper).Want(200)
		w.Get(w.clerk, survey+"/doors").Has(`"final":true,"channel":"accepted"`, `"own_acceptance":true`)
		owner, _ := w.claim("owner", 5, "己", "document", "verified")
		w.Put(owner, "/api/v1/surveys/"+id+"/response", answersOf(w.home(5), object{"s": "very_satisfied"})).Want(200)
		w.Get(w.clerk, survey+"/results").Has(`"channels":{"accepted":1,"door":1,"mini_program":1}`)

		back := object{"visit": "nobody_home", "take_back": true}
		w.Put(w.clerk, survey+"/responses/"+w.home(0), back).Code(403, "own_entry")
		for _, home := range []int{0, 1, 5} {
			w.Put(w.second, survey+"/responses/"+w.home(home), back).Want(200)
		}
		w.Get(w.clerk, survey+"/results").Has(`"channels":{"mini_program":1}`)
		a.wantState("not_counted")
		wantPrinted(t, w.Get(w.clerk, survey+"/report.pdf"), "核对后计入0份", "撤回或改录的1份，后由已核实的住户更改的1份")
	})
}

func TestASurveysAnswersAreAcceptedForThirtyDaysUntilItsResultsArePublic(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.Post(w.clerk, staffMotion(w.poll)+"/cancel", object{"reason": "改用问卷"}).Want(200)
		id := w.survey("变迁里", object{"questions": []object{{"code": "c", "type": "yesno", "label": "是否同意改造", "consent": true}}})
		public := w.survey("变迁里", nil)
		w.bind("owner", w.home(0), "owner")
		var all []*answerer
		for home := range 6 {
			all = append(all, w.arrive(home, nil).fill(id, object{"c": true}))
		}
		other := w.arrive(6, nil).fill(public, object{"s": "satisfied"})
		w.Wait(20 * 24 * time.Hour)
		other.send(object{"survey_id": id, "answers": object{"c": true}}).Code(409, "survey_not_open")
		w.Wait(10 * 24 * time.Hour)
		w.logStaffIn()
		w.Post(w.clerk, staffAPI+"surveys/"+public+"/results-page", object{"open": true}).Want(200)
		w.decide("accept", "too_late", other)

		estate := staffAPI + "estates/" + w.estates["变迁里"]
		w.Get(w.clerk, estate+"/way").Lacks(`"passed"`)
		w.decide("accept", "accepted accepted accepted accepted accepted", all[:5]...)
		w.Get(w.clerk, estate+"/way").Lacks(`"passed"`) // the sixth answer still waits
		owner := w.Resident("owner")
		w.Get(owner, "/api/v1/inbox").Has("有人用手机替您家填了改造意愿").Lacks("可以自己改")
		w.Get(owner, "/api/v1/surveys/"+id).Has(`"entered_consent"`, `"accepted":true`)
		all[1].beDecided("verify", nil)
		all[1].token = w.Resident(all[1].openID)
		all[1].read("/surveys/" + id).Has(`"answers":{"c":true}`).Lacks("entered_consent")

		w.Wait(24 * time.Hour)
		w.logStaffIn()
		w.Get(w.clerk, estate+"/way").Has(`"outcome":"passed"`, `"agree_heads":5`)
		w.wantList()
		w.decide("accept", "too_late", all[5])
		wantPrinted(t, w.Get(w.clerk, estate+"/consent.pdf"), "代为录入0份", "核对后计入5份", "未核对的1份")
	})
}
