package journey

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

// answerAll has the listed owners of the first homes give one answer.
func (w *namesOnly) answerAll(homes int, choice string) (all []*answerer) {
	for home := range homes {
		all = append(all, w.arrive(home, nil).choose(choice))
	}
	return all
}

func (w *namesOnly) acceptAll(all []*answerer) {
	w.t.Helper()
	w.decide("accept", strings.TrimSpace(strings.Repeat("accepted ", len(all))), all...)
}

// passCounting moves the clock just past the poll's end of counting, and runs no job.
func (w *namesOnly) passCounting() {
	until, err := time.Parse(time.RFC3339, w.Get(w.clerk, staffMotion(w.poll)).Text("count_until"))
	apitest.Check(w.t, err)
	w.Wait(until.Sub(w.Now()) + time.Second)
	w.logStaffIn()
}

func (w *namesOnly) wantStatusByClock(want string) {
	w.t.Helper()
	w.passCounting()
	apitest.Check(w.t, w.Voting.SealDue(w.t.Context()))
	wantText(w.t, "status", w.Get(w.clerk, staffMotion(w.poll)).Text("status"), want)
}

// wantLastMessage compares the newest message about her answers.
func (a *answerer) wantLastMessage(want string) {
	a.w.t.Helper()
	inbox := a.w.Get(a.w.Resident(a.openID), "/api/v1/inbox").Want(200)
	for i := range inbox.Items("items") {
		if inbox.Text("items", i, "kind") == "answer_decided" {
			wantInText(a.w.t, inbox.Text("items", i, "text"), want)
			return
		}
	}
	a.w.t.Errorf("she was told nothing: %s", inbox.Raw)
}

func (d *smsDesk) printForms() {
	d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{d.motion}}).Want(200)
}

func (d *smsDesk) wantStatusByClock(days time.Duration, want string) apitest.Answer {
	d.T.Helper()
	d.waitUntil(days*24 + 18)
	apitest.Check(d.T, d.Voting.SealDue(d.T.Context()))
	poll := d.Get(d.clerk, d.path).Want(200)
	d.wantText(poll.Text("status"), want)
	return poll
}

func TestWaitingAnswersLastUntilTheSealInEitherOrderOfTheJobs(t *testing.T) {
	t.Parallel()
	for _, order := range []string{"seal end", "end seal", "end"} {
		t.Run(order, func(t *testing.T) {
			t.Parallel()
			eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
				w.poll = w.put("变迁里", object{"count_until": w.Now().Add(48 * time.Hour)})
				all := w.answerAll(6, "agree")
				w.passCounting()
				jobs := map[string]func(context.Context) error{"seal": w.Voting.SealDue, "end": w.Waiting.EndOverdue}
				for name := range strings.FieldsSeq(order) {
					apitest.Check(t, jobs[name](t.Context()))
				}
				w.Get(w.clerk, waitingAnswers).Has(`"total":6`)
				all[0].token = w.Resident(all[0].openID)
				all[0].wantState("waiting")
				w.acceptAll(all)
				w.Get(w.clerk, staffAPI+"inbox").Has("6 份手机作答还没核对")
				w.wantStatusByClock("closed")
				w.tally().Has(`"outcome":"passed"`, `"undecided":0`)
				w.verifyResult(w.poll)
			})
		})
	}
}

func TestTheClockWaitsForAnswersWithoutLimit(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.poll = w.put("变迁里", object{"count_until": w.Now().Add(48 * time.Hour)})
		all := w.answerAll(6, "agree")
		for range 10 {
			w.wantStatusByClock("counting")
			w.runJobs()
			w.Get(w.clerk, staffMotion(w.poll)).Has(`"answers":6`)
			w.Get(w.clerk, staffAPI+"todo").Has(`"count":6,"overdue":6`)
		}
		w.wantMatters(w.poll, "answers_waiting 6")
		w.Get(w.clerk, boardPath).Has("6 份手机作答还没核对").Lacks(`"close"`)
		w.acceptAll(all)
		w.wantStatusByClock("closed")
		w.verifyResult(w.poll, "出结果推迟70天")

		w.exec(`UPDATE motions SET left_uncounted = '{"answers":6}' WHERE id = ?`, w.poll) // as 0.7.0 stored it
		w.verifyResult(w.poll, "出结果时，有6份手机作答未核对")
	})
}

