package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/migration"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
)

// answerByPhone has the owners of some homes answer, each with a remark.
func (e *smallEstates) answerByPhone(survey string, homes []string, grade string) {
	e.T.Helper()
	for _, home := range homes {
		token := e.Resident("owner " + home)
		if e.count("SELECT COUNT(*) FROM bindings WHERE property_id = ?", home) == 0 {
			token = e.bind("owner "+home, home, "owner")
		}
		e.Put(token, "/api/v1/surveys/"+survey+"/response", object{"answers": object{"s": grade, "t": "手机上的话"}}).Want(200)
	}
}

func (e *smallEstates) addPapers(survey string, n int, grade string) {
	e.T.Helper()
	for range n {
		e.addPaper(survey, object{"s": grade, "t": "纸上的话"}).Want(201)
	}
}

func TestAnAnonymousSurveyHasNoDoorsAndNoFiguresUntilItsClose(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 8)
		id := e.askEstate(0, satisfied, true)
		path := staffAPI + "surveys/" + id
		for _, list := range []string{"/doors", "/reminders", "/reminders.xlsx"} {
			e.Get(e.clerk, path+list).Code(409, "survey_anonymous")
		}
		e.Put(e.clerk, path+"/responses/"+e.homes[0][0], object{"visit": "refused"}).Code(409, "survey_anonymous")
		e.addPapers(id, 6, "satisfied")
		e.answerByPhone(id, e.homes[0][:4], "dissatisfied")
		e.Get(e.clerk, path+"/results").Has(`"responses":6,`, `"channels":{"door":6}`, `"suppressed":true`)
		e.answerByPhone(id, e.homes[0][4:5], "dissatisfied")
		apitest.Check(t, h.Surveys.RefreshFigures(t.Context()))
		e.Get(e.clerk, path+"/results").Has(`"responses":11,`, `"mini_program":5`, `"counted":0`, `"questions":[]`)
		for _, words := range []string{"/texts", "/answers.csv"} {
			e.Get(e.clerk, path+words).Want(200).Lacks("的话")
		}
		wantPrinted(t, e.Get(e.clerk, path+"/report.pdf"), "录完以后才有结果")

		e.closeSurvey(id)
		for _, when := range []string{"before the job", "after the job", "erased"} {
			e.Get(e.clerk, path+"/results?by=building").Has(`"counted":11`, `"satisfaction_rate":54.55`, `"slices_kept":false`)
			wantPrinted(t, e.Get(e.clerk, path+"/report.pdf"), "纸质6份", "手机5份", "可能答了两次")
			if when == "after the job" {
				e.Get(e.clerk, path+"/texts").Has("手机上的话", "纸上的话")
				apitest.Check(t, h.Surveys.Erase(t.Context(), h.Now().Add(time.Hour)))
			}
			apitest.Check(t, h.Surveys.RefreshFigures(t.Context()))
		}
		if n := e.count("SELECT COUNT(*) FROM survey_answers") + e.count("SELECT COUNT(*) FROM survey_papers WHERE content <> ''"); n != 0 {
			t.Errorf("%d answers outlast their retention", n)
		}
		e.Get(e.clerk, path+"/doors").Code(409, "survey_anonymous")
	})
}

func TestFewerThanFivePhoneAnswersAreInNoFigure(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		for estate, c := range []struct {
			papers, phones int
			rate, lack     string
		}{
			{9, 1, "100", "仅按纸质问卷统计"},
			{5, 4, "100", "仅按纸质问卷统计"},
			{4, 1, "null", "为保护匿名不公布"},
			{0, 4, "null", "为保护匿名不公布"},
			{0, 5, "0", ""},
		} {
			id := r.askEstate(estate, satisfied, true)
			path := staffAPI + "surveys/" + id
			r.addPapers(id, c.papers, "satisfied")
			r.answerByPhone(id, r.homes[estate][:c.phones], "dissatisfied")
			r.closeSurvey(id)
			for range 2 { // before and after the job
				r.readWay(estate).Has(`"satisfied_percent":`+c.rate, c.lack)
				results := r.Get(r.clerk, path+"/results").Want(200)
				if strings.Contains(string(results.Raw), "satisfaction_rate") == (c.rate == "null") {
					t.Errorf("%+v: %s", c, results.Raw)
				}
				if c.phones < 5 {
					results.Has(fmt.Sprintf(`"responses":%d,`, c.papers), `"phones_left_out":true`).Lacks("mini_program")
					r.Get(r.clerk, path+"/texts").Want(200).Lacks("手机上的话")
					r.Get(r.clerk, path+"/answers.csv").Want(200).Lacks("dissatisfied")
					wantPrinted(t, r.Get(r.clerk, path+"/report.pdf"), "手机作答不足5份")
				}
				apitest.Check(t, r.Surveys.RefreshFigures(t.Context()))
			}
		}
		wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"), "为保护匿名没有计入：小区00、小区01", "仅按纸质问卷统计：小区00、小区01")
	}, 9, 9, 5, 5, 5)
}

