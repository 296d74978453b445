package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// untilJustClosed leads from the publication of a fixture's survey to a minute after its close.
const untilJustClosed = 24*time.Hour + time.Minute

func (e *smallEstates) printForm(survey string) {
	e.T.Helper()
	e.Get(e.clerk, staffAPI+"surveys/"+survey+"/questionnaire.pdf").Want(200)
}

// waitAsClerk lets time pass, renews the clerk's session, and runs the job that stores the figures.
func (e *smallEstates) waitAsClerk(d time.Duration) {
	e.Wait(d)
	e.clerk = e.Staff(model.RoleStreet, apitest.Street)
	apitest.Check(e.T, e.Surveys.RefreshFigures(e.T.Context()))
}

// wantCounting checks that the survey and today's tasks agree on whether it is being counted.
func (e *smallEstates) wantCounting(survey string, want bool) {
	e.T.Helper()
	e.Get(e.clerk, staffAPI+"surveys/"+survey).Has(`"status":"closed"`, fmt.Sprintf(`"counting":%t`, want))
	todo := e.Get(e.clerk, staffAPI+"todo").Want(200)
	tasks := 0
	for i := range todo.Items("items") {
		for n := range todo.Items("items", i, "places") {
			isCounting := todo.Text("items", i, "code") == "surveys_counting"
			if isCounting && todo.Text("items", i, "places", n, "survey_id") == survey {
				tasks++
			}
		}
	}
	if (tasks == 1) != want {
		e.T.Fatalf("counting should be %t, and has %d tasks: %s", want, tasks, todo.Raw)
	}
}

func TestAConsentSurveyTakesAllSixPapersAfterItsCloseInAnyOrder(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ marks, want string }{
		{"yyynnn", "survey not_passed 同意 3/6 户"},
		{"nnnyyy", "survey not_passed 同意 3/6 户"},
		{"nnyyyy", "survey passed 同意 4/6 户"},
		{"yyyynn", "survey passed 同意 4/6 户"},
	} {
		t.Run(c.marks, func(t *testing.T) {
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				e := openSmallEstates(t, h, 6)
				id := e.askEstate(0, consentAndRate, false)
				path := staffAPI + "surveys/" + id
				e.printForm(id)
				e.waitAsClerk(untilJustClosed)
				e.enterForms(id, 0, c.marks)

				e.wantCounting(id, true)
				e.Get(e.clerk, path+"/results").Has(`"participating":6`).Lacks("verdict")
				e.Get(e.clerk, staffAPI+"estates/"+e.ids[0]+"/way").Has(`"code":"count_answers"`).Lacks(`passed"`)
				e.wantNextSteps(e.clerk) // It is one task, not two.
				e.Post(e.clerk, path+"/results-page", object{"open": true}).Code(409, "survey_still_open")
				wantPrinted(t, e.Get(e.clerk, path+"/report.pdf"), "还没有出结果")

				e.closeSurvey(id)
				e.wantCounting(id, false)
				e.wantAgreement(e.ids[0], c.want)
			})
		})
	}
}

func TestAConsentSurveyTakesNoPaperAfterItsResult(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		id := e.askEstate(0, consentAndRate, false)
		e.printForm(id)
		e.waitAsClerk(untilJustClosed)
		e.enterForms(id, 0, "yyy")
		e.Post(e.clerk, staffAPI+"surveys/"+id+"/close", nil).Want(200).Lacks("late_until", "closed_at")
		e.putPaper(id, e.homes[0][3], latePaper(object{"c": true})).Code(409, "survey_not_open")
		e.putPaper(id, e.homes[0][0], object{"take_back": true, "late": true}).Code(409, "survey_not_open")
		e.Post(e.clerk, staffAPI+"surveys/"+id+"/close", nil).Code(409, "survey_not_published")
		e.Get(e.clerk, staffAPI+"surveys/"+id+"/results").Has(`"participating":3`, "参与不足三分之二")
	})
}

func TestTheFirstLatePaperStartsTheCountingOfAConsentSurveyThatWasNotPrinted(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		id := e.askEstate(0, consentAndRate, false)
		e.waitAsClerk(untilJustClosed)
		e.putPaper(id, e.homes[0][0], latePaper(object{"c": "perhaps"})).Want(422)
		e.wantCounting(id, false)
		for i, mark := range "yyynnn" {
			e.putPaper(id, e.homes[0][i], latePaper(object{"c": mark == 'y'})).Want(200)
		}
		e.wantCounting(id, true)
		e.closeSurvey(id)
		e.wantAgreement(e.ids[0], "survey not_passed 同意 3/6 户")
	})
}

