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
		const path = "/api/v1/complaints"
		owner := e.bind("owner", e.homes[0][0], "owner")
		e.bind("owner", e.homes[0][1], "owner")
		tenant := e.bind("tenant", e.homes[0][0], "tenant")
		herself := e.bind("herself", e.homes[0][5], "owner")
		id := e.askCommunity(false)
		denial := object{"survey_id": id, "property_id": e.homes[0][0]}
		e.Post(owner, path, denial).Code(409, "nothing_to_deny")
		e.enterForms(id, 0, "yyyy-")
		e.enterForms(id, 1, "yyy")
		e.Put(herself, "/api/v1/surveys/"+id+"/response", object{"answers": object{"c": true}}).Want(200)
		e.closeSurvey(id)
		e.Get(owner, "/api/v1/inbox").Want(200).Has("不是您家答的，可以告诉街道")

		e.Post(tenant, path, denial).Code(409, "nothing_to_deny")
		e.Post(herself, path, denial).Code(409, "nothing_to_deny")
		e.Post(herself, path, object{"survey_id": id}).Code(409, "nothing_to_deny")
		e.Post(owner, path, object{"survey_id": id}).Want(422).Has("body.property_id")
		e.Post(owner, path, object{"survey_id": "unknown"}).Want(422).Has("body.survey_id")
		filed := e.Post(owner, path, denial).Want(201).Text("id")
		e.Post(owner, path, denial).Code(409, "objected_before")
		own := e.Get(owner, "/api/v1/surveys/"+id).Want(200)
		wantAt(t, own, filed, "my_responses", 0, "complaint_id")
		wantAt(t, own, nil, "my_responses", 1, "complaint_id")
		e.Post(owner, path, object{"survey_id": id, "property_id": e.homes[0][1], "text": "那几天我在外地"}).Want(201)

		e.Get(e.clerk, cases+filed).Want(200).Has(id, "改造意愿（是）不是我答的", "101")
		e.Post(e.Staff(model.RoleCommunity, e.community), cases+filed+"/reveal", object{"reason": "核对"}).Want(200).
			Has("不是我答的").Lacks("某人", "101\"")
		if todo := counted(e.Get(e.clerk, staffAPI+"todo").Want(200)); todo["cases"] != 2 {
			t.Errorf("the denials are not among the street's tasks: %v", todo)
		}
		answer := object{"text": "已上门核实", "direct": true}
		e.Post(e.Staff(model.RoleCommunity, e.community), cases+filed+"/answer", answer).Code(403, "street_must_answer")
		e.Post(e.clerk, cases+filed+"/answer", answer).Want(200)

		e.wantAgreement(e.ids[0], "survey passed 同意 5/6 户")
		summary := staffAPI + "estates/" + e.ids[0] + "/consent"
		wantPrinted(t, e.Get(e.clerk, summary+".pdf"), "5份回答中，由工作人员代为录入4份", "有2户业主提出过")
		if rows := fmt.Sprint(table(t, e.Get(e.clerk, summary+".xlsx").Want(200).Raw, "说明")); !strings.Contains(rows, "代为录入 4 份") {
			t.Errorf("the workbook says %s", rows)
		}
	})
}
