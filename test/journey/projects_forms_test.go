package journey

import (
	"fmt"
	"net/http"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestOpeningAProjectOnAWillingEstateLeadsToItsScheme(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const estate = "东门新村"
		area := s.Get(s.clerk, "/api/v1/staff/estates?id="+s.estates[estate]).Text("items", 0, "area")
		community := h.Staff(model.RoleCommunity, area)
		opening := func(token string) any {
			eligibility := s.Get(token, "/api/v1/staff/estates/"+s.estates[estate]+"/eligibility").Want(200)
			return eligibility.At().(map[string]any)["opening"]
		}
		s.qualify(estate)
		if got := opening(s.clerk); got != nil {
			t.Errorf("nobody was asked, and the street is offered %v", got)
		}
		s.carry(estate, nil)
		if got := opening(community); got != nil {
			t.Errorf("a community is offered %v", got)
		}
		if got := fmt.Sprint(opening(s.clerk)); got != "map[awaits:[] project_id: step:survey words:确认摸底和意愿]" {
			t.Fatalf("the street is offered %s", got)
		}

		path := projects + "/" + s.Post(s.clerk, projects,
			fields{"estate_id": s.estates[estate], "batch_year": s.Now().Year()}).Want(201).Text("id")
		s.Post(s.clerk, path+"/steps/survey/complete", fields{}).Want(200)
		s.wantWay(estate, "scheme write_scheme")
		for token, isAllowed := range map[string]bool{s.clerk: true, h.Staff(model.RoleCounty, "520523"): false} {
			p := s.Get(token, path).Want(200)
			if p.Text("way", "stage") != "scheme" || p.Text("way", "next", "code") != "write_scheme" ||
				p.At("way", "next", "allowed") != isAllowed || p.At("completion") != nil {
				t.Errorf("the project's page: %s", p.Raw)
			}
		}
		s.Get(community, path).Want(200).Lacks(`"completion"`)
	})
}

func TestEachProjectOfAnEstateHasItsOwnStageAndDelays(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		estate := s.estates["东门新村"]
		older := s.Post(s.clerk, projects, fields{"estate_id": estate, "batch_year": 2025, "dates": fields{
			"started": fields{"actual": s.day(-90)}, "finished": fields{"planned": s.day(-3)}}}).Want(201).Text("id")
		s.Post(s.clerk, projects, fields{"estate_id": estate, "batch_year": 2026}).Want(201)
		s.wantWay("东门新村", "scheme fill_findings")

		list := s.Get(s.clerk, projects+"?with_stage=true").Want(200)
		if list.Text("items", 0, "stage") != "scheme" || list.Text("items", 1, "stage") != "works" {
			t.Errorf("the list: %s", list.Raw)
		}
		p := s.Get(s.clerk, projects+"/"+older).Want(200)
		if p.Text("way", "next", "code") != "contractor" || p.Text("way", "step") != "construction" {
			t.Errorf("the project that the way does not follow: %s", p.Raw)
		}
		p.Has("完工，已超期 3 天")
		list.Has("完工，已超期 3 天")
	})
}

func TestTheAnswersAgainstAnEstateAreNamed(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		path := "/api/v1/staff/estates/" + s.estates["东门新村"]
		s.Do(http.MethodPatch, s.clerk, path, fields{"built_year": 2008, "reason": "房屋档案"}).Want(200)
		found := s.Put(s.clerk, path+"/findings", fields{"findings": []fields{
			{"aspect": "poor_conditions", "answer": "yes", "words": "入户排查"},
			{"aspect": "worn", "answer": "no", "words": "入户排查"},
			{"aspect": "shanty_town", "answer": "no", "words": "入户排查"},
			{"aspect": "urban_village", "answer": "yes", "words": "入户排查"},
		}}).Want(200)
		if len(found.Items("obstacles")) != 3 {
			t.Errorf("%s", found.Raw)
		}
		found.Has("2008 年建成，晚于", "“住宅老旧或破损严重”排查为“不是”", "“城中村”排查为“是”")
	})
}
