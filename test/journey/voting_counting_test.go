package journey

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence"
)

// countingDay is a vote after its deadline. Three papers are entered without a receipt, and a fourth as late.
type countingDay struct {
	*twelveOwners
	path, checker string
	boxClosed     time.Time
}

func openCountingDay(t *testing.T, h *apitest.App, assembly bool) countingDay {
	t.Helper()
	v := openTwelve(t, h)
	terms := fields{"paper_check": "double", "count_until": v.Now().Add(20 * time.Minute)}
	paper := fields{"choice": "agree", "signed_on": v.day(0)}
	late := withFields(paper, fields{"choice": "invalid", "invalid_reason": "late"})
	if assembly {
		v.holdAssembly(terms, nil)
		paper = fields{"answers": v.answers("ABCDE"), "signed_on": v.day(0)}
		late = withFields(paper, fields{"answers": []fields{}, "invalid_reason": "late"})
	} else {
		v.hold("motions", withFields(rulesQuestion, terms))
	}
	d := countingDay{v, staffMotion(v.id), h.Staff(model.RoleStreet, apitest.Street), v.Now()}
	v.Wait(11 * time.Minute)
	for i, body := range []fields{paper, paper, paper, late} {
		if got := v.enter(i+1, body).Want(200); got.At("receipt_missing") != true || got.At("check_missing") != true {
			t.Fatalf("%s", got.Raw)
		}
	}
	return d
}

func (d countingDay) logBox(sheets int, collectors ...string) (path string) {
	return d.path + "/receipts/" + d.Post(d.clerk, d.path+"/receipts", fields{"way": "box", "place": "门厅",
		"sheets": sheets, "collectors": collectors, "received_at": d.boxClosed}).Want(201).Text("id")
}

func (d countingDay) attach(line string) apitest.Answer {
	return d.Post(d.checker, line+"/papers", fields{"voter_ids": d.voterIDs[:5]})
}

// wantWaiting compares the papers' states, and the counts of the vote's page, the checker's list and 今日待办.
func (d countingDay) wantWaiting(states string, unchecked, unlogged int) {
	d.T.Helper()
	entries, todo := d.Get(d.clerk, d.path+"/entries").Want(200), d.Get(d.checker, "/api/v1/staff/todo").Want(200)
	var listed []string
	for i := range entries.Items("items") {
		listed = append(listed, entries.Text("items", i, "state"))
	}
	jobs := map[string]int{}
	for i := range todo.Items("items") {
		jobs[todo.Text("items", i, "code")] = int(todo.Number("items", i, "count"))
	}
	page, queue := d.Get(d.clerk, d.path).Want(200), d.Get(d.checker, d.path+"/papers?unchecked=true").Want(200)
	words := fmt.Sprintf("%d 张纸质票在截止后录入", unlogged)
	got := fmt.Sprint(listed, page.Number("waiting", "papers"), queue.Number("total"), jobs["papers"],
		strings.Contains(string(page.Raw), words), strings.Contains(string(todo.Raw), words))
	if want := fmt.Sprint(strings.Fields(states), unchecked, unchecked, unchecked, unlogged > 0, unlogged > 0); got != want {
		d.T.Fatalf("got %s, want %s", got, want)
	}
}

