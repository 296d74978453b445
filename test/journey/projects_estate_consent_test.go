package journey

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// openBuildings imports an eligible estate of three buildings with two homes each, and a fourth with only a shop.
func openBuildings(h *apitest.App, estate string) (s *street, buildingIDs []string) {
	s = &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street), estates: map[string]string{}}
	list := "小区,社区,楼栋,单元,房号,用途,面积,产权人\n" + estate + ",临江社区,4栋,1单元,101,商铺,40,测试丙\n"
	for building := 1; building <= 3; building++ {
		list += fmt.Sprintf("%s,临江社区,%d栋,1单元,101,住宅,80,测试甲\n%[1]s,临江社区,%[2]d栋,1单元,102,住宅,80,测试乙\n", estate, building)
	}
	s.estates[estate] = s.Upload(s.clerk, importsPath, "list.csv", []byte(list)).Want(201).Text("estates", 0, "id")
	s.qualify(estate)
	return s, s.column("SELECT id FROM buildings WHERE estate_id = ? ORDER BY label", s.estates[estate])[:3]
}

// wantAgreement checks an estate's consent on its way and on the board, as source, outcome and figures.
func (s *street) wantAgreement(estateID, want string) apitest.Answer {
	s.T.Helper()
	way := s.Get(s.clerk, staffAPI+"estates/"+estateID+"/way").Want(200)
	got := ""
	if a, exists := way.At("agreement").(map[string]any); exists {
		got = fmt.Sprint(a["source"], " ", a["outcome"], " ", a["words"])
	}
	if got != want {
		s.T.Fatalf("got %q, want %q: %s", got, want, way.Raw)
	}
	rows := s.Get(s.clerk, staffAPI+"board").Want(200).Items("items")
	i := slices.IndexFunc(rows, func(row any) bool { return row.(map[string]any)["estate_id"] == estateID })
	if shown, isAsked := way.At("agreement").(map[string]any); isAsked {
		bar := rows[i].(map[string]any)["bar"].(map[string]any)
		outcome := cmp.Or(shown["outcome"], any("hidden"))
		if bar["source"] != shown["source"] || bar["outcome"] != outcome {
			s.T.Errorf("the board says %v, the way %v", bar, shown)
		}
	}
	return way
}

func (s *street) voteInBuilding(buildingID string, terms fields, choices ...string) string {
	s.T.Helper()
	body := fields{"scope": fields{"type": "building", "id": buildingID}, "paper_check": "single"}
	for name, value := range terms {
		body[name] = value
	}
	motion := s.put("", body)
	s.sealWith(motion, choices...)
	return motion
}

func TestOnlyAYesInASurveyCountsAsConsent(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const estate = "三栋苑"
		s, _ := openBuildings(h, estate)
		id := s.estates[estate]
		signUp := []fields{{"code": "agree", "type": "yesno", "label": "是否参加重阳节活动"}}
		s.fillSurvey(s.survey(estate, fields{"questions": signUp}), estate, 6, fields{"agree": true})
		s.wantAgreement(id, "")
		s.wantWay(estate, "survey ask_willingness")

		s.fillSurvey(s.askByTemplate(estate), estate, 3, fields{"agree": "agree"})
		s.wantAgreement(id, "").Has("只有 3 户作答")

		s.fillSurvey(s.askByTemplate(estate), estate, 6, fields{"agree": "oppose"})
		s.wantAgreement(id, "survey not_passed 同意 0/6 户").Has("只有 0 户同意")
		s.wantWay(estate, "willingness ask_willingness")
		path := projects + "/" + s.Post(s.clerk, projects, s.renewal(fields{"estate_id": id})).Want(201).Text("id")
		s.Post(s.clerk, path+"/steps/survey/complete", fields{}).Code(409, "gate_not_met")

		s.fillSurvey(s.askByTemplate(estate), estate, 4, fields{"agree": "agree"})
		s.wantAgreement(id, "survey passed 同意 4/6 户")
		if way := s.wantWay(estate, "scheme write_scheme"); len(way.Items("lacking")) > 0 {
			t.Errorf("a willing estate with a project lacks something: %s", way.Raw)
		}
		s.Post(s.clerk, path+"/steps/survey/complete", fields{}).Want(200)

		vote := s.put(estate, fields{"paper_check": "single"})
		s.wantAgreement(id, "survey passed 同意 4/6 户")
		s.sealWith(vote, "oppose", "oppose", "oppose", "agree")
		if way := s.wantAgreement(id, "vote not_passed 同意 1/6 户"); way.Text("lacking", 0, "code") != "willingness" {
			t.Errorf("the completed step does not show what it now lacks: %s", way.Raw)
		}
	})
}

