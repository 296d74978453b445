package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (w *households) openPoll() string { return w.put("变迁里", object{"paper_check": "double"}) }

func (w *households) openAssembly() (id string) {
	w.T.Helper()
	draft := w.motionFor("变迁里", object{"motions": []fields{rulesQuestion, companyQuestion}})
	delete(draft, "kind")
	delete(draft, "text")
	id = w.Post(w.clerk, staffAPI+"assemblies", draft).Want(201).Text("id")
	w.Post(w.clerk, staffAPI+"assemblies/"+id+"/publish", nil).Want(200)
	return id
}

// wantPostponed lets the clock pass a vote's end of counting, and checks that the vote waits, on no hold, as a task.
func (w *households) wantPostponed(motion, words string) {
	w.T.Helper()
	w.passCountingOf(motion)
	w.clerk = w.Staff(model.RoleStreet, apitest.Street)
	w.second = w.Staff(model.RoleStreet, apitest.Street)
	w.Get(w.clerk, staffMotion(motion)).Has(`"status":"counting"`, `"postponed_from"`, `"hold":null`)
	w.Get(w.clerk, staffAPI+"todo").Has(words)
}

func TestAPollWaitsForItsDeniedPapersOnNoHold(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, _ := importNames(h, "测试甲", "测试乙", "测试丙", "测试丁")
		w.second = w.Staff(model.RoleStreet, apitest.Street)
		poll := w.openPoll()
		for home := range 4 {
			w.enterYes(poll, home, nil)
		}
		w.denyAtCounter(w.clerk, poll, 0, "甲").Want(201)
		w.denyAtCounter(w.clerk, poll, 1, "乙").Want(201)
		w.Post(w.clerk, staffMotion(poll)+"/close", fields{"reason": "都答了"}).Code(409, "result_not_ready").Has("denial_open")
		w.Get(w.clerk, staffMotion(poll)+"/seal-preflight").Has(`"code":"denial_open","count":2`).Lacks("照常计入")
		w.wantPostponed(poll, "2 户业主否认代录的票")

		for _, id := range w.wantDoubts("ballot denied", "ballot denied") {
			w.decideDoubt(w.second, id, "struck").Want(200)
		}
		w.closeAndVerify(poll, "未通过")
		w.wantTurnout(poll, 2)
	})
}

func TestTheSealWaitsForAProposedDeathThatConcernsABallot(t *testing.T) {
	t.Parallel()
	for name, open := range map[string]func(*households) string{"vote": (*households).openVote, "poll": (*households).openPoll} {
		for verb, heads := range map[string]float64{"confirm": 0, "decline": 1} {
			t.Run(name+" "+verb, func(t *testing.T) {
				eachHouseholds(t, func(t *testing.T, w *households) {
					motion := open(w)
					death := w.reportDeath(0, 30).Want(200).Text("id")
					w.wantMatters(motion)
					w.enterYes(motion, 0, nil)
					w.wantMatters(motion, "ending_waiting 1")
					w.Get(w.clerk, staffMotion(motion)).Has(`"own":true`, "1栋1单元201")
					w.wantPostponed(motion, "1 户登记了去世或解除绑定")

					w.act(w.second, death, verb).Want(200)
					if verb == "confirm" {
						w.wantMatters(motion, "doubt_open 1")
						w.strikeTogether(w.second, w.wantDoubts("ballot not_entitled")...)
					}
					w.closeAndVerify(motion)
					w.wantTurnout(motion, heads)
				})
			})
		}
	}
}

func TestAProposalThatPutsNoBallotInDoubtDelaysNoSeal(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		owner, binding := w.claim("owner", 2, "丁", "document", "verified")
		w.cast(owner, motion, 2, "agree").Want(200)
		w.enterYes(motion, 0, nil)
		w.enterYes(motion, 1, nil)
		w.reportDeath(0, 0).Want(200)  // after she signed
		w.reportDeath(1, 30).Want(200) // her co-owner may have signed
		w.endBinding(binding, "phone_changed")
		w.wantMatters(motion)
		w.closeAndVerify(motion)
		w.wantTurnout(motion, 3)
	})
}

