package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// waitingVote is an owners' vote of twelve that closes after 10 minutes, and whose counting ends after 20.
type waitingVote struct {
	*twelveOwners
	t                    *testing.T
	colleague, community string
	opened               time.Time
	openedOn             string
}

func eachWaitingVote(t *testing.T, check string, test func(t *testing.T, v *waitingVote)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := &waitingVote{twelveOwners: openTwelve(t, h), t: t}
		v.hold("motions", withFields(rulesQuestion, fields{"paper_check": check, "count_until": v.Now().Add(20 * time.Minute)}))
		v.opened, v.openedOn = v.Now(), v.day(0)
		v.logStaffIn()
		test(t, v)
	})
}

func (v *waitingVote) logStaffIn() {
	v.clerk = v.Staff(model.RoleStreet, apitest.Street)
	v.colleague = v.Staff(model.RoleStreet, apitest.Street)
	v.community = v.Staff(model.RoleCommunity, v.column("SELECT area_code FROM motions")[0])
}

func (v *waitingVote) typeYes(owner int, line string) apitest.Answer {
	paper := fields{"choice": "agree", "signed_on": v.openedOn}
	if line != "" {
		paper["receipt_id"] = line
	}
	return v.enter(owner, paper)
}

func (v *waitingVote) typeYeses(from, to int, line string) {
	v.t.Helper()
	for owner := from; owner <= to; owner++ {
		v.typeYes(owner, line).Want(200)
	}
}

func (v *waitingVote) logBox(token string, sheets int, more fields) apitest.Answer {
	return v.Post(token, v.staff+"/receipts", withFields(fields{"way": "box", "place": "门厅", "sheets": sheets,
		"collectors": []string{"甲某", "乙某"}, "received_at": v.opened}, more))
}

func (v *waitingVote) writeOff(sheets int) (path string) {
	v.t.Helper()
	list := v.Post(v.clerk, v.staff+"/write-offs", fields{"sheets": sheets, "reason": "被水泡了"}).Want(200)
	return v.staff + "/write-offs/" + list.Text("items", len(list.Items("items"))-1, "id")
}

func (v *waitingVote) sayNoneCame(token string) apitest.Answer {
	return v.Put(token, checklists+v.id+"/enter_papers", fields{"done": true})
}

// wantMatters checks that the vote's page, its preflight and the refusal of its seal name the same matters, each
// written as its code and count. With none, it does not seal.
func (s *street) wantMatters(motion string, want ...string) {
	s.T.Helper()
	for _, path := range []string{staffMotion(motion), staffMotion(motion) + "/seal-preflight"} {
		page := s.Get(s.clerk, path).Want(200).Lacks("would_decide")
		matters, _ := page.At("open_matters").([]any)
		var got []string
		for i := range matters {
			got = append(got, fmt.Sprint(page.Text("open_matters", i, "code"), " ", page.Number("open_matters", i, "count")))
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			s.T.Fatalf("%s has the matters %v, want %v", path, got, want)
		}
	}
	if len(want) == 0 {
		return
	}
	code := "result_not_ready"
	if strings.Contains(fmt.Sprint(want), "denial_open") {
		code = "denial_open"
	}
	refusal := s.Post(s.clerk, staffMotion(motion)+"/close", fields{"reason": "数完了"}).Code(409, code)
	if len(refusal.Items("errors")) != len(want) || !strings.HasPrefix(want[0], refusal.Text("errors", 0, "location")) {
		s.T.Fatalf("the seal is refused with %s, want %v", refusal.Raw, want)
	}
}

// passCountingOf moves the clock just past a vote's end of counting, and runs the job that seals.
func (s *street) passCountingOf(motion string) {
	s.T.Helper()
	until, err := time.Parse(time.RFC3339, s.Get(s.clerk, staffMotion(motion)).Text("count_until"))
	apitest.Check(s.T, err)
	s.Wait(until.Sub(s.Now()) + time.Second)
	apitest.Check(s.T, s.Voting.SealDue(s.T.Context()))
}