func TestTheClockDoesNotWaitForAnAnswerThatCannotCount(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.answerAll(1, "agree")
		w.typePaper(0, "agree", nil).Want(200)
		w.wantStatusByClock("closed")
		w.tally().Has(`"undecided":1`)
	})
}

func TestTheClockWaitsForDeclaredForms(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		paper := object{"channel": "paper", "choice": "agree", "signed_on": d.today()}
		received := d.Now()
		d.waitUntil(72 + 9)
		paper["receipt_id"] = d.Post(d.clerk, d.path+"/receipts", object{"way": "box", "place": "门厅", "sheets": 18,
			"collectors": []string{"甲某", "乙某"}, "received_at": received}).Want(201).Text("id")
		d.Put(d.clerk, d.ballotPath(0), paper).Want(200)
		d.Get(d.clerk, staffAPI+"board").Has(`"overdue":false`)
		d.wantStatusByClock(2, "counting").Has(`"declared":17`)
		d.Get(d.clerk, staffAPI+"inbox").Has("17 张征询表登记了还没录入")
		d.wantPollStep("count_and_seal", "录入征询表").Has("17 张征询表登记了还没录入")
		d.Get(d.clerk, staffAPI+"board").Has(`"overdue":true`)

		for i := 1; i < 18; i++ {
			d.Put(d.clerk, d.ballotPath(i), paper).Want(200)
		}
		d.wantMatters(d.motion)
		d.wantStatusByClock(7, "closed")
		d.wantText(d.Get(d.clerk, d.path+"/tally").Text("outcome"), "passed")
		d.wantSoundBundle(18)
		wantInText(t, printedWords(t, d.Get(d.clerk, d.path+"/result.pdf")), "-出结果时")
	})
}

func TestAClosedPollWithoutATypedFormLeadsToTheTyping(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		sayNoPapers := func() {
			d.Put(d.clerk, staffAPI+"checklists/"+d.motion+"/enter_papers", object{"done": true}).Want(204)
		}
		d.waitUntil(72 + 9)
		way := d.wantPollStep("count_and_seal", "录入征询表").Has("?do=enter_papers")
		d.wantText(fmt.Sprint(way.At("next", "checklist", 1, "done"), way.At("next", "checklist", 1, "tickable")), "false true")
		d.Get(d.clerk, d.path).Has(`"none_typed":true`).Lacks("open_matters")
		sayNoPapers()
		d.wantPollStep("count_and_seal", "延长或出结果").Has("没有纸质的")

		d.extendPoll(d.clerk, d.hour(18)).Want(200)
		d.printForms()
		d.wantStatusByClock(14, "counting").Has(`"printed":true`) // ten working days
		d.wantPollStep("count_and_seal", "录入征询表")
		d.Get(d.clerk, d.path+"/seal-preflight").Has("papers_untyped")
		sayNoPapers()
		d.wantStatusByClock(7, "closed")
	})
}

func TestAnExtensionEndsAPostponement(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		d.printForms()
		d.wantStatusByClock(5, "counting")
		d.wantStatusByClock(7*7, "counting")
		d.extendPoll(d.clerk, d.hour(24+18)).Want(200)
		d.wantStatusByClock(14, "counting")
		d.Get(d.clerk, staffAPI+"board").Has(`"overdue":false`)
		d.wantStatusByClock(1+7*7, "counting")
		d.confirmNoneCame(d.motion)
		d.wantStatusByClock(7, "closed")
		wantPrinted(t, d.Get(d.clerk, d.path+"/result.pdf"), "出结果推迟56天")
	})
}

