package journey

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/messages"
)

// beyondACommunity matches the staff routes that read or change what a whole street or the installation shares.
var beyondACommunity = regexp.MustCompile(`^\w+ (system/|messages/|joint-meetings|withdrawn-records|emergency-numbers` +
	`|(joint-decisions|supervision-visits|assessment-objections)/\{id\}/corrections` +
	`|assessments/\{period\}/(bulletin|freeze|items|objections))` +
	`|^(POST|PUT|DELETE) (county$|calendar/|departments|complaint-categories|publicity-terms|lift-presets` +
	`|scheme-catalogue|committee-rules|assessment-weights|supervision-visits$)`)

func TestAnAccountLimitedToACommunityChangesNothingThatOthersShare(t *testing.T) {
	t.Parallel()
	s := open(t, apitest.SQLite(t))
	for _, role := range []model.Role{model.RoleAdmin, model.RoleStreet, model.RoleCounty} {
		limited := s.Staff(role, apitest.Street+"001")
		rights := s.Get(limited, staffAPI+"session").Want(200).Items("rights")
		wholeRights := s.Get(s.Staff(role, apitest.Street), staffAPI+"session").Want(200).Items("rights")
		for _, r := range s.API.Routes() {
			if r.Audience != api.Staff || !role.May(r.Right) {
				continue
			}
			route := r.Method + " " + strings.TrimPrefix(r.Path, staffAPI)
			isBeyond := beyondACommunity.MatchString(route) && route != "GET system/backup-warning"
			if isBeyond {
				s.Do(r.Method, limited, r.Path, "{").Code(http.StatusForbidden, "forbidden")
			}
			if contains(rights, string(r.Right)) == isBeyond {
				t.Errorf("%s in a community: the right to %s is listed: %v", role, route, isBeyond)
			}
			if !contains(wholeRights, string(r.Right)) {
				t.Errorf("%s of the only street has lost %s", role, route)
			}
		}
		s.Get(limited, staffAPI+"county").Has(`"edits_shared":false`)
	}
}

func TestAnAdministratorOfACommunityGetsNoAlarm(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		open(t, h)
		whole := h.Staff(model.RoleAdmin, apitest.Street)
		limited := h.Staff(model.RoleAdmin, apitest.Street+"001")
		alarm := messages.Notification{Kind: "system_alarm", AboutType: "system", AboutID: "backups", Text: "备份失败"}
		apitest.Check(t, store.Tx(t.Context(), h.DB, func(tx *gorm.DB) error {
			return messages.NotifyAdministrators(tx, alarm, h.Now())
		}))
		h.Get(whole, staffAPI+"inbox").Has("备份失败")
		h.Get(limited, staffAPI+"inbox").Want(200).Lacks("备份失败")
	})
}

func TestALimitedCountyAccountReadsOnlyItsOwnSupervision(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w := openTwo(t, h)
		h.Post(w.admin, staffAPI+"areas", object{"code": apitest.Street + "002", "name": "邻近社区"}).Want(201)
		county := h.Staff(model.RoleCounty, apitest.Street[:6])
		record := func(token, community, words string) (visit string) {
			unit := object{"kind": "community", "code": community}
			h.Post(token, staffAPI+"joint-meetings", object{"held_on": today(h), "title": "联席会议", "place": "会议室",
				"present": []string{}, "decisions": []object{{"unit": unit, "text": words, "due_on": today(h)}}}).Want(201)
			return h.Post(token, staffAPI+"supervision-visits", object{"unit": unit, "held_on": today(h), "place": "工地",
				"findings": words, "due_on": today(h)}).Want(201).Text("id")
		}
		own := record(w.first.clerk, apitest.Street+"001", "本社区的围挡")
		neighbours := record(w.first.clerk, apitest.Street+"002", "邻社区的围挡")
		distant := record(county, secondStreet+"001", "外街道的围挡")

		ofCommunity := h.Staff(model.RoleCounty, apitest.Street+"001")
		ofStreet := h.Staff(model.RoleCounty, apitest.Street)
		for _, list := range []string{"supervision-visits", "joint-decisions"} {
			h.Get(ofCommunity, staffAPI+list).Has("本社区").Lacks("邻社区", "外街道")
			h.Get(ofStreet, staffAPI+list).Has("本社区", "邻社区").Lacks("外街道")
			h.Get(county, staffAPI+list).Has("本社区", "邻社区", "外街道")
		}
		done := object{"text": "已补齐"}
		h.Post(ofCommunity, staffAPI+"supervision-visits/"+neighbours+"/done", done).Want(404)
		h.Post(ofStreet, staffAPI+"supervision-visits/"+distant+"/done", done).Want(404)
		h.Post(ofCommunity, staffAPI+"supervision-visits/"+own+"/done", done).Want(204)
		month, _, _ := lastMonth(h)
		h.Get(ofCommunity, staffAPI+"assessments/"+month).Has("新城社区").Lacks("邻近社区", `"kind":"department"`)
	})
}
