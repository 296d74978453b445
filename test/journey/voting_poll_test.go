package journey

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/evidence/evidencetest"
)

const pollEstate = "临江里"

// openPoll publishes a poll of 24 homes that closes in two days at 18:00, and is sealed three days later.
func openPoll(t *testing.T, h *apitest.App, terms object) *smsDesk {
	t.Helper()
	d := &smsDesk{street: &street{App: h}}
	d.waitUntil(24 + 9)
	rows := [][]any{{"社区", "小区名称", "楼栋", "房号", "专有部分面积", "产权人"}}
	for i := range 24 {
		rows = append(rows, []any{"新城社区", pollEstate, "1栋", fmt.Sprint(101 + i), "80", "测试" + string('甲'+rune(i))})
	}
	list := h.Upload(d.clerk, importsPath, "list.xlsx", workbook(t, rows...)).Want(201)
	d.estates = map[string]string{pollEstate: list.Text("estates", 0, "id")}
	d.publishWith(withFields(object{"kind": "willingness", "closes_at": d.hour(48 + 18), "count_until": d.hour(120 + 18)}, terms))
	return d
}

func (d *smsDesk) enterPapers(from, to int) {
	for i := from; i < to; i++ {
		d.enterPaper(i)
	}
}

func (d *smsDesk) extendPoll(token string, closesAt time.Time) apitest.Answer {
	return d.Post(token, d.path+"/extend", object{"closes_at": closesAt, "reason": "参与不足"})
}

func (d *smsDesk) wantPollStep(code, title string) apitest.Answer {
	d.T.Helper()
	way := d.wantWay(pollEstate, "willingness "+code)
	d.wantText(way.Text("next", "title"), title)
	return way
}

// wantExtendable checks the offer on the motion and in the list.
func (d *smsDesk) wantExtendable(token string, want bool) {
	d.T.Helper()
	for _, allowed := range [][]any{
		d.Get(token, d.path).Want(200).Items("allowed"),
		d.Get(token, staffAPI+"motions").Want(200).Items("items", 0, "allowed"),
	} {
		if slices.Contains(allowed, any("extend")) != want {
			d.T.Errorf("allowed: %v, want extend %v", allowed, want)
		}
	}
}

func (d *smsDesk) wantSoundBundle(agree int64) {
	d.T.Helper()
	bundle := d.Get(d.clerk, d.path+"/evidence.zip").Want(200).Raw
	report, err := evidencetest.Verify(bytes.NewReader(bundle), int64(len(bundle)), nil)
	apitest.Check(d.T, err)
	if !report.IsValid() || report.Tally.Agree.Heads != agree {
		d.T.Errorf("want %d yeses: %+v", agree, report)
	}
}

func TestAPollIsPostEnterResultWithoutAWarning(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		d.printPapers("")
		d.wantPollStep("collect_ballots", "张贴公告")
		d.wantChecklist(d.motion, "post_notice enter_papers")
		d.tick("post_notice", true).Want(204)
		d.tick("tell_group", true).Want(204)
		d.tick("tell_owners", true).Want(204)
		d.wantText(d.wantPollStep("collect_ballots", "录入征询表").At("next", "waiting"), "true")
		d.enterPapers(0, 18)
		d.wantChecklist(d.motion, "post_notice✓ enter_papers")
		d.wantSealWarnings()
		d.Get(d.clerk, staffAPI+"todo").Want(200).Lacks("送达")

		d.waitUntil(72 + 9)
		apitest.Check(t, d.Voting.WarnOfUnserved(t.Context()))
		d.Get(d.clerk, staffAPI+"inbox").Want(200).Lacks("送达")
		d.wantChecklist(d.motion, "post_notice✓ enter_papers✓")
		d.wantPollStep("count_and_seal", "出结果")
		d.wantExtendable(d.clerk, false)
		d.extendPoll(d.clerk, d.hour(120)).Code(409, "motion_not_open")
		d.Post(d.clerk, d.path+"/close", nil).Want(200)
		d.wantPollStep("post_result", "公示征询结果")
	})
}

func TestPostingIsNoNextStepOncePapersAreIn(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		owner := d.bindOwner(0)
		d.enterPapers(0, 18)
		way := d.wantPollStep("collect_ballots", "录入征询表")
		d.wantText(way.At("next", "checklist", 0, "current"), "false")
		d.wantText(d.Get(d.clerk, staffAPI+"board").Want(200).Text("items", 0, "next", "title"), "录入征询表")
		d.wantChecklist(d.motion, "post_notice enter_papers")

		d.wantMessage(owner, "ballot_entered", denialAdvice)
		_, home := homeOf(d.roll[0])
		d.denyEntry(owner, home, d.motion).Want(201)
		d.wantChecklist(d.motion, "post_notice enter_papers resolve_doubts!denial_open")
		d.wantPollStep("collect_ballots", "录入征询表") // as on the board; the denial is a task of its own
		d.Get(d.clerk, staffAPI+"todo").Want(200).Has(`"doubts"`)
	})
}