func (v *waitingVote) wantStatusByClock(want string) apitest.Answer {
	v.t.Helper()
	v.passCountingOf(v.id)
	v.logStaffIn()
	page := v.Get(v.clerk, v.staff).Want(200)
	wantText(v.t, "status", page.Text("status"), want)
	return page
}

func (v *waitingVote) wantResult(outcome string, printed ...string) {
	v.t.Helper()
	wantText(v.t, "outcome", v.Get(v.clerk, v.staff+"/tally").Want(200).Text("outcome"), outcome)
	(&households{stairwell: &stairwell{street: v.street}}).verifyResult(v.id, printed...)
}

func TestTheClockWaitsWithoutLimitForTimelyPapersThatAwaitTheirCheck(t *testing.T) {
	eachWaitingVote(t, "double", func(t *testing.T, v *waitingVote) {
		v.typeYeses(3, 12, "")
		v.Wait(11 * time.Minute)
		v.wantMatters(v.id, "paper_unconfirmed 10")
		v.Get(v.clerk, v.staff).Has(`"own":true`, "1栋1单元301")
		v.Get(v.colleague, v.staff).Has(`"own":false`)
		v.Get(v.clerk, staffAPI+"todo").Has(`"open_matters"`, "10 张纸质票等同事核对").Lacks(`"overdue":1`)

		for range 10 {
			v.wantStatusByClock("counting").Has(`"postponed_from"`)
		}
		v.Get(v.community, staffAPI+"todo").Has("10 张纸质票等同事核对", `"overdue":1`)
		v.Get(v.clerk, v.staff+"/result.pdf").Code(409, "motion_not_closed")

		for _, voter := range v.voterIDs[2:] {
			v.Post(v.colleague, v.staff+"/ballots/"+voter+"/confirm", nil).Want(200)
		}
		v.wantMatters(v.id)
		v.Get(v.clerk, staffAPI+"todo").Lacks(`"open_matters"`)
		v.wantStatusByClock("closed")
		v.wantResult("passed", "封存推迟70天", "计票原定于")
	})
}

func TestStaffCanFinishAMatterBeforeTheJobHasPostponedTheVote(t *testing.T) {
	eachWaitingVote(t, "double", func(t *testing.T, v *waitingVote) {
		v.typeYeses(1, 1, "")
		v.Wait(21 * time.Minute)
		v.Post(v.colleague, v.staff+"/ballots/"+v.voterIDs[0]+"/confirm", nil).Want(200)
		v.seal()
		v.wantResult("not_passed", "封存推迟不到1天")
	})
}

func TestPapersTypedWithoutALineDoNotHideAnUntypedBox(t *testing.T) {
	for name, wait := range map[string]time.Duration{"opened before the close": time.Minute, "after it": 11 * time.Minute} {
		t.Run(name, func(t *testing.T) {
			eachWaitingVote(t, "single", func(t *testing.T, v *waitingVote) {
				v.typeYeses(1, 6, "")
				received := v.Now().Add(time.Minute)
				v.Wait(wait)
				line := v.logBox(v.clerk, 4, fields{"received_at": received}).Want(201).Text("id")
				v.wantMatters(v.id, "papers_unentered 4")
				v.wantStatusByClock("counting")
				v.typeYeses(7, 10, line)
				v.wantStatusByClock("closed")
				v.wantResult("passed")
			})
		})
	}
}

func TestALineForPapersThatAreTypedAlreadyLeavesOnlyTheRestOpen(t *testing.T) {
	eachWaitingVote(t, "single", func(t *testing.T, v *waitingVote) {
		v.typeYeses(1, 6, "")
		v.Wait(11 * time.Minute)
		v.logBox(v.clerk, 6, fields{"already_entered": true}).Want(201)
		v.wantMatters(v.id)
		v.logBox(v.clerk, 2, fields{"already_entered": true}).Want(201)
		v.wantMatters(v.id, "papers_unentered 2")
	})
}

