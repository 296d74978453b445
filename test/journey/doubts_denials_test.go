package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestADenialRemovesNothingUntilAClerkStrikes(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		owner, _ := w.claim("乙", 1, "乙", "document", "verified")
		coOwner, _ := w.claim("丙", 1, "丙", "document", "verified")
		w.Get(owner, ownEntries).Has(`"total":0`)
		w.Post(owner, ownEntries+"/none/denial", nil).Want(404)
		for home := range 3 {
			w.enterYes(motion, home, nil)
		}
		w.enterYes(motion, 1, fields{"choice": "abstain", "reason": "看错了"})
		w.deny(owner, motion, 0).Want(404)
		w.deny(w.bind("tenant", w.home(1), "tenant"), motion, 1).Want(404)
		id := w.deny(owner, motion, 1).Want(201).Text("id")
		w.deny(owner, motion, 1).Want(201).Has(id)
		w.Get(coOwner, "/api/v1/inbox").Has("act_denied")
		w.wantTurnout(motion, 3)
		w.Post(w.clerk, decisionPath+motion+"/close", fields{"reason": "都投了"}).Code(409, "denial_open")
		w.decideDoubt(w.second, id, "struck").Want(200) // both of its papers
		w.wantTurnout(motion, 2)
		w.Get(owner, ownEntries).Has(`"status":"struck"`, "比对了笔迹", `"total":1`)
		w.decideDoubt(w.second, id, "stands").Code(409, "doubt_not_open")

		id = w.denyAtCounter(w.second, motion, 2, "丁").Want(201).Text("id")
		w.decideDoubt(w.second, id, "struck").Code(403, "own_denial")
		w.wantLeftToOthers(w.second, "doubts")
		ofTwo, _ := w.claim("丁", 3, "丁", "document", "verified")
		w.cast(ofTwo, motion, 2, "oppose").Want(200)
		w.decideDoubt(w.clerk, id, "struck").Want(200).Has("只作标记")
		w.wantTurnout(motion, 2)
		w.closeAndVerify(motion, "计入的1张纸质票中有1张录入时没有扫描件", "业主否认2张，其中查实作废2张")
	})
}

func TestADenialAfterTheCloseHoldsTheSealUntilItIsDecided(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.put("变迁里", fields{"kind": "ordinary", "closes_at": w.Now().Add(time.Minute), "count_until": w.Now().Add(3 * time.Minute)})
		w.enterYes(motion, 0, nil)
		w.enterYes(motion, 1, nil)
		w.Wait(2 * time.Minute)
		w.enterYes(motion, 2, nil)
		var ids []string
		for home, p := range []inventedPerson{"甲", "乙", "丁"} {
			owner, _ := w.claim(string(p), home, p, "document", "verified")
			ids = append(ids, w.deny(owner, motion, home).Want(201).Text("id"))
		}
		w.Wait(2 * time.Minute)
		apitest.Check(t, w.Voting.SealDue(t.Context()))
		w.Get(w.clerk, decisionPath+motion).Has(`"reason":"denial_open"`)
		for _, verb := range []string{"/resume", "/close"} {
			w.Post(w.clerk, decisionPath+motion+verb, fields{"reason": "不等了"}).Code(409, "denial_open")
		}

		w.decideDoubt(w.clerk, ids[0], "stands").Want(422)
		w.decideDoubt(w.clerk, ids[0], "stands", w.paperPicture(t)).Want(202) // both accounts had a part in it
		w.decideDoubt(w.second, ids[0], "stands").Want(200)
		owner := w.Resident("甲")
		w.deny(owner, motion, 0).Code(409, "denial_decided")
		scan := w.Get(owner, ownEntries).Text("items", 0, "scan_file_ids", 0)
		w.Get(owner, ownEntries+"/"+ids[0]+"/scans/"+scan).Want(200)

		third := w.Staff(model.RoleStreet, apitest.Street)
		w.decideDoubt(w.second, ids[1], "stands").Code(403, "doubt_needs_impartial")
		w.decideDoubt(third, ids[1], "struck").Want(200)
		w.Get(w.clerk, decisionPath+motion).Has(`"reason":"denial_open"`)
		w.strikeTogether(third, ids[2]).Has("随即封存") // who entered it does not retract it alone
		w.Wait(time.Second)
		w.wantTurnout(motion, 1)
		w.verifyResult(motion, "业主否认3张，其中查实作废2张", "由两名工作人员共同认定有效")
	})
}

