package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

// listProposals returns a vote's proposed roll corrections, each as its kinds of change, and their paths.
func (s *street) listProposals(motion string) (proposals, paths []string) {
	s.T.Helper()
	path := staffMotion(motion) + "/roll-corrections"
	list := s.Get(s.clerk, path).Want(200)
	for i := range list.Items("items") {
		if list.Text("items", i, "status") != "proposed" {
			continue
		}
		var kinds []string
		for home := range list.Items("items", i, "changes") {
			kinds = append(kinds, strings.Trim(fmt.Sprint(list.At("items", i, "changes", home, "kinds")), "[]"))
		}
		proposals = append(proposals, strings.Join(kinds, ", "))
		paths = append(paths, path+"/"+list.Text("items", i, "id"))
	}
	return proposals, paths
}

// wantProposals checks a vote's proposed roll corrections and their order, and returns their paths.
func (s *street) wantProposals(motion string, want ...string) []string {
	s.T.Helper()
	got, paths := s.listProposals(motion)
	if !slices.Equal(got, want) {
		s.T.Fatalf("the proposals are %q, want %q", got, want)
	}
	return paths
}

// applyProposals checks a vote's proposals as wantProposals does, and has the colleague apply them.
func (w *households) applyProposals(motion string, want ...string) {
	w.T.Helper()
	for _, path := range w.wantProposals(motion, want...) {
		w.Post(w.second, path+"/apply", nil).Want(200)
	}
	w.wantProposals(motion)
}

// wantRollCount checks a vote's tally: "passed 4 of 6, 280 of 420" for those who took part and the roll. The outcome
// may be left out.
func (w *households) wantRollCount(motion, want string) {
	w.T.Helper()
	tally := w.Get(w.clerk, staffMotion(motion)+"/tally").Want(200)
	got := fmt.Sprint(tally.At("outcome"), " ", tally.Number("participating", "heads"), " of ", tally.Number("roll", "heads"),
		", ", tally.Number("participating", "area_m2"), " of ", tally.Number("roll", "area_m2"))
	if !strings.HasSuffix(" "+got, " "+want) {
		w.T.Errorf("got %q, want %q", got, want)
	}
}

func (w *households) setArea(token string, home int, area float64) {
	w.T.Helper()
	w.Do("PATCH", token, staffHomes+w.home(home), object{"area_m2": area, "reason": "实测"}).Want(200)
}

func (w *households) addRoom(room string, more object) (id string) {
	w.T.Helper()
	body := object{"building": "1栋", "unit": "1单元", "room": room, "reason": "漏登"}
	for key, value := range more {
		body[key] = value
	}
	return w.Post(w.clerk, staffAPI+"estates/"+w.estates["变迁里"]+"/properties", body).Want(201).Text("id")
}

var nineNames = []string{"周试兰", "吴试明", "郑试华", "王试英", "冯试军", "陈试芳", "褚试强", "卫试红", "蒋试平"}

// eachWithNames runs a test on an estate of homes of 70 m², one for each entry of listOfNames.
func eachWithNames(t *testing.T, entries []string, test func(t *testing.T, w *households)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, _ := importNames(h, entries...)
		w.second = h.Staff("street", apitest.Street)
		test(t, w)
	})
}

// publishKind publishes a vote or poll whose papers count at once, and lets a minute pass.
func (w *households) publishKind(kind string) string {
	w.T.Helper()
	motion := w.put("变迁里", object{"kind": kind, "paper_check": "single"})
	w.Wait(time.Minute)
	return motion
}

func numbered(p inventedPerson) string { return p.name() + "," + p.document() }