func TestTheCountingCorrectsAndTakesBackPapersButTakesNoPhoneAnswer(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6)
		homes := e.homes[0]
		id := e.askEstate(0, satisfied, false)
		e.answerByPhone(id, homes[5:], "satisfied")
		e.enterPaper(id, homes[0], object{"s": "dissatisfied"}) // No form was printed.
		e.enterPaper(id, homes[1], object{"s": "dissatisfied"})
		e.waitAsClerk(untilJustClosed)
		e.wantCounting(id, true)

		phone := object{"answers": object{"s": "fairly"}}
		e.Put(e.Resident("owner "+homes[5]), "/api/v1/surveys/"+id+"/response", phone).Code(409, "survey_not_open")
		e.putPaper(id, homes[5], latePaper(object{"s": "fairly"})).Code(409, "owner_has_answered")
		e.enterPaper(id, homes[0], object{"s": "satisfied"})
		e.putPaper(id, homes[1], object{"take_back": true}).Want(200)
		e.Get(e.clerk, staffAPI+"surveys/"+id+"/results").Has(`"responses":2,`, `"satisfaction_rate":100`)
		next := e.Post(e.clerk, staffAPI+"surveys/"+id+"/copy", nil).Want(201).Text("id")
		if e.count("SELECT has_papers FROM surveys WHERE id = ?", next) != 0 {
			t.Error("the next round counts as printed")
		}
	})
}

func TestAnAnonymousSurveysBoxIsOpenedAMinuteAfterItsClose(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		id := r.askEstate(0, satisfied, true)
		path := staffAPI + "surveys/" + id
		r.printForm(id)
		r.answerByPhone(id, r.homes[0][:6], "dissatisfied")
		r.waitAsClerk(untilJustClosed)
		r.addPapers(id, 10, "satisfied")
		mistyped := r.addPaper(id, object{"s": "fairly"}).Want(201).Text("id")
		r.Do("DELETE", r.clerk, path+"/papers/"+mistyped, nil).Want(204)

		r.waitAsClerk(time.Hour)
		r.wantCounting(id, true)
		r.Get(r.clerk, path+"/results").Has(`"suppressed":true`, `"responses":16,`).Lacks("satisfaction_rate")
		r.Get(r.clerk, path+"/texts").Want(200).Lacks("的话")
		r.Get(r.clerk, path+"/answers.csv").Want(200).Lacks("satisfied")
		r.wantEverywhere("while it is counted", nil, false)

		r.closeSurvey(id)
		r.addPaper(id, object{"s": "satisfied"}).Code(409, "survey_not_open")
		for range 2 { // before and after the job
			r.wantEverywhere("with its result", 62.5, true)
			r.waitAsClerk(time.Hour)
		}
	}, 16)
}

func TestTheCountingEndsByItselfAfterThirtyDays(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		ids := []string{r.askEstate(0, satisfied, false), r.askEstate(1, satisfied, true)}
		for estate, id := range ids {
			r.enterPaper(id, r.homes[estate][0], object{"s": "dissatisfied"})
		}
		r.waitAsClerk(31*24*time.Hour - time.Minute)
		for estate, id := range ids {
			for _, home := range r.homes[estate][1:5] {
				r.enterPaper(id, home, object{"s": "satisfied"})
			}
			r.wantCounting(id, true)
			r.readWay(estate).Lacks("satisfied_percent")
		}
		r.waitAsClerk(time.Minute)
		r.putPaper(ids[0], r.homes[0][5], latePaper(object{"s": "satisfied"})).Code(409, "survey_not_open")
		r.addPaper(ids[1], object{"s": "satisfied"}).Code(409, "survey_not_open")
		for range 2 { // before and after the job
			for estate, id := range ids {
				r.wantCounting(id, false)
				r.readWay(estate).Has(`"satisfied_percent":80`)
			}
			r.waitAsClerk(time.Hour)
		}
	}, 6, 6)
}

func TestASurveyWithoutPapersHasItsResultAtItsClose(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		id := r.askEstate(0, satisfied, true)
		r.answerByPhone(id, r.homes[0], "satisfied")
		r.waitAsClerk(untilJustClosed)
		r.Get(r.clerk, staffAPI+"surveys/"+id+"/questionnaire.pdf").Code(409, "survey_not_open")
		r.wantCounting(id, false)
		r.readWay(0).Has(`"satisfied_percent":100`)
	}, 5)
}