func TestADenialAfterTheSealCanCloseTheGates(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		scan := w.paperPicture(t)
		w.enterYes(motion, 0, fields{"scan_file_ids": []string{scan}})
		w.enterYes(motion, 1, nil)
		w.enterYes(motion, 2, nil)
		w.closeAndVerify(motion, "计入的3张纸质票中有2张录入时没有扫描件")
		seller, _ := w.claim("甲", 0, "甲", "document", "verified")
		w.transfer(0, "", "戊")
		buyer, _ := w.claim("戊", 0, "戊", "document", "verified")
		w.deny(buyer, motion, 0).Want(404)
		w.denyAtCounter(w.clerk, motion, 0, "戊").Code(403, "not_owner_then")
		id := w.deny(seller, motion, 0).Want(201).Text("id")
		w.Get(w.clerk, decisionPath+motion+"/tally").Has(`"doubts":{"open":1,"struck":0`)
		w.Get(seller, ownEntries+"/"+id+"/scans/"+scan).Want(200)
		w.Get(buyer, ownEntries+"/"+id+"/scans/"+scan).Want(404)
		w.Get(w.clerk, doubtsPath+"/"+id+"/scans/"+scan).Want(200)
		w.Get(w.clerk, staffAPI+w.ballotOf(motion, 0)+"/scans/"+scan).Want(200)
		log := w.Get(w.Staff(model.RoleAuditor, apitest.Street), staffAPI+"audit").Want(200)
		if strings.Count(string(log.Raw), "open_doubted_scan") != 2 {
			t.Errorf("the log: %s", log.Raw)
		}
		w.strikeTogether(w.second, id)
		w.wantWay("变迁里", "vote post_result") // two of three are a quorum

		w.Post(w.clerk, decisionPath+motion+"/uphold", fields{"reason": "维持"}).Code(409, "motion_not_challenged")

		late, _ := w.claim("乙", 1, "乙", "document", "verified")
		id = w.deny(late, motion, 1).Want(201).Text("id")
		w.actTogether(w.strikeTogether(w.second, id).Text("ending", "id"), "revert")
		w.wantWay("变迁里", "vote post_result")
		strike := w.strikeTogether(w.second, id).Text("ending", "id")
		w.wantWay("变迁里", "vote annul_or_uphold")
		w.wantTurnout(motion, 3)
		project := projects + "/" + w.Post(w.clerk, projects, w.renewal(fields{"estate_id": w.estates["变迁里"]})).Want(201).Text("id")
		isGateShut := func() bool { return strings.Contains(string(w.Get(w.clerk, project).Raw), `"code":"scheme"`) }
		task := w.endings(1).Text("items", 0, "tasks", 0, "id")
		w.act(w.clerk, strike, "tasks/"+task+"/complete").Code(409, "decision_challenged")
		upheld := w.Post(w.clerk, decisionPath+motion+"/uphold", fields{"reason": "两户已书面追认"}).Want(200)
		wasShut := isGateShut()
		w.act(w.second, upheld.Text("id"), "confirm").Want(200)
		if !wasShut || isGateShut() {
			t.Errorf("the gate was shut: %v, and is: %v", wasShut, isGateShut())
		}
		w.Get(w.clerk, staffAPI+"endings?open=true").Has(`"total":0`)
		w.verifyResult(motion, "业主否认0张", "另有2张票在封存后查实作废", "两户已书面追认")
	})
}

func TestADenialOfALiftSignatureEndsWhatTheHomeOwes(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		plan := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		scan := w.enterSigned(plan, 0, 1, 2, 3).Text("scan_file_ids", 0)
		w.Get(owner, ownEntries).Has(`"shares_paper":true`, `"scan_file_ids":[]`, "amount_fen", `"total":1`)
		id := w.denyEntry(owner, w.home(0), plan).Want(201).Text("id")
		w.Get(owner, ownEntries+"/"+id+"/scans/"+scan).Want(404)
		w.Get(w.clerk, doubtsPath+"?lift_plan_id="+plan).Has(scan)
		struck := w.strikeTogether(w.second, id)
		w.page(0).Has(`"status":"withdrawn"`)
		w.Get(owner, "/api/v1/lift-plans/"+plan+"/my-share").Has(`"denied":[{"id":"`+id, `"status":"struck"`)
		w.Get(owner, "/api/v1/inbox").Has("doubt_decided")
		w.actTogether(struck.Text("ending", "id"), "revert").Has("元随之恢复")
		w.wantDoubts("signature denied")
	})
}

