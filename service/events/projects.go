package events

import (
	"gongdi/model"
	"gongdi/service/projects"
	"gongdi/service/support/endings"
)

func (s *Services) projectEvents() []endings.Event {
	return []endings.Event{{
		Kind: projects.Stopped, Title: "终止项目", Causes: projects.StopCauses, Right: model.EditProjects,
		Prepare: s.Projects.PrepareStop, PrepareRevert: s.Projects.PrepareResume,
		Consequences: append(s.Projects.StopConsequences(), s.Collections.PauseCollections()),
		Columns:      "project_id",
		Unaffected: map[string]string{
			"the project's history":          "project_money project_papers project_reports project_steps project_works",
			"its values by date":             "project_readings",
			"they still file papers":         "project_departments",
			"a fact of its day":              "resident_reviews",
			"read up to the day of the stop": "project_dates",
		},
	}}
}
