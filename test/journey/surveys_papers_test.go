package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/service/document/papertest"
)

func TestTheShortFormIsOnePageInLargeType(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 2)
		questions := e.Get(e.clerk, staffAPI+"survey-templates").Want(200).At("items", 3, "questions")
		printForm := func(terms object) apitest.Answer {
			terms["questions"] = questions
			terms["audience"] = object{"type": "estate", "id": e.ids[0]}
			return e.Get(e.clerk, staffAPI+"surveys/"+e.survey("", terms)+"/questionnaire.pdf").Want(200)
		}
		for _, isNamed := range []bool{true, false} {
			form := printForm(object{"anonymous": !isNamed, "by_door": isNamed})
			papertest.CheckPDF(t, "short form", form.Raw)
			wantPrinted(t, form, "小区00", "这次改造总体", "改造后的管理", "非常不满意5不清楚6", "前交到临江社区居委会")
			pages := papertest.Pages(t, form.Raw)
			for _, text := range pages[0] {
				if len(pages) != 1 || text.Size < 15 {
					t.Fatalf("%d pages, with %q in %v points", len(pages), text.Text, text.Size)
				}
			}
			for _, words := range []string{"门牌", "签名", "日期", "按房号查看"} {
				if strings.Contains(printedWords(t, form), words) != isNamed {
					t.Errorf("%s on a form that is named: %v", words, isNamed)
				}
			}
		}
		// What does not fit is printed in full, in the usual type.
		wantPrinted(t, printForm(object{"intro": strings.Repeat("请如实填写。", 200) + "谢谢"}), "谢谢", "改造后的管理", "第2页")
	})
}

func TestAReportHasOneTableAndNamesItsEstates(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 2, 2)
		id := e.survey("", object{"audience": object{"type": "community", "id": e.community},
			"questions": e.Get(e.clerk, staffAPI+"survey-templates").Want(200).At("items", 1, "questions")})
		path := staffAPI + "surveys/" + id
		for _, home := range e.homes[0] {
			e.Put(e.clerk, path+"/responses/"+home, object{"visit": "answered", "answers": object{"overall": "satisfied"}}).Want(200)
		}
		owner := e.bind("owner", e.homes[1][0], "owner")
		e.Put(owner, "/api/v1/surveys/"+id+"/response", object{"answers": object{"overall": "dissatisfied"}}).Want(200)

		report := e.Get(e.clerk, path+"/report.pdf").Want(200)
		papertest.CheckPDF(t, "report", report.Raw)
		wantPrinted(t, report, "小区00、小区01", "收回3份", "工作人员录入2份", "总体是否满意"+"02010"+"30"+"66.67%")
		if heads := strings.Count(printedWords(t, report), "非常不满意"); heads != 1 {
			t.Errorf("the grades are printed %d times", heads)
		}
	})
}

func TestAFormulaNamesTheGradesThatResidentsSaw(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		for formula, fairly := range map[string]bool{"（满意＋比较满意）÷有效回答": false, "（满意＋比较满意＋一般）÷有效回答": true} {
			path := staffAPI + "surveys/" + s.survey("临江花园", object{"fairly_counts": fairly, "questions": []object{
				{"code": "s", "type": "satisfaction", "label": "总体", "options": gradeByPosition("满意 比较满意 一般 不太满意 不满意")},
				{"code": "r", "type": "satisfaction", "label": "道路", "grades": 2,
					"options": []object{{"code": "satisfied", "label": "好"}, {"code": "dissatisfied", "label": "差"}}},
			}})
			if got := s.Get(s.clerk, path+"/results").Want(200).Text("questions", 0, "rate_formula"); got != formula {
				t.Errorf("the formula is %s, want %s", got, formula)
			}
			report := s.Get(s.clerk, path+"/report.pdf")
			wantPrinted(t, report, "满意率＝"+formula, "“道路”的满意率＝好÷有效回答")
			if words := printedWords(t, report); strings.Contains(words, "非常") || strings.Contains(words, "基本") {
				t.Errorf("the report names a grade that nobody saw: %s", words)
			}
		}
	})
}

func TestASecondYesIsRefusedAndAPublishedOneCountsAsBefore(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		beside := func(label string) object {
			return object{"questions": []object{{"code": "c", "type": "single", "label": "改吗", "consent": true,
				"options": []object{{"code": "other", "label": label}, {"code": "agree", "label": "同意"}}}}}
		}
		s.Post(s.clerk, staffAPI+"surveys", s.surveyFor("临江花园", beside("非常同意"))).Want(422).Has("非常同意")

		path := staffAPI + "surveys/" + s.survey("临江花园", beside("不太同意"))
		s.exec("UPDATE surveys SET questions = REPLACE(questions, '不太', '非常')") // as an earlier release published it
		home := s.Get(s.clerk, path+"/doors").Want(200).Text("items", 0, "property_id")
		s.Put(s.clerk, path+"/responses/"+home, object{"visit": "answered", "answers": object{"c": "other"}}).Want(200)
		s.Get(s.clerk, path+"/results").Want(200).Has(`"participating":1,"agree":0`)
		next := s.Post(s.clerk, path+"/copy", nil).Want(201).Text("id")
		s.Post(s.clerk, staffAPI+"surveys/"+next+"/publish", nil).Want(422).Has("非常同意")
	})
}
