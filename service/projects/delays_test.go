package projects

import (
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/rule/project"
)

func TestWhatMakesWorksLate(t *testing.T) {
	type dates = map[model.Milestone]model.ProjectDate
	plan := dates{model.Started: {Planned: "2027-03-01"}, model.Finished: {Planned: "2027-06-30"}}
	for name, c := range map[string]struct {
		view View
		want string
	}{
		"the planned day itself is not late": {View{Entry: Entry{Dates: dates{model.Finished: {Planned: "2027-07-01"}}}}, ""},
		"each passed day is named": {View{Entry: Entry{Dates: plan}},
			"计划2027年3月1日开工，已超期 122 天；计划2027年6月30日完工，已超期 1 天"},
		"finished works have started": {View{Entry: Entry{Dates: dates{model.Started: plan[model.Started],
			model.Finished: {Planned: "2027-05-01", Actual: "2027-06-01"}}}}, ""},
		"a completed step is not late": {View{Entry: Entry{Dates: plan},
			Steps: []model.ProjectStep{{Step: project.Construction}}}, ""},
		"a stopped project is not late": {View{Entry: Entry{Dates: plan,
			Project: model.Project{StoppedOn: "2027-02-01"}}}, ""},
		"overdue problems count": {View{LateProblems: 2}, "2 个问题整改超期"},
	} {
		var got []string
		for _, delay := range c.view.ListDelays("2027-07-01") {
			got = append(got, delay.Message)
		}
		if strings.Join(got, "；") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