func TestAnAnonymousSurveyWithEightPapersAndOnePhoneHasTheRateOfItsPapers(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		id := r.askEstate(0, satisfied, true)
		r.addPapers(id, 6, "satisfied")
		r.addPapers(id, 2, "dissatisfied")
		r.answerByPhone(id, r.homes[0][:1], "dissatisfied")
		r.closeSurvey(id)
		r.wantEverywhere("with its result", 75, true)
		r.readWay(0).Has(`"source_note":"仅按纸质问卷统计"`)
		r.Get(r.clerk, staffAPI+"surveys/"+id+"/results").Has(`"papers_only":true`).Lacks("lacks_rate")
		wantPrinted(t, r.Get(r.clerk, staffAPI+"surveys/"+id+"/report.pdf"), "仅按纸质问卷统计", "75")
		wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"), "仅按纸质问卷统计")
	}, 9)
}

func TestASurveyWithMoreAnswersThanHomesHasNoRateOfResponse(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		id := r.askEstate(0, satisfied, true)
		path := staffAPI + "surveys/" + id
		r.answerByPhone(id, r.homes[0], "satisfied")
		r.Get(r.clerk, path+"/results").Has(`"response_rate":100`)
		r.addPapers(id, 1, "satisfied")
		r.closeSurvey(id)
		r.Get(r.clerk, path+"/results").Has(`"responses":6,`, `"satisfaction_rate":100`).Lacks("response_rate")
		r.Get(r.clerk, path+"/wishes").Want(200).Lacks("response_rate")
		wantPrinted(t, r.Get(r.clerk, path+"/report.pdf"), "不计算应答率")
	}, 5)
}

func TestAtTheUpgradeRunningSurveysCountAsPrintedAndClosedOnesStay(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		anonymous := r.askEstate(0, satisfied, true)
		r.addPapers(anonymous, 8, "satisfied")
		r.answerByPhone(anonymous, r.homes[0][:1], "dissatisfied")
		consent := r.askEstate(1, consentAndRate, false)
		r.enterForms(consent, 1, "yyy")
		r.exec("UPDATE surveys SET has_papers = 0") // as the migration leaves them
		r.waitAsClerk(untilJustClosed)
		running := r.askEstate(1, satisfied, true)
		for range 2 {
			apitest.Check(t, r.Surveys.BackfillCounting(t.Context()))
		}

		r.wantCounting(anonymous, false)
		r.readWay(0).Has(`"satisfied_percent":null`, "未能计入")
		r.putPaper(consent, r.homes[1][3], latePaper(object{"c": false})).Want(200) // below the quorum, as before
		r.wantCounting(consent, false)
		r.putPaper(consent, r.homes[1][4], latePaper(object{"c": false})).Code(409, "survey_not_open")
		r.Get(r.clerk, staffAPI+"surveys/"+consent+"/results").Has(`"participating":4`, `"agreed":true`)
		r.waitAsClerk(untilJustClosed)
		r.wantCounting(running, true)
	}, 9, 6)
}

func TestTheBoardOffersTheResultOnlyToWhoeverManagesTheSurvey(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 3)
		start := staffAPI + "estates/" + e.ids[0] + "/satisfaction-surveys"
		inADay := func() object { return object{"closes_at": e.Now().Add(24 * time.Hour)} }
		own := e.Post(e.clerk, start, inADay()).Want(201).Text("id")
		e.printForm(own)
		e.waitAsClerk(untilJustClosed)
		community := e.Staff(model.RoleCommunity, e.community)
		e.Get(community, boardPath).Has(`"counting":true`, `"can_close":true`)
		e.Get(community, staffAPI+"todo").Has("surveys_counting", `"on_board":true`)
		e.Post(community, start, inADay()).Code(409, "survey_running")
		e.Post(community, staffAPI+"surveys/"+own+"/close", nil).Want(200)

		e.printForm(e.survey("", object{"audience": wholeStreet, "questions": noiseFirst}))
		e.waitAsClerk(untilJustClosed)
		community = e.Staff(model.RoleCommunity, e.community)
		e.Get(community, boardPath).Has(`"counting":true`).Lacks("can_close")
		e.Get(community, staffAPI+"todo").Want(200).Lacks("surveys_counting")
		e.Get(e.clerk, staffAPI+"todo").Has("surveys_counting")
	})
}