func TestThreeForgottenHomesCountWheneverTheyAreImported(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"ordinary", "willingness"} {
		t.Run(kind, func(t *testing.T) {
			eachWithNames(t, nineNames[:6], func(t *testing.T, w *households) {
				late := w.publishKind(kind)
				w.enterChoices(late, "agree", "agree", "agree", "agree")
				preview := w.sendNames("?dry_run=true", nineNames...).Want(200).Has("提出名册更正（3 户）")
				w.wantProposals(late)
				stored := w.Post(w.clerk, importsPath+"/"+preview.Text("id")+"/apply", nil).Want(200)
				wantText(t, "the vote in the report", listField(stored, "roll_corrections", "motion_id"), late)
				w.sendNames("?dry_run=true", nineNames...).Want(200).Lacks("roll_corrections")

				w.wantMatters(late, "correction_waiting 1")
				w.wantLeftToOthers(w.clerk, "roll_corrections")
				proposal := w.wantProposals(late, "add, add, add")[0]
				w.Post(w.clerk, proposal+"/apply", nil).Code(403, "own_correction")
				w.Post(w.clerk, proposal+"/refuse", object{"reason": "不要了"}).Code(403, "own_correction")
				w.applyProposals(late, "add, add, add")
				w.closeAndVerify(late, "1栋1单元801：补入名册")
				w.wantRollCount(late, "not_passed 4 of 9, 280 of 630")

				early := w.publishKind(kind)
				w.sealWith(early, "agree", "agree", "agree", "agree")
				w.wantRollCount(early, "not_passed 4 of 9, 280 of 630")
			})
		})
	}
}

func TestACorrectedAreaTurnsAPassIntoAFailure(t *testing.T) {
	eachWithNames(t, nineNames[:3], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.enterChoices(vote, "agree", "agree")
		w.setArea(w.clerk, 2, 170)
		w.wantMatters(vote, "correction_waiting 1")
		w.applyProposals(vote, "area")
		w.closeAndVerify(vote, "房屋登记更正了面积")
		w.wantRollCount(vote, "not_passed 2 of 3, 140 of 310")
	})
}

func TestARetiredDoubleTurnsAFailureIntoAPass(t *testing.T) {
	eachWithNames(t, nineNames[:4], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.enterChoices(vote, "agree", "agree")
		f := &placesFixture{street: w.street, second: w.second}
		f.revert(f.retire("/properties/" + w.home(3)))
		w.wantProposals(vote)
		f.retire("/properties/" + w.home(3))
		w.Post(w.clerk, w.wantProposals(vote, "remove")[0]+"/apply", nil).Code(403, "own_correction")
		w.applyProposals(vote, "remove")
		w.closeAndVerify(vote)
		w.wantRollCount(vote, "passed 2 of 3, 140 of 210")
	})
}

func TestAHomeThatIsRestoredOrMovedJoinsOrLeavesARoll(t *testing.T) {
	t.Parallel()
	eachWithPlaces(t, func(t *testing.T, f *placesFixture) {
		retired := f.retire("/properties/" + f.find("1-1-5011"))
		whole := f.put(placesEstate, nil)
		block := f.put(placesEstate, object{"scope": object{"type": "building", "id": f.building(0)}})
		f.renumber("/properties/"+f.find("1-1-201"), "room", "202")
		f.confirm(f.renumber("/properties/"+f.find("1-1-301"), "building", "2栋", "room", "302")).Want(200)
		f.wantProposals(whole)
		f.wantProposals(block, "remove")
		f.revert(retired)
		f.wantProposals(whole, "add")
		f.wantProposals(block, "remove", "add")
	})
}

func TestWhatDidNotHoldOnTheDayOfPublicationChangesNoRoll(t *testing.T) {
	eachWithNames(t, []string{numbered("甲"), numbered("甲"), "吴试明", "郑试华", ""}, func(t *testing.T, w *households) {
		seller, _ := w.claim("seller", 0, "甲", "document", "verified")
		vote := w.publishKind("ordinary")
		w.transfer(0, "", "戊")
		w.correct(2, "", inventedPerson("戊").asOwner()...)
		w.correct(4, "", inventedPerson("己").asOwner()...)
		w.correct(3, "", object{"id": w.owner(3), "phone": "19900000555"}, object{"name": "王试英"})
		w.act(w.second, w.reportDeath(3, 0).Want(200).Text("id"), "confirm").Want(200)
		w.setRemark(1, "常年在外")
		w.addRoom("车位1", object{"use": "parking", "area_m2": 12})
		w.wantMatters(vote)

		w.setArea(w.clerk, 0, 75)
		w.applyProposals(vote, "area")
		w.cast(seller, vote, 0, "agree").Want(200)
		w.wantRollCount(vote, "1 of 4, 145 of 355")
	})
}

