package assessment

import (
	"testing"

	"gongdi/model"
	"gongdi/model/rule/assess"
	"gongdi/model/rule/opinion"
)

func TestAUnitSeesItsOwnLineAndWhoAssessesSeesAll(t *testing.T) {
	community := model.Assessed{UnitKind: assess.Community, UnitCode: "520523001001"}
	department := model.Assessed{UnitKind: assess.Department, UnitCode: "housing"}
	lines := []Line{{AssessmentStanding: model.AssessmentStanding{Assessed: community}},
		{AssessmentStanding: model.AssessmentStanding{Assessed: department}}}
	for _, c := range []struct {
		role model.Role
		area string
		all  bool
		own  int
	}{
		{model.RoleCounty, "520523", true, 0}, {model.RoleStreet, "520523001", true, 0},
		{model.RoleCounty, community.UnitCode, false, 1}, {model.RoleStreet, community.UnitCode, false, 1},
		{model.RoleCommunity, community.UnitCode, false, 1}, {model.RoleDepartment, "520523", false, 1},
		{model.RoleGrid, community.UnitCode, false, 0}, {model.RoleAuditor, community.UnitCode, false, 0},
		{model.RoleAdmin, community.UnitCode, false, 0},
	} {
		caller := model.Caller{Role: c.role, AreaCode: c.area, Department: department.UnitCode}
		unit, all := ownUnit(caller)
		if own := linesOf(lines, unit); all != c.all || len(own) != c.own {
			t.Errorf("%s of %s sees all: %t, of its own %d lines", c.role, c.area, all, len(own))
		}
	}
}

func TestWhoIsFairlySatisfiedCountsOnlyWhereTheSurveySaysSo(t *testing.T) {
	q := opinion.Figure{Counts: []opinion.Count{{N: 1}, {N: 10}, {N: 100}, {N: 1000}, {N: 10000}}}
	for i, grade := range opinion.Grades {
		q.Counts[i].Option = grade
	}
	if strict, fairly := q.Satisfied(false), q.Satisfied(true); strict != 11 || fairly != 111 {
		t.Errorf("satisfied are %d, fairly too %d", strict, fairly)
	}
	if n := new(opinion.Figure).Satisfied(true); n != 0 {
		t.Errorf("%d of nobody are satisfied", n)
	}
}
