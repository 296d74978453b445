package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestStaffNeverReplaceTheConsentThatAnOwnerGaveOnHerPhone(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		id := e.askEstate(0, consentAndRate, false)
		path := staffAPI + "surveys/" + id
		e.enterForms(id, 0, "yyy") // three papers come before the owners' answers
		var owners []string
		for i, home := range e.homes[0] {
			owners = append(owners, e.bind(fmt.Sprint("owner", i), home, "owner"))
			e.Put(owners[i], "/api/v1/surveys/"+id+"/response", object{"answers": object{"c": false}}).Want(200)
			for _, relation := range []string{"owner", "family", "tenant"} {
				e.Put(e.clerk, path+"/responses/"+home, object{"visit": "answered", "relation": relation,
					"answers": object{"c": true}}).Code(409, "owner_has_answered")
			}
		}
		e.Put(e.clerk, path+"/responses/"+e.homes[0][0], object{"visit": "refused"}).Want(200)
		for _, query := range []string{"", "?q=101"} {
			wantAt(t, e.Get(e.clerk, path+"/doors"+query).Want(200), true, "items", 0, "final")
		}
		e.Put(owners[5], "/api/v1/surveys/"+id+"/response", object{"answers": object{"c": true}}).Want(200)
		e.closeSurvey(id)
		e.wantAgreement(e.ids[0], "survey not_passed 同意 1/6 户")
		wantPrinted(t, e.Get(e.clerk, staffAPI+"estates/"+e.ids[0]+"/consent.pdf"), "入户问卷未通过", "同意1/6户", "代为录入0份")
	})
}

func TestStaffStillReplaceWhatIsNotAnOwnersOwnAnswer(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 2)
		home := e.homes[0][0]
		for relation, questions := range map[string][]object{"tenant": consentAndRate, "family": consentAndRate[1:]} {
			id := e.askEstate(0, questions, false)
			path := staffAPI + "surveys/" + id
			answers := object{"pay": true}
			e.Put(e.bind(relation, home, relation), "/api/v1/surveys/"+id+"/response", object{"answers": answers}).Want(200)
			for range 2 { // the second corrects the first paper
				e.Get(e.clerk, path+"/doors").Want(200).Lacks(`"final"`)
				e.Put(e.clerk, path+"/responses/"+home, object{"visit": "answered", "relation": "owner", "answers": answers}).Want(200)
			}
		}
	})
}

func TestAnOwnerDeniesTheConsentThatStaffEnteredAlsoAfterTheClose(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6, 3)
		second := e.Staff(model.RoleStreet, apitest.Street)
		owner := e.bind("owner", e.homes[0][0], "owner")
		e.bind("owner", e.homes[0][1], "owner")
		tenant := e.bind("tenant", e.homes[0][0], "tenant")
		herself := e.bind("herself", e.homes[0][5], "owner")
		id := e.askCommunity(false)
		own := "/api/v1/surveys/" + id
		e.Get(owner, own).Want(200).Lacks("entry_id")
		e.enterForms(id, 0, "yyyn")
		e.enterForms(id, 1, "yyy")
		e.Put(herself, own+"/response", object{"answers": object{"c": true}}).Want(200)
		e.closeSurvey(id)
		e.wantAgreement(e.ids[0], "survey passed 同意 4/6 户")
		e.Get(owner, "/api/v1/inbox").Want(200).Has("不是您家答的，可以告诉街道")
		e.Get(owner, ownEntries).Want(200).Has(`"act":"answer"`, `"says":"是"`, id)

		denial := ownEntries + "/" + e.Get(owner, own).Want(200).Text("my_responses", 0, "entry_id") + "/denial"
		for _, other := range []string{tenant, herself} {
			e.Get(other, own).Want(200).Lacks("entry_id")
			e.Post(other, denial, nil).Want(404)
		}
		first := e.Post(owner, denial, nil).Want(201).Text("id")
		wantAt(t, e.Post(owner, denial, nil).Want(201), first, "id")
		wantAt(t, e.Get(owner, own), "open", "my_responses", 0, "denial_status")
		wantAt(t, e.Get(owner, own), nil, "my_responses", 1, "denial_status")
		other := e.denyAnswer(owner, id, 1)
		e.Get(second, staffAPI+"todo").Want(200).Has(`"code":"doubts"`)
		e.wantAgreement(e.ids[0], "survey pending 进行中").Has("入户问卷有回答待核实")
		e.wantAgreement(e.ids[1], "survey passed 同意 3/3 户")
		results := e.Get(e.clerk, staffAPI+"surveys/"+id+"/results").Want(200)
		wantAt(t, results, "有回答待核实", "consent", "estates", 0, "verdict")
		wantAt(t, results, false, "consent", "estates", 0, "agreed")
		wantAt(t, results, true, "consent", "estates", 1, "agreed")

		scan := func() string { return e.Upload(second, staffAPI+"files", "a.png", photo(t)).Want(201).Text("id") }
		e.decideDoubt(e.clerk, first, "stands", e.paperPicture(t)).Code(403, "doubt_needs_impartial")
		e.decideDoubt(second, first, "stands").Want(422).Has("body.file_ids")
		e.decideDoubt(second, first, "stands", scan()).Want(200)
		e.Post(owner, denial, nil).Code(409, "denial_decided")
		e.wantAgreement(e.ids[0], "survey pending 进行中")
		struck := e.strikeTogether(second, other).Text("ending", "id")
		e.wantAgreement(e.ids[0], "survey passed 同意 3/6 户")
		summary := staffAPI + "estates/" + e.ids[0] + "/consent"
		wantPrinted(t, e.Get(e.clerk, summary+".pdf"), "4份回答中，由工作人员代为录入3份", "有2户业主提出过", "有1户的回答经核实作废")
		if rows := fmt.Sprint(table(t, e.Get(e.clerk, summary+".xlsx").Want(200).Raw, "说明")); !strings.Contains(rows, "代为录入 3 份") {
			t.Errorf("the workbook says %s", rows)
		}

		e.Post(e.clerk, staffAPI+"endings/"+struck+"/revert", object{"reason": "找到了原件"}).Want(200)
		e.Post(second, staffAPI+"endings/"+struck+"/confirm", nil).Want(200)
		e.wantAgreement(e.ids[0], "survey pending 进行中")
		e.decideDoubt(second, other, "stands", scan()).Want(200)
		e.wantAgreement(e.ids[0], "survey passed 同意 4/6 户")
	})
}
