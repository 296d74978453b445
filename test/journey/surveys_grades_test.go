package journey

import (
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model/rule/opinion"
)

func TestContradictingGradesArePointedOutAndTheNextRoundIsRight(t *testing.T) {
	t.Parallel()
	s := open(t, apitest.SQLite(t))
	for labels, want := range map[string]struct{ conflict, firstGrade string }{
		"非常不满意 不满意 一般 满意 非常满意": {"“非常不满意”被算作“非常满意”", "very_dissatisfied"},
		"满意 基本满意 不满意":          {"“不满意”被算作“基本满意”", "satisfied"},
		"很满意 满意 一般 不满意 不了解":    {"“不了解”被算作“非常不满意”", "very_satisfied"},
	} {
		path := "/api/v1/staff/surveys/" + s.survey("临江花园", object{"questions": []object{
			{"code": "s", "type": "satisfaction", "label": "总体", "options": gradeByPosition(labels)},
			{"code": "t", "type": "text", "label": "原因", "show_if": object{"question": "s", "equals": "very_satisfied"}},
		}})
		for _, at := range []string{"/api/v1/staff/surveys", path, path + "/results"} {
			if body := string(s.Get(s.clerk, at).Want(200).Raw); !strings.Contains(body, want.conflict) {
				t.Errorf("%s does not say %s: %s", at, want.conflict, body)
			}
		}
		home := s.Get(s.clerk, path+"/doors").Want(200).Text("items", 0, "property_id")
		s.Put(s.clerk, path+"/responses/"+home,
			object{"visit": "answered", "answers": object{"s": "very_satisfied"}}).Want(200)
		report := printedWords(t, s.Get(s.clerk, path+"/report.pdf").Want(200))
		if !strings.Contains(report, "分级有误") || strings.Contains(report, "100.00") {
			t.Errorf("the report prints a wrong rate: %s", report)
		}
		next := s.Post(s.clerk, path+"/copy", nil).Want(201)
		if next.At("grade_conflicts") != nil || next.Text("questions", 1, "show_if", "equals") != want.firstGrade {
			t.Errorf("the next round of %s: %s", labels, next.Raw)
		}
	}
}

func TestProjectsAndAssessmentsUseNoRateOfContradictingGrades(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		labels, cell string
		percent      any
		assessed     bool
	}{
		{"非常满意 满意 基本满意 不满意 非常不满意", "100", 100.0, true},
		{"非常不满意 不满意 一般 满意 非常满意", "分级有误", nil, false},
	} {
		s := open(t, apitest.SQLite(t))
		s.Post(s.clerk, projects, s.renewal(object{"estate_id": s.estates["临江花园"]})).Want(201)
		survey := s.survey("临江花园", object{"questions": []object{
			{"code": "s", "type": "satisfaction", "label": "总体", "options": gradeByPosition(c.labels)},
		}})
		path := "/api/v1/staff/surveys/" + survey
		home := s.Get(s.clerk, path+"/doors").Want(200).Text("items", 0, "property_id")
		s.Put(s.clerk, path+"/responses/"+home,
			object{"visit": "answered", "answers": object{"s": "very_satisfied"}}).Want(200)
		s.Post(s.clerk, path+"/close", nil).Want(200)

		way := s.Get(s.clerk, staffAPI+"estates/"+s.estates["临江花园"]+"/way").Want(200)
		percent := way.At("satisfaction", "satisfied_percent")
		if percent != c.percent {
			t.Errorf("%s: the estate has %v, want %v", c.labels, percent, c.percent)
		}
		rows := cells(t, s.Get(s.clerk, projects+".xlsx").Want(200))
		if cell := rows[2][slices.Index(rows[1], "满意率(%)")]; cell != c.cell {
			t.Errorf("%s: the projects' workbook has %q, want %q", c.labels, cell, c.cell)
		}
		table := s.Get(s.clerk, "/api/v1/staff/assessments/"+s.day(0)[:len("2026-10")]).Want(200)
		if assessed := strings.Contains(string(table.Raw), survey); assessed != c.assessed {
			t.Errorf("%s: counted in the assessment is %v, want %v", c.labels, assessed, c.assessed)
		}
	}
}

// gradeByPosition codes labels as earlier releases stored those of a workbook.
func gradeByPosition(labels string) (options []object) {
	for i, label := range strings.Fields(labels) {
		options = append(options, object{"code": opinion.Grades[i].Code, "label": label})
	}
	return options
}
