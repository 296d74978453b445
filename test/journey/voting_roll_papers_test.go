package journey

import (
	"bytes"
	"os"
	"slices"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestANumberThatExcelCutJoinsNoHomes(t *testing.T) {
	t.Parallel()
	list, err := os.ReadFile("../../service/registry/roster/testdata/cases/id-cut-but-sound.xlsx")
	apitest.Check(t, err)
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		done := s.Upload(s.clerk, "/api/v1/staff/roster-imports?accept_valid=true", "list.xlsx", list).Want(201)
		s.estates = map[string]string{"小区": done.Text("estates", 0, "id")}
		heads := func() int { return len(s.voters(s.put("小区", map[string]any{"kind": "special"}))) }
		if n := s.count("SELECT COUNT(*) FROM owners WHERE document_index <> ''"); n != 0 || heads() != 4 {
			t.Errorf("%d cut numbers count as sound; %d voters", n, heads())
		}

		// As an earlier release stored such numbers, and as they come from a cell of text.
		homes := s.dwellingsIn("小区")
		for i, owner := range [][2]string{
			{"吴试甲", "522424196001013000"}, {"陈试甲", "522424196001013000"},
			{"褚试丙", "522424197001011237"}, {"褚试炳", "522424197001011237"},
		} {
			s.owned(homes[i]["property_id"].(string), map[string]any{"name": owner[0], "document": owner[1]})
		}
		draft := s.Post(s.clerk, "/api/v1/staff/motions", s.motionFor("小区", map[string]any{"kind": "special"})).Want(201)
		checks := s.Get(s.clerk, "/api/v1/staff/motions/"+draft.Text("id")+"/preflight").Want(200)
		if len(checks.Items("questions")) != 2 {
			t.Errorf("%s", checks.Raw)
		}
		spellings := object{"kind": "same_owner", "yes": true, "property_ids": checks.At("questions", 1, "property_ids")}
		s.Post(s.clerk, staffAPI+"estates/"+s.estates["小区"]+"/roll-answers", object{"answers": []object{spellings}}).Want(200)
		if n := heads(); n != 3 {
			t.Errorf("%d voters: two with a cut number, and one with a whole number and two spellings", n)
		}
	})
}

func TestProxyPapersOfABarredOrBusyAgentAreWarnedOf(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		for _, check := range []string{"single", "double"} {
			colleague := h.Staff(model.RoleStreet, apitest.Street)
			s.Post(s.clerk, "/api/v1/staff/barred-agents",
				map[string]any{"name": "吴物业", "phone": "19900000077", "why": "property_company"}).Want(201)
			motion := s.put("临江花园", map[string]any{"paper_check": check})
			staff, voters := "/api/v1/staff/motions/"+motion, s.voters(motion)
			enter := func(i int, agent string, want ...string) {
				t.Helper()
				voter, _ := homeOf(voters[i])
				got := s.Put(s.clerk, staff+"/ballots/"+voter, map[string]any{
					"channel": "proxy", "choice": "agree", "signed_on": s.today(), "reason": "录入",
					"proxy": map[string]any{"agent": agent, "matter": "改造", "scope": "代为投票", "until": s.today()},
				}).Want(200)
				if !slices.Equal(warningCodes(got.At("warnings")), want) || bytes.Contains(got.Raw, []byte(agent)) {
					t.Errorf("paper %d: %s", i, got.Raw)
				}
				if check == "double" && i%2 == 0 {
					s.Post(colleague, staff+"/ballots/"+voter+"/confirm", nil).Want(200)
				}
			}
			open := func(want ...string) {
				t.Helper()
				got := s.Get(s.clerk, staff+"/seal-preflight").Want(200)
				others := func(code string) bool { return code[:5] != "proxy" }
				if !slices.Equal(slices.DeleteFunc(warningCodes(got.At("warnings")), others), want) {
					t.Errorf("before the seal: %s", got.Raw)
				}
			}
			enter(0, "吴 物业", "proxy_agent_barred")
			for i := 1; i <= 3; i++ {
				enter(i, "郑邻居")
			}
			enter(4, "郑邻居", "proxy_agent_many")
			open("proxy_agent_barred", "proxy_agent_many")
			enter(3, "冯亲戚")
			open("proxy_agent_barred")
		}
	})
}