func TestAnAnonymousPaperHasNoDoorAndCanBeTakenBack(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 3)
		e.addPaper(e.askEstate(0, satisfied, false), object{"s": "fairly"}).Code(409, "survey_not_anonymous")
		id := e.askEstate(0, satisfied, true)
		papers := staffAPI + "surveys/" + id + "/papers"
		e.addPaper(id, object{"s": "great"}).Code(422, "invalid_request")
		e.addPaper(e.askEstate(0, consentAndRate, true), object{}).Code(422, "invalid_request")

		grid := h.Staff(model.RoleGrid, e.community)
		paper := object{"answers": object{"s": "fairly"}}
		own := e.Do("POST", grid, papers, paper, "Idempotency-Key", "once").Want(201).Text("id")
		e.Do("POST", grid, papers, paper, "Idempotency-Key", "once").Want(201).Has(own)
		clerks := e.addPaper(id, object{"s": "fairly"}).Want(201).Text("id")
		e.addPapers(id, 1, "fairly")
		e.addPaper(id, object{"s": "fairly"}).Code(409, "survey_papers_full")
		e.answerByPhone(id, e.homes[0], "satisfied")

		e.Get(grid, papers).Has(own, `"total":1`)
		e.Get(e.clerk, papers).Has(own, clerks, `"total":3`).Lacks("fairly")
		e.Do("DELETE", grid, papers+"/"+clerks, nil).Want(404)
		e.Do("DELETE", grid, papers+"/"+own, nil).Want(204)
		e.Do("DELETE", grid, papers+"/"+own, nil).Want(404)
		e.addPapers(id, 1, "satisfied")
		e.closeSurvey(id)
		e.Do("DELETE", e.clerk, papers+"/"+clerks, nil).Code(409, "survey_not_open")
		e.addPaper(id, object{"s": "fairly"}).Code(409, "survey_not_open")

		byPerson := e.survey("", object{"audience": object{"type": "estate", "id": e.ids[0]}, "unit": "person", "anonymous": true})
		e.addPapers(byPerson, 4, "fairly")
	})
}

func TestAnAnonymousSurveyOfSeveralEstatesGivesNoneARate(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		r.ask(nil, "11114")
		draft := r.surveyFor("", object{"audience": wholeStreet, "anonymous": true})
		r.Post(r.clerk, staffAPI+"surveys", draft).Want(201).Has("anonymous_no_estates")
		id := r.ask(object{"audience": wholeStreet, "anonymous": true}, "11111", "444444")
		r.Get(r.clerk, staffAPI+"surveys/"+id+"/results?by=estate").Has(`"counted":11`, `"slices_kept":false`)
		r.readWay(0).Has(`"satisfied_percent":80`)
		r.readWay(1).Lacks(`"satisfied_percent":0`)
		wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"), "共1个小区", "未列入（匿名问卷没有各小区完整的数字）：小区01")
	}, 6, 6)
}

// storeAsEarlierRelease stores the answers of an estate's first homes as release 0.7.0 stored papers: by door, among
// the phone answers. It adds the first placed of them to the stored totals.
func (e *smallEstates) storeAsEarlierRelease(id string, estate, placed int, forms ...object) {
	e.T.Helper()
	var stored model.Survey
	apitest.Check(e.T, e.DB.Read(e.T.Context()).Raw("SELECT * FROM surveys WHERE id = ?", id).Scan(&stored).Error)
	questions, err := surveys.Questions(&stored)
	apitest.Check(e.T, err)
	tally := opinion.NewTally(questions, false)
	for i, form := range forms {
		home := e.homes[estate][i]
		token := e.bind("earlier "+id+home, home, "owner")
		e.Put(token, "/api/v1/surveys/"+id+"/response", object{"answers": form}).Want(200)
		e.exec("UPDATE survey_homes SET visit = 'answered' WHERE survey_id = ? AND property_id = ?", id, home)
		if i < placed {
			answers, err := opinion.Decode(fmt.Sprintf(`{"s":%q}`, form["s"]))
			apitest.Check(e.T, err)
			tally.Add(answers)
		}
	}
	if placed == 0 {
		return
	}
	for _, part := range []string{"all", "estate/" + e.ids[estate]} {
		e.exec("DELETE FROM survey_tallies WHERE id = ?", id+"/"+part)
		e.exec("INSERT INTO survey_tallies (id, survey_id, state) VALUES (?, ?, ?)", id+"/"+part, id,
			e.Vault.Encrypt("survey_tally.state", tally.Save()))
	}
}