func TestAWriteOffNeedsAColleagueAndIsPrinted(t *testing.T) {
	eachWaitingVote(t, "single", func(t *testing.T, v *waitingVote) {
		v.Wait(11 * time.Minute)
		line := v.logBox(v.clerk, 12, nil).Want(201).Text("id")
		v.typeYeses(1, 9, line)
		v.Post(v.clerk, v.staff+"/write-offs", fields{"sheets": 4, "reason": "被水泡了"}).Want(422).Has("只有 3 张")
		v.Post(v.clerk, v.staff+"/write-offs", fields{"sheets": 3, "reason": " "}).Want(422)
		all := v.writeOff(3)
		v.Post(v.clerk, v.staff+"/write-offs", fields{"sheets": 3, "reason": "又点了一次"}).Want(422)
		v.Post(v.clerk, all+"/confirm", nil).Code(403, "own_write_off")
		v.wantMatters(v.id, "papers_unentered 3")
		v.Post(v.community, all+"/confirm", nil).Want(200)
		v.wantMatters(v.id)

		v.typeYes(10, line).Code(409, "papers_written_off")
		v.enter(9, fields{"choice": "abstain", "signed_on": v.openedOn, "receipt_id": line, "reason": "看错了"}).Want(200)
		v.Do("DELETE", v.clerk, all, nil).Want(204)
		v.typeYeses(10, 10, line)
		v.wantMatters(v.id, "papers_unentered 2")
		rest := v.writeOff(2)
		v.Post(v.colleague, rest+"/confirm", nil).Want(200)
		v.seal()
		v.Do("DELETE", v.clerk, rest, nil).Code(409, "motion_not_open")
		v.Get(v.clerk, v.staff+"/receipts").Lacks("struck")
		v.wantResult("passed", "2张登记过的纸质票没有录入，已核销", "经两名工作人员确认核销。理由：被水泡了")
	})
}

func TestStrikingALineWithdrawsTheWriteOffs(t *testing.T) {
	eachWaitingVote(t, "single", func(t *testing.T, v *waitingVote) {
		line := v.logBox(v.clerk, 5, nil).Want(201).Text("id")
		v.Post(v.colleague, v.writeOff(2)+"/confirm", nil).Want(200)
		v.Post(v.clerk, v.staff+"/receipts/"+line+"/strike", fields{"reason": "数错了"}).Want(200)
		v.Post(v.colleague, v.staff+"/receipts/"+line+"/strike", fields{}).Want(200)
		v.logBox(v.clerk, 3, nil).Want(201)
		v.wantMatters(v.id, "papers_unentered 3")
	})
}

func TestTwoPeopleSayThatNoPrintedPaperCameBack(t *testing.T) {
	eachWaitingVote(t, "single", func(t *testing.T, v *waitingVote) {
		v.Post(v.clerk, staffAPI+"sheets/print", fields{"motion_ids": []string{v.id}}).Want(200)
		v.wantMatters(v.id, "papers_untyped 1")
		v.sayNoneCame(v.community).Want(422)
		v.sayNoneCame(v.clerk).Want(204)
		v.sayNoneCame(v.colleague).Want(204)
		v.wantMatters(v.id) // The street could seal early now.

		v.Wait(11 * time.Minute)
		v.wantMatters(v.id, "papers_untyped 1")
		v.sayNoneCame(v.community).Want(204)
		v.sayNoneCame(v.community).Want(204)
		v.wantMatters(v.id, "papers_untyped 1")
		v.Get(v.community, v.staff).Has(`"own":true,"confirmed":false`)
		v.sayNoneCame(v.clerk).Want(204)
		v.wantStatusByClock("closed")
		v.wantResult("not_passed", "经两名工作人员确认，没有收回纸质票")
	})
}