func TestALaterSaleByTheDeveloperLeavesItsHomesOneHead(t *testing.T) {
	eachWithNames(t, []string{"", "", "吴试明"}, func(t *testing.T, w *households) {
		for home := range 2 {
			w.Do("PATCH", w.clerk, staffHomes+w.home(home), object{"tenure": "developer_unsold", "reason": "未售"}).Want(200)
		}
		vote := w.publishKind("ordinary")
		w.transfer(0, "", "戊")
		w.wantProposals(vote)
		w.setArea(w.clerk, 0, 75)
		w.applyProposals(vote, "area")
		w.wantRollCount(vote, "0 of 2, 0 of 215")
	})
}

func TestTheRollGetsTheBuyerOfBeforeThePublicationAndNotHerBuyer(t *testing.T) {
	eachWithNames(t, nineNames[:3], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.sellDaysAgo(0, 30)
		first, _ := w.claim("first", 0, "戊", "document", "verified")
		w.transfer(0, "", "己")
		second, _ := w.claim("second", 0, "己", "document", "verified")
		w.applyProposals(vote, "move owners")
		w.cast(second, vote, 0, "oppose").Want(403)
		w.cast(first, vote, 0, "agree").Want(200)
	})
}

func TestUndoingAChangeWithdrawsItsProposal(t *testing.T) {
	eachWithNames(t, nineNames[:6], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		list := w.sendNames("", nineNames...).Want(201).Text("id")
		home := w.addRoom("102", object{"area_m2": 50})
		w.setArea(w.clerk, 0, 90)
		w.sellDaysAgo(1, 30)
		w.wantProposals(vote, "add, add, add", "add", "area", "move owners")

		w.Post(w.clerk, importsPath+"/"+list+"/revert", object{"reason": "传错了"}).Want(200)
		w.Post(w.clerk, staffHomes+home+"/remove", object{"reason": "加错了"}).Want(204)
		w.setArea(w.clerk, 0, 70)
		w.revertLastEnding(1)
		w.wantMatters(vote)
		w.Get(w.clerk, staffMotion(vote)+"/roll-corrections").Has(`"total":0`)
	})
}

func TestAnOutdatedProposalIsReplacedAndEachClerkChecksTheOthers(t *testing.T) {
	eachWithNames(t, nineNames[:6], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.sendNames("", nineNames[:8]...).Want(201)
		stale := w.wantProposals(vote, "add, add")[0]
		w.stairwell = w.street.stairwell("变迁里")
		w.setArea(w.second, 7, 100)
		w.Post(w.second, stale+"/apply", nil).Code(409, "correction_outdated")
		proposals := w.wantProposals(vote, "add", "add")
		w.Post(w.clerk, proposals[0]+"/apply", nil).Code(403, "own_correction")
		w.Post(w.second, proposals[1]+"/apply", nil).Code(403, "own_correction")
		w.Post(w.second, proposals[0]+"/apply", nil).Want(200)
		w.Post(w.clerk, proposals[1]+"/apply", nil).Want(200)
		w.wantRollCount(vote, "0 of 8, 0 of 590")
	})
}

func TestARefusedDifferenceIsPrintedAndNotProposedAgain(t *testing.T) {
	eachWithNames(t, nineNames[:3], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.setArea(w.clerk, 0, 170)
		w.addRoom("102", object{"area_m2": 50})
		w.sellDaysAgo(1, 30)
		for _, proposal := range w.wantProposals(vote, "area", "add", "move owners") {
			w.Post(w.second, proposal+"/refuse", object{"reason": "与不动产登记簿不符"}).Want(200)
		}
		w.sellDaysAgo(0, 30)
		w.setArea(w.clerk, 1, 71)
		w.applyProposals(vote, "move owners", "area")
		w.wantRollCount(vote, "0 of 3, 0 of 211")
		w.closeAndVerify(vote, "未予更正", "与不动产登记簿不符", "1栋1单元102：补入名册")
		w.exec("UPDATE roll_corrections SET differences = NULL WHERE status = 'refused'")
		if text := printedWords(t, w.Get(w.clerk, staffMotion(vote)+"/result.pdf")); !strings.Contains(text, "改动") {
			t.Errorf("the result does not notice that its refusals are hidden: %s", text)
		}
	})
}

