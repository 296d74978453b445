package journey

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const ratesReport = staffAPI + "reports/satisfaction"

// rater has estates whose projects were accepted five days ago. In its forms, s is the question that should count.
type rater struct {
	*smallEstates
	t        *testing.T
	projects []string
	second   string
}

var (
	noiseFirst = []object{{"code": "other", "type": "satisfaction", "label": "施工噪声"},
		{"code": "s", "type": "satisfaction", "label": "您对本次改造总体是否满意"}}
	onTheCanteen = object{"title": "食堂", "questions": []object{{"code": "s", "type": "satisfaction", "label": "饭菜"},
		{"code": "other", "type": "satisfaction", "label": "总体"}}}
	wholeStreet = object{"type": "street", "id": apitest.Street}
)

func eachRater(t *testing.T, test func(t *testing.T, r *rater), sizes ...int) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		r := &rater{smallEstates: openSmallEstates(t, h, sizes...), t: t, second: h.Staff(model.RoleCommunity, apitest.Street)}
		for _, id := range r.ids {
			day := object{"actual": r.day(-5)}
			terms := r.renewal(object{"estate_id": id, "dates": object{"accepted": day, "handed_over": day}})
			r.projects = append(r.projects, projects+"/"+r.Post(r.clerk, projects, terms).Want(201).Text("id"))
		}
		test(t, r)
	})
}

// ask holds a survey of the first estate, unless more names an audience. Each estate's grades are digits: 1 is the
// best, and 6 is 不清楚.
func (r *rater) ask(more object, grades ...string) string {
	codes := []string{"very_satisfied", "satisfied", "fairly", "dissatisfied", "very_dissatisfied", "unknown"}
	id := r.survey("", withFields(object{"audience": object{"type": "estate", "id": r.ids[0]}, "questions": noiseFirst}, more))
	for estate, digits := range grades {
		for i, digit := range digits {
			answers := object{"s": codes[digit-'1'], "other": "dissatisfied"}
			if i < 3 {
				answers["other"] = "satisfied"
			}
			r.enterPaper(id, r.homes[estate][i], answers)
		}
	}
	r.closeSurvey(id)
	r.Wait(time.Second)
	return id
}

func (r *rater) record(estate, day, satisfied, answers int) apitest.Answer {
	return recorder{r.street, r.second}.record("", "satisfaction", fields{"ended_on": r.day(day),
		"scope": fields{"type": "estate", "id": r.ids[estate]}, "roll": fields{"heads": len(r.homes[estate])},
		"participating": fields{"heads": answers}, "agree": fields{"heads": satisfied}})
}

func (r *rater) readWay(estate int) apitest.Answer {
	return r.Get(r.clerk, staffAPI+"estates/"+r.ids[estate]+"/way").Want(200)
}

// readAssessed returns the community's satisfaction rate in a month's assessment, and its note.
func (r *rater) readAssessed(month string) (percent, note any) {
	table := r.Get(r.clerk, staffAPI+"assessments/"+month).Want(200)
	for u := range table.Items("units") {
		for i := range table.Items("units", u, "indicators") {
			at := func(path ...any) any { return table.At(append([]any{"units", u, "indicators", i}, path...)...) }
			if table.Text("units", u, "unit", "code") == r.community && at("code") == "survey_satisfaction" {
				return at("value"), at("evidence", "note")
			}
		}
	}
	r.t.Fatalf("no such indicator: %s", table.Raw)
	return nil, nil
}

// wantEverywhere compares every place that shows the only estate's rate, which is nil for none.
func (r *rater) wantEverywhere(when string, want any, opensGate bool) {
	r.t.Helper()
	read := func(cell string, times float64) any {
		figure, _, _ := strings.Cut(cell, "%")
		if n, err := strconv.ParseFloat(figure, 64); err == nil {
			return fmt.Sprintf("%.4g", n*times)
		}
		return nil
	}
	percentOf := func(satisfaction any) any {
		members, _ := satisfaction.(map[string]any) // nil without a rate
		return members["satisfied_percent"]
	}
	project := r.Get(r.clerk, r.projects[0]).Want(200)
	ledger := cells(r.t, r.Get(r.clerk, projects+".xlsx").Want(200))
	_, printed, _ := strings.Cut(strings.Join(strings.Fields(printedWords(r.t, r.Get(r.clerk, ratesReport+".pdf"))), ""), "个小区满意率")
	headline := append(cells(r.t, r.Get(r.clerk, ratesReport+".xlsx").Want(200))[2], "", "")
	assessed, _ := r.readAssessed("2026-10")
	for place, got := range map[string]any{
		"way":               percentOf(r.readWay(0).At("satisfaction")),
		"estate's page":     percentOf(r.Get(r.clerk, staffAPI+"estates/"+r.ids[0]+"/page").Want(200).At("way", "satisfaction")),
		"board":             percentOf(r.Get(r.clerk, boardPath).Want(200).At("items", 0, "satisfaction")),
		"ledger":            read(ledger[2][slices.Index(ledger[1], "满意率(%)")], 1),
		"county's page":     read(printed, 1),
		"county's workbook": read(headline[4], 100),
		"assessment":        assessed,
	} {
		if fmt.Sprint(got) != fmt.Sprint(want) {
			r.t.Errorf("%s: the %s has %v, want %v", when, place, got, want)
		}
	}
	if slices.Contains(missing(project, "steps", 4), "satisfaction") == opensGate {
		r.t.Errorf("%s: the gate is open: %t", when, !opensGate)
	}
}

