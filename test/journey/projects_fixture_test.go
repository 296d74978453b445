package journey

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"gongdi/api/apitest"
	"gongdi/model"
)

// openFinishedProject returns the path of a project that waits for its acceptance. Its party is construction_group.
func (s *street) openFinishedProject() string {
	terms := s.renewal(object{"estate_id": s.estates["东门新村"], "number": "YS-1", "works_done_bp": 10000,
		"dates": object{"finished": object{"actual": s.day(-10)}}})
	return projects + "/" + s.Post(s.clerk, projects, terms).Want(201).Text("id")
}

func (s *street) nameDepartments(path string, codes ...string) apitest.Answer {
	return s.Put(s.clerk, path+"/departments", object{"departments": append([]string{}, codes...)})
}

func (s *street) filePaperAs(token, path string, more fields) apitest.Answer {
	page := s.Upload(token, "/api/v1/staff/files", "a.png", photo(s.T)).Want(201).Text("id")
	return s.Post(token, path+"/papers", withFields(fields{"kind": "contract", "title": "合同", "on": s.day(0),
		"file_ids": []string{page}}, more))
}

func (s *street) wantMention(token, path, words string, want bool) {
	s.T.Helper()
	if body := string(s.Get(token, path).Want(200).Raw); strings.Contains(body, words) != want {
		s.T.Errorf("%s mentions %q: %t, want %t: %s", path, words, !want, want, body)
	}
}

// fillSurvey enters the same answers for an estate's first dwellings, and closes the survey.
func (s *street) fillSurvey(survey, estate string, homes int, answers fields) {
	s.T.Helper()
	const query = "SELECT id FROM properties WHERE estate_id = ? AND property_use <> 'commercial' ORDER BY sort_key"
	for _, home := range s.column(query, s.estates[estate])[:homes] {
		s.enterPaper(survey, home, answers)
	}
	s.Post(s.clerk, staffAPI+"surveys/"+survey+"/close", nil).Want(200)
	s.Wait(time.Minute)
}

// askByTemplate publishes our own 入户意愿调查表.
func (s *street) askByTemplate(estate string) string {
	templates := s.Get(s.clerk, staffAPI+"survey-templates").Want(200).Items("items")
	i := slices.IndexFunc(templates, func(t any) bool { return t.(map[string]any)["code"] == "household_wishes" })
	return s.survey(estate, fields{"questions": templates[i].(map[string]any)["questions"]})
}

func (s *street) sealWith(motion string, choices ...string) {
	s.T.Helper()
	s.enterChoices(motion, choices...)
	s.Post(s.clerk, decisionPath+motion+"/close", fields{"reason": "全部收回"}).Want(200)
	s.Wait(time.Minute)
}

// wantWay checks an estate's stage and next step, which its page must repeat.
func (s *street) wantWay(estate, want string) apitest.Answer {
	s.T.Helper()
	path := "/api/v1/staff/estates/" + s.estates[estate]
	way := s.Get(s.clerk, path+"/way").Want(200)
	if got := way.Text("stage") + " " + way.Text("next", "code"); got != want {
		s.T.Fatalf("got %q, want %q: %s", got, want, way.Raw)
	}
	if page := s.Get(s.clerk, path+"/page").Want(200); fmt.Sprint(page.At("way")) != fmt.Sprint(way.At()) {
		s.T.Errorf("the page says %v", page.At("way"))
	}
	return way
}

func (s *street) wantNextSteps(token string, want ...string) {
	s.T.Helper()
	var got []string
	todo := s.Get(token, "/api/v1/staff/todo").Want(200)
	for i := range todo.Items("items") {
		if todo.Text("items", i, "code") != "next_steps" {
			continue
		}
		for n := range todo.Items("items", i, "places") {
			got = append(got, todo.Text("items", i, "places", n, "step", "code"))
		}
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.T.Errorf("the day's work has %v, want %v", got, want)
	}
}

const projects = "/api/v1/staff/projects"

// renewal is what the ledger holds of a project, changed as told.
func (s *street) renewal(more map[string]any) map[string]any {
	body := map[string]any{
		"batch_year": 2021, "nature": "reformed", "original_unit": "县纺织厂", "has_maintenance_fund": false,
		"party": "construction_group",
		"works": []map[string]any{
			{"class": "basic", "item": "给排水管网", "unit": "米", "quantity_hundredths": 120000,
				"done_hundredths": 120000}, {"class": "complete", "item": "停车位", "unit": "个", "quantity_hundredths": 4000,
				"done_hundredths": 4000},
		},
		"total_fen": 500_000_00, "money_fen": map[string]any{"central": 300_000_00, "county": 150_000_00,
			"residents": 50_000_00},
		"responsible_unit": "县住房和城乡建设局", "responsible_person": "责任某",
	}
	for k, v := range more {
		body[k] = v
	}
	return body
}

// missing are the codes of what a refused or shown gate lacks.
func missing(a apitest.Answer, path ...any) (codes []string) {
	for i := range a.Items(append(path, "missing")...) {
		codes = append(codes, a.Text(append(path, "missing", i, "code")...))
	}
	return codes
}

// carry has an estate's homes vote for something, all of them, and seals it.
func (s *street) carry(estate string, more map[string]any) {
	s.T.Helper()
	body := map[string]any{"paper_check": "single", "opens_at": s.Now().Add(-time.Minute)}
	for k, v := range more {
		body[k] = v
	}
	motion := s.put(estate, body)
	for _, v := range s.voters(motion) {
		voter, _ := homeOf(v)
		s.Put(s.clerk, "/api/v1/staff/motions/"+motion+"/ballots/"+voter,
			map[string]any{"channel": "paper", "choice": "agree", "signed_on": s.day(0)}).Want(200)
	}
	s.Post(s.clerk, "/api/v1/staff/motions/"+motion+"/close", map[string]any{"reason": "全部收回"}).Want(200)
}

