package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestAnEstateOf2003SaysWhyAndWhatTheCountyCanDo(t *testing.T) {
	t.Parallel()
	const estate, why, admit, widen = "东门新村", "2003 年建成，晚于本街道计至的 2000 年", "县级可以写明理由先行通过", "放宽建成年份"
	for name, resolve := range map[string]func(s *street, complete string){
		"the county admits it": func(s *street, complete string) {
			s.Post(s.Staff(model.RoleCounty, apitest.Street[:6]), complete, fields{"pass_reason": "房屋破损严重"}).Want(200)
			s.wantWay(estate, "scheme write_scheme").Has(why).Lacks(admit)
		},
		"the county changes the year": func(s *street, _ string) {
			profile := object{"policy_title": "实施细则", "policy_number": "", "built_until": 2005, "hide_ranks": false}
			s.Put(s.Staff(model.RoleAdmin, apitest.Street[:6]), staffAPI+"county", profile).Want(200)
			s.wantWay(estate, "scheme write_scheme").Lacks(why, admit)
		},
	} {
		t.Run(name, func(t *testing.T) {
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				s := open(t, h)
				s.qualify(estate)
				s.Do("PATCH", s.clerk, staffAPI+"estates/"+s.estates[estate], fields{"built_year": 2003, "reason": "房屋档案"}).Want(200)
				s.Get(s.clerk, staffAPI+"estates/"+s.estates[estate]+"/way").Has(`"stage":"not_eligible"`, why, "立项后"+admit, widen)

				s.carry(estate, nil)
				s.wantWay(estate, "willingness post_result").Has(why, admit, widen)
				project := s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates[estate]})).Want(201).Text("id")
				s.wantWay(estate, "scheme ask_county").Has(why, admit, widen).Lacks("填写摸底表")
				s.wantNextSteps(s.clerk, "ask_county")
				complete := projects + "/" + project + "/steps/survey/complete"
				s.Post(s.clerk, complete, fields{}).Code(409, "gate_not_met").Has(why, admit, widen)
				resolve(s, complete)
			})
		})
	}
}

func TestAnExcludedEstateIsNotToldThatAnotherYearWouldHelp(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		s.qualify("东门新村")
		finding := fields{"aspect": "urban_village", "answer": "yes", "words": "规划图"}
		s.Put(s.clerk, staffAPI+"estates/"+s.estates["东门新村"]+"/findings", fields{"findings": []fields{finding}}).Want(200)
		s.Get(s.clerk, staffAPI+"estates/"+s.estates["东门新村"]+"/way").Has("“城中村”排查为“是”", "先行通过").Lacks("放宽建成年份")
	})
}