// migrateAnonymous repeats the steps of migration 1210 that change rows.
func (e *smallEstates) migrateAnonymous() {
	steps, err := migration.Steps()
	apitest.Check(e.T, err)
	for _, step := range steps {
		if step.Version/1000 == 1210 && !strings.HasPrefix(step.Statement, "CREATE") && !strings.HasPrefix(step.Statement, "ALTER") {
			e.exec(step.Statement)
		}
	}
}

func gradeForms(digits string) (forms []object) {
	for _, digit := range digits {
		forms = append(forms, object{"s": opinion.Grades[digit-'1'].Code})
	}
	return forms
}

func TestStoredFiguresByPlaceGiveARateOnlyIfTheyAddUp(t *testing.T) {
	wide := object{"audience": wholeStreet, "anonymous": true}
	t.Run("complete", func(t *testing.T) {
		eachRater(t, func(t *testing.T, r *rater) {
			// The survey's own total less the last estate would give away the first, so the second is hidden too.
			id := r.survey("", wide)
			for estate, digits := range []string{"55", "11114", "111344"} {
				r.storeAsEarlierRelease(id, estate, len(digits), gradeForms(digits)...)
			}
			r.closeSurvey(id)
			r.migrateAnonymous()
			const figures = ",6,6,,0.5,0.6667,2,6,3,1"
			for range 2 { // before and after the job
				r.wantRows("", "小区02"+figures, "合计"+figures)
				r.wantRows("?estate_ids="+r.ids[1], "合计,0,0,,,,,0,0")
				wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"), "未列入（为保护匿名不公布）：小区00、小区01")
				r.Get(r.clerk, staffAPI+"surveys/"+id+"/results?by=estate").Has(`"counted":13`, `"satisfaction_rate":50`)
				apitest.Check(t, r.Surveys.RefreshFigures(t.Context()))
			}
		}, 6, 6, 6)
	})
	t.Run("places lost in a restart", func(t *testing.T) {
		eachRater(t, func(t *testing.T, r *rater) {
			id := r.survey("", wide)
			r.storeAsEarlierRelease(id, 0, 5, gradeForms("111114444")...)
			r.storeAsEarlierRelease(id, 1, 5, gradeForms("111114444")...)
			r.closeSurvey(id)
			r.migrateAnonymous()
			r.readWay(0).Has(`"satisfied_percent":null`)
			wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"), "共0个小区", "没有各小区完整的数字）：小区00、小区01")
			results := r.Get(r.clerk, staffAPI+"surveys/"+id+"/results?by=estate").Has(`"satisfaction_rate":55.56`)
			part := results.At("slices", 0, "questions", 0).(map[string]any)
			if part["valid"] != 5.0 || part["satisfaction_rate"] != nil {
				t.Errorf("the estate's counts stay, without a rate: %v", part)
			}
		}, 9, 9)
	})
}

func TestAnAnonymousSurveyKeepsItsAnswersThroughTheUpgrade(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 9, 9)
		terms := func(estate int) object { // the migration reads the real clock
			return object{"audience": object{"type": "estate", "id": e.ids[estate]}, "anonymous": true,
				"closes_at": e.Now().AddDate(50, 0, 0)}
		}
		running := e.survey("", terms(0))
		e.storeAsEarlierRelease(running, 0, 5, gradeForms("111114")...)
		e.answerByPhone(running, e.homes[0][6:7], "dissatisfied")
		erased := e.survey("", terms(1))
		e.storeAsEarlierRelease(erased, 1, 5, gradeForms("11114")...)
		e.closeSurvey(erased)
		e.exec("DELETE FROM survey_answers WHERE survey_id = ?", erased)
		e.migrateAnonymous()

		e.Get(e.clerk, staffAPI+"surveys/"+erased+"/results").Has(`"counted":5`, `"satisfaction_rate":80`)
		results := staffAPI + "surveys/" + running + "/results"
		e.Get(e.clerk, results+"?by=estate").Has(`"responses":6,`, `"questions":[]`).Lacks(`"slices"`)
		e.addPapers(running, 3, "satisfied")
		e.addPaper(running, object{"s": "fairly"}).Code(409, "survey_papers_full")
		e.closeSurvey(running)
		e.Get(e.clerk, results).Has(`"counted":10`, `"satisfaction_rate":80`, `"door":9`).Lacks("phones_left_out")
	})
}
