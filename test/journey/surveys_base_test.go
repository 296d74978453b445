package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const forgottenHomes = `小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人
小区00,临江社区,2栋,1单元,1,101,住宅,80,测试乙
小区00,临江社区,2栋,1单元,2,201,住宅,80,测试丙
小区00,临江社区,2栋,1单元,3,301,住宅,80,测试丁
`

func (e *smallEstates) importForgotten() string {
	return e.Upload(e.clerk, importsPath, "more.csv", []byte(forgottenHomes)).Want(201).Text("id")
}

func TestForgottenHomesJoinAConsentSurveyUntilItsResult(t *testing.T) {
	t.Parallel()
	for _, when := range []string{"open", "counting", "closed"} {
		t.Run(when, func(t *testing.T) {
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				e := openSmallEstates(t, h, 6)
				id := e.askEstate(0, consentAndRate, false)
				wide := e.askCommunity(false)
				plain := e.askEstate(0, consentAndRate[1:], false)
				e.enterForms(id, 0, "yyyy")
				want := "4 4 9"
				switch when {
				case "counting":
					e.Wait(25 * time.Hour)
					e.clerk = e.Staff(model.RoleStreet, apitest.Street)
					wide = "" // it has no papers, and so has its result
				case "closed":
					e.closeSurvey(id)
					want = "4 4 6"
				}
				e.importForgotten()
				e.wantConsentCount(id, want)
				if wide != "" {
					e.wantConsentCount(wide, "0 0 9")
				}
				wantAt(t, e.Get(e.clerk, staffAPI+"surveys/"+plain+"/results").Want(200), 6.0, "base")
				if when == "closed" {
					e.wantAgreement(e.ids[0], "survey passed 同意 4/6 户")
					return
				}
				e.enterPaper(id, e.column("SELECT id FROM properties WHERE label = '2栋1单元101'")[0], object{"c": false})
				e.closeSurvey(id)
				e.wantConsentCount(id, "4 5 9")
				e.Get(e.clerk, staffAPI+"surveys/"+id+"/results").Has("参与不足三分之二")
			})
		})
	}
}

func TestAHomeThatWasAddedByMistakeLeavesAConsentSurveyAgain(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		id := e.askEstate(0, consentAndRate, false)
		imported := e.importForgotten()
		e.Post(e.clerk, importsPath+"/"+imported+"/revert", object{"reason": "导错了"}).Want(200)
		e.wantConsentCount(id, "0 0 6")
		added := e.Post(e.clerk, staffAPI+"estates/"+e.ids[0]+"/properties",
			object{"building": "1栋", "unit": "1单元", "room": "701", "use": "residential", "reason": "漏了"}).Want(201).Text("id")
		e.wantConsentCount(id, "0 0 7")
		e.Post(e.clerk, staffHomes+added+"/remove", object{"reason": "加错了"}).Want(204)
		e.wantConsentCount(id, "0 0 6")
	})
}

func TestARetiredHomeLeavesAConsentSurveyWithItsAnswerAndReturnsWithIt(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		d.typeAll("yyn")
		waits := d.arrive(3, nil).fill(d.id, object{"c": true})
		retire := func(home int) string {
			ending := d.Post(d.clerk, staffHomes+d.home(home)+"/retire", object{"reason": "重复"}).Want(200).Text("id")
			d.act(d.second, ending, "confirm").Want(200)
			return ending
		}
		ending := retire(0)
		retire(3)
		d.wantConsentCount(d.id, "1 2 5")
		d.wantMatters("")
		d.decide("accept", "too_late", waits)
		d.typeAnswer(0, "owner", true).Want(404)
		d.Post(d.clerk, staffAPI+"endings/"+ending+"/revert", object{"reason": "没有重复"}).Want(200)
		d.act(d.second, ending, "confirm").Want(200)
		d.wantConsentCount(d.id, "2 3 6")
		d.Do("PATCH", d.clerk, staffHomes+d.home(2), object{"use": "storage", "reason": "是储藏室"}).Want(200)
		d.wantConsentCount(d.id, "2 2 5")
	})
}

func TestAMovedHomeTakesItsAnswerToItsNewBuilding(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		e.importForgotten()
		ofEstate := e.askEstate(0, consentAndRate, false)
		first := e.column("SELECT building_id FROM properties WHERE id = ?", e.homes[0][0])[0]
		ofBuilding := e.survey("", object{"audience": object{"type": "building", "id": first}, "questions": consentAndRate})
		e.enterForms(ofEstate, 0, "y")
		e.enterForms(ofBuilding, 0, "y")
		move := e.Post(e.clerk, staffHomes+e.homes[0][0]+"/renumber",
			object{"building": "2栋", "unit": "1单元", "room": "102", "reason": "楼栋写错了"}).Want(200).Text("id")
		e.Post(e.Staff(model.RoleStreet, apitest.Street), staffAPI+"endings/"+move+"/confirm", nil).Want(200)
		e.wantConsentCount(ofBuilding, "0 0 5")
		e.wantConsentCount(ofEstate, "1 1 9")
		got := e.Get(e.clerk, staffAPI+"surveys/"+ofEstate+"/results?by=building").Want(200)
		wantAt(t, got, 4.0, "slices", 1, "base")
		wantAt(t, got, 1.0, "slices", 1, "responses")
	})
}

func TestAtTheUpgradeARunningConsentSurveyGetsItsForgottenHomesAndAClosedOneStays(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		closed := e.askEstate(0, consentAndRate, false)
		e.closeSurvey(closed)
		running := e.askEstate(0, consentAndRate, false)
		e.importForgotten()
		e.exec("DELETE FROM survey_homes WHERE is_added = 1")
		e.exec("UPDATE surveys SET base = 6")
		apitest.Check(t, e.Surveys.BackfillBases(t.Context()))
		e.wantConsentCount(running, "0 0 9")
		e.wantConsentCount(closed, "0 0 6")
	})
}

func TestAnUndecidedDangerStaysListedWhenItsHomeLeavesAConsentSurvey(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		questions := append([]object{consentAndRate[0]}, remarkQuestions...)
		d.id = d.survey("变迁里", object{"by_door": true, "questions": questions})
		d.typeRemark(0, "owner", gasRemark)
		d.markRead(d.list())
		d.wantTasks("survey_remarks", "0")
		d.Do("PATCH", d.clerk, staffHomes+d.home(0), object{"use": "storage", "reason": "是储藏室"}).Want(200)
		d.list().Has(gasRemark)
		d.wantTasks("survey_remarks", "1")
	})
}