func TestAHomeThatJoinsIsToldAndVotesUnlessTheVoteHasClosed(t *testing.T) {
	eachWithNames(t, nineNames[:3], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.sendNames("", append(nineNames[:3:3], numbered("甲"))...).Want(201)
		w.addRoom("601", object{"area_m2": 70, "floor": 6, "owners": inventedPerson("乙").asOwner()})
		w.stairwell = w.street.stairwell("变迁里")
		early, _ := w.claim("early", 3, "甲", "document", "verified")
		late, _ := w.claim("late", 4, "乙", "document", "verified")
		w.transfer(3, "", "戊") // she sells after the publication, and keeps this vote
		proposals := w.wantProposals(vote, "add", "add")
		w.Post(w.second, proposals[0]+"/apply", nil).Want(200)
		w.Get(early, "/api/v1/inbox").Has("您家补进了名册，可以投票了")
		w.cast(early, vote, 3, "agree").Want(200)

		w.Wait(time.Hour)
		w.clerk = w.Staff("street", apitest.Street)
		w.Post(w.clerk, proposals[1]+"/apply", nil).Want(200)
		w.Get(late, "/api/v1/inbox").Has("投票已经截止")
		w.closeAndVerify(vote, "截止后才补入名册、未能参加的房屋：共1套")
		w.wantRollCount(vote, "not_passed 1 of 5, 70 of 350")
	})
}

func TestAnAddedHomeWaitsForItsAreaAndForTheQuestionsOfTheRoll(t *testing.T) {
	eachWithNames(t, nineNames[:3], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.enterChoices(vote, "agree")
		w.addRoom("501", object{"floor": 5, "owners": []object{{"name": nineNames[0]}}})
		w.stairwell = w.street.stairwell("变迁里")
		w.Get(w.second, staffMotion(vote)+"/roll-corrections").Has("same_owner", "请先确认")
		w.Post(w.second, w.wantProposals(vote, "add")[0]+"/apply", nil).Code(409, "correction_not_ready")
		w.answerRoll("same_owner", true, 0, 3).Want(200)
		w.Post(w.second, w.wantProposals(vote, "add")[0]+"/apply", nil).Code(409, "correction_not_ready").Has("面积不明")
		w.setArea(w.clerk, 3, 30)
		w.applyProposals(vote, "add")
		w.wantRollCount(vote, "1 of 3, 100 of 240")
	})
}

func TestHomesThatBecomeOneHeadKeepTheirBallot(t *testing.T) {
	t.Parallel()
	for voted := range 2 {
		t.Run(fmt.Sprint("of home ", voted), func(t *testing.T) {
			eachWithNames(t, []string{numbered("甲"), "测试申", "吴试明"}, func(t *testing.T, w *households) {
				vote := w.publishKind("ordinary")
				w.enterChoices(vote, []string{"", "agree"}[1-voted:]...)
				w.correct(1, "", object{"id": w.owner(1), "name": "测试甲", "document": inventedPerson("甲").document()})
				w.applyProposals(vote, "move")
				w.closeAndVerify(vote)
				w.wantRollCount(vote, "1 of 2, 140 of 210")
			})
		})
	}
}