func TestACommunitysSurveyCountsForEachOfItsEstates(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, slices.Repeat([]int{3}, 30)...)
		survey := e.askCommunity(false)
		marks := append([]string{"yyn", "yn?", "y", ""}, slices.Repeat([]string{"yyy"}, 26)...)
		for i := range e.ids {
			e.enterForms(survey, i, marks[i])
		}
		e.wantAgreement(e.ids[29], "")
		e.wantNextSteps(e.clerk, "collect_answers")
		e.closeSurvey(survey)

		wants := []string{"survey passed 同意 2/3 户", "survey not_passed 同意 1/3 户", "", ""}
		for i, id := range e.ids {
			want := "survey passed 同意 3/3 户"
			if i < len(wants) {
				want = wants[i]
			}
			way := e.wantAgreement(id, want)
			if isNext := way.Text("next", "code") == "fill_findings"; isNext != strings.Contains(want, " passed") {
				t.Errorf("estate %d: %s", i, way.Raw)
			}
		}
		e.wantAgreement(e.ids[0], wants[0]).Has(`"satisfaction":null`)
		e.Get(e.clerk, staffAPI+"todo").Want(200).Has("小区29")
	})
}

func TestAnEstateConsentsWhenEachOfItsBuildingsHas(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const estate = "三栋苑"
		s, buildings := openBuildings(h, estate)
		id := s.estates[estate]
		pass := func(building string, terms fields) string {
			motion := s.voteInBuilding(building, terms, "agree", "agree")
			s.publicity(estate, fields{"subject": "result", "about": fields{"type": "motion", "id": motion}})
			return motion
		}
		s.voteInBuilding(buildings[0], fields{"subject": "lift"}, "oppose", "oppose")
		s.voteInBuilding(buildings[0], fields{"other_matter": true}, "oppose", "oppose")
		s.wantAgreement(id, "")

		pass(buildings[0], nil)
		s.wantAgreement(id, "buildings pending 1/3 栋通过").Has("还差2栋、3栋", "building="+buildings[1])
		s.voteInBuilding(buildings[1], nil, "agree", "oppose")
		s.wantAgreement(id, "buildings not_passed 1/3 栋通过")
		pass(buildings[1], nil)
		pass(buildings[2], nil)
		s.wantAgreement(id, "buildings passed 3/3 栋通过").Has(`"roll_heads":null`, `"agree_heads":null`)
		s.wantWay(estate, "willingness write_scheme")
		path := projects + "/" + s.Post(s.clerk, projects, s.renewal(fields{"estate_id": id})).Want(201).Text("id")
		s.Post(s.clerk, path+"/steps/survey/complete", fields{}).Want(200)

		onScheme := fields{"kind": "ordinary", "subject": "scheme"}
		first := pass(buildings[0], onScheme)
		s.wantWay(estate, "vote write_scheme").Has("2栋、3栋：编制改造方案")
		pass(buildings[1], onScheme)
		pass(buildings[2], onScheme)
		s.wantAgreement(id, "buildings passed 3/3 栋通过").Has(`"matter":"scheme"`)
		for _, building := range buildings {
			s.wantWay(estate, "vote post_scheme")
			s.publicity(estate, fields{"subject": "renovation_scheme", "audience": fields{"type": "building", "id": building}})
		}
		s.wantWay(estate, "vote wait_publicity")
		s.passBoardDays(20)
		s.wantWay(estate, "vote contractor")

		s.annulDecision(first)
		s.wantAgreement(id, "buildings annulled 2/3 栋通过")
		s.Post(s.clerk, path+"/steps/design/complete", fields{}).Want(409).Has("1栋的改造方案的表决已撤销")
	})
}

func TestALaterNoEndsWillingnessAndAHiddenResultCountsForNothing(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const estate = "三栋苑"
		s, _ := openBuildings(h, estate)
		id := s.estates[estate]
		anonymous := s.survey(estate, fields{"questions": consentAndRate, "anonymous": true})
		s.fillSurvey(anonymous, estate, 4, fields{"c": true})
		s.wantAgreement(id, "survey <nil> 结果不显示").Has(`"agree_heads":null`)
		s.wantWay(estate, "willingness ask_willingness")

		vote := s.put(estate, fields{"paper_check": "single"})
		s.enterChoices(vote, "agree")
		s.wantAgreement(id, "vote pending 进行中").Has(`"participating_heads":1`, `"agree_heads":null`)
		s.sealWith(vote, "", "agree", "agree", "agree")
		s.wantAgreement(id, "vote passed 同意 4/6 户")

		s.fillSurvey(s.askByTemplate(estate), estate, 6, fields{"agree": "oppose"})
		s.wantAgreement(id, "survey not_passed 同意 0/6 户")
		s.wantWay(estate, "willingness ask_willingness")
		if got := s.Get(s.clerk, staffAPI+"board").Text("items", 0, "consent", "motion_id"); got != vote {
			t.Errorf("the board's consent is no longer the vote's: %q", got)
		}
	})
}