func TestTheSealWaitsForAnImpostorsBallot(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		vote, poll, assembly := w.openVote(), w.openPoll(), w.openAssembly()
		stranger, binding := w.claim("stranger", 0, "甲", "phone", "verified")
		w.cast(stranger, vote, 0, "agree").Want(200)
		w.cast(stranger, poll, 0, "agree").Want(200)
		questions := w.Get(w.clerk, staffAPI+"assemblies/"+assembly).Want(200)
		voter, _ := homeOf(w.voters(assembly)[0])
		w.Put(stranger, "/api/v1/assemblies/"+assembly+"/ballots/"+voter, fields{"answers": []fields{
			{"motion_id": questions.Text("motions", 0, "id"), "choice": "agree"},
			{"motion_id": questions.Text("motions", 1, "id"), "choice": "abstain"}}}).Want(200)

		unbinding := w.endBinding(binding, "not_the_person")
		for _, motion := range []string{vote, poll, assembly} {
			w.wantMatters(motion, "ending_waiting 1")
		}
		w.act(w.second, unbinding, "confirm").Want(200)
		for _, motion := range []string{vote, poll, assembly} {
			w.wantMatters(motion, "doubt_open 1")
		}
		w.strikeTogether(w.second, w.wantDoubts("ballot impostor", "ballot impostor", "ballot impostor")...)
		for _, motion := range []string{vote, poll} {
			w.closeAndVerify(motion)
			w.wantTurnout(motion, 0)
		}
		w.wantMatters(assembly)
	})
}

// applyCorrections has a colleague apply each roll correction that waits.
func (w *households) applyCorrections(motion string) {
	w.T.Helper()
	path := staffMotion(motion) + "/roll-corrections"
	list := w.Get(w.clerk, path).Want(200)
	for i := range list.Items("items") {
		if list.Text("items", i, "status") == "proposed" {
			w.Post(w.second, path+"/"+list.Text("items", i, "id")+"/apply", nil).Want(200)
		}
	}
}

func TestTheBallotOfAVoterWhoIsFoundToBeATenantIsADoubt(t *testing.T) {
	t.Parallel()
	for _, way := range []string{"phone", "paper", "paper typed afterwards"} {
		t.Run(way, func(t *testing.T) {
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				w, callTenant := importOwnerThenTenant(h, "周试兰")
				her, _ := w.claim("her", 0, "甲", "document", "verified")
				vote := w.put("变迁里", object{"kind": "ordinary", "subject": "scheme",
					"closes_at": w.Now().AddDate(0, 0, 3), "count_until": w.Now().AddDate(0, 0, 4)})
				w.second = w.Staff(model.RoleStreet, apitest.Street)
				switch way {
				case "phone":
					w.cast(her, vote, 0, "agree").Want(200)
				case "paper":
					w.enterYes(vote, 0, nil)
				}
				w.Wait(24 * time.Hour)
				w.clerk = w.Staff(model.RoleStreet, apitest.Street)
				w.second = w.Staff(model.RoleStreet, apitest.Street)
				callTenant()
				if way != "paper typed afterwards" {
					w.wantMatters(vote, "owner_questioned 1")
				}
				w.answerRoll("is_owner", false, 0).Want(200)
				w.applyCorrections(vote)
				if way == "paper typed afterwards" {
					w.enterYes(vote, 0, fields{"signed_on": w.day(-1)})
				}
				w.wantMatters(vote, "doubt_open 1")
				w.strikeTogether(w.second, w.wantDoubts("ballot not_entitled")...)
				w.closeAndVerify(vote)
				w.wantTurnout(vote, 0)
			})
		})
	}
}