func TestAnswersThatStaffTypeOverNeedAttentionAndTheirAuthorsAreTold(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		answered    string
		isTakenBack bool
		isDoubted   bool
	}{
		"noes":                        {"oppose", false, true},
		"noes that were taken back":   {"oppose", true, true},
		"yeses, which change nothing": {"agree", false, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
				all := w.answerAll(6, c.answered)
				w.acceptAll(all)
				w.Wait(time.Second)
				for home, a := range all {
					if c.isTakenBack {
						w.retract(w.second, home).Want(200)
					}
					w.typePaper(home, "agree", object{"reason": "又交了征询表"}).Want(200)
					a.wantLastMessage("这一份没有单独计入 每户只算一份 请打电话")
				}
				w.wantResult(6, 0, "手机作答被工作人员改录或撤回的6份")
				w.wantMention(w.clerk, boardPath, "doubted_motion_id", c.isDoubted)
			})
		})
	}
}

func TestAnAuthorIsToldWheneverStaffChangeWhetherHerAnswerCounts(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		survey := w.survey("变迁里", nil)
		all := w.answerAll(3, "oppose")
		w.acceptAll(all)
		w.Wait(time.Second)
		w.typePaper(0, "agree", object{"reason": "又交了征询表"}).Want(200)
		w.Wait(time.Second)
		w.retract(w.second, 0).Want(200)
		all[0].wantLastMessage("已计入")

		w.decide("accept", "accepted", all[0].fill(survey, object{"s": "satisfied"}))
		w.Wait(time.Second)
		w.Put(w.second, staffAPI+"surveys/"+survey+"/responses/"+w.home(0), object{"visit": "nobody_home", "take_back": true}).Want(200)
		all[0].wantLastMessage("没有单独计入")

		w.Do("DELETE", all[1].token, "/api/v1/me", nil).Want(204)
		w.retract(w.second, 1).Want(200)
		if n := w.count("SELECT COUNT(*) FROM resident_tidings WHERE about_id = ?", all[1].id()); n > 0 {
			t.Errorf("a closed account has %d messages", n)
		}

		w.passClose()
		line := w.Post(w.clerk, staffMotion(w.poll)+"/receipts", object{"way": "box", "place": "门厅", "sheets": 1,
			"collectors": []string{"甲某", "乙某"}, "received_at": w.Now().Add(-time.Hour)}).Want(201).Text("id")
		w.typePaper(2, "agree", object{"reason": "又交了征询表", "receipt_id": line}).Want(200)
		all[2].wantLastMessage("没有单独计入")
	})
}

func TestPapersSayHowManyAnswersWereAcceptedAgainstAFlag(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		var flagged []*answerer
		for _, first := range []int{0, 3} {
			account := w.arrive(first, nil).choose("agree")
			flagged = append(flagged, account)
			for home := first + 1; home < min(first+3, 5); home++ {
				again := *account
				flagged = append(flagged, again.ask(home, object{"phone_code": ""}).choose("agree"))
			}
		}
		w.acceptAll(slices.Concat(flagged, []*answerer{w.arrive(5, nil).choose("agree")}))
		const words = "工作人员仍予通过的5份"
		summary := staffAPI + "estates/" + w.estates["变迁里"] + "/consent.pdf"
		w.wantResult(6, 0, words)
		w.tally().Has(`"unmatched":0`, `"flagged":5`)
		wantPrinted(t, w.Get(w.clerk, summary), words)

		w.exec("UPDATE waiting_answers SET was_flagged = NULL WHERE id = ?", flagged[0].id()) // as 0.6.0 stored it
		w.Get(w.clerk, staffMotion(w.poll)).Has(`"accepted":6`).Lacks("flagged")
		wantInText(t, printedWords(t, w.Get(w.clerk, summary)), "-仍予通过")
	})
}

func TestARowRefusedBecauseItsHomeHadAnsweredLeavesNoMark(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		all := w.answerAll(2, "agree")
		w.openPaper(w.clerk, w.poll, 0).Has(`"answer_waits":true`)
		w.openPaper(w.clerk, w.poll, 2).Want(200).Lacks("answer_waits")
		w.typePaper(0, "agree", nil).Want(200)
		w.decide("refuse", "refused refused", all...)
		w.openPaper(w.clerk, w.poll, 0).Want(200).Lacks("answer_waits")

		survey := w.survey("变迁里", nil)
		for _, a := range all {
			a.fill(survey, object{"s": "satisfied"})
		}
		w.wantList("201 ticked", "301 look refused_before")
	})
}
