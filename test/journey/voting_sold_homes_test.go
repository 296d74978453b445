package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

const paperAgentPhone = "19900000792"

// enterGrant enters and approves a power of attorney for a home on a vote's roll, and returns the approval.
func (w *households) enterGrant(motion string, home int, principal string, isForAll bool) apitest.Answer {
	w.T.Helper()
	voter, _ := homeOf(w.voters(motion)[home])
	body := object{"voter_id": voter, "principal": principal, "agent": "某某某", "agent_phone": paperAgentPhone,
		"scope": "代为表决", "until": w.Now().Add(time.Hour), "file_ids": []string{w.paperPicture(w.T)}}
	if !isForAll {
		body["motion_id"] = motion
	}
	id := w.Post(w.clerk, staffAPI+"grants", body).Want(201).Text("id")
	return w.Post(w.second, staffAPI+"grants/"+id+"/approve", nil).Want(200)
}

// redraw corrects a vote's roll to a home's present owners.
func (w *households) redraw(motion string, home int) {
	w.T.Helper()
	path := staffMotion(motion) + "/roll-corrections"
	id := w.Post(w.clerk, path, object{"reason": "发布前已过户", "property_ids": []string{w.home(home)},
		"file_ids": []string{w.paperPicture(w.T)}}).Want(201).Text("id")
	w.Post(w.second, path+"/"+id+"/apply", nil).Want(200)
}

func TestInAPollTheSellersWaitingAnswerIsTickedAndTheBuyersCannotBeAccepted(t *testing.T) {
	t.Parallel()
	for _, order := range []string{"sold first", "answered first"} {
		t.Run(order, func(t *testing.T) {
			eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
				if order == "sold first" {
					w.transfer(0, "", "戊")
				}
				seller := w.arrive(0, nil).choose("agree")
				buyer := w.arrive(0, object{"name": "测试戊"}).choose("oppose")
				if order == "answered first" {
					w.transfer(0, "", "戊")
				}
				w.wantList("201 ticked", "201 look not_on_roll")
				w.Get(w.clerk, waitingAnswers).Has("已过户", `"can_accept":false`, `"listed_names":["测试甲"]`)
				w.decide("accept", "not_on_roll", buyer)

				buyer.beDecided("verify", nil)
				w.wantList("201 ticked", "201 look not_on_roll")
				w.decide("accept", "not_on_roll accepted", buyer, seller)
				w.decide("refuse", "refused", buyer)
				w.wantResult(1, 0)
			})
		})
	}
}

func TestARollCorrectionHandsAPollsAnswerToTheBuyerAndTellsTheSeller(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		seller := w.arrive(0, nil).choose("agree")
		w.decide("accept", "accepted", seller)
		w.transfer(0, "", "戊")
		buyer := w.arrive(0, object{"name": "测试戊"}).choose("oppose")
		again := w.arrive(0, nil).choose("agree")
		w.redraw(w.poll, 0)
		w.wantMessage(seller.token, "roll_correction", "不再计入")
		w.wantList("201 ticked", "201 look not_on_roll")
		w.decide("accept", "not_on_roll accepted", again, buyer)
	})
}

func TestAnUnknownNameOnASoldHomeIsShownWithTheSale(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.transfer(0, "", "戊")
		w.arrive(0, object{"name": "测试午"}).choose("agree")
		w.wantList("201 look home_sold name_differs")
	})
}

func TestABuyersAnswerThatWasAcceptedBeforeTheSaleWasEnteredIsDoubted(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.decide("accept", "accepted accepted",
			w.arrive(0, object{"name": "测试戊"}).choose("agree"), w.arrive(1, nil).choose("agree"))
		w.transfer(0, "", "戊")
		w.transfer(1, "", "戊")
		w.wantDoubts("ballot not_entitled")
	})
}

func TestABuyersAgentCastsOnlyWhereTheBuyerIsOnTheRoll(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, principal       string
		isForAll, isSoldFirst bool
	}{
		{"for this vote, after the sale", "测试戊", false, true},
		{"for all votes, after the sale", "测试戊", true, true},
		{"for this vote, before the sale", "测试戊", false, false},
		{"for all votes, before the sale", "测试戊", true, false},
		{"under a misspelt name, after the sale", "测试午", true, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				motion := w.openVote()
				agent := w.verifiedPhone("paper agent", paperAgentPhone, w.home(1))
				if c.isSoldFirst {
					w.transfer(0, "", "戊")
				}
				w.enterGrant(motion, 0, c.principal, c.isForAll)
				if !c.isSoldFirst {
					w.transfer(0, "", "戊")
				}
				w.cast(agent, motion, 0, "agree").Code(403, "not_your_ballot").Has("产权人有变动")
				w.Get(agent, "/api/v1/motions/"+motion).Want(200).Has(`"why_not_as":"agent"`, `"my_ballots":[]`)
				w.Get(w.clerk, staffAPI+"grants").Has("not_on_roll", "已过户")
				if c.isForAll {
					w.cast(agent, w.openVote(), 0, "agree").Want(200)
				}

				w.redraw(motion, 0)
				w.Get(w.clerk, staffAPI+"grants").Lacks("not_on_roll")
				w.cast(agent, motion, 0, "agree").Want(200)
				w.wantDoubts()
			})
		})
	}
}

