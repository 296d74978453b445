package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (s *street) wantMonth(month string, want monthlyCounts) {
	s.T.Helper()
	counts := s.readMonthlyCounts(month)
	for name, n := range want {
		if counts[name] != n {
			s.T.Errorf("%s: %s is %v, want %v", month, name, counts[name], n)
		}
	}
}

func TestAnAcceptanceThatIsToBeRepeatedIsNotFinished(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园")
		project := projects + "/" + s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates["甲园"]})).Want(201).Text("id")
		county := h.Staff(model.RoleCounty, "520523")
		for _, step := range []string{"survey", "design", "construction", "acceptance"} {
			s.Post(county, project+"/steps/"+step+"/complete", fields{"pass_reason": "以前已完成"}).Want(200)
		}
		accept := func(result string, finished int, onSheet string) {
			t.Helper()
			s.Put(s.clerk, project+"/acceptance", fields{"on": "2026-09-28", "result": result, "handed_over_on": "2026-10-05"}).Want(200)
			s.wantMonth("2026-09", monthlyCounts{"完工小区": {0, 0}, "新开工小区": {1, 1}})
			s.wantMonth("2026-10", monthlyCounts{"完工小区": {finished, finished}})
			wantAt(t, s.Get(s.clerk, staffAPI+"overview").Want(200), finished, "renovation", "done_estates")
			wantPrinted(t, s.Get(s.clerk, boardPath+".pdf"), onSheet)
		}
		accept("qualified", 1, "已完工10月5日")
		accept("to_rectify", 0, "待复验")
	})
}

func TestWhatIsFinishedWasPlannedAndStarted(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "早完园", "太新园", "分期园")
		s.enterFinished(s.clerk, "早完园", "2025-12-28", "2026-01-05").Want(200)
		s.Do("PATCH", s.clerk, staffAPI+"estates/"+s.estates["太新园"], fields{"built_year": 2012, "reason": "档案"}).Want(200)
		s.enterFinished(s.clerk, "太新园", "2026-02-02", "2026-02-03").Want(200)
		// Two projects of four homes each in an estate of six. The second starts before its year.
		for year, day := range map[int]string{2026: "2026-03-02", 2027: "2026-04-01"} {
			s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates["分期园"], "batch_year": year, "households": 4,
				"override_reason": "分期", "dates": fields{"started": fields{"actual": day}}})).Want(201)
		}
		s.wantMonth("2025-12", monthlyCounts{"完工小区": {0, 0}, "开工项目": {1, 1}, "新开工户数": {6, 6}})
		s.wantMonth("2026-01", monthlyCounts{"完工小区": {1, 1}, "完工户数": {6, 6}, "新开工小区": {0, 1}})
		s.wantMonth("2026-02", monthlyCounts{"完工小区": {1, 2}, "新开工小区": {1, 2}, "计划改造小区": {-1, 3}})
		s.wantMonth("2026-04", monthlyCounts{"开工项目": {1, 4}, "新开工小区": {0, 3}, "新开工户数": {2, 18}, "本年新开工小区": {0, 2}})
		s.wantMonthsAddUp("2025-11-01")
		// The completion rate is of the estates that the policy covers.
		wantPrinted(t, s.Get(s.clerk, staffAPI+"reports/monthly.pdf"), "50.00%", "两表的完工数不同")
	})
}

func TestALaterProgressReportLeavesTheMonthsInvestment(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		begin := func(estate, day string) string {
			return projects + "/" + s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates[estate],
				"paid_bp": 2500,
				"dates":   fields{"started": fields{"actual": day}}})).Want(201).Text("id")
		}
		wantInvested := func(month, yuan string) {
			t.Helper()
			wantPrinted(t, s.Get(s.clerk, staffAPI+"reports/monthly.pdf?month="+month), "完成投资元—"+yuan)
		}
		project := begin("甲园", "2026-08-03")
		wantInvested("2026-09", "125,000.00")
		begin("乙园", "2026-10-08")
		s.Post(s.clerk, project+"/reports", fields{"on": "2026-10-09", "works_done_bp": 6000, "paid_bp": 6000}).Want(201)
		wantInvested("2026-09", "125,000.00")
		wantInvested("2026-10", "425,000.00")
		s.Post(s.clerk, project+"/reports", fields{"on": "2026-09-30", "works_done_bp": 4000, "paid_bp": 4000}).Want(201)
		wantInvested("2026-09", "200,000.00")
		wantInvested("2026-10", "425,000.00")
	})
}