// book makes a workbook of one sheet.
func book(t *testing.T, rows ...[]any) []byte {
	t.Helper()
	f := excelize.NewFile()
	for i, row := range rows {
		apitest.Check(t, f.SetSheetRow("Sheet1", fmt.Sprintf("A%d", i+1), &row))
	}
	var out bytes.Buffer
	_, err := f.WriteTo(&out)
	apitest.Check(t, err)
	return out.Bytes()
}

// grouped makes a workbook with a title, a unit, two rows of names and merged
// cells, as offices keep their ledgers.
func grouped(t *testing.T, merged [][2]string, rows ...[]any) []byte {
	t.Helper()
	f := excelize.NewFile()
	for i, row := range rows {
		apitest.Check(t, f.SetSheetRow("Sheet1", fmt.Sprintf("A%d", i+1), &row))
	}
	for _, m := range merged {
		apitest.Check(t, f.MergeCell("Sheet1", m[0], m[1]))
	}
	var out bytes.Buffer
	_, err := f.WriteTo(&out)
	apitest.Check(t, err)
	return out.Bytes()
}

const (
	recordsPath = "/api/v1/staff/outside-records"
	outsideMark = "线下登记，未经本系统计票"
)

// recorder is a street whose clerk and a community's colleague make outside records.
type recorder struct {
	*street
	second string
}

func eachRecorder(t *testing.T, test func(t *testing.T, r recorder), estates ...string) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		test(t, recorder{openBoard(h, estates...), h.Staff(model.RoleCommunity, apitest.Street)})
	})
}

func newCount(heads, area float64) fields { return fields{"heads": heads, "area_m2": area} }

// newRecord returns a yes of five homes in six, from last year.
func (r recorder) newRecord(estate, kind string, more fields) fields {
	body := fields{"scope": fields{"type": "estate", "id": r.estates[estate]}, "kind": kind, "began_on": "2025-03-01",
		"ended_on": "2025-03-15", "organiser": "居民委员会", "roll": newCount(6, 450), "participating": newCount(5, 400),
		"agree": newCount(5, 400), "file_ids": []string{r.paperPicture(r.T)}}
	maps.Copy(body, more)
	return body
}

func (r recorder) record(estate, kind string, more fields) apitest.Answer {
	r.T.Helper()
	id := r.Post(r.clerk, recordsPath, r.newRecord(estate, kind, more)).Want(201).Text("id")
	return r.Post(r.second, staffAPI+"endings/"+id+"/confirm", nil).Want(200)
}

func (r recorder) takeBack(id string) apitest.Answer {
	r.T.Helper()
	r.Post(r.clerk, "/api/v1/staff/endings/"+id+"/revert", fields{"reason": "抄错了"}).Want(200)
	r.Post(r.clerk, "/api/v1/staff/endings/"+id+"/confirm", nil).Code(403, "own_ending")
	return r.Post(r.second, "/api/v1/staff/endings/"+id+"/confirm", nil).Want(200)
}

func (r recorder) wantSource(estate, want string) {
	r.T.Helper()
	way := r.Get(r.clerk, "/api/v1/staff/estates/"+r.estates[estate]+"/way").Want(200)
	got := ""
	if way.At("agreement") != nil {
		got = fmt.Sprint(way.At("agreement", "source"), " ", way.At("agreement", "outcome"))
	}
	if got != want {
		r.T.Errorf("%s: the consent is %q, want %q", estate, got, want)
	}
}

func (r recorder) openProject(estate string) string {
	return projects + "/" + r.Post(r.clerk, projects, r.renewal(fields{"estate_id": r.estates[estate]})).Want(201).Text("id")
}

func (r recorder) wantGaps(project string, step int, want ...string) {
	r.T.Helper()
	got := slices.DeleteFunc(missing(r.Get(r.clerk, project).Want(200), "steps", step),
		func(code string) bool { return code == "step_before" || code == "eligibility" })
	if !slices.Equal(got, want) {
		r.T.Errorf("step %d lacks %v, want %v", step, got, want)
	}
}

const homeScreen = "/api/v1/me/home"

const schemeOffice = "/api/v1/staff/schemes"

// planned is one content of a scheme.
func planned(code string, hundredths, fen int) map[string]any {
	return map[string]any{"code": code, "quantity_hundredths": hundredths, "estimate_fen": fen}
}

// schemeFor is the body of an estate's scheme, changed as told.
func (s *street) schemeFor(estate string, more map[string]any) map[string]any {
	body := map[string]any{
		"scope": map[string]any{"type": "estate", "id": s.estates[estate]}, "title": estate + "改造方案", "coverage": "全部楼栋和公共区域",
		"focus":     "先解决排水和屋面",
		"starts_on": "2026-12-01", "ends_on": "2027-06-30", "contents": []any{planned("drainage", 60000, 9000000),
			planned("roof", 120050, 8000000)},
		"funds": []any{map[string]any{"source": "fiscal", "ground": "public_infrastructure", "amount_fen": 12000000},
			map[string]any{"source": "cash", "content": "roof", "amount_fen": 1000000}},
	}
	for k, v := range more {
		body[k] = v
	}
	return body
}

func (s *street) scheme(estate string, more map[string]any) apitest.Answer {
	s.T.Helper()
	return s.Post(s.clerk, schemeOffice, s.schemeFor(estate, more)).Want(201)
}
