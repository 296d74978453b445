package demo

import (
	"context"
	"fmt"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/endings"
	"gongdi/service/projects"
	"gongdi/service/registry/importing"
)

// smallEstates stand in the stages that none of the large ones is in. Their names come last in every list.
var smallEstates = []struct {
	name      string
	builtYear int
	stage     project.Stage
}{
	{"邮电局宿舍", 1991, project.StageSurvey}, {"酒厂宿舍", 1988, project.StageScheme},
	{"铁厂宿舍", 1986, project.StageAcceptance}, {"银行宿舍", 1993, project.StageDone},
	{"锅炉厂宿舍", 1984, project.StageStopped}, {"锦绣新苑", 2012, project.StageNotEligible},
}

// seedStages imports the small estates, of two homes each, and brings each to its stage.
func (s *Street) seedStages(ctx context.Context) error {
	s.clock.daysAgo(61)
	list := "小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人,建成年份\n"
	for _, e := range smallEstates {
		for i, owner := range []string{"演示甲", "演示乙"} {
			list += fmt.Sprintf("%s,石岭社区,1栋,1单元,1,10%d,住宅,72,%s,%d\n", e.name, i+1, owner, e.builtYear)
		}
	}
	report, err := s.Imports.ImportRoster(ctx, s.clerk, strings.NewReader(list), int64(len(list)),
		importing.ImportOptions{AcceptValid: true})
	if err != nil {
		return err
	}
	for _, e := range report.Estates {
		s.estates[e.Name] = e.ID
	}
	s.clock.daysAgo(9)
	for _, e := range smallEstates {
		if err := s.bringToStage(ctx, e.name, e.stage); err != nil {
			return fmt.Errorf("bring %s to the stage %s: %w", e.name, e.stage, err)
		}
	}
	return nil
}

func (s *Street) bringToStage(ctx context.Context, estate string, stage project.Stage) error {
	if stage == project.StageNotEligible { // by its year
		return nil
	}
	if err := s.findEligible(ctx, estate); err != nil || stage == project.StageSurvey {
		return err
	}
	v, err := s.Projects.Create(ctx, s.clerk, projects.Entry{Project: model.Project{
		EstateID: s.estates[estate], BatchYear: s.clock.Now().Year() - 2}})
	if err != nil {
		return err
	}
	passed := map[project.Stage]int{project.StageAcceptance: 3, project.StageDone: len(project.Steps)}[stage]
	for _, step := range project.Steps[:max(passed, 1)] {
		if _, err := s.Projects.Complete(ctx, s.county, &v.Project, step, "系统启用以前已按纸质材料完成"); err != nil {
			return err
		}
	}
	switch {
	case passed > 0:
		return s.finishProject(ctx, &v.Project, quantity.DateOf(s.clock.Now()))
	case stage == project.StageStopped:
		_, err = s.Endings.Submit(ctx, s.clerk,
			endings.Request{Kind: projects.Stopped, SubjectID: v.ID, Cause: "planning", Reason: "纳入征收范围"}, false)
	}
	return err
}
