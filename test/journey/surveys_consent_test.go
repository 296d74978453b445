package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/service/surveys"
)

func (e *smallEstates) askEstate(estate int, questions any, isAnonymous bool) string {
	return e.survey("", object{"audience": object{"type": "estate", "id": e.ids[estate]},
		"questions": questions, "anonymous": isAnonymous})
}

// wantByEstate reads in a write transaction, as a gate does. Each estate is read alone too.
func (e *smallEstates) wantByEstate(service *surveys.Service, when string, want ...string) {
	e.T.Helper()
	apitest.Check(e.T, store.Tx(e.T.Context(), e.DB, func(tx *gorm.DB) error {
		all, err := service.ListByEstate(tx, e.ids)
		if err != nil {
			return err
		}
		for i, words := range want {
			alone, err := service.ListByEstate(tx, e.ids[i:i+1])
			if err != nil {
				return err
			}
			for _, got := range []string{sayEstateSurveys(all[e.ids[i]]), sayEstateSurveys(alone[e.ids[i]])} {
				if got != words {
					e.T.Errorf("%s, estate %d: %q, want %q", when, i, got, words)
				}
			}
		}
		return nil
	}))
}

func sayEstateSurveys(list []surveys.EstateSurvey) string {
	var said []string
	for _, v := range list {
		words := fmt.Sprintf("%d of %d", v.Answered, v.Homes)
		if c := v.Consent; c != nil && c.IsHidden {
			words += fmt.Sprintf(", hidden %d", c.Agree+c.Participating)
		} else if c != nil {
			words += fmt.Sprintf(", agree %d/%d", c.Agree, c.Participating)
		}
		said = append(said, words)
	}
	return strings.Join(said, "; ")
}

// wantVerdicts checks the results page, which must say of each estate what the gates read.
func (e *smallEstates) wantVerdicts(survey string, want ...string) apitest.Answer {
	e.T.Helper()
	results := e.Get(e.clerk, staffAPI+"surveys/"+survey+"/results").Want(200)
	for i, words := range want {
		row := results.At("consent", "estates", i).(map[string]any)
		if got := fmt.Sprint(row["agree"], " ", row["verdict"]); got != words {
			e.T.Errorf("results of estate %d: %q, want %q", i, got, words)
		}
	}
	return results
}

func TestACommunitysSurveyIsCountedForEachEstate(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 6, 6, 6, 3, 6)
		id := e.askCommunity(false)
		for estate, marks := range []string{"yyyyn?", "nnnnnn", "yyy---", "yyn"} {
			e.enterForms(id, estate, marks)
		}
		e.wantByEstate(h.Surveys, "open", "6 of 6", "6 of 6", "6 of 6", "3 of 3", "0 of 6")
		e.closeSurvey(id)
		e.addEstates(6)
		want := []string{"6 of 6, agree 4/6", "6 of 6, agree 0/6", "6 of 6, agree 3/3",
			"3 of 3, agree 2/3", "0 of 6, agree 0/0", ""}
		e.wantByEstate(h.Surveys, "before the job", want...)
		apitest.Check(t, h.Surveys.RefreshFigures(t.Context()))
		e.wantByEstate(h.Surveys, "after the job", want...)

		results := e.wantVerdicts(id, "4 同意改造", "0 同意不足三分之二", "3 参与不足三分之二", "2 同意改造", "0 参与不足三分之二")
		if results.Number("consent", "by_staff") != 18 || results.At("consent", "verdict") != nil {
			t.Errorf("18 answers were entered, and a community has no verdict: %s", results.Raw)
		}
		printed := strings.Join(strings.Fields(printedWords(t, e.Get(e.clerk, staffAPI+"surveys/"+id+"/report.pdf"))), "")
		for _, words := range []string{"由工作人员代为录入18份", "小区0066100.00%466.66%同意改造"} {
			if !strings.Contains(printed, words) {
				t.Errorf("the report lacks %q: %s", words, printed)
			}
		}

		e.Upload(e.clerk, staffAPI+"roster-imports", "list.csv",
			[]byte("小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人\n别的小区,石岭社区,1栋,1单元,1,101,住宅,80,测试乙\n")).Want(201)
		other := e.column("SELECT area_code FROM estates WHERE name = '别的小区'")[0]
		e.relocate(e.clerk, e.ids[0], object{"area_code": other}).Want(200)
		e.Post(e.clerk, staffAPI+"surveys/"+id+"/copy", nil).Want(201)
		apitest.Check(t, h.Surveys.Erase(t.Context(), h.Now().Add(time.Hour)))
		for i := 1; i < 5; i++ { // the draft asks who is in the community now
			want[i] = "0 of 0; " + want[i]
		}
		want[5] = "0 of 0"
		e.wantByEstate(h.Surveys, "moved, copied and erased", want...)
		erased := e.Get(e.clerk, staffAPI+"surveys/"+id+"/results?by=estate").Want(200)
		if erased.Number("slices", 3, "questions", 2, "valid") != 0 || erased.Number("slices", 0, "questions", 2, "valid") != 6 {
			t.Errorf("only the estate of three loses its other answers: %s", erased.Raw)
		}
	})
}