func TestTheTrueOwnerVotesWhenAnOwnerTurnsOutToBeATenant(t *testing.T) {
	t.Parallel()
	tenant := inventedPerson("甲").name() + "（租户）"
	for name, c := range map[string]struct {
		kind, entry, proposal string
	}{
		"the list names the owner":           {"ordinary", "测试戊、" + tenant, "move owners"},
		"the clerk confirms it":              {"ordinary", tenant, "move owners"},
		"the list names the owner of a poll": {"willingness", "测试戊、" + tenant, "owners"},
	} {
		t.Run(name, func(t *testing.T) {
			eachWithNames(t, []string{numbered("甲"), "吴试明", "郑试华"}, func(t *testing.T, w *households) {
				vote := w.publishKind(c.kind)
				w.sendNames("?accept_valid=true", c.entry, "吴试明", "郑试华").Want(201).Lacks("votes_unchanged", "仍由原产权人")
				if c.entry == tenant {
					w.wantProposals(vote)
					w.answerRoll("is_owner", false, 0).Want(200)
					w.correct(0, "", object{"name": "测试戊"})
				}
				w.correct(0, "", object{"id": w.owner(0), "document": inventedPerson("戊").document()})
				owner, _ := w.claim("owner", 0, "戊", "document", "verified")
				w.applyProposals(vote, c.proposal)
				w.cast(owner, vote, 0, "agree").Want(200)
				w.closeAndVerify(vote, "不是产权人")
				w.wantRollCount(vote, "1 of 3, 70 of 210")
			})
		})
	}
}

func TestAnOwnerWhoWasCalledATenantByMistakeKeepsHerVote(t *testing.T) {
	eachWithNames(t, []string{numbered("甲"), "吴试明", "郑试华"}, func(t *testing.T, w *households) {
		her, _ := w.claim("her", 0, "甲", "document", "verified")
		vote := w.publishKind("ordinary")
		w.cast(her, vote, 0, "agree").Want(200)
		w.sendNames("?accept_valid=true", "测试甲（租户）", "吴试明", "郑试华").Want(201)
		w.answerRoll("is_owner", false, 0).Want(200)
		w.wantProposals(vote, "owners area")
		w.answerRoll("is_owner", true, 0).Want(200)
		w.wantMatters(vote)
		w.cast(her, vote, 0, "oppose").Want(200)
		w.wantTurnout(vote, 1)
	})
}

func TestRunningVotesGetTheirProposalsAtTheUpgrade(t *testing.T) {
	eachWithNames(t, nineNames[:6], func(t *testing.T, w *households) {
		vote := w.publishKind("ordinary")
		w.setArea(w.clerk, 1, 99)
		w.Post(w.second, w.wantProposals(vote, "area")[0]+"/refuse", object{"reason": "内部意见"}).Want(200)
		w.sendNames("", nineNames...).Want(201)
		w.setArea(w.second, 0, 80)
		// As 0.8.0 left it: a refusal of a proposal by hand, and nothing else.
		w.exec("DELETE FROM roll_corrections WHERE status = 'proposed'")
		w.exec("UPDATE roll_corrections SET is_automatic = 0, differences = NULL")
		for range 2 {
			apitest.Check(t, w.Voting.Roll.BackfillProposals(t.Context()))
		}
		kinds, proposals := w.listProposals(vote)
		if !slices.IsSorted(kinds) { // One transaction stores both, often in the same millisecond.
			slices.Reverse(kinds)
			slices.Reverse(proposals)
		}
		if want := []string{"add, add, add", "area"}; !slices.Equal(kinds, want) {
			t.Fatalf("the proposals are %q, want %q", kinds, want)
		}
		w.Post(w.clerk, proposals[0]+"/apply", nil).Code(403, "own_correction")
		w.Post(w.second, proposals[1]+"/apply", nil).Code(403, "own_correction")
		w.Post(w.second, proposals[0]+"/apply", nil).Want(200)
		w.Post(w.clerk, proposals[1]+"/apply", nil).Want(200)
		w.closeAndVerify(vote)
		w.wantRollCount(vote, "0 of 9, 0 of 640")
		if text := printedWords(t, w.Get(w.clerk, staffMotion(vote)+"/result.pdf")); strings.Contains(text, "内部意见") {
			t.Errorf("the result prints an earlier release's refusal: %s", text)
		}
	})
}