func TestTheBallotOfAQuestionedVoterWhoIsAnOwnerCounts(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, callTenant := importOwnerThenTenant(h, "周试兰")
		her, _ := w.claim("her", 0, "甲", "document", "verified")
		vote := w.openVote()
		w.cast(her, vote, 0, "agree").Want(200)
		callTenant()
		w.wantPostponed(vote, "新名册却说所列产权人是租户或家属")
		w.answerRoll("is_owner", true, 0).Want(200)
		w.wantDoubts()
		w.closeAndVerify(vote)
		w.wantTurnout(vote, 1)
	})
}

func TestASellerWhoStaysOnAsATenantKeepsHerBallot(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, callTenant := importOwnerThenTenant(h, "周试兰")
		her, _ := w.claim("her", 0, "甲", "document", "verified")
		vote := w.openVote()
		w.cast(her, vote, 0, "agree").Want(200)
		callTenant()
		w.transfer(0, "", "戊")
		w.wantDoubts()
		w.closeAndVerify(vote)
		w.wantTurnout(vote, 1)
	})
}

func (w *households) markWrong(home int, wrong bool) {
	w.T.Helper()
	w.Do("PATCH", w.clerk, staffHomes+w.home(home)+"/number-marks", object{"wrong": wrong, "position": 0,
		"owner_id": w.owner(home), "version": w.page(home).Number("home", "version")}).Want(204)
}

func TestAWrongNumberSendsTheBindingThatItVerifiedBackToTheClerk(t *testing.T) {
	t.Parallel()
	for decision, heads := range map[string]float64{"verified": 1, "mark lifted": 1, "rejected": 0} {
		t.Run(decision, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				sealed, vote := w.openVote(), w.openVote()
				holder, binding := w.claim("holder", 0, "甲", "phone", "verified")
				owner, _ := w.claim("owner", 0, "甲", "document", "verified")
				w.cast(holder, sealed, 0, "agree").Want(200)
				w.closeAndVerify(sealed)
				w.cast(holder, vote, 0, "agree").Want(200)

				w.markWrong(0, true)
				w.Get(w.clerk, staffAPI+"bindings?status=pending").Has(`"total":1`, `"reopened_for":"wrong_number"`)
				w.Get(owner, "/api/v1/me/bindings").Has(`"status":"verified"`)
				w.wantMessage(holder, "binding_reopened", "再核实")
				w.cast(holder, vote, 0, "oppose").Want(403)
				w.wantMatters(vote, "doubt_open 1")

				switch decision {
				case "verified":
					w.Post(w.clerk, binding+"/verify", nil).Want(200)
				case "mark lifted":
					w.markWrong(0, false)
					w.cast(holder, vote, 0, "oppose").Want(200)
				case "rejected":
					w.Post(w.clerk, binding+"/reject", object{"reason": "不是这家的人"}).Want(200)
					w.strikeTogether(w.second, w.wantDoubts("ballot impostor")...)
				}
				w.wantDoubts()
				w.closeAndVerify(vote)
				w.wantTurnout(vote, heads)
			})
		})
	}
}

func TestACallThatFindsAWrongNumberSendsItsBindingsBackUntilItIsUndone(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		her := inventedPerson("甲")
		entry := her.name() + "," + her.document() + ","
		w, _ := importNames(h, entry+her.phone(), entry)
		holder, _ := w.claim("holder", 0, her, "phone", "verified")
		w.addHomes(holder, 1).Has(`"verified"`)
		vote := w.openVote()
		w.Post(w.clerk, staffMotion(vote)+"/call-session", object{"purpose": "提醒"}).Want(204)
		call := w.Post(w.clerk, staffMotion(vote)+"/calls", object{}).Want(200).Text("call", "id")
		outcome := staffMotion(vote) + "/calls/" + call + "/outcome"

		w.Put(w.clerk, outcome, object{"outcome": "wrong_number"}).Want(204)
		w.Get(w.clerk, staffAPI+"bindings?status=pending").Has(`"total":2`)
		w.cast(holder, vote, 0, "agree").Want(403)
		w.Do("DELETE", w.clerk, outcome, nil).Want(204)
		w.Get(w.clerk, staffAPI+"bindings?status=pending").Has(`"total":0`)
		w.cast(holder, vote, 0, "agree").Want(200)
	})
}

