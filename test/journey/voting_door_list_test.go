package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestTheListOfDoorsFollowsTheSealedBallots(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "", "", "", "")
		d.publishWith(nil)
		const announced = "按门牌公布是否交票及方式"
		wantPrinted(t, d.Get(d.clerk, d.path+"/notice.pdf"), announced)
		wantPrinted(t, d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{d.motion}}), announced)
		owner := d.bindOwner(0)
		voter, home := homeOf(d.roll[0])
		d.Put(owner, "/api/v1/motions/"+d.motion+"/ballots/"+voter, object{"choice": "oppose"}).Want(200)
		d.enterPaper(1)
		d.Put(d.clerk, d.ballotPath(2), object{"channel": "proxy", "choice": "abstain", "signed_on": d.today(),
			"proxy": object{"agent": "测试代理", "matter": "本次表决", "scope": "投票", "until": d.day(9)}}).Want(200)
		d.Put(d.clerk, d.ballotPath(3), object{"channel": "paper", "choice": "invalid", "invalid_reason": "unsigned",
			"signed_on": d.today()}).Want(200)
		path := "/api/v1/motions/" + d.motion + "/participation"
		d.Get(owner, path).Code(409, "motion_not_closed")
		d.Get(d.clerk, d.path+"/participation.pdf").Code(409, "motion_not_closed")
		d.Get("", "/api/v1/public/codes/p:"+d.motion).Want(404)
		d.sealVote()

		list := d.Get(owner, path).Want(200)
		d.wantRows(list.Items("items"), "took_part", "online", "paper", "proxy", "none", "none")
		d.wantText(list.At("items", 0), "map[building:1栋 label:1栋101 property_id:"+home+" took_part:online]")
		d.wantRows(list.Items("own"), "on_paper", "false")
		page := d.Get(d.bindOwner(2), path+"?page=3&page_size=2").Want(200)
		d.wantRows(page.Items("items"), "label", "1栋105")
		d.wantRows(page.Items("own"), "on_paper", "true")
		d.wantText(d.Get(owner, path+"?building=2").At("total"), "0")
		d.Get(d.bind("tenant", home, "tenant"), path).Want(404)
		d.Get(h.Resident("stranger"), path).Want(404)
		_, sold := homeOf(d.roll[4])
		d.Post(d.clerk, staffHomes+sold+"/transfer",
			object{"owners": []any{object{"name": "测试买家"}}, "transferred_on": d.today(), "reason": "买卖"}).Want(200)
		d.Get(d.bindOwner(4), path).Want(404)
		for _, file := range []string{"/participation.pdf", "/result.pdf", "/result.pdf?part=wall"} {
			wantPrinted(t, d.Get(d.clerk, d.path+file), "101手机102纸票103代理104—105—", "共有3套参与，属于3位表决人")
		}
		d.wantText(d.Post(d.clerk, d.path+"/copy", nil).Want(201).At("door_list"), "true")

		d.exec("UPDATE roll_voters SET channel = 'paper' WHERE id = ?", voter)
		d.Get(d.clerk, d.path+"/participation.pdf").Code(409, "evidence_broken")
	})
}

func TestAVotePublishedWithoutTheListNeverGetsIt(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "")
		withoutList := object{"door_list": false}
		d.publishWith(withoutList)
		d.sealVote()
		d.Get(d.bindOwner(0), "/api/v1/motions/"+d.motion+"/participation").Want(404)
		d.Get(d.clerk, d.path+"/participation.pdf").Want(404)
		wantPrinted(t, d.Get(d.clerk, d.path+"/result.pdf"), "本次不公布参与情况表")

		d.publishWith(withoutList)
		d.exec("UPDATE motions SET door_list = TRUE WHERE id = ?", d.motion)
		d.Post(d.clerk, d.path+"/close", object{"reason": "均已送达"}).Code(409, "evidence_broken")
	})
}

func TestAnAssemblyHasOneListOfDoors(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "")
		made := d.Post(d.clerk, staffAPI+"assemblies", object{"scope": object{"type": "estate", "id": d.estates["临江里"]},
			"title": "业主大会", "opens_at": d.Now(), "closes_at": d.hour(18), "paper_check": "single",
			"motions": []fields{rulesQuestion, companyQuestion}}).Want(201)
		id := made.Text("id")
		d.path = staffAPI + "motions/" + id
		d.Post(d.clerk, d.path+"/publish", nil).Want(200)
		wantPrinted(t, d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{id}}), "按门牌公布是否交票")
		voter, _ := homeOf(d.voters(id)[0])
		question := made.Text("motions", 0, "id")
		d.Put(d.clerk, staffAPI+"assemblies/"+id+"/ballots/"+voter, object{"channel": "paper", "signed_on": d.today(),
			"answers": []object{{"motion_id": question, "choice": "agree"}}}).Want(200)
		d.sealVote()
		owner := d.bindOwner(0)
		for _, asked := range []string{id, question} {
			d.wantRows(d.Get(owner, "/api/v1/motions/"+asked+"/participation").Want(200).Items("items"), "took_part", "paper", "none")
		}
		wantPrinted(t, d.Get(d.clerk, d.path+"/participation.pdf"), "101纸票102—", "属于1位表决人")
	})
}
