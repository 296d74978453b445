package journey

import (
	"os"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

const drainCategory = "water_drain_works"

func TestADepartmentReadsACaseOnceItIsGivenOrInADanger(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		id := d.report("3栋2单元301的下水道堵了", "category", drainCategory, "place", "12-2-1301")
		danger := d.report("井盖没了", "category", drainCategory, "danger", "injury")
		d.act(id, "accept").Want(200)
		d.Get(water, cases+id).Code(404, "not_found")
		d.Post(water, cases+id+"/reveal", object{"reason": "核对"}).Code(404, "not_found")
		d.Get(water, staffAPI+"complaints").Has(danger).Lacks(id)
		d.Get(water, cases+danger).Want(200)

		d.act(id, "assign").Want(200)
		wantCase(d.Get(water, cases+id).Want(200), "text", "3栋2单元301的下水道堵了", "place", "12-2-1301", "secret", nil)
		d.Get(water, staffAPI+"complaints?q=301").Has(id)
	})
}

func TestTheClerkEditsTheOutwardText(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		const words = "我叫王试兰，住3栋2单元301，楼上401把下水道堵了"
		report := func(more ...any) string {
			id := d.report(words, append(more, "category", drainCategory, "place", "3栋2单元301")...)
			d.act(id, "accept").Want(200)
			return id
		}
		id := report("secret", true)
		const proposed = "我叫××，住3栋2单元××，楼上401把下水道堵了"
		wantCase(d.read(id), "text", words, "outward_text", proposed, "outward_place", "3栋2单元××")
		d.act(id, "assign", "outward_text", " ").Want(422).Has("body.outward_text")
		d.act(id, "assign", "outward_place", strings.Repeat("长", 201)).Want(422).Has("body.outward_place")
		d.act(id, "assign", "outward_text", "王试兰家厨房返水", "outward_place", "3栋2单元301厨房").Want(200)
		wantCase(d.Get(water, cases+id), "text", "××家厨房返水", "place", "3栋2单元301厨房", "outward_text", nil)
		wantPrinted(t, d.Get(d.clerk, cases+id+"/handover.pdf"), "××家厨房返水", "301厨房")
		d.Get(water, staffAPI+"complaints?q=返水").Has(id)
		d.Get(water, staffAPI+"complaints?q=下水道").Lacks(id)
		wantCase(d.readOwn(id), "text", words)

		// Her door appears with a danger, even after an edit, and goes with it.
		edited := report("secret", true)
		d.act(edited, "assign", "outward_text", "下水道堵了", "outward_place", "3栋").Want(200)
		d.act(edited, "mark-danger").Want(200)
		wantCase(d.Get(water, cases+edited), "text", "下水道堵了", "place", "3栋（门牌：301、401）")
		d.act(edited, "lift-danger").Want(200)
		wantCase(d.Get(water, cases+edited), "place", "3栋")

		// An edit from before her wish does not keep her door.
		late := report()
		d.act(late, "assign", "outward_text", "301返水").Want(200)
		d.addMessage(late, object{"text": "请保密"}).Want(201)
		wantCase(d.Get(water, cases+late), "text", "××返水", "place", "3栋2单元××")

		// The street edits the text at any time, also once the case is merged.
		merged := report("secret", true)
		d.act(merged, "merge", "into", id, "outward_text", "楼下也返水").Want(200)
		d.Get(water, cases+id).Has("楼下也返水")
		d.Post(d.clerk, cases+merged+"/pass-on", object{"outward_text": "二楼也返水"}).Want(200)
		d.Get(water, cases+id).Has("二楼也返水").Lacks("楼下也返水")
	})
}

