package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/document/papertest"
	"gongdi/service/support/backup"
	"gongdi/service/support/sms"
)

func (d *smsDesk) editHome(i int, changes object) {
	d.T.Helper()
	changes["reason"] = "核对"
	d.Do("PATCH", d.clerk, staffHomes+d.homeID(i), changes).Want(200)
}

func (d *smsDesk) ownerID(home, i int) string {
	return d.Get(d.clerk, staffHomes+d.homeID(home)).Text("owners", i, "id")
}

func (d *smsDesk) rotateKey() {
	apitest.Check(d.T, d.Vault.Rotate())
	_, err := backup.Reencrypt(d.T.Context(), d.DB, d.folder(), d.Vault)
	apitest.Check(d.T, err)
	apitest.Check(d.T, d.Vault.Retire())
}

func TestCoOwnersGetALetterEachAfterKeyRotation(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "")
		d.editHome(0, object{"owners": []object{{"name": "赵甲"}, {"name": "钱乙"}}})
		d.Do("PATCH", d.clerk, staffHomes+d.homeID(0)+"/contacts", object{"occupancy": "let", "addresses": []object{
			{"owner_id": d.ownerID(0, 0), "address": "贵阳市试验路1号"}, {"owner_id": d.ownerID(0, 1), "address": "遵义市试验路2号"},
		}}).Want(204)
		id := d.Post(d.clerk, staffAPI+"assemblies", object{"scope": object{"type": "estate", "id": d.estates["临江里"]},
			"title": "业主大会", "text": "本次会议书面征求意见。", "opens_at": d.hour(48), "closes_at": d.hour(96), "motions": []object{
				{"kind": "ordinary", "title": "管理规约", "text": "楼道不得堆放杂物。"},
				{"kind": "ordinary", "title": "议事规则", "text": "每年开会一次。"},
			}}).Want(201).Text("id")
		d.Post(d.clerk, staffAPI+"assemblies/"+id+"/publish", nil).Want(200)
		path := staffAPI + "motions/" + id
		d.rotateKey()

		file := d.Post(d.clerk, path+"/mailing.pdf", object{"purpose": "邮寄", "return_to": "社区"}).Want(200).Raw
		text := strings.Join(papertest.Paragraphs(t, file), "")
		for part, want := range map[string]int{"贵阳市试验路1号赵甲": 1, "遵义市试验路2号钱乙": 1,
			"本次会议书面征求意见": 2, "楼道不得堆放杂物": 2, "每年开会一次": 2} {
			if got := strings.Count(text, part); got != want {
				t.Errorf("%s stands %d times in %s", part, got, text)
			}
		}
		voter, _ := homeOf(d.voters(id)[0])
		d.Post(d.clerk, path+"/deliveries", object{"way": "letter", "items": []object{
			{"voter_id": voter, "tracking_number": "XA000001"}, {"voter_id": voter, "tracking_number": "XA000002"},
		}}).Has(`"recorded":2`)
		for _, letter := range d.column("SELECT id FROM deliveries") { // served until both have come back
			d.wantText(d.Get(d.clerk, path+"/service").At("served", "heads"), "1")
			d.Post(d.clerk, path+"/voters/"+voter+"/deliveries/"+letter+"/withdraw",
				object{"cause": "returned", "reason": "查无此人"}).Want(200)
		}
		d.wantText(d.Get(d.clerk, path+"/service").At("unserved", "heads"), "1")
	})
}

func TestQueuedSMSFollowDeathsAndRollCorrections(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		n, second := smsNumber, func() string { return h.Staff(model.RoleStreet, apitest.Street) }
		d := openSMSDesk(t, h, n(0), n(1), n(2), n(3), n(4))
		d.enable(nil)
		run := d.startRun("notice")
		death := d.Post(d.clerk, staffHomes+d.homeID(0)+"/deaths",
			object{"owner_id": d.ownerID(0, 0), "on": d.today(), "reason": "死亡证明"}).Text("id")
		d.Post(second(), staffAPI+"endings/"+death+"/confirm", object{"reason": "已核实"}).Want(200)
		d.editHome(1, object{"use": "commercial"}) // leaves a survey's roll
		d.editHome(2, object{"owners": []object{{"name": "赵甲", "phone": n(7)}}})
		d.editHome(3, object{"area_m2": 90})
		id := d.Post(d.clerk, d.path+"/roll-corrections", object{"reason": "登记有误", "file_ids": []string{d.paperPicture(t)},
			"property_ids": []string{d.homeID(1), d.homeID(2), d.homeID(3)}}).Want(201).Text("id")
		d.Post(second(), d.path+"/roll-corrections/"+id+"/apply", nil).Want(200)
		d.rotateKey()

		d.runWorker()
		d.wantSent(3, 4)
		changed := sms.CauseWords[sms.NumberChanged]
		d.wantRows(d.Get(d.clerk, run+"/messages?state=skipped").Items("items"), "cause", changed, changed, changed)
		d.wantRows(d.preview("notice").Items("recipients"), "phone", "199****0007")
	})
}

func TestOwnDataHasTheSMSToOnesNumbers(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, smsNumber(1), smsNumber(2))
		d.enable(nil)
		owner, tenant := d.bind("owner", d.homeID(0), "owner"), d.bind("tenant", d.homeID(0), "tenant")
		copied := func(token string) []any { return d.Get(token, "/api/v1/me/data").Want(200).Items("kept", "sms") }
		d.startRun("notice")
		d.wantRows(copied(owner), "phone")
		d.runWorker()
		d.wantRows(copied(owner), "phone", "199****0001")
		d.wantRows(copied(owner), "text", d.preview("notice").Text("text"))
		d.wantRows(copied(tenant), "phone")
	})
}

func TestAWishForPaperReachesOfficeAndGrid(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, smsNumber(1))
		area := d.column("SELECT area_code FROM estates")[0]
		grid := h.Staff(model.RoleGrid, area)
		d.Put(d.clerk, staffAPI+"grid-members/"+d.Get(d.clerk, staffAPI+"grid-members").Text("items", 0, "id")+"/buildings",
			object{"building_ids": d.column("SELECT id FROM buildings")}).Want(200)
		community, otherGrid := h.Staff(model.RoleCommunity, area), h.Staff(model.RoleGrid, area)
		d.Post(d.clerk, d.path+"/call-session", object{"purpose": "提醒投票"}).Want(204)
		outcome := d.path + "/calls/" + d.Post(d.clerk, d.path+"/calls", object{}).Want(200).Text("call", "id") + "/outcome"
		for range 2 {
			d.Put(d.clerk, outcome, object{"outcome": "wants_paper"}).Want(204)
		}
		d.Do("DELETE", d.clerk, outcome, nil).Want(204)
		d.Put(d.clerk, outcome, object{"outcome": "reminded"}).Want(204)

		const text = "1栋101：%s。\n来自“改造意愿”的电话提醒。"
		for _, token := range []string{d.clerk, community, grid} {
			d.wantRows(d.Get(token, staffAPI+"inbox").Items("items"), "text",
				fmt.Sprintf(text, "“要征询表”的登记已撤回"), fmt.Sprintf(text, "业主要征询表，请安排送票"))
		}
		d.wantText(d.Get(otherGrid, staffAPI+"inbox").At("total"), "0")
	})
}
