package journey

import (
	"fmt"
	"regexp"
	"testing"
	"time"
)

func TestAWaitingAnswerCountsNowhereAndCanBeChangedUntilItIsDecided(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.Get("", "/api/v1/public/motions/"+w.poll).Has(`"takes_waiting_answers":true`)
		a := w.arrive(0, object{"name": ""})
		a.try("agree").Code(409, "name_needed")
		a.ask(0, nil).read("/me/home").Has(`"unanswered":[{"motion_id":"` + w.poll)
		a.send(object{"motion_id": w.poll}).Want(422)
		a.send(object{"motion_id": w.poll, "choice": "agree", "items": []string{"moat"}}).Want(422)
		a.send(object{"motion_id": w.home(0), "choice": "agree"}).Want(422)
		a.send(object{"choice": "agree"}).Want(422)
		a.choose("agree").choose("oppose").choose("oppose")
		form := "/me/bindings/" + a.request + "/answer?motion_id=" + w.poll
		a.read(form).Has(`"given":{"choice":"oppose"}`, "是否愿意")
		w.arrive(1, nil).read(form).Want(404)
		a.read("/me/home").Lacks("unanswered")
		w.tally().Has(`"participating":{"heads":0`)
		if n := w.count("SELECT COUNT(*) FROM waiting_answers WHERE content <> '' AND content NOT LIKE '%oppose%'"); n != 1 {
			t.Errorf("%d encrypted answers", n)
		}

		w.wantList("201 ticked")
		w.decide("accept", "accepted", a)
		a.try("agree").Code(409, "answer_decided")
		a.ask(0, nil).try("agree").Code(409, "answer_decided")
		a.wantState("accepted")
		a.read("/inbox").Has("您的回答已计入")
		w.passClose()
		w.arrive(2, nil).try("agree").Code(409, "motion_not_open")
		w.wantResult(0, 1)
	})
}

func TestAPollMadeByAProgramTakesWaitingAnswers(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		draft := w.Post(w.clerk, staffAPI+"motions", object{"kind": "willingness", "title": "意愿征询", "text": "是否同意？",
			"scope":    object{"type": "estate", "id": w.estates["变迁里"]},
			"opens_at": w.Now(), "closes_at": w.Now().AddDate(0, 0, 14)})
		w.poll = draft.Want(201).Has(`"door_list":true`).Text("id")
		w.Post(w.clerk, staffMotion(w.poll)+"/publish", nil).Want(200)
		w.decide("accept", "accepted", w.arrive(0, nil).choose("agree"))
		w.tally().Has(`"participating":{"heads":1`)
	})
}

func TestWhatNeedsAVerifiedHomeTakesNoWaitingAnswer(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		a := w.arrive(0, nil)
		for _, terms := range []object{{"door_list": false}, {"paper_check": "double"}, {"demand_proof": "document"},
			{"kind": "ordinary", "subject": "scheme"}} {
			id := w.put("变迁里", terms)
			a.send(object{"motion_id": id, "choice": "agree"}).Code(409, "verification_needed")
			a.read("/me/bindings").Lacks(`"motion_id":"` + id)
			w.Get("", "/api/v1/public/motions/"+id).Lacks("takes_waiting_answers")
		}
		for _, terms := range []object{{"anonymous": true}, {"unit": "person"}} {
			id := w.survey("变迁里", terms)
			a.send(object{"survey_id": id, "answers": object{"s": "satisfied"}}).Code(409, "verification_needed")
			a.read("/me/bindings/"+a.request+"/answer?survey_id="+id).Code(409, "verification_needed")
		}
	})
}