func TestEveryPlaceShowsTheSameRate(t *testing.T) {
	eachRater(t, func(_ *testing.T, r *rater) {
		r.ask(object{"questions": append(consentAndRate[:1:1], noiseFirst...)}, "1444444444")
		r.wantEverywhere("a survey that asks consent", nil, false)
		r.ask(onTheCanteen, "1444")
		r.wantEverywhere("any survey, while there is no other source", 25, true)
		r.readWay(0).Has("按“饭菜”一题统计")
		r.record(0, -6, 7, 10)
		r.wantEverywhere("a record of the day before the acceptance", 70, false)
		r.ask(nil)
		r.wantEverywhere("a survey without answers", 70, false)
		r.ask(nil, "66")
		r.wantEverywhere("a survey without a valid answer", 70, true)
		r.record(0, -5, 2, 3).Lacks("只存档")
		r.wantEverywhere("a record of the day of the acceptance", 66.67, true)
		r.ask(nil, "1112222224")
		r.wantEverywhere("the overall question, asked last", 90, true)
		r.ask(onTheCanteen, "4444444444")
		r.record(0, 0, 10, 10).Has("只存档")
		r.wantEverywhere("later sources of lower rank", 90, true)
		r.ask(nil, "1111")
		r.ask(nil, "11")
		r.wantEverywhere("rounds with fewer than half the answers", 90, true)
		r.readWay(0).Has("那一轮的一半，未予采用")
		wantPrinted(r.t, r.Get(r.clerk, ratesReport+".pdf"), "那一轮的一半，未予采用", "所列调查于2026年10月")
		r.ask(object{"fairly_counts": true}, "13466")
		r.wantEverywhere("a round with half, which counts 基本满意", 66.67, true)
		r.readWay(0).Lacks("未予采用")
		r.ask(object{"audience": wholeStreet}, "111")
		r.wantEverywhere("the street's survey", 100, true)
		apitest.Check(r.t, r.Surveys.Erase(r.t.Context(), r.Now()))
		r.wantEverywhere("erased", 100, true)
		r.ask(object{"anonymous": true}, "1114")
		r.wantEverywhere("four anonymous answers", nil, true)
		r.ask(object{"anonymous": true}, "11114")
		r.wantEverywhere("five anonymous answers", 80, true)
	}, 10)
}

func TestASurveyOnAnotherMatterDoesNotReplaceTheRenewalsRate(t *testing.T) {
	eachRater(t, func(_ *testing.T, r *rater) {
		r.ask(nil, "111444")
		r.Wait(48 * time.Hour)
		r.clerk = r.Staff(model.RoleStreet, apitest.Street)
		r.exec("UPDATE project_dates SET actual = ?", r.day(-1))
		r.wantEverywhere("the renewal's survey, before the acceptance", 50, false)
		r.ask(onTheCanteen, "1")
		r.ask(onTheCanteen, "111111")
		r.wantEverywhere("other surveys after the acceptance", 50, false)
	}, 6)
}

// wantRows compares the table of the county's workbook.
func (r *rater) wantRows(query string, want ...string) {
	r.t.Helper()
	var got []string
	for _, row := range cells(r.t, r.Get(r.clerk, ratesReport+".xlsx"+query).Want(200))[5:][:len(want)] {
		got = append(got, strings.TrimRight(strings.Join(row, ","), ","))
	}
	wantText(r.t, query, strings.Join(got, " | "), strings.Join(want, " | "))
}

