package journey

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

var satisfied = []map[string]any{
	{"code": "s", "type": "satisfaction", "label": "总体是否满意", "required": true},
	{"code": "y", "type": "yesno", "label": "是否愿意出资"},
	{"code": "n", "type": "number", "label": "愿意出多少", "unit": "元", "min": 0,
		"show_if": map[string]any{"question": "y", "equals": true}},
	{"code": "w", "type": "ranking", "label": "最想改造的内容", "wish": true, "most": 2,
		"options": []map[string]any{{"code": "lift", "label": "加装电梯"}, {"code": "pipes", "label": "管网"},
			{"code": "roof", "label": "屋面"}}},
	{"code": "t", "type": "text", "label": "意见"},
}

func (s *street) surveyFor(estate string, more map[string]any) map[string]any {
	body := map[string]any{
		"title": "改造满意度", "audience": map[string]any{"type": "estate", "id": s.estates[estate]}, "unit": "household",
		"anonymous": false,
		"opens_at":  s.Now().Add(-time.Minute), "closes_at": s.Now().Add(24 * time.Hour), "questions": satisfied,
	}
	for k, v := range more {
		body[k] = v
	}
	return body
}

// survey writes and publishes a survey of an estate, open at once.
func (s *street) survey(estate string, more map[string]any) string {
	s.T.Helper()
	id := s.Post(s.clerk, "/api/v1/staff/surveys", s.surveyFor(estate, more)).Want(http.StatusCreated).Text("id")
	s.Post(s.clerk, "/api/v1/staff/surveys/"+id+"/publish", nil).Want(http.StatusOK)
	return id
}

func (s *street) addPaper(survey string, answers map[string]any) apitest.Answer {
	s.T.Helper()
	return s.Post(s.clerk, staffAPI+"surveys/"+survey+"/papers", object{"answers": answers})
}

// enterPaper enters a home's paper: at its door, or without one in an anonymous survey.
func (s *street) enterPaper(survey, home string, answers map[string]any) {
	s.T.Helper()
	if s.count("SELECT anonymous FROM surveys WHERE id = ?", survey) == 1 {
		s.addPaper(survey, answers).Want(201)
		return
	}
	s.Put(s.clerk, staffAPI+"surveys/"+survey+"/responses/"+home, object{"visit": "answered", "answers": answers}).Want(200)
}

func answersOf(home string, answers map[string]any) map[string]any {
	return map[string]any{"property_id": home, "answers": answers}
}

// anonymously has residents of the first homes answer in turn, the i-th so that
// their answer tells who they are, and gives them in their order.
func (s *street) anonymously(id string, homes []map[string]any, n int) (residents []string) {
	s.T.Helper()
	for i := range n {
		token := s.bind(fmt.Sprint("anonymous", i), homes[i]["property_id"].(string), "owner")
		body := map[string]any{"answers": map[string]any{"s": "satisfied", "y": true, "n": i}}
		got := s.Do("PUT", token, "/api/v1/surveys/"+id+"/response", body, "Idempotency-Key", fmt.Sprint("key", i)).Want(200)
		if strings.Contains(string(got.Raw), "satisfied") || got.At("answered_at") != nil {
			s.T.Errorf("%s", got.Raw)
		}
		residents = append(residents, token)
	}
	return residents
}

// smallEstates is a community of estates, named 小区00, 小区01 and so on.
type smallEstates struct {
	*street
	community string
	ids       []string
	homes     [][]string
}

var consentAndRate = []object{
	{"code": "c", "type": "yesno", "label": "是否同意改造", "consent": true},
	{"code": "s", "type": "satisfaction", "label": "是否满意"},
	{"code": "pay", "type": "yesno", "label": "是否愿意出资"},
}

func openSmallEstates(t *testing.T, h *apitest.App, sizes ...int) *smallEstates {
	t.Helper()
	e := &smallEstates{street: &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}}
	e.addEstates(sizes...)
	e.community = e.column("SELECT area_code FROM estates WHERE id = ?", e.ids[0])[0]
	return e
}

func (e *smallEstates) addEstates(sizes ...int) {
	list := "小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人\n"
	for i, size := range sizes {
		for floor := 1; floor <= size; floor++ {
			list += fmt.Sprintf("小区%02d,临江社区,1栋,1单元,%d,%d01,住宅,80,测试甲\n", len(e.ids)+i, floor, floor)
		}
	}
	e.Upload(e.clerk, staffAPI+"roster-imports", "list.csv", []byte(list)).Want(201)
	for range sizes {
		id := e.column("SELECT id FROM estates WHERE name = ?", fmt.Sprintf("小区%02d", len(e.ids)))[0]
		e.ids = append(e.ids, id)
		e.homes = append(e.homes, e.column("SELECT id FROM properties WHERE estate_id = ? ORDER BY sort_key", id))
	}
}

func (e *smallEstates) askCommunity(isAnonymous bool) string {
	return e.survey("", object{"audience": object{"type": "community", "id": e.community},
		"questions": consentAndRate, "anonymous": isAnonymous})
}

// enterForms enters a form for an estate's first homes: y agrees and is satisfied, n does neither, ? does not know and
// - skips the question.
func (e *smallEstates) enterForms(survey string, estate int, marks string) {
	forms := map[rune]object{
		'y': {"c": true, "s": "satisfied", "pay": true}, 'n': {"c": false, "s": "dissatisfied", "pay": true},
		'?': {"c": "unknown", "pay": true}, '-': {"pay": true},
	}
	for i, mark := range marks {
		e.enterPaper(survey, e.homes[estate][i], forms[mark])
	}
}

func (e *smallEstates) closeSurvey(id string) {
	e.Post(e.clerk, staffAPI+"surveys/"+id+"/close", nil).Want(200)
}

// denyAnswer has an owner deny what staff entered for the i-th of her homes in a survey, and returns the doubt's id.
func (s *street) denyAnswer(token, survey string, i int) string {
	s.T.Helper()
	entry := s.Get(token, "/api/v1/surveys/"+survey).Want(200).Text("my_responses", i, "entry_id")
	return s.Post(token, ownEntries+"/"+entry+"/denial", nil).Want(201).Text("id")
}

// wantConsentCount compares the homes that agree, that take part and that are asked, as in "3 4 6".
func (s *street) wantConsentCount(survey, want string) {
	s.T.Helper()
	got := s.Get(s.clerk, staffAPI+"surveys/"+survey+"/results").Want(200)
	count := fmt.Sprint(got.At("consent", "agree"), got.At("consent", "participating"), got.At("consent", "homes"))
	if count != want {
		s.T.Errorf("the consent's count is %s, want %s", count, want)
	}
}
