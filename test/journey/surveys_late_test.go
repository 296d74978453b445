package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (e *smallEstates) putPaper(survey, home string, body object) apitest.Answer {
	return e.Put(e.clerk, staffAPI+"surveys/"+survey+"/responses/"+home, body)
}

func latePaper(answers object) object {
	return object{"visit": "answered", "late": true, "answers": answers}
}

func TestPapersTypedOnTheMorningAfterTheCloseJoinTheirSurvey(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 24)
		homes := e.homes[0]
		id := e.askEstate(0, satisfied, false)
		anonymous := e.askEstate(0, satisfied, true)
		path := staffAPI + "surveys/" + id
		wait := func(d time.Duration) {
			e.Wait(d)
			e.clerk = e.Staff(model.RoleStreet, apitest.Street)
		}
		for i, grade := range strings.Fields(strings.Repeat("satisfied ", 11) + strings.Repeat("fairly ", 7)) {
			e.putPaper(id, homes[i], latePaper(object{"s": grade})).Want(200) // in time, whatever it says
		}
		closesAt := e.Get(e.clerk, path).Lacks("late_until").Text("closes_at")
		wait(40 * time.Hour)
		e.closeSurvey(id)
		e.Get(e.clerk, path+"/results").Has(`"satisfaction_rate":61.11`)

		paper := latePaper(object{"s": "satisfied"})
		e.putPaper(id, homes[18], object{"visit": "answered", "answers": paper["answers"]}).Code(409, "survey_not_open")
		e.addPaper(anonymous, object{"s": "satisfied"}).Code(409, "survey_not_open")
		e.putPaper(id, homes[17], paper).Code(409, "survey_not_open")
		for _, home := range homes[18:21] {
			e.putPaper(id, home, paper).Want(200)
		}
		back := object{"take_back": true, "late": true}
		e.putPaper(id, homes[20], back).Want(200)
		e.putPaper(id, homes[17], back).Code(409, "survey_not_open")
		e.Get(e.clerk, path+"/results").Has(`"responses":20`, `"satisfaction_rate":65`,
			`"without_fairly":{"count":13,"rate":65}`, `"with_fairly":{"count":20,"rate":100}`)
		e.Get(e.clerk, path).Has(`"status":"closed"`, `"closes_at":"`+closesAt, "late_until")
		wantPrinted(t, e.Get(e.clerk, path+"/report.pdf"), "截止后补录或核对计入的有2份")

		e.Post(e.clerk, path+"/results-page", object{"open": true}).Want(200).Lacks("late_until")
		e.putPaper(id, homes[20], paper).Code(409, "survey_not_open")
		e.Post(e.clerk, path+"/results-page", object{"open": false}).Want(200)
		wait(30*24*time.Hour - 16*time.Hour - time.Minute)
		e.putPaper(id, homes[20], paper).Want(200)
		wait(time.Minute)
		e.putPaper(id, homes[21], paper).Code(409, "survey_not_open")
	})
}

func TestAPaperTypedAtTheWrongDoorIsTakenBack(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		id := e.askEstate(0, consentAndRate, false)
		e.enterForms(id, 0, "yyyyy")
		e.putPaper(id, e.homes[0][3], object{"visit": "nobody_home", "take_back": true}).Want(200)
		e.putPaper(id, e.homes[0][4], object{}).Want(422)
		e.putPaper(id, e.homes[0][4], object{"take_back": true}).Want(200)
		e.closeSurvey(id)
		e.Get(e.clerk, staffAPI+"surveys/"+id+"/results").
			Has(`"participating":3`, `"visits":{"answered":3,"nobody_home":1}`).Lacks(`"agreed":true`)
	})
}