func TestTheCountysPageAddsUpRatesByOneFormula(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		r.ask(object{"fairly_counts": true}, "123456")
		r.ask(object{"audience": wholeStreet}, "", "1123")
		r.exec("UPDATE survey_responses SET channel = 'mini_program' WHERE property_id = ?", r.homes[0][0])
		r.exec("UPDATE survey_responses SET channel = 'accepted' WHERE property_id = ?", r.homes[0][1])
		r.exec("UPDATE estates SET name = '=1+1' WHERE id = ?", r.ids[0])
		r.record(2, 0, 4, 5)
		r.wantRows("", "'=1+1,8,6,5,0.4,0.6,2,5,2,1", "小区01,4,4,4,0.75,1,0,4,3,1", "小区02\n※线下登记,6,5,,0.8,,,5,4",
			"合计,18,15,9,0.6429,0.7778,2,14,9,2")
		wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"), "64.29%9/14户", "7/9户", "满意率不含基本满意", "录入的9户中，1户是",
			outsideMark, "盖章处", "共1页")
		percent, note := r.readAssessed("2026-10")
		wantText(t, "assessment", fmt.Sprint(percent, " ", note),
			"64.29 9/14户，不含基本满意，工作人员录入9户；百分率四舍五入。小区02："+outsideMark+"。")
		for _, joint := range []string{",", "&estate_ids="} {
			query := "?estate_ids=" + strings.Join([]string{r.ids[0], r.ids[3], r.ids[0]}, joint)
			wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"+query), "60.00%3/5户", "满意率含基本满意", "未列入（没有有效回答）：小区03")
		}
		r.Upload(r.clerk, staffAPI+"roster-imports", "list.csv",
			[]byte("小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人\n别的小区,石岭社区,1栋,1单元,1,101,住宅,80,测试乙\n")).Want(201)
		stranger := r.Staff(model.RoleCommunity, r.column("SELECT area_code FROM estates WHERE name = '别的小区'")[0])
		r.Get(stranger, ratesReport+".pdf?estate_ids="+r.ids[0]).Want(404)
		wantPrinted(t, r.Get(stranger, ratesReport+".pdf"), "共0个小区")
	}, 8, 4, 6, 2)
}

func TestNoSumOfRatesRevealsWhatAnonymityHides(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		r.ask(object{"anonymous": true}, "55")
		r.ask(object{"audience": object{"type": "estate", "id": r.ids[1]}, "anonymous": true}, "", "111344")
		const figures = ",6,6,,0.5,0.6667,2,6,3,1"
		for range 2 { // before and after the job
			r.wantRows("?estate_ids="+r.ids[0], "合计,0,0,,,,,0,0")
			r.wantRows("", "小区01"+figures, "合计"+figures)
			wantPrinted(t, r.Get(r.clerk, ratesReport+".pdf"), "未列入（为保护匿名不公布）：小区00")
			r.Get(r.clerk, boardPath+"?estate_ids="+r.ids[0]).Has(`"satisfied_percent":null,"satisfied":0,"valid":0`)
			if percent, note := r.readAssessed("2026-10"); percent != 50.0 || !strings.Contains(fmt.Sprint(note), "小区00未计入") {
				t.Errorf("the assessment has %v, %v", percent, note)
			}
			apitest.Check(t, r.Surveys.RefreshFigures(t.Context()))
		}
	}, 6, 6)
}

func TestARateIsAssessedInThePeriodOfItsSurvey(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		want := func(when, month string, want any) {
			if got, _ := r.readAssessed(month); got != want {
				t.Errorf("%s: %s has %v, want %v", when, month, got, want)
			}
		}
		r.ask(nil, "111144")
		r.Wait(30 * 24 * time.Hour)
		r.clerk = r.Staff(model.RoleStreet, apitest.Street)
		r.ask(nil, "11")
		r.ask(onTheCanteen, "4444")
		want("left-over papers and the canteen", "2026-11", nil)
		r.ask(nil, "1114")
		want("a new round", "2026-11", 75.0)
		want("a new round", "2026-10", 66.67)
		r.Post(r.clerk, staffAPI+"assessments/2026-10/freeze", object{}).Has(`"frozen":true`, "4/6户，不含基本满意")
		want("frozen", "2026-10", 66.67)
		r.exec("UPDATE assessment_marks SET note = NULL, rounds_half_up = FALSE")
		want("frozen by 0.5.0", "2026-10", 66.66)
	}, 6)
}