func TestAnAnonymousSurveyHidesFromTheGatesWhatItsResultsHide(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 9, 9)
		wide := e.askCommunity(true)
		e.enterForms(wide, 0, "nnnnnn")
		e.closeSurvey(wide)
		e.wantByEstate(h.Surveys, "a community's survey", "", "")
		e.Get(e.clerk, staffAPI+"surveys/"+wide+"/results").Has(`"participating":6`, `"estates":[]`)

		// A phone answer that is left out could change the first estate's outcome, and not the second's.
		for estate, marks := range []string{"yyyynn", "nnnnnn"} {
			id := e.askEstate(estate, consentAndRate, true)
			e.enterForms(id, estate, marks)
			owner := e.bind(marks, e.homes[estate][8], "owner")
			e.Put(owner, "/api/v1/surveys/"+id+"/response", object{"answers": object{"c": false}}).Want(200)
			e.closeSurvey(id)
			e.Get(e.clerk, staffAPI+"surveys/"+id+"/results").Has([]string{"不公布，不计入改造意愿", "同意不足三分之二"}[estate])
		}
		e.wantByEstate(h.Surveys, "the estates' surveys", "6 of 9, hidden 0", "6 of 9, agree 0/6")
	})
}

func TestSurveysOfEstatesCostAFixedNumberOfStatements(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 5, 5, 5, 5, 5, 5, 5, 5)
		statements := func(estates int) int64 {
			before := h.DB.CountStatements()
			_, err := h.Surveys.ListByEstate(h.DB.Read(t.Context()), e.ids[:estates])
			apitest.Check(t, err)
			return h.DB.CountStatements() - before
		}
		if n := statements(8); n != 1 {
			t.Errorf("%d statements without a survey", n)
		}
		for estate := range e.ids {
			id := e.askEstate(estate, consentAndRate, estate%2 == 1)
			e.enterForms(id, estate, "yyyyn"[:5-estate/2%2])
			e.closeSurvey(id)
		}
		for _, when := range []string{"before the job", "after the job"} {
			e.wantByEstate(h.Surveys, when, "5 of 5, agree 4/5", "5 of 5, agree 4/5",
				"4 of 5, agree 4/4", "4 of 5, hidden 0")
			if few, many := statements(2), statements(8); few != many {
				t.Errorf("%s: %d statements for two estates, %d for eight", when, few, many)
			}
			apitest.Check(t, h.Surveys.RefreshFigures(t.Context()))
		}
	})
}

