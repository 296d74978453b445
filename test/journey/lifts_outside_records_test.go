package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (l *liftAccount) enterOldSheet(day string, homes ...int) apitest.Answer {
	var lines []fields
	for _, i := range homes {
		lines = append(lines, fields{"property_id": l.home(i), "signed_on": day})
	}
	return l.Post(l.clerk, l.at("/sheets"), fields{"accept": true, "agreement_version": 1, "kind": "agreement", "homes": lines,
		"scan_file_ids": []string{l.paperPicture(l.T)}})
}

func (l *liftAccount) signOnOldSheet(homes ...int) {
	l.T.Helper()
	l.Post(l.colleague, l.at("/sheets/"+l.enterOldSheet("2025-03-20", homes...).Want(201).Text("id")+"/confirm"), nil).Want(204)
}

func (l *liftAccount) wantStanding(verdict string, isInForce bool) {
	l.T.Helper()
	if a := l.readLiftPart(l.plan, "agreement"); a.Text("verdict") != verdict || a.At("in_force") != isInForce {
		l.T.Errorf("the verdict is %s, in force: %v; want %s, %v", a.Text("verdict"), a.At("in_force"), verdict, isInForce)
	}
}

func TestALiftSignedLastYearKeepsItsTrueDates(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, sixOf(50_000)...)
		l.enterOldSheet("2025-03-20", 0).Want(422)
		id := l.recordOutside("lift").Text("id")
		l.wantNext("agreement", "collect_signatures", true)
		l.wantRequested(5, "", 0)
		if all := l.Get(l.clerk, pledges+"?purpose_type=lift&purpose_id="+l.plan).Want(200); all.Number("total") != 0 {
			t.Errorf("the record made debts: %s", all.Raw)
		}
		l.enterOldSheet("2015-03-20", 0).Want(422)
		l.signOnOldSheet(0, 1, 2, 3, 4)
		l.wantTold(0, "纸质协议，2025年3月20日签的")
		l.wantRequested(5, "sign", 1)
		l.signOnOldSheet(5)
		l.wantStanding("passed", true)
		l.Get(l.owners[0], "/api/v1/lift-plans/"+l.plan+"/my-share").Want(200).Has(outsideMark, `"outside":true`)
		for _, paper := range []string{"/agreement.pdf", "/signatures.pdf", "/shares.pdf"} {
			wantPrinted(t, l.Get(l.clerk, l.at(paper)).Want(200), outsideMark, "不是本系统的协议文本")
		}
		l.Get(l.clerk, boardPath+"/lifts").Want(200).Has(`"label":"线下登记"`, `"detail":"未经本系统计票"`)

		finish := func(step model.Step) apitest.Answer {
			return l.Put(l.clerk, l.at("/steps/"+string(step)), fields{"done_on": "2025-06-01", "file_ids": []string{l.paperPicture(t)}})
		}
		finish("scheme").Want(200)
		objection := l.Post(l.owners[0], "/api/v1/complaints", fields{"text": "没开过会", "outside_record_id": id}).Want(201).Text("id")
		finish("vote").Code(409, "gate_unmet")
		l.wantNext("publicity", "answer_record", false)
		l.Post(h.Staff(model.RoleStreet, apitest.Street), cases+objection+"/answer", fields{"text": "已核对原件"}).Want(200)
		l.wantNext("publicity", "post_publicity", true)
		l.recordOutside("publicity")
		for _, step := range model.Steps {
			finish(step.Code).Want(200)
		}

		recorder{l.street, l.colleague}.takeBack(id).Has("协议和答应的出资随表决失效")
		l.wantStanding("annulled", false)
		l.wantTold(0, "都不算了")
		l.recordOutside("lift")
		l.wantStanding("passed", false)
	})
}

func TestAVoteHeldHereOutranksALiftsRecord(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		for _, c := range []struct {
			isLinked               bool
			recordFirst, voteFirst string
		}{{true, "not_passed", "not_passed"}, {false, "replaced", "none"}} {
			refuse := func(l *liftAccount) {
				l.ballot(l.owners, "oppose", func(m apitest.Answer) {
					if c.isLinked {
						l.Put(l.clerk, l.at("/motion"), fields{"motion_id": m.Text("id")}).Want(204)
					}
				})
			}
			l := newPlannedLift(h, sixOf(50_000)...)
			l.recordOutside("lift")
			l.signOnOldSheet(0, 1, 2, 3, 4, 5)
			refuse(l)
			l.wantStanding(c.recordFirst, false)
			l.readLiftPart(l.plan, "agreement").Has(`"lapsed"`)

			l = newPlannedLift(h, sixOf(50_000)...)
			refuse(l)
			l.recordOutside("lift").Has("只存档")
			l.wantStanding(c.voteFirst, false)
			l.plan = l.Post(l.clerk, lifts, l.fixedTerms(sixOf(40_000)...)).Want(201).Text("id")
			l.recordOutside("lift")
			l.wantStanding("none", false)
		}
	})
}

func TestALiftsRecordIsAboutOneVersion(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		l := &liftAccount{money: &money{stairwell: r.stairwell("甲"), colleague: r.second}}
		l.recordOutside("lift") // before there is a plan
		l.plan = l.Post(l.clerk, lifts, l.fixedTerms(sixOf(50_000)...)).Want(201).Text("id")
		l.wantStanding("passed", false)
		l.revise(sixOf(60_000)...)
		l.wantStanding("none", false)
	}, "甲")
}