func TestASellersAgentCastsOnlyWhereTheSellerIsOnTheRoll(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		agent := w.verifiedPhone("paper agent", paperAgentPhone, w.home(1))
		w.transfer(0, "", "戊")
		w.enterGrant(motion, 0, "测试甲", true).Lacks("not_on_roll")
		w.cast(agent, motion, 0, "agree").Want(200)
		w.wantDoubts()
		w.cast(agent, w.openVote(), 0, "agree").Want(403)
		w.redraw(motion, 0)
		w.cast(agent, motion, 0, "agree").Want(403)
	})
}

func TestTheAgentOfOneWhoSoldBeforeTheVoteCannotCast(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		w.transfer(0, "", "戊")
		motion := w.openVote()
		agent := w.verifiedPhone("paper agent", paperAgentPhone, w.home(1))
		w.enterGrant(motion, 0, "测试甲", true).Has("not_on_roll")
		w.cast(agent, motion, 0, "agree").Code(403, "not_your_ballot")

		w.enterGrant(motion, 0, "测试戊", false).Lacks("not_on_roll")
		w.cast(agent, motion, 0, "agree").Want(200)
	})
}

func TestABuyersDeathLeavesTheSellersProxy(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		agent := w.verifiedPhone("paper agent", paperAgentPhone, w.home(1))
		w.enterGrant(motion, 0, "测试甲", false)
		w.transfer(0, "", "戊")
		w.act(w.second, w.reportDeath(0, 0).Want(200).Text("id"), "confirm").Want(200)
		w.cast(agent, motion, 0, "agree").Want(200)
	})
}

func TestTheAgentOfAnHeirCasts(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		agent := w.verifiedPhone("paper agent", paperAgentPhone, w.home(1))
		w.act(w.second, w.reportDeath(0, 3).Want(200).Text("id"), "confirm").Want(200)
		w.passOn(0, "inheritance", "戊")
		w.enterGrant(motion, 0, "测试戊", false).Lacks("not_on_roll")
		w.cast(agent, motion, 0, "agree").Want(200)
		w.wantDoubts()
	})
}

func TestAnHeirsBallotIsDoubtedWhenHerInheritanceIsTakenBack(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		w.act(w.second, w.reportDeath(0, 3).Want(200).Text("id"), "confirm").Want(200)
		w.passOn(0, "inheritance", "戊")
		inheritance := w.Get(w.clerk, staffAPI+"endings?of="+w.home(0)).Want(200).Text("items", 0, "id")
		heir, _ := w.claim("heir", 0, "戊", "document", "verified")
		w.cast(heir, motion, 0, "agree").Want(200)
		w.wantMatters(motion)

		w.act(w.clerk, inheritance, "revert").Want(200)
		w.wantMatters(motion, "doubt_open 1")
	})
}

func TestTheBuyerOfOneHomeGetsNoSayOverTheSellersOther(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		agent := w.verifiedPhone("paper agent", paperAgentPhone, w.home(1))
		w.transfer(3, "", "戊")
		w.enterGrant(motion, 2, "测试戊", true).Has("not_on_roll")
		w.cast(agent, motion, 2, "agree").Want(403)
		w.redraw(motion, 3)
		w.cast(agent, motion, 2, "agree").Want(403)
		w.cast(agent, motion, 3, "agree").Want(200)
	})
}

func TestABallotThatABuyersAgentCastBeforeTheSaleWasEnteredIsDoubted(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		agent := w.verifiedPhone("paper agent", paperAgentPhone, w.home(1))
		w.enterGrant(motion, 0, "测试戊", false)
		w.cast(agent, motion, 0, "agree").Want(200)
		w.transfer(0, "", "戊")
		w.transfer(0, "", "己") // he is still known after selling on
		w.cast(agent, motion, 0, "oppose").Want(403)
		w.strikeTogether(w.second, w.wantDoubts("ballot not_entitled")...)
		w.wantTurnout(motion, 0)
	})
}

func TestABuyersRepresentativeSignsNoPaper(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		w.transfer(0, "", "戊")
		id := w.Post(w.clerk, staffAPI+"representations", object{"property_id": w.home(0), "basis": "guardian",
			"name": "测试己", "words": "监护证明", "file_ids": []string{w.paperPicture(t)}}).Want(201).Text("id")
		w.Post(w.second, staffAPI+"representations/"+id+"/approve", nil).Want(200)
		paper := object{"channel": "paper", "choice": "agree", "signed_on": w.day(0), "representation_id": id}
		w.Put(w.clerk, staffAPI+w.ballotOf(motion, 0), paper).Want(422).Has("已过户")
		w.redraw(motion, 0)
		w.Put(w.clerk, staffAPI+w.ballotOf(motion, 0), paper).Want(200)
	})
}