func TestAnApplicantLearnsNothingOfTheHomeBeforeOrAfterAcceptance(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.typePaper(1, "oppose", nil).Want(200)
		right := w.arrive(0, nil)
		wrong := w.arrive(1, object{"name": "测试庚"})
		idsAndTimes := regexp.MustCompile(`[0-9A-Za-z]{26}|[0-9][0-9.]*`)
		seenBy := func(a *answerer) string {
			return idsAndTimes.ReplaceAllString(fmt.Sprintf("%s %s %s", a.try("agree").Raw, a.read("/me/bindings").Raw,
				a.read("/me/bindings/"+a.request+"/answer?motion_id="+w.poll).Raw), "")
		}
		wantText(t, "a wrong name at a home that has answered", seenBy(wrong), seenBy(right))

		w.decide("accept", "accepted", right)
		w.decide("refuse", "refused", wrong)
		wrong.wantState("not_counted")
		wrong.read("/inbox").Has("没有单独计入", "请打电话").Lacks("已有", "姓名")
		wrong.read("/me/data").Lacks("测试乙", "oppose", "matched")
		right.read("/me/bindings").Has(`"status":"pending"`)
		right.read("/me/entries").Has(`"total":0`)
		w.cast(right.token, w.poll, 0, "oppose").Want(403)
		w.wantResult(1, 1)
		for _, part := range []string{"", "/tally", "/files", "/participation"} {
			right.read("/motions/" + w.poll + part).Want(404)
		}
	})
}

func TestOneAccountAnswersForAtMostThreeHomes(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		a := w.arrive(0, nil).choose("agree").ask(1, nil).choose("agree").ask(2, nil).choose("agree")
		w.Do("DELETE", a.token, ownBindings+"/"+a.request, nil).Want(204)
		a.ask(3, nil).try("agree").Code(409, "too_many_homes")
		a.ask(0, nil).choose("oppose")
		w.wantList("201 look other_name", "301 look other_name")
	})
}

func TestAWaitingAnswerBecomesHerOwnWhenSheIsVerifiedInTime(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		survey := w.survey("变迁里", nil)
		byClerk := w.arrive(0, nil).choose("agree").fill(survey, object{"s": "satisfied", "t": "灯亮了"})
		byDigits := w.arrive(5, nil).choose("oppose")
		tenant := w.arrive(0, object{"relation": "tenant"}).choose("oppose")
		coOwner := w.arrive(2, object{"name": "测试辛"}).choose("agree")
		late := w.arrive(1, object{"name": "测试庚"}).choose("agree")

		byClerk.beDecided("verify", nil)
		byDigits.ask(5, object{"id_last6": listedAt(5).document()[12:]})
		tenant.beDecided("verify", nil)
		for _, clerk := range []string{w.clerk, w.second} {
			w.Post(clerk, staffAPI+"bindings/"+coOwner.request+"/verify",
				object{"list": "co_owner", "reason": "房产证", "correct_rolls": true}).Want(200)
		}
		for _, a := range []*answerer{byClerk, byDigits, coOwner} {
			a.read("/motions/" + w.poll).Has(`"cast_by":"self"`)
			a.read("/me/bindings").Lacks("to_answer", `"answers"`)
		}
		byClerk.read("/surveys/" + survey).Has("灯亮了")

		w.passClose()
		late.beDecided("verify", nil)
		w.wantList("201 look home_has_answered", "301 ticked")
		w.decide("accept", "accepted gone", late, byClerk)
		w.wantResult(3, 1)
	})
}

func TestAWaitingAnswerEndsWithItsRequest(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		rejected := w.arrive(0, nil).choose("agree")
		withdrawn := w.arrive(1, nil).choose("agree")
		ended := w.arrive(2, nil).choose("agree")
		rejected.beDecided("reject", object{"reason": "不是本人"})
		w.Do("DELETE", withdrawn.token, ownBindings+"/"+withdrawn.request, nil).Want(204)
		ended.beDecided("end", object{"reason": "冒用"})
		w.wantList()
		w.decide("accept", "refused gone refused", rejected, withdrawn, ended)
		rejected.wantState("not_counted")
		rejected.try("agree").Code(409, "binding_decided")

		w.Do("DELETE", rejected.token, ownBindings+"/"+rejected.request, nil).Want(204)
		for home, a := range []*answerer{rejected, withdrawn, ended} {
			a.ask(home, nil).choose("agree")
		}
		w.wantList("201 look refused_before", "301 ticked", "401 look refused_before")

		w.decide("accept", "accepted", withdrawn)
		withdrawn.beDecided("end", object{"reason": "冒用", "cause": "not_the_person"})
		w.endings(1).Has("回答过“改造意愿”并已计入")
	})
}

