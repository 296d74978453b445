package journey

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

// TestCanariesAfterEveryStep files a secret case in each way. Before and after it is given to them, a department and the
// community try every step of the route table on it, and read it after each. None may learn the reporter.
func TestCanariesAfterEveryStep(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openCanaryStory(t, h)
		readers := map[string]canaryReader{
			"water":     {"the department", s.department, model.RoleDepartment, denyAll},
			"community": {"the community", s.community, model.RoleCommunity, denyAll},
		}
		for way, file := range s.listWaysIn() {
			c := s.addCanary(way, keptSecret)
			for handler, reader := range readers {
				own, handled := file(c)
				s.mark(c, own)
				s.tryEveryStep(reader, c, own, handled, http.StatusNotFound)
				s.Post(s.clerk, cases+handled+"/accept", object{"text": c.fill(canaryAnswer)}).Want(200)
				s.Post(s.clerk, cases+handled+"/assign",
					object{"text": c.fill(canaryAnswer), "department": handler, "co": []string{}}).Want(200)
				s.tryEveryStep(reader, c, own, handled, http.StatusOK)
			}
		}
	})
}

// listWaysIn returns the ways to file a secret case. Each returns her case, and the one that is handled for it.
func (s *canaryStory) listWaysIn() map[string]func(*canary) (own, handled string) {
	report := func(c *canary) object {
		return object{"text": c.fill(canaryUnnamed), "place": c.fill(canaryPlace), "secret": true}
	}
	byPhone := func(c *canary) string {
		body := report(c)
		body["estate_id"] = s.estate
		return s.Post(c.token, ownCasesPath, body).Want(201).Text("id")
	}
	newHost := func() string {
		return s.Post(s.neighbour, ownCasesPath, object{"text": "下水道堵了", "estate_id": s.estate}).Want(201).Text("id")
	}
	alone := func(id string) (own, handled string) { return id, id }
	return map[string]func(*canary) (own, handled string){
		"uses her phone": func(c *canary) (string, string) { return alone(byPhone(c)) },
		"calls": func(c *canary) (string, string) {
			return alone(s.Post(s.clerk, staffAPI+"complaints", object{"text": c.fill(canaryUnnamed), "anonymous": true,
				"name": c.name, "phone": c.number, "estate_id": s.estate, "place": c.fill(canaryPlace)}).Want(201).Text("id"))
		},
		"calls the hotline": func(c *canary) (string, string) {
			table := "工单编号,联系电话,小区,地址,诉求内容|" + store.NewID() + ",{number},雀鸣里,3栋2单元{door},服务对象{name}反映下水道堵了，要求保密"
			return alone(s.Upload(s.clerk, imports, "a.csv", textTable(c.fill(table))).Want(201).Text("items", 0, "id"))
		},
		"remarks in a survey": func(c *canary) (string, string) {
			survey := staffAPI + "surveys/" + s.survey("雀鸣里", object{"by_door": true, "questions": remarkQuestions})
			s.Put(s.clerk, survey+"/responses/"+c.home, object{"visit": "answered", "relation": "owner",
				"answers": object{"s": "dissatisfied", "t": c.fill(canaryUnnamed + "，请保密")}}).Want(200)
			return alone(s.Post(s.clerk, survey+"/remarks/"+c.home, object{"outcome": "case"}).Want(200).Text("complaint_id"))
		},
		"is split": func(c *canary) (string, string) {
			return alone(s.Post(s.clerk, cases+byPhone(c)+"/split",
				object{"text": c.fill(canaryWords), "category": drainCategory}).Want(201).Text("id"))
		},
		"is merged": func(c *canary) (string, string) {
			own := byPhone(c)
			host := newHost()
			s.Post(s.clerk, cases+own+"/merge", word("into", host)).Want(200)
			return own, host
		},
		"taps 我也遇到": func(c *canary) (string, string) {
			host := newHost()
			own := s.Post(c.token, ownCasesPath+"/"+host+"/me-too", report(c)).Want(200).Text("case", "id")
			s.Post(s.clerk, cases+own+"/pass-on", object{}).Want(200)
			return own, host
		},
	}
}

// listCaseSteps returns the paths of all that a role may do to a case. What ends its work on the case comes last.
func (s *canaryStory) listCaseSteps(role model.Role) (paths []string) {
	for _, route := range s.API.Routes() {
		isStep := route.Method == http.MethodPost && strings.HasPrefix(route.Path, cases+"{id}/")
		if isStep && route.Audience == api.Staff && role.May(route.Right) && strings.Count(route.Path, "{") == 1 {
			paths = append(paths, strings.TrimPrefix(route.Path, cases+"{id}"))
		}
	}
	slices.Sort(paths)
	ends := []string{"/return", "/answer"}
	paths = slices.DeleteFunc(paths, func(path string) bool { return slices.Contains(ends, path) })
	return append(paths, ends...)
}

// tryEveryStep takes each step that the reader may on both cases, with a danger where the step takes one. The reader
// gets the given status for her case.
func (s *canaryStory) tryEveryStep(reader canaryReader, c *canary, own, handled string, status int) {
	s.Get(reader.token, cases+own).Want(status)
	steps := s.listCaseSteps(reader.role)
	if !slices.Contains(steps, "/mark-danger") {
		s.t.Fatalf("%s has only the steps %v", reader.label, steps)
	}
	for _, step := range steps {
		for _, id := range slices.Compact([]string{handled, own}) {
			var answer apitest.Answer
			for _, body := range []object{{"text": "有煤气味", "danger": "gas"}, {"text": "有煤气味"}, {"reason": "核对"}} {
				if answer = s.Post(reader.token, cases+id+step, body); answer.Status != http.StatusUnprocessableEntity {
					break
				}
			}
			s.wantNoCanary(reader, id+step, string(answer.Raw))
		}
		for _, path := range []string{cases + own, cases + handled, staffAPI + "complaints?q=" + url.QueryEscape(c.door)} {
			if answer := s.Get(reader.token, path); answer.Status == http.StatusOK {
				s.wantNoCanary(reader, path+" after "+step, string(answer.Raw))
			}
		}
		if s.t.Failed() {
			s.t.FailNow() // Every later step would repeat the finding.
		}
	}
}