func TestAScrutineerIsAnOwnerOnTheRoll(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		_, seller := w.claim("seller", 0, "甲", "document", "verified")
		motion := w.openVote()
		w.transfer(0, "", "戊")
		_, buyer := w.claim("buyer", 0, "戊", "document", "verified")
		path := staffMotion(motion) + "/scrutineers"
		name := func(binding string) apitest.Answer {
			return w.Post(w.clerk, path, object{"binding_id": strings.TrimPrefix(binding, staffAPI+"bindings/")})
		}
		name(buyer).Code(422, "not_on_roll").Has("已过户")
		name(seller).Want(201)
		w.redraw(motion, 0)
		name(seller).Code(422, "not_on_roll")
		name(buyer).Want(201)
		w.Get(w.clerk, path).Has("测试戊").Lacks("测试甲")
	})
}

func TestABuyerIsNeitherPrintedNorHeardWhereTheRollNamesNobody(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		motion := w.openVote()
		w.correct(6, "", object{"name": "测试午"})
		w.transfer(0, "", "丙")
		for home, seller := range map[int]string{0: "测试甲", 6: "测试午"} {
			w.Post(w.clerk, staffHomes+w.home(home)+"/transfer", object{"transferred_on": w.day(0), "reason": "新证",
				"owners": []object{{"name": "测试买", "document": inventedPerson("戊").document()}}}).Want(200)
			voter, _ := homeOf(w.voters(motion)[home])
			printed := printedWords(t, w.Post(w.clerk, staffAPI+"sheets/print",
				object{"motion_ids": []string{motion}, "voter_id": voter}))
			if !strings.Contains(printed, seller) || strings.Contains(printed, "测试买") {
				t.Errorf("the ballot of %s reads %s", seller, printed)
			}
		}
		buyer := w.Resident("buyer")
		w.applyFor(buyer, object{"property_id": w.home(6), "name": "测试买",
			"id_last6": inventedPerson("戊").document()[12:]}).Want(201).Has(`"status":"verified"`)
		w.cast(buyer, motion, 6, "agree").Code(403, "not_your_ballot")
		w.Get(buyer, "/api/v1/motions/"+motion).Has(`"my_ballots":[]`, "why_not")
	})
}

func TestABoundSellerIsLedToHerVoteAndToldWhenACorrectionRemovesIt(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		seller, _ := w.claim("seller", 0, "甲", "phone", "verified")
		motion := w.openVote()
		w.transfer(0, "", "戊")
		home := w.Get(seller, "/api/v1/me/home").Has(`"sold":true`).Lacks("needs_name", "concerns", "paper_votes")
		wantText(t, "her next step", home.Text("next", 0, "code")+home.Text("next", 0, "target_id"), "vote"+motion)
		w.cast(seller, motion, 0, "agree").Want(200)
		w.redraw(motion, 0)
		w.wantMessage(seller, "roll_correction", "不再由您投", "原来投的票不再计入")
	})
}

func TestASellerWhosePhoneCannotCastIsSentToPaper(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		bound, _ := w.claim("bound", 0, "甲", "phone", "verified")
		motion := w.put("变迁里", object{"kind": "ordinary", "subject": "scheme", "demand_proof": "document"})
		w.transfer(0, "", "戊")
		w.transfer(1, "", "己")
		unbound, _ := w.claim("unbound", 1, "乙", "document", "pending")
		for _, seller := range []string{bound, unbound} {
			home := w.Get(seller, "/api/v1/me/home").Has(`"next":[]`).Lacks("needs_name", "concerns", "number_can_verify")
			wantText(t, "the vote on paper", home.Text("homes", 0, "paper_votes", 0, "id"), motion)
		}
		w.cast(bound, motion, 0, "agree").Code(409, "proof_too_weak").Has("这次仍由您投，请填纸票")
		stranger, _ := w.claim("stranger", 1, "丁", "document", "pending")
		w.Get(stranger, "/api/v1/me/home").Has("concerns").Lacks("paper_votes", `"sold"`)
	})
}

func TestAnAgentWithoutHomeOrPhoneFailsADemandForProof(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("owner", 0, "甲", "document", "verified")
		agent, binding := w.claim("agent", 1, "乙", "document", "verified")
		strict := w.put("变迁里", object{"kind": "ordinary", "subject": "scheme", "demand_proof": "roster_phone"})
		voter, _ := homeOf(w.voters(strict)[0])
		offer := w.Post(owner, "/api/v1/me/grants", object{"voter_id": voter, "until": w.Now().Add(time.Hour)}).Want(201)
		w.Post(agent, "/api/v1/grants/"+offer.Text("token")+"/accept", object{}).Want(200)
		w.Do("DELETE", agent, ownBindings+"/"+strings.TrimPrefix(binding, staffAPI+"bindings/"), nil).Want(204)
		w.cast(agent, strict, 0, "agree").Code(409, "proof_too_weak")

		lenient := w.openVote()
		w.cast(agent, lenient, 0, "agree").Want(200)
		w.closeAndVerify(lenient)
	})
}
