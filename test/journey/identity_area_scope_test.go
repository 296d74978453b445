package journey

import (
	"net/http"
	"strings"
	"testing"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/model"
)

// TestWhatLiesElsewhereIsNotThere asks every route that names a thing as a
// member of staff of another community: whatever the body, it is not there.
func TestWhatLiesElsewhereIsNotThere(t *testing.T) {
	t.Parallel()
	s := open(t, apitest.SQLite(t))
	motion := s.put("临江花园", nil)
	voter, home := homeOf(s.voters(motion)[0])
	ids := s.things(motion, voter, home)
	ids["checklists"] = motion
	for _, role := range []model.Role{model.RoleCommunity, model.RoleCounty, model.RoleStreet} {
		s.wantAllElsewhere(t, model.Caller{Role: role, AreaCode: apitest.Street + "002"}, ids, voter, home)
	}
	for _, role := range model.Roles {
		s.wantNoneListed(s.Staff(role, apitest.Street+"002"), ids)
	}
}

// wantNoneListed reads every staff list that needs no parameter, and looks for the things of another community.
func (s *street) wantNoneListed(token string, ids map[string]string) {
	s.T.Helper()
	for _, r := range s.API.Routes() {
		if r.Audience != api.Staff || r.Method != http.MethodGet || strings.Contains(r.Path, "{") {
			continue
		}
		list := string(s.Get(token, r.Path).Raw)
		for kind, id := range ids {
			if strings.Contains(list, id) || strings.Contains(list, "临江花园") {
				s.T.Errorf("%s shows another community's estate or %s: %.300s", r.Path, kind, list)
				break
			}
		}
	}
}

func (s *street) wantAllElsewhere(t *testing.T, caller model.Caller, ids map[string]string, voter, home string) {
	t.Helper()
	neighbour := s.Staff(caller.Role, caller.AreaCode)
	asked := 0
	for _, r := range s.API.Routes() {
		kind := strings.Split(strings.TrimPrefix(r.Path, "/api/v1/staff/"), "/")[0]
		if r.Audience != api.Staff || !strings.Contains(r.Path, "{id}") && !strings.Contains(r.Path, "{unit_id}") ||
			!caller.May(r.Right) {
			continue
		}
		id, known := ids[kind]
		if !known {
			if kind == "sessions" || kind == "roster-imports" || kind == "inbox" || kind == "exports" {
				continue // one's own
			}
			t.Errorf("%s %s: say here what it is asked about", r.Method, r.Path)
			continue
		}
		path := strings.NewReplacer("{type}", "estate", "{id}", id, "{unit_id}", id, "{voter_id}", voter, "{property_id}",
			home).Replace(r.Path)
		for _, body := range []string{"{", `{"reason":"x"}`} {
			answer := s.Do(r.Method, neighbour, path, body)
			if answer.Status != http.StatusNotFound {
				t.Errorf("%s %s as %s: %d %s", r.Method, r.Path, caller.Role, answer.Status, answer.Raw)
			}
			asked++
		}
	}
	if asked < 30 {
		t.Errorf("only %d questions asked", asked)
	}
}