func TestAPollThatMissedItsQuorumIsExtended(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		answered := d.bindOwner(0)
		silent := d.bindOwner(23)
		d.enterPapers(0, 10)
		d.waitUntil(72 + 9)
		community := h.Staff(model.RoleCommunity, apitest.Street+"001")
		if detail := d.wantPollStep("count_and_seal", "延长或出结果").Text("next", "detail"); !strings.Contains(detail, "已截止，还差 6 户") {
			t.Error(detail)
		}
		d.Get(silent, "/api/v1/me/home").Want(200).Lacks(`"code":"vote"`)
		d.wantExtendable(community, true)
		d.wantExtendable(h.Staff(model.RoleCounty, "520523"), false)
		d.extendPoll(community, d.Now().Add(-time.Hour)).Want(422)

		until := d.hour(48 + 18)
		d.wantText(d.extendPoll(community, until).Want(200).Text("status"), "open")
		d.Get(silent, "/api/v1/inbox").Want(200).Has("延长到" + quantity.InstantWords(until))
		d.Get(answered, "/api/v1/inbox").Want(200).Lacks("延长")
		d.Get(silent, "/api/v1/me/home").Want(200).Has(`"code":"vote"`)
		d.Put(silent, strings.Replace(d.ballotPath(23), "/staff", "", 1), object{"choice": "agree"}).Want(200)

		d.waitUntil(72 + 9)
		d.extendPoll(d.clerk, d.hour(18)).Want(200)
		d.enterPapers(10, 15)
		d.waitUntil(19)
		d.Post(d.clerk, d.path+"/close", nil).Want(200)
		d.wantText(d.Get(d.clerk, d.path+"/tally").Text("outcome"), "passed")
		d.wantSoundBundle(16)
		sheet := printedWords(t, d.Get(d.clerk, d.path+"/result.pdf?part=wall"))
		if strings.Count(sheet, "延长到") != 2 || !strings.Contains(sheet, "15份由工作人员按征询表录入，其中15份没有扫描件") {
			t.Error(sheet)
		}
		d.extendPoll(d.clerk, d.hour(96)).Code(409, "motion_not_open")
	})
}

func TestAnExtensionKeepsThePapersTypedAfterTheClose(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, nil)
		lateOwner := d.bindOwner(3)
		onPhone := d.bindOwner(4)
		d.Put(onPhone, strings.Replace(d.ballotPath(4), "/staff", "", 1), object{"choice": "oppose"}).Want(200)
		paper := object{"channel": "paper", "choice": "agree", "signed_on": d.today()}
		received := d.Now().Add(time.Hour)
		d.waitUntil(72 + 9)
		logLine := func() string {
			return d.Post(d.clerk, d.path+"/receipts", object{"way": "box", "place": "门厅", "sheets": 1,
				"collectors": []string{"甲某", "乙某"}, "received_at": received}).Want(201).Text("id")
		}
		struck := logLine()
		for home, more := range map[int]object{
			0: {"scan_file_ids": []string{d.paperPicture(t)}}, 1: {"receipt_id": logLine()}, 2: {"receipt_id": struck},
			3: {"choice": "invalid", "invalid_reason": "late"}, 4: nil, 5: nil,
		} {
			d.Put(d.clerk, d.ballotPath(home), withFields(paper, more)).Want(200)
		}
		d.Post(d.clerk, d.path+"/receipts/"+struck+"/strike", object{"reason": "记错"}).Want(200)
		d.wantMatters(d.motion, "receipt_missing 4")

		d.extendPoll(d.clerk, d.hour(18)).Want(200)
		entries := d.Get(d.clerk, d.path+"/entries").Want(200)
		d.wantText(columnOfItems(entries, "state"), "[counted counted counted unconfirmed conflict counted]")
		d.wantText(entries.At("items", 0, "scan_missing"), "<nil>")
		d.wantSealWarnings("paper_conflict")
		d.wantMatters(d.motion, "paper_no_longer_late 1")
		d.Get(lateOwner, "/api/v1/inbox").Want(200).Has("延长到")
		d.Put(d.clerk, d.ballotPath(3), withFields(paper, object{"signed_on": d.today(), "reason": "不再逾期"})).Want(200)
		d.Post(d.clerk, d.ballotPath(5)+"/retraction", object{"reason": "录错户"}).Want(200)
		d.wantSealWarnings("paper_conflict")

		d.waitUntil(19)
		d.Post(d.clerk, d.path+"/close", nil).Want(200)
		d.wantSoundBundle(4)
		if annex := printedWords(t, d.Get(d.clerk, d.path+"/result.pdf?part=annex")); !strings.Contains(annex, "随延长计入") {
			t.Error(annex)
		}
	})
}

func TestAClosedOwnersVoteIsNotExtended(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openPoll(t, h, object{"kind": "ordinary"})
		d.enterPaper(0)
		d.waitUntil(72 + 9)
		d.wantExtendable(d.clerk, false)
		d.extendPoll(d.clerk, d.hour(96)).Code(409, "motion_not_open")
		d.wantSealWarnings("receipt_log_empty", "papers_without_scan", "owners_not_told", "unserved")
	})
}