func TestADenialOfAnAssemblysPaperIsWholeAndAPollWaitsForOne(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		made := w.Post(w.clerk, staffAPI+"assemblies", fields{"title": "业主大会", "text": "两项议题",
			"scope":    fields{"type": "estate", "id": w.estates["变迁里"]},
			"opens_at": w.Now().Add(-time.Minute), "closes_at": w.Now().Add(time.Hour),
			"motions": []fields{{"kind": "ordinary", "title": "门禁", "text": "是否同意"}, {"kind": "ordinary", "title": "车棚", "text": "是否同意"}}}).Want(201)
		assembly := made.Text("id")
		w.Post(w.clerk, staffAPI+"assemblies/"+assembly+"/publish", nil).Want(200)
		w.Put(w.clerk, staffAPI+strings.Replace(w.ballotOf(assembly, 0), "motions", "assemblies", 1), fields{"channel": "paper",
			"signed_on": w.day(0), "answers": []fields{{"motion_id": made.Text("motions", 0, "id"), "choice": "agree"}}}).Want(200)
		id := w.deny(owner, assembly, 0).Want(201).Text("id")
		w.Post(w.second, staffAPI+w.ballotOf(assembly, 0)+"/confirm", nil).Want(200)
		w.decideDoubt(w.second, id, "struck").Want(200)
		w.wantTurnout(made.Text("motions", 1, "id"), 0)
		w.Put(w.clerk, staffAPI+strings.Replace(w.ballotOf(assembly, 1), "motions", "assemblies", 1),
			fields{"channel": "paper", "signed_on": w.day(0)}).Want(200)
		w.Post(w.second, staffAPI+w.ballotOf(assembly, 1)+"/confirm", nil).Want(200)
		w.closeAndVerify(assembly)
		w.denyAtCounter(w.clerk, assembly, 1, "乙").Want(201)
		w.Get(owner, "/api/v1/assemblies/"+assembly+"/tally").Has(`"doubts":{"open":1,`)

		wish := w.put("变迁里", fields{"paper_check": "double"})
		w.enterYes(wish, 0, nil)
		w.Post(owner, ownEntries+"/"+w.Get(owner, ownEntries).Text("items", 0, "id")+"/denial", nil).Want(201)
		w.Post(w.clerk, decisionPath+wish+"/close", fields{"reason": "都答了"}).Code(409, "result_not_ready")
		denial := w.Get(w.clerk, doubtsPath+"?motion_id="+wish).Text("items", 0, "id")
		w.clerk = w.Staff(model.RoleStreet, apitest.Street) // She has neither typed nor checked the paper.
		w.decideDoubt(w.clerk, denial, "stands", w.paperPicture(t)).Want(200)
		w.closeAndVerify(wish, "业主否认1张，其中查实作废0张")
	})
}

func TestADenialCoversOnlyTheSignaturesOfOnesOwnTime(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		plan := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		seller, _ := w.claim("甲", 0, "甲", "document", "verified")
		sellersScan := w.enterSigned(plan, 0).Text("scan_file_ids", 0)
		w.transfer(0, "", "戊")
		buyer, _ := w.claim("戊", 0, "戊", "document", "verified")
		buyersScan := w.enterSigned(plan, 0).Text("scan_file_ids", 0)
		for owner, scan := range map[string]string{seller: sellersScan, buyer: buyersScan} {
			w.Post(owner, ownEntries+"/"+w.Get(owner, ownEntries).Text("items", 0, "id")+"/denial", nil).Want(201)
			w.Get(owner, ownEntries).Has(`["`+scan+`"]`, `"total":1`)
		}
		w.wantDoubts("signature denied", "signature denied")
	})
}

func TestADenialStopsTheAskingForAnEnteredTopUpOrGift(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		denyLatest := func(owner string) string {
			return l.Post(owner, ownEntries+"/"+l.Get(owner, ownEntries).Text("items", 0, "id")+"/denial", nil).Want(201).Text("id")
		}
		l.pay(threeShares...)
		l.spend("cash", 300_000)
		l.Post(l.clerk, pledges+"/"+l.pledges[0]+"/top-up", fields{"settlement_id": l.settle(50_000, 10_000, 15_000, 25_000),
			"part_fen": 7_000_000, "signed_on": l.day, "file_ids": []string{l.paperPicture(t)}}).Want(204)
		l.wantDunned(10_000, 0, 0)
		id := denyLatest(l.owners[0])
		l.wantDunned(0, 0, 0)
		l.wantReminded(0)
		const community = apitest.Street + "001"
		l.decideDoubt(l.Staff(model.RoleCommunity, community), id, "struck").Want(202)
		l.decideDoubt(l.Staff(model.RoleCommunity, community), id, "struck").Code(403, "doubt_needs_street")
		l.wantLeftToOthers(l.Staff(model.RoleCommunity, community), "doubts")
		l.decideDoubt(l.clerk, id, "struck").Want(200).Has("结算须重新计算")
		l.wantDunned(0, 0, 0)

		estate := l.Get(l.clerk, staffHomes+l.home(1)).Text("estate_id")
		gift := l.Post(l.clerk, pledges, fields{"purpose": fields{"type": "estate", "id": estate}, "source": "cash",
			"contributor": fields{"type": "household", "property_id": l.home(1)}, "amount_fen": 50_000}).Want(201).Text("id")
		l.strikeTogether(l.colleague, denyLatest(l.owners[1]))
		l.Get(l.clerk, pledges+"/"+gift).Has(`"status":"withdrawn"`)
	})
}

func TestADenialOutlastsTheRollCorrectionOfALateSale(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		w.enterYes(motion, 0, nil)
		w.sellDaysAgo(0, 200)
		buyer, _ := w.claim("戊", 0, "戊", "document", "verified")
		id := w.deny(buyer, motion, 0).Want(201).Text("id")
		corrections := decisionPath + motion + "/roll-corrections"
		w.Post(w.second, corrections+"/"+w.Get(w.second, corrections).Text("items", 0, "id")+"/apply", nil)
		w.wantTurnout(motion, 0)
		w.decideDoubt(w.second, id, "struck").Want(200).Has("只作标记")
		w.cast(buyer, motion, 0, "oppose").Want(200)
		w.closeAndVerify(motion)
	})
}