func TestWhichQuestionIsTheConsentQuestion(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 3, 3)
		template := e.Get(e.clerk, staffAPI+"survey-templates").Want(200).Items("items", 0, "questions")
		first := template[0].(map[string]any)
		byPerson := e.surveyFor("", object{"audience": object{"type": "estate", "id": e.ids[0]}, "unit": "person",
			"questions": template})
		accepted := e.Post(e.clerk, staffAPI+"surveys", byPerson).Want(201)
		if strings.Contains(string(accepted.Raw), `"consent":true`) {
			t.Errorf("a survey of persons has a consent question: %s", accepted.Raw)
		}
		byPerson["questions"] = consentAndRate
		refused := e.Post(e.clerk, staffAPI+"surveys", byPerson).Code(422, "invalid_request")
		if refused.Text("errors", 0, "location") != "body.questions[0].consent" {
			t.Errorf("%s", refused.Raw)
		}
		delete(first, "consent") // as earlier releases stored it
		earlier := e.askEstate(0, template, false)
		first["label"] = "您是否同意参加重阳节活动"
		e.askEstate(1, template, false)
		e.wantByEstate(h.Surveys, "unmarked", "0 of 3", "")

		copied := e.Post(e.clerk, staffAPI+"surveys/"+earlier+"/copy", nil).Want(201)
		marked := e.askEstate(1, consentAndRate, false)
		book := e.Get(e.clerk, staffAPI+"surveys/"+marked+"/questionnaire.xlsx").Want(200).Raw
		read := e.Upload(e.clerk, staffAPI+"questionnaires", "q.xlsx", book).Want(200)
		typed := e.Upload(e.clerk, staffAPI+"questionnaires", "q.csv",
			[]byte("题型,题目,选项,改造意愿题\n单选,改不改,不同意；同意,是\n")).Want(200)
		for _, got := range []apitest.Answer{copied, read, typed} {
			if got.At("questions", 0, "consent") != true {
				t.Errorf("the mark is lost: %s", got.Raw)
			}
		}
		if typed.Text("questions", 0, "options", 1, "code") != "agree" {
			t.Errorf("同意 must be the option that agrees: %s", typed.Raw)
		}
	})
}

func TestAnOwnerIsAskedAndToldOfTheConsentThatStaffEnter(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 3, 3)
		owner := e.bind("owner", e.homes[0][0], "owner")
		tenant := e.bind("tenant", e.homes[0][0], "tenant")
		newest := func(who string) apitest.Answer { return e.Get(who, "/api/v1/inbox").Want(200) }
		const entered = "SELECT COUNT(*) FROM resident_tidings WHERE kind = 'answer_entered'"

		anonymous := e.askCommunity(true)
		e.enterForms(anonymous, 0, "y")
		e.closeSurvey(anonymous)
		id := e.askCommunity(false)
		apitest.Check(t, h.Surveys.Deliver(t.Context()))
		home := e.Get(owner, "/api/v1/me/home").Want(200)
		if home.Text("next", 0, "code") != "answer_survey" || home.Text("next", 0, "target_id") != id {
			t.Errorf("the community's survey is not her top card: %s", home.Raw)
		}
		if e.count("SELECT COUNT(*) FROM resident_tidings WHERE kind = 'survey' AND about_id = ?", id) != 2 {
			t.Error("owner and tenant must both be invited")
		}
		e.enterForms(id, 0, "-")
		if e.count(entered) != 0 {
			t.Error("she was told of an anonymous answer, or of a skipped question")
		}

		e.enterForms(id, 0, "y")
		if got := newest(owner); e.count(entered) != 1 || got.Text("items", 0, "kind") != "answer_entered" ||
			got.Text("items", 0, "about", "id") != id {
			t.Errorf("the owner alone must be told: %s", got.Raw)
		}
		shown := func(who string) any {
			return e.Get(who, "/api/v1/surveys/"+id).Want(200).At("my_responses", 0, "entered_consent")
		}
		if shown(owner) != "是" || shown(tenant) != nil {
			t.Errorf("the owner reads %v and the tenant %v", shown(owner), shown(tenant))
		}
		e.Put(owner, "/api/v1/surveys/"+id+"/response", object{"answers": object{"c": false}}).Want(200)
		results := e.Get(e.clerk, staffAPI+"surveys/"+id+"/results").Want(200)
		if shown(owner) != nil || results.Number("consent", "agree") != 0 || results.Number("consent", "by_staff") != 0 ||
			results.Number("consent", "participating") != 1 {
			t.Errorf("her own answer must replace the entered one: %s", results.Raw)
		}
	})
}
