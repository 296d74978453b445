package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (d *smsDesk) wantCountUntil(answer apitest.Answer, want string) {
	d.T.Helper()
	d.wantText(answer.Want(200).Text("count_until"), want+"+08:00")
}

func TestCountingInWorkingDaysSkipsWeekendsAndHolidays(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		d.Post(d.admin, staffAPI+"calendar/notices", object{"text": `{"year":2027,"days":[
			{"name":"国庆节","date":"2027-10-01","isOffDay":true},{"name":"国庆节","date":"2027-10-04","isOffDay":true},
			{"name":"国庆节","date":"2027-10-05","isOffDay":true},{"name":"国庆节","date":"2027-10-06","isOffDay":true},
			{"name":"国庆节","date":"2027-10-07","isOffDay":true},{"name":"国庆节","date":"2027-10-09","isOffDay":false}]}`,
		}).Want(200)
		for _, c := range []struct{ kind, closes, own, want string }{
			{"willingness", "2026-11-06T18", "", "2026-11-20T18"},
			{"ordinary", "2026-11-06T09", "", "2026-11-11T18"},
			{"ordinary", "2026-11-06T18", "2026-12-01T18", "2026-12-01T18"},
			{"willingness", "2026-11-06T18", "2026-11-09T18", "2026-11-09T18"},
			{"willingness", "2027-09-30T18", "", "2027-10-20T18"},
			{"ordinary", "2027-09-30T18", "", "2027-10-11T18"},
		} {
			draft := object{"scope": object{"type": "estate", "id": d.estates[pollEstate]}, "kind": c.kind, "title": "议题",
				"text": "是否同意？", "opens_at": d.Now(), "closes_at": c.closes + ":00:00+08:00"}
			if c.own != "" {
				draft["count_until"] = c.own + ":00:00+08:00"
			}
			path := staffMotion(d.Post(d.clerk, staffAPI+"motions", draft).Want(201).Text("id"))
			d.wantCountUntil(d.Get(d.clerk, path), c.want+":00:00")
			d.wantCountUntil(d.Post(d.clerk, path+"/publish", nil), c.want+":00:00")
		}

		extension := object{"closes_at": "2027-09-30T18:00:00+08:00", "reason": "参与不足"}
		d.wantCountUntil(d.Post(d.clerk, d.path+"/extend", extension), "2027-10-20T18:00:00")
		d.Voting.Terms.CountingDays = 30
		extension["closes_at"] = "2027-11-01T18:00:00+08:00"
		d.wantCountUntil(d.Post(d.clerk, d.path+"/extend", extension), "2027-12-01T18:00:00")
	})
}

func TestADraftOfAnEarlierReleaseGetsItsWorkingDays(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		published := d.Get(d.clerk, d.path).Want(200).Text("count_until")
		for stored, want := range map[string]string{"2026-11-09T18": "2026-11-20T18", "2026-11-08T18": "2026-11-08T18"} {
			terms := object{"closes_at": "2026-11-06T18:00:00+08:00", "count_until": stored + ":00:00+08:00"}
			id := d.Post(d.clerk, staffAPI+"motions", d.motionFor(pollEstate, terms)).Want(201).Text("id")
			apitest.Check(t, d.Voting.BackfillCountingDays(t.Context()))
			d.wantCountUntil(d.Get(d.clerk, staffMotion(id)), want+":00:00")
		}
		d.wantText(d.Get(d.clerk, d.path).Text("count_until"), published)
	})
}

// typeAfterTheClose enters yeses without a line of the receipt log, and returns their voters.
func (d *smsDesk) typeAfterTheClose(papers int) (voters []string) {
	paper := object{"channel": "paper", "choice": "agree", "signed_on": d.today()}
	d.waitUntil(72 + 9)
	for i := range papers {
		d.Put(d.clerk, d.ballotPath(i), paper).Want(200).Has(`"receipt_missing":true`)
		voter, _ := homeOf(d.roll[i])
		voters = append(voters, voter)
	}
	return voters
}

func TestTheClockGivesNoResultWhileTypedFormsWait(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		received := d.Now()
		voters := d.typeAfterTheClose(18)
		for range 2 {
			d.waitUntil(7*24 + 9)
			d.Get(d.clerk, d.path+"/result.pdf").Code(409, "motion_not_closed")
			apitest.Check(t, d.Voting.SealDue(t.Context()))
			d.wantText(d.Get(d.clerk, d.path).Text("status"), "counting")
		}
		d.Get(d.clerk, staffAPI+"inbox").Has("18 张征询表在截止后录入").Lacks("封存", "纸质票")
		d.Get(d.clerk, staffAPI+"todo").Has("18 张征询表在截止后录入", "出结果", `"overdue":1`)

		line := d.Post(d.clerk, d.path+"/receipts", object{"way": "box", "place": "门厅", "sheets": 18,
			"collectors": []string{"甲某", "乙某"}, "received_at": received}).Want(201).Text("id")
		d.Post(d.clerk, d.path+"/receipts/"+line+"/papers", object{"voter_ids": voters}).Want(200)
		d.waitUntil(7*24 + 9)
		d.wantText(d.Get(d.clerk, d.path+"/tally").Text("outcome"), "passed")
		d.wantSoundBundle(18)
	})
}

