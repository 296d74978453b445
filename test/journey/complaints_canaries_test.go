package journey

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/model"
)

// TestCanaries plants a name, a door and a number in each way in which a case arrives or goes on. Then each role
// requests every GET and reveal of the route table, and none may learn what is denied to it.
func TestCanaries(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openCanaryStory(t, h)
		s.plantCanaries()
		s.wantStreetReadsAll()
		requests := s.listRequests()
		for _, reader := range s.listReaders() {
			s.sweep(reader, requests)
		}
	})
}

// canaryReader is an account, and what the table of docs/use/complaints.md denies it.
type canaryReader struct {
	label, token string
	role         model.Role // empty for a resident
	denies       func(c *canary) (person, door bool)
}

func denyToDepartment(c *canary) (person, door bool) {
	return c.secrecy != allowsCalls, c.secrecy >= keptSecret && !c.isDanger
}

func denyToCommunity(c *canary) (person, door bool) {
	isSecret := c.secrecy >= keptSecret
	needsDoor := c.isDanger && c.secrecy != aboutCommunity
	return isSecret, isSecret && !needsDoor
}

// denyToAuditor leaves out doors: the one log names every bound home and every case, in separate rows.
func denyToAuditor(*canary) (person, door bool) { return true, false }

func denyAll(*canary) (person, door bool) { return true, true }

func (s *canaryStory) listReaders() []canaryReader {
	readers := []canaryReader{
		{"the street, on paper", s.clerk, model.RoleStreet, denyToDepartment},
		{"the co-handler", s.helper, model.RoleDepartment, denyToDepartment},
		{"another department", s.Department("housing", apitest.Street), model.RoleDepartment, denyAll},
		{"the community", s.community, model.RoleCommunity, denyToCommunity},
		{"a neighbour", s.neighbour, "", denyAll},
		{"a grid worker", s.Staff(model.RoleGrid, s.area), model.RoleGrid, denyAll},
		{"the county", s.Staff(model.RoleCounty, "520523"), model.RoleCounty, denyAll},
		{"an auditor", s.Staff(model.RoleAuditor, apitest.Street), model.RoleAuditor, denyToAuditor},
		{"an administrator", s.Staff(model.RoleAdmin, apitest.Street), model.RoleAdmin, denyAll},
	}
	for _, own := range s.merged {
		denyOthers := func(c *canary) (person, door bool) { return c != own, c != own }
		readers = append(readers, canaryReader{"the reporter who " + own.way, own.token, "", denyOthers})
	}
	return readers
}

type canaryRequest struct {
	route api.Route
	path  string
}

var canaryParameter = regexp.MustCompile(`\{\w+\}`)

// listRequests returns requests for every GET and reveal. It finds out by trying which kinds of thing a path names, so
// a new route needs no line here.
func (s *canaryStory) listRequests() (requests []canaryRequest) {
	for _, route := range s.API.Routes() {
		if route.Method != http.MethodGet && !strings.HasSuffix(route.Path, "/reveal") {
			continue
		}
		for _, path := range s.listPaths(route) {
			for _, query := range s.listQueries(route) {
				requests = append(requests, canaryRequest{route, path + query})
			}
		}
	}
	return requests
}

func (s *canaryStory) listPaths(route api.Route) (paths []string) {
	first := canaryParameter.FindString(route.Path)
	if first == "" {
		return []string{route.Path}
	}
	if strings.HasSuffix(route.Path, "/surveys/{id}/responses/{property_id}") {
		for _, c := range s.canaries {
			paths = append(paths, staffAPI+"surveys/"+s.things["surveys"][0]+"/responses/"+c.home)
		}
		return paths
	}
	fill := func(id string) string {
		path := strings.Replace(route.Path, first, id, 1)
		return canaryParameter.ReplaceAllStringFunc(path, func(name string) string { return s.fillParameter(name, id) })
	}
	token := s.clerk
	if route.Audience != api.Staff {
		token = s.neighbour
	}
	for _, ids := range s.things {
		status := s.request(token, canaryRequest{route, fill(ids[0])}).Status
		isPartly := strings.Count(route.Path, "{") > 1 && ids[0] == s.things["cases"][0] // Only some cases have the part.
		if status == http.StatusNotFound && !isPartly {
			continue
		}
		for _, id := range ids {
			paths = append(paths, fill(id))
			if status == http.StatusForbidden { // The route is another role's; one thing of each kind will do.
				break
			}
		}
	}
	return paths
}

func (s *canaryStory) fillParameter(name, parent string) string {
	if name == "{mediation_id}" {
		return append(s.column("SELECT id FROM mediations WHERE complaint_id = ?", parent), "none")[0]
	}
	return s.things["homes"][0]
}

