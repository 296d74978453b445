package journey

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/sms/standin"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/sms"
	"gongdi/service/voting/texting"
)

func TestSMSGoesOnceAndAsPreviewed(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		log := &journal{}
		slog.SetDefault(slog.New(slog.NewJSONHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})))
		t.Cleanup(func() { slog.SetDefault(slog.New(slog.DiscardHandler)) })
		n := smsNumber
		d := openSMSDesk(t, h, n(1), n(1), n(2), n(3), n(4), n(5), n(6), "0857-7000000", "")
		d.enable(nil)
		h.Texts.SetPhone(n(2), standin.OutOfService)
		h.Texts.SetPhone(n(3), standin.SwitchedOff)
		d.markNumber(5, "no_sms")
		d.markNumber(6, "wrong")
		stale := d.preview("notice")
		d.enterPaper(4)
		d.confirm("notice", stale).Code(409, "sms_preview_stale")

		preview := d.preview("notice")
		today := quantity.DateOf(h.Now())
		text := "【鼓场街道办事处】临江里业主：改造意愿表决" + today.Words() + "开始，" + today.AddDays(2).Words() + "18:00截止，详见小区公告。"
		d.wantText(preview.Text("text"), text)
		d.wantText(preview.At("parts"), "3")
		d.wantRows(preview.Items("recipients"), "phone", "199****0001", "199****0002", "199****0003")
		d.wantRows(preview.Items("left_out"), "reason", "took_part", "opted_out", "wrong_number", "landline", "no_number")
		body := object{"kind": "notice", "digest": preview.Text("digest"), "matter": "别的事"}
		d.Post(d.clerk, d.path+"/sms", body).Code(409, "sms_preview_stale")
		delete(body, "matter")

		var clicks sync.WaitGroup
		statuses := make([]int, 3)
		for i, clerk := range []string{d.clerk, d.clerk, h.Staff(model.RoleStreet, apitest.Street)} {
			clicks.Go(func() { statuses[i] = d.Post(clerk, d.path+"/sms", body).Status })
		}
		clicks.Wait()
		slices.Sort(statuses)
		d.wantText(statuses, "[201 409 409]")
		d.confirm("notice", d.preview("notice")).Code(409, "sms_not_sendable")

		service := d.Get(d.clerk, d.path+"/service").Want(200)
		status := d.runWorker()
		d.wantSent(1, 2, 3)
		d.wantText(h.Texts.Sent()[2].Text, text)
		d.wantText(status.At("runs", 0, "counts"), "map[accepted:1 delivered:1 failed:1 parts:3 queued:0 skipped:0 unknown:0]")
		d.wantText(d.Get(d.clerk, d.path+"/service").At("unserved"), fmt.Sprint(service.At("unserved")))
		failed := d.Get(d.clerk, d.path+"/sms/"+status.Text("runs", 0, "id")+"/messages?state=failed").Want(200)
		d.wantRows(failed.Items("items"), "cause", sms.CauseWords[sms.Undelivered])
		d.wantRows(failed.Items("items"), "code", "UNDELIV")
		d.wantRows(d.preview("notice").Items("recipients"), "phone", "199****0002")
		reached, err := texting.Reached(h.DB.Read(t.Context()), d.motion)
		apitest.Check(t, err)
		first, _ := homeOf(d.roll[0])
		second, _ := homeOf(d.roll[1])
		d.wantText(reached, fmt.Sprint(map[string]bool{first: true, second: true}))
		d.Get(d.clerk, d.path+"/messages").Has(`"all":{"wechat":0,"sms":2,`)

		logged := d.Get(d.Staff(model.RoleAuditor, apitest.Street), staffAPI+"audit?action=motions.conduct.send_sms")
		if logged.Number("total") != 1 || logged.Text("items", 0, "reason") != "表决通知，3 个号码，预计计费 3 条" {
			t.Errorf("%s", logged.Raw)
		}
		audit := d.Get(h.Staff(model.RoleAuditor, apitest.Street[:6]), auditLog).Want(200)
		if all := log.String() + string(slices.Concat(preview.Raw, status.Raw, failed.Raw, audit.Raw)); strings.Contains(all, "1990545") {
			t.Errorf("a number is readable: %s", all)
		}
	})
}

