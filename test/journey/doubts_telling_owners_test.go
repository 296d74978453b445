package journey

import (
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestOwnersAreToldOfAPaperAtItsEntry(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "", "")
		d.publishWith(object{"paper_check": "double"})
		early := d.bindOwner(0)
		late := d.bindOwner(2)
		d.enterPaper(0)
		d.enterPaper(1)
		d.wantMessage(early, "ballot_entered", denialAdvice)
		between := d.bindOwner(1)
		d.wantWarning("owners_not_told", "1栋102")
		second := h.Staff(model.RoleStreet, apitest.Street)
		d.Post(second, d.ballotPath(0)+"/confirm", nil).Want(200)
		d.Post(second, d.ballotPath(1)+"/confirm", nil).Want(200)
		d.wantMessage(between, "ballot_entered", denialAdvice)
		d.wantText(d.count("SELECT COUNT(*) FROM resident_tidings WHERE kind = 'ballot_entered'"), "2")
		d.wantWarning("owners_not_told")

		d.Wait(61 * time.Minute)
		d.clerk = h.Staff(model.RoleStreet, apitest.Street)
		d.enterPaper(2)
		text := d.wantMessage(late, "ballot_entered", denialAdvice)
		d.Post(h.Staff(model.RoleStreet, apitest.Street), d.ballotPath(2)+"/retraction", object{"reason": "录错"}).Want(200)
		if text += d.wantMessage(late, "ballot_retracted"); strings.Contains(text, "截止以前") {
			t.Errorf("invited to vote after the close: %s", text)
		}
		d.sealVote()
		apitest.Check(t, h.Voting.SendReminders(t.Context()))
		d.wantMessage(early, "motion_result")
		d.wantMessage(early, "ballot_entered")
	})
}

func TestUnboundOwnersGetOneSMSAboutTheirPaper(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		n := smsNumber
		d := openSchemeVote(t, h, n(1), n(1), n(2), n(3), n(4), n(5), n(6), n(7))
		d.enable(nil)
		d.enterPaper(6) // without the template
		d.saveSettings(object{"entered.text": "{截止时间}"}).Want(422)
		d.enable(object{"entered.id": "1003"})
		older := d.Get(d.admin, smsSetupPath).At("settings").(object)
		delete(older, "entered")
		d.Put(d.admin, smsSetupPath, older).Want(204)
		d.preview("entered").Want(422)
		d.bindOwner(2)
		d.markNumber(3, "no_sms")
		d.waitUntil(21)
		var clerks sync.WaitGroup
		for i := range 6 {
			clerks.Go(func() { d.enterPaper(i) })
		}
		clerks.Wait()
		d.markNumber(4, "wrong")
		_, home := homeOf(d.roll[5])
		d.owned(home, object{"name": "测试己", "phone": n(9)})
		run := d.path + "/sms/" + d.runWorker().Text("runs", 0, "id")
		d.wantSent()
		d.Post(d.clerk, run+"/stop", nil).Want(403)
		d.Post(d.clerk, run+"/cancel", nil).Want(403)

		d.waitUntil(24 + 8)
		d.runWorker()
		d.wantSent(1)
		sent := h.Texts.Sent()
		d.wantText(sent[len(sent)-1].Text, "【鼓场街道办事处】临江里业主：工作人员已录入您家的纸质表决票。如非您或家人签署，请向街道办事处反映。")
		d.wantWarning("owners_not_told", "1栋104", "1栋105", "1栋106", "1栋107")
		d.wantWarning("numbers_changed", "1栋104", "1栋105", "1栋106")

		// Neither a pause of SMS nor the seal loses a message, and a corrected entry sends no second one.
		d.Put(d.clerk, d.ballotPath(0), object{"channel": "paper", "choice": "oppose", "signed_on": d.today(), "reason": "录错"}).Want(200)
		d.enterPaper(7)
		d.Post(d.admin, smsSetupPath+"/disable", nil).Want(204)
		d.wantText(d.runWorker().At("runs", 0, "state"), "stopped")
		d.sealVote()
		d.enable(nil)
		d.waitUntil(10)
		d.runWorker()
		d.wantSent(1, 7)
	})
}

func TestOwnersAreToldOfSignaturesAndPledges(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		d := &smsDesk{street: f.street}
		d.waitUntil(24 + 9)
		d.enable(object{"entered.id": "1003"})
		d.Post(d.clerk, staffHomes+f.home(1)+"/transfer", object{"transferred_on": d.today(), "reason": "买卖",
			"owners": []any{object{"name": "测试买家", "phone": smsNumber(1)}}}).Want(200)
		colleague := d.Staff(model.RoleStreet, apitest.Street)
		for _, i := range []int{0, 1, 1} {
			sheet := d.Post(d.clerk, f.path("/sheets"), d.newSheet(f.home(i), 1)).Want(201).Text("id")
			apitest.Check(t, d.SMS.SendDue(t.Context()))
			d.Post(colleague, f.path("/sheets/"+sheet+"/confirm"), nil).Want(204)
		}
		d.wantMessage(f.owners[0], "signature_entered", "：同意", "60,000.00元", denialAdvice)
		// The first home's binding names neither of its co-owners, so both get an SMS. The second's two papers make one.
		d.wantText(d.count("SELECT COUNT(*) FROM owners WHERE property_id = ?", f.home(0)), "2")
		var numbers []string
		for _, m := range d.Texts.Sent()[3:] { // after the test messages
			numbers = append(numbers, m.Number)
		}
		d.wantText(numbers[2:], "["+smsNumber(1)+"]")
		buyer, _ := d.byPhone("buyer", f.home(1), smsNumber(1), "owner")
		d.Get(buyer, "/api/v1/me/data").Want(200).Has("已录入您家的加装电梯签字")

		d.Post(d.clerk, pledges, object{"purpose": object{"type": "estate", "id": d.estates["供电局家属院"]},
			"contributor": object{"type": "household", "property_id": f.home(2)}, "source": "cash", "amount_fen": 800_00}).Want(201)
		d.wantMessage(f.owners[2], "money_entered", "800", denialAdvice)
	})
}

func TestACandidateIsToldAtPublication(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "")
		owner := d.bindOwner(0)
		d.bindOwner(1)
		_, home := homeOf(d.roll[0])
		d.publishWith(object{"subject": "committee", "method": "election", "seats": 1,
			"options": []object{{"code": "A", "label": "测试甲", "property_id": home}}})
		d.wantMessage(owner, "candidate_entered", "候选人", "1栋101")
		d.wantText(d.count("SELECT COUNT(*) FROM resident_tidings WHERE kind = 'candidate_entered'"), "1")
	})
}