func TestARequestToAnswerIsNoTaskUntilSomethingNeedsHerVerified(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		a := w.arrive(0, nil).choose("agree")
		b := w.arrive(1, nil)
		w.wantTasks("answers 1, requests 0, estates 0")
		w.Get(w.clerk, staffAPI+"bindings?status=pending").Has(`"total":0`)
		a.read("/me/home").Has(`"to_answer":true`).Lacks("verify_for")

		collection := w.Post(w.clerk, staffAPI+"collections", object{"scope": object{"type": "estate", "id": w.estates["变迁里"]},
			"title": "改造出资", "basis": "per_home", "amount_fen": 10000, "due_on": w.day(30)}).Want(201).Text("id")
		w.Post(w.clerk, staffAPI+"collections/"+collection+"/publish", nil).Want(200)
		a.read("/me/home").Has(`"verify_for":"collection"`)
		w.Post(w.clerk, lifts, w.variant(object{"sharing": object{"mode": "coefficient",
			"coefficients": object{"2": 1, "3": 1, "4": 1, "5": 1, "6": 1, "7": 1, "8": 1}}})).Want(201)
		a.read("/me/home").Has(`"verify_for":"lift"`)
		w.openVote()
		a.read("/me/home").Has(`"verify_for":"vote"`)
		w.wantTasks("answers 1, requests 0, estates 1")
		w.Get(w.clerk, staffAPI+"bindings?queue=to_answer").Has(`"total":2`)

		w.addDetails(b.token, b.request, object{"to_answer": false}).Want(200).Lacks("to_answer")
		w.wantTasks("answers 1, requests 1, estates 1")
	})
}

func TestWaitingAnswersAndTheirRequestsExpire(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		const day = 24 * time.Hour
		wantStored := func(after time.Duration, want string) {
			t.Helper()
			w.Wait(after)
			w.runJobs()
			wantText(t, "stored", fmt.Sprintf("contents %d, accounts %d, names %d, requests %d",
				w.count("SELECT COUNT(*) FROM waiting_answers WHERE content <> ''"),
				w.count("SELECT COUNT(*) FROM waiting_answers WHERE resident_id <> ''"),
				w.count("SELECT COUNT(*) FROM waiting_answers WHERE name <> ''"),
				w.count("SELECT COUNT(*) FROM bindings WHERE status = 'pending'")), want)
		}
		undecided := w.arrive(0, nil).choose("oppose")
		undecided.read("/me/data").Has("oppose")
		w.decide("accept", "accepted", w.arrive(1, nil).choose("agree"))
		w.decide("refuse", "refused", w.arrive(2, object{"to_answer": false}).choose("agree"))
		w.Do("DELETE", w.arrive(3, nil).choose("agree").token, "/api/v1/me", nil).Want(204)
		w.wantList("201 ticked")
		w.typePaper(0, "agree", nil).Want(200) // so that the seal does not wait for her answer
		w.wantResult(2, 0)
		undecided.wantState("not_counted")
		wantStored(0, "contents 1, accounts 3, names 1, requests 3")
		undecided.read("/inbox").Has("没有单独计入")
		wantStored(29*day, "contents 1, accounts 3, names 1, requests 3")
		wantStored(day, "contents 0, accounts 3, names 1, requests 3")

		w.logStaffIn()
		undecided.token = w.Resident(undecided.openID)
		undecided.fill(w.survey("变迁里", nil), object{"s": "satisfied"})
		wantStored(334*day, "contents 0, accounts 4, names 1, requests 3")
		wantStored(day, "contents 0, accounts 4, names 1, requests 2")
		wantStored(30*day, "contents 0, accounts 4, names 1, requests 1")
		wantStored(3*365*day, "contents 0, accounts 0, names 0, requests 1")
		w.logStaffIn()
		w.verifyResult(w.poll, "核对后计入1份", "不予计入或本人撤回的2份，未核对的1份")
	})
}