func (s *canaryStory) listQueries(route api.Route) []string {
	queries := []string{""}
	described := s.API.Description().Paths[route.Path]
	if described == nil || route.Method != http.MethodGet {
		return queries
	}
	for _, p := range described.Get.Parameters {
		switch {
		case p.In != "query":
		case p.Name == "by_door":
			queries = append(queries, "?by_door=true")
		case p.Name == "estate_id":
			queries = append(queries, "?estate_id="+s.estate)
		case p.Name == "q" && !strings.Contains(route.Path, "{"):
			for _, c := range s.canaries {
				for _, words := range []string{c.name, c.door, c.fill("3栋2单元{door}"), c.fill("{spoken number}")} {
					queries = append(queries, "?q="+url.QueryEscape(words))
				}
			}
		}
	}
	return queries
}

func (s *canaryStory) request(token string, r canaryRequest) apitest.Answer {
	var body any
	if r.route.Method == http.MethodPost {
		body = object{"reason": "核对"}
	}
	answer := s.Do(r.route.Method, token, r.path, body)
	if answer.Status == http.StatusInternalServerError {
		s.t.Errorf("%s: %s", r.path, answer.Raw)
	}
	return answer
}

func (reader canaryReader) mayRequest(route api.Route) bool {
	if route.Audience == api.Staff {
		return reader.role.May(route.Right)
	}
	return reader.role == ""
}

func (s *canaryStory) sweep(reader canaryReader, requests []canaryRequest) {
	answered := 0
	for _, r := range requests {
		isStreetsSearch := reader.role == model.RoleStreet && strings.Contains(r.path, "?q=")
		if !reader.mayRequest(r.route) || isStreetsSearch {
			continue
		}
		answer := s.request(reader.token, r)
		if answer.Status != http.StatusOK {
			continue
		}
		answered++
		path, err := url.QueryUnescape(r.path)
		apitest.Check(s.t, err)
		if copied, _ := answer.Body["contractor_text"].(string); copied != "" {
			s.wantNoCanary(canaryReader{label: "the contractor", denies: denyAll}, path, copied)
		}
		isPaper := !strings.Contains(answer.Header.Get("Content-Type"), "json")
		isSigned := strings.Contains(path, "/mediations/") // The parties sign their agreement.
		if reader.role != model.RoleStreet || isPaper && !isSigned {
			s.wantNoCanary(reader, path, s.readAnswer(answer.Raw))
		}
	}
	if answered == 0 {
		s.t.Errorf("%s got no answer", reader.label)
	}
}

// readAnswer returns all that a reader finds in an answer: of a PDF its text, of a workbook or archive its files'.
func (s *canaryStory) readAnswer(content []byte) string {
	switch {
	case bytes.HasPrefix(content, []byte("%PDF-")):
		return printedWords(s.t, apitest.Answer{T: s.t, Status: http.StatusOK, Raw: content})
	case bytes.HasPrefix(content, []byte("PK")):
		var texts []string
		for inner := range maps.Values(filesIn(s.t, content)) {
			texts = append(texts, s.readAnswer(inner))
		}
		return strings.Join(texts, "\n")
	}
	return string(content)
}

// wantNoCanary fails if an answer, with its request, connects a case to something about its reporter that the reader
// is denied. Everybody may list an estate's doors, and the street and the community keep the owners' list. To any other
// reader, a name or number is a leak even without the case.
func (s *canaryStory) wantNoCanary(reader canaryReader, path, text string) {
	keepsList := reader.role.May(model.ReadRegistry)
	both := path + "\n" + text
	for _, c := range s.canaries {
		deniesPerson, deniesDoor := reader.denies(c)
		namesCase := slices.ContainsFunc(c.marks, func(mark string) bool { return strings.Contains(both, mark) })
		if c.remark != "" && reader.role != model.RoleStreet && strings.Contains(text, c.remark) {
			namesCase = true
		}
		var found string
		switch {
		case deniesPerson && namesCase:
			found = c.personForms.FindString(both)
		case deniesPerson && !keepsList:
			found = c.personForms.FindString(text)
		}
		if found == "" && deniesDoor && namesCase {
			found = c.doorForms.FindString(both)
		}
		if found != "" {
			s.t.Errorf("%s learns %q of the reporter who %s, from %s", reader.label, found, c.way, path)
		}
	}
}

// wantStreetReadsAll shows that the canaries are there, and that the sweep would recognise them.
func (s *canaryStory) wantStreetReadsAll() {
	for _, c := range s.canaries {
		answer := s.Get(s.clerk, cases+c.id).Want(200)
		page := string(answer.Raw)
		if !c.personForms.MatchString(page) || !c.doorForms.MatchString(page) {
			s.t.Errorf("the street does not read the reporter who %s: %s", c.way, page)
		}
		wantText(s.t, "secrecy of the reporter who "+c.way,
			fmt.Sprint(answer.At("secret") == true), fmt.Sprint(c.secrecy >= keptSecret))
	}
}