func (d countingDay) attachAndCorrect() {
	ballot := func(i int) string { return d.path + "/ballots/" + d.voterIDs[i] }
	d.Post(d.checker, ballot(0)+"/confirm", nil).Want(200)
	d.Put(d.checker, ballot(2)+"/reading", fields{"choice": "invalid"}).Want(204)
	for code, line := range map[string]string{"receipt_unwitnessed": d.logBox(9, "甲某"),
		"receipt_full": d.logBox(2, "甲某", "乙某")} {
		if got := d.attach(line).Want(409); got.Text("code") != code {
			d.T.Errorf("want %s: %s", code, got.Raw)
		}
	}
	d.wantWaiting("unconfirmed unconfirmed unconfirmed unconfirmed", 3, 3)

	box := d.logBox(3, "甲某", "乙某")
	if got := d.attach(box).Want(200); got.Text("items", 3, "code") != "paper_late" ||
		got.Text("items", 4, "code") != "nothing_to_attach" {
		d.T.Errorf("%s", got.Raw)
	}
	d.attach(box).Want(200) // a second click changes nothing
	d.wantWaiting("counted unconfirmed unconfirmed unconfirmed", 3, 0)
	if got := d.Get(d.clerk, d.path+"/readings").Want(200); got.Number("total") != 1 {
		d.T.Errorf("the differing reading is lost: %s", got.Raw)
	}
	d.Post(d.clerk, ballot(1)+"/confirm", nil).Want(403)
	d.Post(d.checker, ballot(1)+"/confirm", nil).Want(200)

	d.Post(d.clerk, box+"/strike", fields{"reason": "见证人写错"}).Want(200)
	d.Post(d.checker, box+"/strike", fields{}).Want(200) // The log has more papers than are typed.
	d.attach(box).Want(409)
	d.wantWaiting("unconfirmed unconfirmed unconfirmed unconfirmed", 2, 3)
	d.attach(d.logBox(3, "甲某", "丙某")).Want(200)
	d.Post(d.checker, ballot(2)+"/retraction", fields{"reason": "录错户"}).Want(200)
	d.wantWaiting("counted counted retracted unconfirmed", 1, 0)
}

func TestCountingDayAttachesPapersToOneReceipt(t *testing.T) {
	t.Parallel()
	for name, assembly := range map[string]bool{"motion": false, "assembly": true} {
		t.Run(name, func(t *testing.T) {
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				d := openCountingDay(t, h, assembly)
				d.attachAndCorrect()
				d.confirmWriteOff(d.id, 9+2+3-2)
				d.Post(d.clerk, d.staff+"/close", fields{"reason": "计票完毕"}).Want(200)
				if tally := d.Get(d.clerk, d.path+"/tally").Want(200); tally.Number("participating", "heads") != 2 {
					t.Errorf("%s", tally.Raw)
				}
				key, err := evidence.ParsePublicKey(d.Get("", "/api/v1/public/result-key").Want(200).Text("pem"))
				apitest.Check(t, err)
				proof := d.Get(d.clerk, d.staff+"/evidence.zip").Want(200).Raw
				bundle, err := evidence.Open(bytes.NewReader(proof), int64(len(proof)))
				apitest.Check(t, err)
				if report := bundle.Verify(key); !report.IsValid() {
					t.Errorf("%+v", report.Findings)
				}
			})
		})
	}
}

func TestCountingDayRemindsOnceADayAndWhenTheClockPostpones(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openCountingDay(t, h, true)
		d.logBox(5, "甲某", "乙某")
		for times := 1; times <= 2; times++ {
			for range 2 {
				apitest.Check(t, d.Voting.RemindOfMatters(t.Context()))
				apitest.Check(t, d.Voting.SealDue(t.Context()))
			}
			inbox := string(d.Get(d.clerk, "/api/v1/staff/inbox").Want(200).Raw)
			if strings.Count(inbox, "还不能出结果：2 张纸质票登记了还没录入；3 张纸质票在截止后录入") != times {
				t.Errorf("want %d reminders: %s", times, inbox)
			}
			d.Wait(10 * time.Minute)
		}
	})
}

func TestCountingDayFindsQuestionsAndSignatureOnThePaper(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.hold("motions", withFields(rulesQuestion, fields{"text": strings.Repeat("改造方案的说明。", 70)}))
		v.Post(v.clerk, "/api/v1/staff/sheets/print", fields{"motion_ids": []string{v.id}}).Want(200)
		got := v.Get(v.clerk, "/api/v1/staff/sheets/"+codesOf(t, h, v.id)[0]+"/layout").Want(200)
		if len(got.Items("pages")) != 2 || got.Text("pages", 1, "bands", 0, "name") != "question:0" ||
			got.Text("pages", 1, "bands", 1, "name") != "signature" {
			t.Errorf("%s", got.Raw)
		}
		v.wantMatters(v.id, "papers_untyped 1")
	})
}
