package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
)

// denyFirstPaper opens a vote in which the first home's paper would make the quorum, and has its owner deny it.
func (w *households) denyFirstPaper() (motion, owner, denial string) {
	motion = w.put("变迁里", fields{"kind": "ordinary", "closes_at": w.Now().Add(time.Minute)})
	w.enterYes(motion, 2, nil)
	w.enterYes(motion, 0, nil)
	owner, _ = w.claim("甲", 0, "甲", "document", "verified")
	return motion, owner, w.deny(owner, motion, 0).Want(201).Text("id")
}

func (w *households) retractPaper(motion string) apitest.Answer {
	return w.Post(w.second, staffAPI+w.ballotOf(motion, 0)+"/retraction", fields{"reason": "录错户"})
}

func TestStruckPaperNeverCountsAgain(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		for _, removal := range []string{"retracted", "struck", "unlogged"} {
			motion, owner, denial := w.denyFirstPaper()
			line := w.Post(w.clerk, decisionPath+motion+"/receipts", fields{"way": "box", "place": "门厅", "sheets": 1,
				"received_at": w.Now(), "collectors": []string{"测试戊", "测试己"}}).Want(201).Text("id")
			w.Wait(2 * time.Minute)
			w.enterYes(motion, 0, fields{"choice": "oppose", "reason": "重新填写", "receipt_id": line})
			w.decideDoubt(w.second, denial, "struck").Want(200).Has("只作标记")
			w.wantTurnout(motion, 2)
			switch removal {
			case "retracted":
				w.retractPaper(motion).Want(200)
				w.confirmWriteOff(motion, 1)
			case "struck":
				w.decideDoubt(w.second, w.deny(owner, motion, 0).Want(201).Text("id"), "struck").Want(200)
			case "unlogged":
				w.Post(w.clerk, decisionPath+motion+"/receipts/"+line+"/strike", fields{"reason": "记错了"}).Want(200)
				w.wantTurnout(motion, 1)
				w.retractPaper(motion).Want(200) // The seal waits for a paper without its line.
			}
			w.wantTurnout(motion, 1)
			w.closeAndVerify(motion, "未通过")
			w.Get(owner, "/api/v1/motions/"+motion).Has(`"outcome":"not_passed"`, "不算数")
		}
	})
}

func TestStruckPaperThatCannotBeRetractedIsNotUncovered(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		w.cast(owner, motion, 0, "oppose").Want(200)
		w.enterYes(motion, 0, nil)
		w.Post(owner, "/api/v1/"+w.ballotOf(motion, 0)+"/conflict", fields{"stands": "paper"}).Want(200)
		denial := w.deny(owner, motion, 0).Want(201).Text("id")
		w.enterYes(motion, 0, fields{"choice": "abstain", "reason": "重新填写"})
		w.decideDoubt(w.second, denial, "struck").Want(200)
		w.retractPaper(motion).Code(409, "revives_struck_ballot")
		w.strikeTogether(w.second, w.deny(owner, motion, 0).Want(201).Text("id"))
		w.wantTurnout(motion, 0)
		w.closeAndVerify(motion)
	})
}

func TestStrikingABallotDoesNotHideThatItWasAltered(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		w.cast(owner, motion, 0, "oppose").Want(200)
		w.enterYes(motion, 0, nil)
		w.Post(owner, "/api/v1/"+w.ballotOf(motion, 0)+"/conflict", fields{"stands": "paper"}).Want(200)
		denial := w.deny(owner, motion, 0).Want(201).Text("id")
		const alter = "UPDATE ballots SET choice = ? WHERE motion_id = ? AND version = 1"
		w.exec(alter, "abstain", motion) // Its stored digest and its MAC still agree.
		w.decideDoubt(w.clerk, denial, "struck").Want(202)
		w.decideDoubt(w.second, denial, "struck").Code(409, "evidence_broken")
		w.exec(alter, "oppose", motion)
		w.decideDoubt(w.second, denial, "struck").Want(200)
		w.wantTurnout(motion, 0)
	})
}

func TestStruckPaperThatAnEarlierReleaseCountedIsInDoubtAgain(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion, _, denial := w.denyFirstPaper()
		w.enterYes(motion, 0, fields{"choice": "oppose", "reason": "重新填写"})
		strike := w.decideDoubt(w.second, denial, "struck").Want(200).Text("ending", "id")
		w.rerunUpgrades(t)
		w.wantDoubts()
		w.exec("UPDATE doubts SET status = 'stands'") // hides it from the retraction
		w.retractPaper(motion).Want(200)
		w.exec("UPDATE doubts SET status = 'struck'")
		w.closeAndVerify(motion, "结果：通过")
		w.rerunUpgrades(t)
		w.act(w.clerk, strike, "revert").Code(409, "ending_built_on")
		w.strikeTogether(w.second, w.wantDoubts("ballot denied")...)
		w.verifyResult(motion, "待定（原为通过）")
	})
}

func TestCancelledVoteClosesItsDenials(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion, owner, denial := w.denyFirstPaper()
		w.decideDoubt(w.clerk, denial, "struck").Want(202)
		w.Post(w.clerk, decisionPath+motion+"/cancel", fields{"reason": "另行表决"}).Want(200)
		w.wantDoubts()
		w.Get(w.clerk, staffAPI+"endings?open=true").Has(`"total":0`)
		w.Get(owner, ownEntries).Has(`"status":"unneeded"`)
		w.Get(owner, "/api/v1/inbox").Has("不用再核实")
		w.decideDoubt(w.second, denial, "struck").Code(409, "doubt_not_open")
		w.deny(owner, motion, 0).Code(409, "nothing_to_deny")
	})
}

func TestDoubtNeedsTheScanOfItsLatestPaper(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		w.enterYes(motion, 0, fields{"scan_file_ids": []string{w.paperPicture(t)}})
		w.enterYes(motion, 1, fields{"scan_file_ids": []string{w.paperPicture(t)}})
		w.enterYes(motion, 1, fields{"choice": "oppose", "reason": "重新填写"})
		w.denyAtCounter(w.second, motion, 0, "甲").Want(201)
		w.Get(w.clerk, doubtsPath).Lacks("needs_scan")
		denial := w.denyAtCounter(w.second, motion, 1, "乙").Want(201).Text("id")
		w.Get(w.clerk, doubtsPath).Has(`"needs_scan":true`)
		w.decideDoubt(w.clerk, denial, "stands").Want(422)
	})
}