func TestOnlyHerWordsOrTheStreetBringOutHerDoorInADanger(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		give := func(text string) string {
			id := d.report(text, "secret", true, "category", drainCategory, "place", "3栋2单元301")
			d.act(id, "accept").Want(200)
			d.act(id, "assign").Want(200)
			return id
		}
		byDepartment := give("下水道堵了")
		d.Post(water, cases+byDepartment+"/mark-danger", word()).Want(200)
		inAStep := give("下水道堵了")
		d.Post(water, cases+inAStep+"/take", word("danger", "injury")).Want(200)
		byNeighbour := give("下水道堵了")
		d.Post(d.joinAs("neighbour"), ownCasesPath+"/"+byNeighbour+"/me-too", object{"danger": "injury"}).Want(200)
		byMerge := give("下水道堵了")
		d.act(d.report("有人掉进井里了", "category", drainCategory, "danger", "injury"), "merge", "into", byMerge).Want(200)
		byStreet := give("下水道堵了")
		d.act(byStreet, "mark-danger").Want(200)
		later := give("下水道堵了")
		d.addMessage(later, object{"text": "现在厨房有煤气味"}).Want(201)
		confirmed := give("下水道堵了")
		d.Post(water, cases+confirmed+"/mark-danger", word()).Want(200)
		d.act(confirmed, "mark-danger").Want(200)
		wants := map[string]string{
			byDepartment: "3栋2单元××", inAStep: "3栋2单元××", byNeighbour: "3栋2单元××", byMerge: "3栋2单元××",
			byStreet: "3栋2单元301", later: "3栋2单元301", confirmed: "3栋2单元301", give("厨房有煤气味"): "3栋2单元301",
		}
		check := func() {
			for id, place := range wants {
				wantCase(d.Get(water, cases+id).Want(200), "place", place)
			}
		}
		check()

		d.act(byStreet, "lift-danger").Want(200)
		d.Post(water, cases+byStreet+"/mark-danger", word()).Want(200)
		wants[byStreet] = "3栋2单元××"
		check()

		// As release 0.8.0 stored them.
		d.exec("UPDATE complaints SET danger_shows_door = FALSE")
		migration, err := os.ReadFile("../../model/migration/1460_secret_cases.sql")
		apitest.Check(t, err)
		d.exec(string(migration[strings.LastIndex(string(migration), "UPDATE"):]))
		check()
	})
}

func TestInADangerTheStreetLearnsWhereSheLives(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		owner := d.joinAs("owner")
		door := "临江花园" + d.column("SELECT label FROM properties WHERE id = ?", d.homeIn(d.estates["临江花园"]))[0]
		d.read(d.reportAs(owner, "路灯不亮")).Lacks(door)
		id := d.reportAs(owner, "我家厨房有煤气味")
		wantText(t, "her home", d.read(id).Text("reporter_homes", 0), door)
		d.Get(d.openCommunity(), cases+id).Want(200).Lacks(door)

		host := d.report("楼道里很脏")
		d.Post(owner, ownCasesPath+"/"+host+"/me-too", object{"text": "我家厨房有煤气味"}).Want(200)
		wantText(t, "her home in a merged report", d.read(host).Text("merged_reports", 0, "reporter_homes", 0), door)
		d.answerDirectly(d.clerk, id).Want(200).Lacks(door)
	})
}

func TestStoredCasesBecomeSecret(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		remark := d.takeCall("anonymous", true)
		askingRemark := d.takeCall("text", "楼顶搭棚，请保密")
		askingLater := d.report("楼顶搭棚")
		d.addMessage(askingLater, object{"text": "请勿泄露我的信息"}).Want(201)
		wants := map[string]any{
			d.takeCall("anonymous", true):            true,
			d.takeCall():                             nil,
			d.report("路灯不亮"):                         nil,
			d.report("没人管", "about_community", true): true,
			remark:       nil,
			askingRemark: true,
			askingLater:  true,
		}
		// As release 0.7.0 stored them.
		d.exec("UPDATE complaints SET secret = FALSE")
		d.exec("UPDATE complaints SET visit_home_id = ? WHERE id IN ?", d.homeIn(d.estates["临江花园"]),
			[]string{remark, askingRemark})
		migration, err := os.ReadFile("../../model/migration/1200_secret_cases.sql")
		apitest.Check(t, err)
		d.exec(string(migration[strings.LastIndex(string(migration), "UPDATE"):]))
		apitest.Check(t, d.Complaints.BackfillSecrets(t.Context()))
		for id, want := range wants {
			wantCase(d.read(id), "secret", want)
		}
	})
}