func TestSMSIsCheckedAgainInTheMorning(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		n := smsNumber
		d := openSMSDesk(t, h, n(1), n(1), n(2), n(3), n(4), n(5))
		d.enable(object{"daily_limit": 2})
		d.waitUntil(21)
		preview := d.preview("reminder")
		d.wantRows(preview.Items("schedule", "days"), "from", d.hour(32).Format(time.RFC3339), d.hour(56).Format(time.RFC3339))
		d.wantText(preview.At("schedule", "too_late"), "1")
		run := d.startRun("reminder")
		d.wantText(d.preview("notice").At("schedule", "too_late"), "5")
		d.confirm("notice", d.preview("notice")).Code(409, "sms_not_sendable")
		d.wantText(d.runWorker().At("runs", 0, "cause"), sms.CauseWords[sms.Night])

		d.saveSettings(object{"daily_limit": 10}).Want(204)
		d.enterPaper(0) // the number's other home has not taken part
		d.enterPaper(2)
		d.markNumber(3, "no_sms")
		d.markNumber(4, "wrong")
		_, home := homeOf(d.roll[5])
		d.Post(d.clerk, staffHomes+home+"/transfer",
			object{"owners": []any{object{"name": "测试买家", "phone": n(7)}}, "transferred_on": d.today(), "reason": "买卖"}).Want(200)
		d.waitUntil(24 + 8)
		d.runWorker()
		d.wantSent(1)
		words := sms.CauseWords
		d.wantRows(d.Get(d.clerk, run+"/messages").Items("items"), "cause", "", words[sms.TookPart], words[sms.OptedOut],
			words[sms.NumberChanged], words[sms.NumberChanged])
		d.wantRows(d.preview("reminder").Items("left_out"), "reason", "took_part", "already_sent", "took_part", "opted_out",
			"wrong_number", "sold")
		d.waitUntil(24 + 8)
		d.wantRows(d.preview("reminder").Items("recipients"), "phone", "199****0001")
	})
}

func TestSMSEndsWhenItsTextNoLongerHolds(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, smsNumber(1))
		d.enable(nil)
		wantUnsent := func(cause sms.Cause, change func()) {
			t.Helper()
			d.startRun("notice")
			change()
			d.wantText(d.runWorker().At("runs", 0, "cause"), sms.CauseWords[cause])
			d.wantSent()
		}
		wantUnsent(sms.VoteChanged, func() {
			d.Post(d.clerk, d.path+"/extend", object{"closes_at": d.hour(90), "reason": "参与不足"}).Want(200)
		})
		wantUnsent(sms.OnHold, func() { d.exec("UPDATE motions SET hold_reason = 'outage' WHERE id = ?", d.motion) })
		d.confirm("reminder", d.preview("reminder")).Code(409, "sms_not_sendable")
		d.publishVote()
		d.waitUntil(10) // with new sessions
		h.Texts.Approve("7", strings.Repeat("请", 60)+"{1}年{2}日{3}")
		wantUnsent(sms.SettingsChanged, func() {
			d.enable(object{"notice.id": "7", "notice.text": strings.Repeat("请", 60) + "{截止时间}"})
		})
		d.wantText(d.preview("notice").At("parts"), "2")
		for _, step := range []string{"/cancel", "/close"} {
			wantUnsent(sms.VoteEnded, func() { d.Post(d.clerk, d.path+step, object{"reason": "另行安排"}).Want(200) })
			d.preview("notice").Code(409, "motion_not_open")
			d.publishVote()
		}
	})
}

func TestSMSOfAnAssemblyStopsAndResumes(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, smsNumber(1), smsNumber(2))
		d.enable(nil)
		question := func(title string) object {
			return object{"kind": "ordinary", "title": title, "text": "是否同意？"}
		}
		id := d.Post(d.clerk, staffAPI+"assemblies", object{"scope": object{"type": "estate", "id": d.estates["临江里"]},
			"title": "业主大会", "motions": []any{question("管理规约"), question("议事规则")}, "opens_at": d.hour(48),
			"closes_at": d.hour(96)}).Want(201).Text("id")
		d.path = staffAPI + "motions/" + id
		d.preview("notice").Code(409, "motion_not_open")
		d.Post(d.clerk, staffAPI+"assemblies/"+id+"/publish", nil).Want(200)
		d.preview("reminder").Code(409, "motion_not_open")

		preview := d.preview("notice")
		run := d.startRun("notice")
		d.Post(d.clerk, strings.Replace(run, id, d.motion, 1)+"/cancel", nil).Code(404, "not_found")
		d.Post(d.clerk, run+"/cancel", nil).Want(204)
		d.Post(d.clerk, run+"/stop", nil).Code(409, "sms_ended")
		d.confirm("notice", preview).Code(409, "sms_preview_stale")

		run = d.startRun("notice")
		d.Post(d.clerk, run+"/resume", nil).Code(409, "sms_not_stopped")
		d.Post(d.clerk, run+"/stop", nil).Want(204)
		d.wantText(d.runWorker().At("runs", 0, "state"), "stopped")
		d.Post(d.admin, smsSetupPath+"/disable", nil).Want(204)
		d.Post(d.clerk, run+"/resume", nil).Code(409, "sms_off")
		d.enable(nil)
		d.wantSent()

		h.Texts.SetPhone(smsNumber(2), standin.SwitchedOff)
		h.Texts.Fail(standin.Fault{Process: true, Code: "InternalError.Timeout"})
		d.Post(d.clerk, run+"/resume", nil).Want(204)
		d.runWorker()
		d.wantSent(1, 2)
		d.wantRows(d.Get(d.clerk, run+"/messages").Items("items"), "state", "delivered", "unknown")
		d.wantRows(d.preview("notice").Items("left_out"), "reason", "already_sent", "already_sent")
		d.Post(d.clerk, staffAPI+"assemblies/"+id+"/extend", object{"closes_at": d.hour(120), "reason": "假期"}).Want(200)
		d.wantText(len(d.preview("notice").Items("recipients")), "2")
	})
}
