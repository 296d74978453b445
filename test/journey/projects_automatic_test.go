package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (r *renewing) openByScheme() string {
	r.qualify(renewedEstate)
	r.carry(renewedEstate, nil)
	r.writeScheme()
	return r.findProject()
}

func (r *renewing) importRows(rows string) apitest.Answer {
	r.T.Helper()
	return r.Upload(r.clerk, staffAPI+"project-imports", "台账.csv", []byte("小区,项目编号,年度\n"+rows)).Has(`"errors":[]`)
}

func TestAnImportedLedgerFillsInTheAutomaticProject(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		project := r.openByScheme()
		wantAt(t, r.importRows("甲,JS-2027-08,2027\n"), 1, "changed")
		wantAt(t, r.Get(r.clerk, r.findProject()), "JS-2027-08", "number")
		wantAt(t, r.importRows("甲,JS-2019-01,2019\n"), 1, "created") // past works are another project
		wantAt(t, r.Get(r.clerk, project), 2027, "batch_year")
	})
}

func TestASchemesMoneyCountsOnce(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		_, project := r.reachWorks()
		id := r.estates[renewedEstate]
		r.setDay(r.community, project, "started")
		second := r.Post(r.clerk, projects, fields{"estate_id": id, "batch_year": 2028}).Want(201)
		r.Put(r.clerk, projects+"/"+second.Text("id"), fields{"batch_year": 2028, "contractor": "另一家"}).Want(200)
		wantAt(t, r.Get(r.clerk, staffAPI+"estates/"+id+"/page"), float64(170_000_00), "planned_money", "total_fen")

		wantAt(t, r.edit(project, fields{"works": []any{}, "total_fen": 0, "money_fen": fields{}}), 0, "total_fen")
		wantAt(t, r.Post(r.clerk, project+"/fill-ledger", nil).Want(200), float64(170_000_00), "total_fen")
		wantAt(t, r.edit(project, fields{"zone": "东片", "zone_budget": fields{"total_fen": 900_000_00}}), 0, "total_fen")
	})
}

func TestTheCommunityCannotWithdrawAProjectThatWasSentBack(t *testing.T) {
	eachRenewing(t, func(_ *testing.T, r *renewing) {
		project := r.openByScheme()
		r.Post(r.clerk, project+"/corrections", fields{"values": fields{"survey": "open"}, "reason": "摸底有误"}).Want(204)
		r.Post(r.community, project+"/withdraw", fields{"reason": "误建"}).Want(409)
		r.Post(r.clerk, project+"/withdraw", fields{"reason": "误建"}).Want(204)
	})
}

func TestWorksOfLongAgoLeaveThisYearsBatch(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		project := r.openByScheme()
		r.Put(r.clerk, staffAPI+"estates/"+r.estates[renewedEstate]+"/finished",
			fields{"accepted_on": "2019-11-01", "handed_over_on": "2019-12-01"}).Want(200)
		wantAt(t, r.Get(r.clerk, r.findProject()), 2019, "batch_year")
		r.wantDone(project, "")
	})
}

func TestWorksThatADepartmentRecordedAreReviewedAfterAnAnnulment(t *testing.T) {
	eachRenewing(t, func(_ *testing.T, r *renewing) {
		scheme, project := r.reachWorks()
		r.nameDepartments(project, "housing").Want(200)
		r.setDay(r.Department("housing", apitest.Street), project, "started")
		r.annulDecision(r.Get(r.clerk, scheme).Want(200).Text("motion_id")).Has("请决定继续、重新表决还是终止")
	})
}

func TestTheCountyCatchesUpOnStepsThatAreDue(t *testing.T) {
	eachRenewing(t, func(_ *testing.T, r *renewing) {
		_, project := r.reachWorks()
		r.nameDepartments(project, "housing").Want(200)
		r.setDay(r.Department("housing", apitest.Street), project, "started")
		county := r.Staff(model.RoleCounty, apitest.Street[:6])
		r.Post(county, project+"/steps/construction/complete", fields{"pass_reason": "先行验收"}).Want(200)
		r.wantDone(project, "survey* design* construction")
	})
}