func TestTheUpgradeMarksTheRatedQuestionUnlessErased(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		for estate, id := range r.ids {
			r.ask(object{"audience": object{"type": "estate", "id": id}, "anonymous": estate%2 == 1},
				append(make([]string, estate), "11114")...)
			r.exec(`UPDATE surveys SET questions = REPLACE(questions, ',"overall":true', '')`)
			r.readWay(estate).Has(`"satisfied_percent":60`, "施工噪声")
			if estate < 2 {
				apitest.Check(t, r.Surveys.RefreshFigures(t.Context()))
				apitest.Check(t, r.Surveys.Erase(t.Context(), r.Now()))
			}
		}
		for range 2 {
			apitest.Check(t, r.Surveys.BackfillOverall(t.Context()))
			for estate, want := range []string{"60", "60", "80", "80"} {
				r.readWay(estate).Has(`"satisfied_percent":` + want)
			}
		}
	}, 5, 5, 5, 5)
}

func TestAnAuthorChoosesTheRatedQuestion(t *testing.T) {
	eachRater(t, func(_ *testing.T, r *rater) {
		marked := func(code, kind string, overall bool) object {
			return object{"code": code, "type": kind, "label": "对改造总体是否满意", "overall": overall}
		}
		for _, wrong := range [][]object{{marked("a", "yesno", true)},
			{marked("a", "satisfaction", true), marked("b", "satisfaction", true)}} {
			r.Post(r.clerk, staffAPI+"surveys", r.surveyFor("", object{"audience": wholeStreet, "questions": wrong})).
				Want(422).Has("].overall")
		}
		for _, c := range []struct {
			overall bool
			percent string
		}{{false, "60"}, {true, "80"}} {
			id := r.ask(object{"questions": []object{noiseFirst[0], marked("s", "satisfaction", c.overall)}}, "11114")
			r.readWay(0).Has(`"satisfied_percent":` + c.percent)
			book := r.Get(r.clerk, staffAPI+"surveys/"+id+"/questionnaire.xlsx").Want(200).Raw
			r.Upload(r.clerk, staffAPI+"questionnaires", "q.xlsx", book).Has(fmt.Sprint(`"overall":`, c.overall))
		}
	}, 5)
}

func TestRatesCostAFixedNumberOfStatements(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		for estate, id := range r.ids {
			r.ask(object{"audience": object{"type": "estate", "id": id}}, append(make([]string, estate), "1")...)
		}
		apitest.Check(t, r.Surveys.RefreshFigures(t.Context()))
		for estates, want := range []int64{0, 5, 5, 5} {
			before := r.DB.CountStatements()
			rates, err := r.Projects.ReadRates(t.Context(), r.ids[:estates], r.Now())
			apitest.Check(t, err)
			if got := r.DB.CountStatements() - before; got != want || len(rates) != estates {
				t.Errorf("%d estates: %d rates in %d statements, want %d", estates, len(rates), got, want)
			}
		}
	}, 1, 1, 1)
}

func TestTheSealOfTheRatesSharesAPageWithTheirTotal(t *testing.T) {
	eachRater(t, func(t *testing.T, r *rater) {
		r.ask(object{"audience": wholeStreet}, slices.Repeat([]string{"1"}, len(r.ids))...)
		for n := 12; n <= len(r.ids); n++ {
			text := printedWords(t, r.Get(r.clerk, ratesReport+".pdf?estate_ids="+strings.Join(r.ids[:n], ",")))
			_, ending, _ := strings.Cut(text, "合计")
			if !strings.Contains(ending, "盖章处") || strings.Count(ending, "审核人") != 1 {
				t.Errorf("%d estates end with %s", n, ending)
			}
		}
	}, slices.Repeat([]int{1}, 22)...)
}

func TestTheCountysPageNamesAnswersThatStillWait(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		id := w.survey("变迁里", object{"questions": remarkQuestions})
		first := w.arrive(0, nil).fill(id, object{"s": "satisfied"})
		second := w.arrive(1, nil).fill(id, object{"s": "dissatisfied"})
		w.Post(w.clerk, staffAPI+"surveys/"+id+"/close", nil).Want(200)
		wantPrinted(t, w.Get(w.clerk, ratesReport+".pdf"), "共0个小区", "未核对，没有计入，核对后数字会变：变迁里2份")
		w.decide("accept", "accepted", first)
		wantPrinted(t, w.Get(w.clerk, ratesReport+".pdf"), "100.00%1/1户", "变迁里1份")
		w.decide("accept", "accepted", second)
		page := w.Get(w.clerk, ratesReport+".pdf")
		wantPrinted(t, page, "50.00%1/2户")
		if strings.Contains(printedWords(t, page), "未核对") {
			t.Error("the page still names waiting answers")
		}
	})
}