func TestALineAfterTheFirstEndOfCountingNeedsTheStreetAndIsPrintedApart(t *testing.T) {
	eachWaitingVote(t, "single", func(t *testing.T, v *waitingVote) {
		v.Wait(11 * time.Minute)
		first := v.logBox(v.community, 8, nil).Want(201).Text("id")
		v.typeYeses(1, 7, first)
		v.wantStatusByClock("counting").Has(`"late_receipts":true`)
		v.typeYeses(8, 8, first)
		v.typeYeses(9, 10, first)
		v.wantMatters(v.id, "receipt_missing 2")

		v.logBox(v.community, 2, fields{"reason": "二号票箱"}).Code(403, "late_receipt_by_street")
		v.logBox(v.clerk, 2, nil).Want(422).Has("body.reason")
		late := v.logBox(v.clerk, 2, fields{"reason": "二号票箱漏开了"}).Want(201).Text("id")
		v.Post(v.clerk, v.staff+"/receipts/"+late+"/papers", fields{"voter_ids": v.voterIDs[8:10]}).Want(200)
		v.seal()
		v.wantResult("passed", "2张纸质票在原定计票期过后才登记", "据此计入的是：1栋1单元901、1栋1单元1001。理由：二号票箱漏开了")
	})
}

func TestAnOutageInAPostponedWeekHoldsNothing(t *testing.T) {
	eachWaitingVote(t, "double", func(t *testing.T, v *waitingVote) {
		v.typeYeses(1, 1, "")
		v.wantStatusByClock("counting")
		apitest.Check(t, v.Voting.StartHeartbeat(t.Context()))
		v.wantStatusByClock("counting").Has(`"hold":null`) // No server ran for the whole week.
	})
}

func TestAVoteThatNobodyCanFinishCanBeCancelled(t *testing.T) {
	eachWaitingVote(t, "double", func(t *testing.T, v *waitingVote) {
		v.typeYeses(1, 1, "")
		v.wantStatusByClock("counting").Has(`"cancel"`)
		v.Post(v.community, v.staff+"/cancel", fields{"reason": "没有人能核对"}).Want(200)
		v.Get(v.clerk, staffAPI+"todo").Lacks(`"open_matters"`)
	})
}

func TestTheSealWaitsForASalesRollCorrection(t *testing.T) {
	t.Parallel()
	for verb, heads := range map[string]float64{"apply": 0, "refuse": 1} {
		t.Run(verb, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				motion := w.openVote()
				w.enterYes(motion, 0, nil)
				w.sellDaysAgo(0, 30)
				w.wantMatters(motion, "correction_waiting 1")
				corrections := staffMotion(motion) + "/roll-corrections"
				var body any
				if verb == "refuse" {
					body = fields{"reason": "过户日期填错了"}
				}
				w.Post(w.second, corrections+"/"+w.Get(w.clerk, corrections).Text("items", 0, "id")+"/"+verb, body).Want(200)
				w.closeAndVerify(motion)
				w.wantTurnout(motion, heads)
			})
		})
	}
}

func TestLoggedPapersAreTypedAndCheckedWhileADenialHoldsTheVote(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion, signedOn := w.openVote(), w.day(0)
		line := w.Post(w.clerk, staffMotion(motion)+"/receipts", fields{"way": "box", "place": "门厅", "sheets": 3,
			"collectors": []string{"甲某", "乙某"}, "received_at": w.Now()}).Want(201).Text("id")
		w.enterYes(motion, 0, nil)
		w.denyAtCounter(w.clerk, motion, 0, "甲").Want(201)
		w.passCountingOf(motion)
		w.clerk, w.second = w.Staff(model.RoleStreet, apitest.Street), w.Staff(model.RoleStreet, apitest.Street)
		w.Get(w.clerk, staffMotion(motion)).Has(`"reason":"denial_open"`, `"enter_paper"`, `"late_receipts":true`)
		w.wantMatters(motion, "papers_unentered 2", "denial_open 1")
		w.enterYes(motion, 1, fields{"receipt_id": line, "signed_on": signedOn})

		w.decideDoubt(w.second, w.wantDoubts("ballot denied")[0], "struck").Want(200).Has("还不能封存")
		w.Wait(time.Second)
		w.wantMatters(motion, "papers_unentered 1") // The struck paper was typed.
		w.confirmWriteOff(motion, 1)
		w.closeAndVerify(motion, "计票原定于")
		w.wantTurnout(motion, 1)
	})
}