func TestTheClockWaitsForASecondCheckOrALineButNotForALatePaper(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		terms, paper object
		status       string
	}{
		"unchecked":   {object{"paper_check": "double"}, nil, "counting"},
		"late":        {nil, object{"choice": "invalid", "invalid_reason": "late"}, "closed"},
		"owners vote": {object{"kind": "ordinary"}, object{}, "counting"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				d := openPoll(t, h, c.terms)
				paper := withFields(object{"channel": "paper", "choice": "agree", "signed_on": d.today()}, c.paper)
				if c.paper != nil {
					d.waitUntil(72 + 9)
				}
				d.wantText(d.Put(d.clerk, d.ballotPath(0), paper).Want(200).Text("standing"), "unconfirmed")
				d.waitUntil(7 * 24)
				apitest.Check(t, d.Voting.SealDue(t.Context()))
				d.wantText(d.Get(d.clerk, d.path).Text("status"), c.status)
			})
		})
	}
}

func TestFormsTypedBeforeTheCloseDoNotHideAnUnfinishedPile(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		paper := object{"channel": "paper", "choice": "agree", "signed_on": d.today()}
		received := d.Now()
		d.enterPapers(0, 10)
		d.waitUntil(72 + 9)
		paper["receipt_id"] = d.Post(d.clerk, d.path+"/receipts", object{"way": "box", "place": "门厅", "sheets": 10,
			"collectors": []string{"甲某", "乙某"}, "received_at": received}).Want(201).Text("id")
		for i := range 4 {
			d.Put(d.clerk, d.ballotPath(10+i), paper).Want(200)
		}
		d.wantMatters(d.motion, "papers_unentered 6")
		d.Get(d.clerk, staffAPI+"todo").Has("6 张征询表登记了还没录入")
		d.waitUntil(24 + 9)
		apitest.Check(t, d.Voting.RemindOfMatters(t.Context()))
		d.Get(d.clerk, staffAPI+"inbox").Has("6 张征询表登记了还没录入", "推迟一周")

		for i := range 6 {
			d.Put(d.clerk, d.ballotPath(14+i), paper).Want(200)
		}
		d.wantMatters(d.motion)
	})
}

func TestOneClerkWritesOffAPollsForms(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		received := d.Now()
		voters := d.typeAfterTheClose(2)
		d.wantMatters(d.motion, "receipt_missing 2")
		line := d.Post(d.clerk, d.path+"/receipts", object{"way": "box", "place": "门厅", "sheets": 3,
			"collectors": []string{"甲某", "乙某"}, "received_at": received}).Want(201).Text("id")
		d.Post(d.clerk, d.path+"/receipts/"+line+"/papers", object{"voter_ids": voters}).Want(200)
		d.wantMatters(d.motion, "papers_unentered 1")
		d.Post(d.clerk, d.path+"/write-offs", object{"sheets": 1, "reason": "没写门牌"}).Want(200).Has(`"confirmed":true`)
		d.Post(d.clerk, d.path+"/close", nil).Want(200)
		wantPrinted(t, d.Get(d.clerk, d.path+"/result.pdf"), "1张登记过的征询表没有录入，已核销", "没写门牌")
	})
}

func TestAnOutageHoldsAClosedPollOnlyInItsLastDay(t *testing.T) {
	t.Parallel()
	for kind, firstHold := range map[string]string{"willingness": `"hold":null`, "ordinary": `"reason":"outage"`} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				d := openPoll(t, h, object{"kind": kind})
				d.waitUntil(48 + 19)
				apitest.Check(t, d.Voting.StartHeartbeat(t.Context()))
				for _, want := range []string{firstHold, `"reason":"outage"`} {
					d.waitUntil(24 + 19)
					apitest.Check(t, d.Voting.SealDue(t.Context()))
					d.Get(d.clerk, d.path).Has(want)
				}
			})
		})
	}
}

func TestAClerkSeesTheTotalsOfHerOwnPapersAfterTheClose(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, object{"closes_at": h.Now().Add(23*time.Hour + 5*time.Minute)})
		other := h.Staff(model.RoleCommunity, apitest.Street+"001")
		enter := func(token string, home int, fields object) {
			paper := object{"channel": "paper", "signed_on": d.today(), "reason": "更正"}
			d.Put(token, d.ballotPath(home), withFields(paper, fields)).Want(200)
		}
		d.enterPapers(0, 20)
		enter(d.clerk, 0, object{"choice": "oppose"})
		enter(d.clerk, 1, object{"choice": "abstain"})
		enter(d.clerk, 2, object{"choice": "invalid", "invalid_reason": "unsigned"})
		enter(other, 3, object{"choice": "oppose"})
		d.Post(d.clerk, d.ballotPath(4)+"/retraction", object{"reason": "录错户"}).Want(200)
		d.Get(d.clerk, d.path+"/seal-preflight").Want(200).Lacks("own_papers")

		d.Wait(10 * time.Minute)
		for token, want := range map[string]string{d.clerk: "15 1 1 1", other: "0 1 0 0"} {
			own := d.Get(token, d.path+"/seal-preflight").Want(200).At("own_papers").(object)
			d.wantText(fmt.Sprint(own["agree"], own["oppose"], own["abstain"], own["invalid"]), want)
		}
		d.Get(d.clerk, staffAPI+"todo").Has("count_and_seal", "出结果")
	})
}

func TestAPollsOpenDoorsComeWithTheirRemarks(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		owner := d.bindOwner(0)
		d.enterPapers(0, 10)
		d.Get(owner, "/api/v1/inbox").Has("您家的征询表收到了")
		_, home := homeOf(d.roll[10])
		d.Do("PATCH", d.clerk, staffHomes+home, object{"note": "在外地，打儿子19900001234", "reason": "修改备注"}).Want(200)
		d.Get(d.clerk, d.path+"/households?open=true").Has(`"total":14`, "在外地，打儿子199").Lacks("19900001234")
	})
}