func TestAScrutineerWhomHerNumberVerifiedIsNamedOnTheResult(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		vote := w.openVote()
		appoint := func(account string, home int, p inventedPerson) {
			token, _ := w.claim(account, home, p, "phone", "verified")
			binding := w.Get(token, "/api/v1/me").Text("bindings", 0, "id")
			w.Post(w.clerk, staffMotion(vote)+"/scrutineers", fields{"binding_id": binding}).Want(201)
		}
		appoint("earlier", 2, "丁")
		w.exec("UPDATE scrutineers SET name = ''") // as 0.8.0 stored her
		apitest.Check(t, w.Voting.Authority.BackfillScrutineerNames(t.Context()))
		w.Wait(time.Second)
		appoint("later", 0, "甲")
		w.closeAndVerify(vote, "测试丁、测试甲")
	})
}

func TestASellerIsNoApplicant(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		const pending = staffAPI + "bindings?status=pending"
		seller, _ := w.claim("seller", 0, "甲", "phone", "verified")
		w.transfer(0, "", "戊")
		w.Get(w.clerk, pending).Has(`"total":0`)
		w.Get(w.clerk, staffAPI+"todo").Lacks("/bindings")
		w.Get(w.clerk, pending+"&property_id="+w.home(0)).Has(`"name":"测*甲"`, `"reopened_for":"sale"`)
		w.Get(seller, "/api/v1/me/bindings").Has(`"sold":true`)
		w.revertLastEnding(0)
		w.Get(seller, "/api/v1/me/bindings").Has(`"status":"verified"`)

		w.correct(0, "", inventedPerson("己").asOwner()...) // The list may be wrong, so a clerk looks at her again.
		w.Get(w.clerk, pending).Has(`"total":1`, `"name":"测*甲"`)
	})
}

func TestStrikingALineWithUntypedPapersNeedsAColleague(t *testing.T) {
	eachWaitingVote(t, "single", func(t *testing.T, v *waitingVote) {
		typed := v.logBox(v.clerk, 2, nil).Want(201).Text("id")
		v.typeYeses(1, 2, typed)
		v.Post(v.clerk, v.staff+"/receipts/"+typed+"/strike", fields{"reason": "地点写错"}).Want(200).Has(`"struck":"地点写错"`)
		v.Wait(time.Minute)
		line := v.logBox(v.clerk, 5, fields{"received_at": v.Now()}).Want(201).Text("id")
		strike := v.staff + "/receipts/" + line + "/strike"
		v.Post(v.clerk, strike, fields{}).Want(422)
		for range 2 {
			v.Post(v.clerk, strike, fields{"reason": "登记重了"}).Want(200).Has(`"own":true`).Lacks(`"struck"`)
			v.wantMatters(v.id, "papers_unentered 5")
		}
		v.Get(v.colleague, v.staff+"/receipts").Has(`"own":false,"reason":"登记重了"`)
		v.Get(v.colleague, v.staff).Has("作废登记等同事确认")
		v.Post(v.colleague, strike, fields{"withdraw": true}).Want(200).Lacks("strike_proposal")
		v.Post(v.community, strike, fields{}).Want(422) // from a stale page

		v.Post(v.colleague, strike, fields{"reason": "是别的表决的票"}).Want(200).Lacks(`"struck"`)
		v.Post(v.community, strike, fields{}).Want(200).Has(`"struck":"是别的表决的票"`).Lacks("strike_proposal")
		v.wantMatters(v.id)
		v.seal()
		v.wantResult("not_passed", "作废：是别的表决的票；经两名工作人员确认")
	})
}
