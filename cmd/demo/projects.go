package demo

import (
	"context"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/projects"
	"gongdi/service/registry"
)

// createProjects seeds two renewal projects. One is under construction, with an open problem and a notice of tomorrow's
// works. The other was accepted and handed over.
func (s *Street) createProjects(ctx context.Context) error {
	if err := s.underConstruction(ctx); err != nil {
		return err
	}
	_, err := s.renewOnPaper(ctx, "东门新村", 70)
	return err
}

// findEligible records the findings (排查记录) that make an estate eligible for renewal.
func (s *Street) findEligible(ctx context.Context, estate string) error {
	e, err := s.Projects.EstateOf(ctx, s.clerk, s.estates[estate])
	if err != nil {
		return err
	}
	var found []projects.NewFinding
	for _, r := range project.Rules {
		if r.Aspect != project.BuiltBefore {
			found = append(found, projects.NewFinding{Aspect: r.Aspect,
				Answer: map[bool]project.Answer{true: project.No, false: project.Yes}[r.Excludes], Words: "入户摸底排查"})
		}
	}
	_, err = s.Projects.RecordFindings(ctx, s.clerk, e, found)
	return err
}

// createProject creates an estate's renewal project with its works and budget, and completes its first step, the
// survey.
func (s *Street) createProject(ctx context.Context, estate string) (*model.Project, error) {
	homes, err := s.countHomes(ctx, estate)
	if err != nil {
		return nil, err
	}
	n := quantity.Fen(homes.Heads)
	v, err := s.Projects.Create(ctx, s.clerk, projects.Entry{
		Project: model.Project{
			EstateID: s.estates[estate], BatchYear: s.clock.Now().Year(), Nature: model.NatureReformed, Fund: model.HasNoFund,
			Total: n * 20_000_00, ResponsibleUnit: "县住房和城乡建设局", ResponsiblePerson: "演示账号",
			Party: "construction_group", Contractor: "演示建筑公司", Supervisor: "演示监理公司", Designer: "演示设计院", ManagedBefore: "无物业",
			ContractorPhone: "0857-7200001",
		},
		Works: []model.ProjectWork{
			{Class: model.ClassBasic, Item: "给排水管网", Unit: "米", Quantity: homes.Heads * 16_00},
			{Class: model.ClassBasic, Item: "屋面防水", Unit: "平方米", Quantity: homes.Heads * 25_00},
			{Class: model.ClassComplete, Item: "停车位", Unit: "个", Quantity: homes.Heads / 2 * 100},
		},
		Money: map[model.InvestedSource]quantity.Fen{model.OfCentralGovernment: n * 12_000_00, model.OfCounty: n * 6_000_00,
			model.OfPipelines: n * 2_000_00},
	})
	if err != nil {
		return nil, err
	}
	_, err = s.Projects.SetDepartments(ctx, s.clerk, v.ID, []string{"housing", "construction_group", waterDepartment})
	if err != nil {
		return nil, err
	}
	_, err = s.Projects.Complete(ctx, s.clerk, &v.Project, project.Survey, "")
	return &v.Project, err
}

// completeRegistry corrects an estate's year of construction, and enters the floor area of the one home for which the
// demo's owners' list gives none.
func (s *Street) completeRegistry(ctx context.Context, estate string) error {
	const reason = "房产档案"
	_, _, err := s.Registry.ChangeEstate(ctx, s.clerk, s.estates[estate],
		registry.EstateChange{Dates: registry.Dates{BuiltYear: new(1992), Reason: reason}}, false)
	if err != nil {
		return err
	}
	var home string
	err = s.DB.Read(ctx).Raw("SELECT id FROM properties WHERE estate_id = ? AND area IS NULL", s.estates[estate]).
		Row().Scan(&home)
	if err != nil {
		return err
	}
	_, err = s.Registry.Correct(ctx, s.clerk, home, registry.Correction{Area: new(quantity.Area(76_20)), Reason: reason})
	return err
}

func (s *Street) underConstruction(ctx context.Context) error {
	const estate = "纺织厂宿舍"
	s.clock.daysAgo(120)
	if err := s.completeRegistry(ctx, estate); err != nil {
		return err
	}
	p, err := s.askByVote(ctx, estate, 115)
	if err != nil {
		return err
	}
	if err := s.passScheme(ctx, estate, 78); err != nil {
		return err
	}
	if err := s.beginWorks(ctx, p, 95); err != nil {
		return err
	}
	for _, day := range []struct {
		ago        float64
		done, paid int
		words      string
	}{{12, 15_00, 10_00, "管沟开挖"}, {5, 32_50, 20_00, "1栋管道敷设"}, {1, 41_00, 30_00, "2栋管道敷设，屋面清理"}} {
		s.clock.daysAgo(day.ago)
		r := model.ProjectReport{OnDate: s.today(), WorksDone: day.done, Paid: day.paid,
			Words: day.words}
		photo, err := s.uploadSketch(ctx, day.done)
		if err != nil {
			return err
		}
		if _, err := s.Projects.AddReport(ctx, s.clerk, p, r, []string{photo}); err != nil {
			return err
		}
	}
	s.clock.daysAgo(0)
	today := s.today()
	_, err = s.Projects.RaiseProblem(ctx, s.clerk, p, model.ProjectProblem{Words: "2栋门前管沟未设围挡", Owner: "演示建筑公司",
		DueOn: today.AddDays(2)})
	if err != nil {
		return err
	}
	unit, err := s.findStairwell(ctx, estate)
	if err != nil {
		return err
	}
	for _, d := range []model.ProjectDay{
		{UnitID: unit, OnDate: today, Words: "单元门口挖沟，进出请走左边的便道"},
		{UnitID: unit, OnDate: today.AddDays(1), Words: "更换入户水管，九点至十二点停水"}, {OnDate: today.AddDays(1),
			Words: "院内道路分段开挖，车辆请停到院外"},
	} {
		if _, err := s.Projects.AnnounceWorkDay(ctx, s.clerk, p, d); err != nil {
			return err
		}
	}
	return nil
}

// renewOnPaper seeds and returns the project of an estate whose votes were held on paper, outside Gongdi. The works
// ended the given number of days ago and were then handed over.
func (s *Street) renewOnPaper(ctx context.Context, estate string, ago float64) (*model.Project, error) {
	s.clock.daysAgo(ago + 250)
	if err := s.findEligible(ctx, estate); err != nil {
		return nil, err
	}
	if err := s.recordOutside(ctx, estate, way.WillingnessRecord, way.PublicityRecord, way.SchemeRecord); err != nil {
		return nil, err
	}
	p, err := s.createProject(ctx, estate)
	if err != nil {
		return nil, err
	}
	if err := s.buildProject(ctx, p, ago); err != nil {
		return nil, err
	}
	s.clock.daysAgo(ago - 40)
	if err := s.handOver(ctx, p); err != nil {
		return nil, err
	}
	return p, s.surveySatisfaction(ctx, estate, ago-42)
}

func (s *Street) handOver(ctx context.Context, p *model.Project) error {
	today := s.today()
	_, err := s.Projects.Accept(ctx, s.clerk, p, projects.Acceptance{
		On: today.AddDays(-30), Result: model.Qualified, Opinion: "符合设计文件和合同要求，同意验收", ReportedOn: today.AddDays(-25),
		HandedOn: today.AddDays(-20), Receiver: "街道城建办",
		Review: &projects.NewReview{Names: []string{"演示代表甲", "演示代表乙", "演示代表丙"},
			Verdict: model.ReviewMostlySatisfied, Opinion: "下水通了，屋顶不漏了；希望把停车位的线再画清楚些"},
	})
	if err != nil {
		return err
	}
	titles := map[model.PaperKind]string{model.AcceptancePaper: "竣工验收报告", model.HandoverPaper: "移交接管记录"}
	if err := s.filePapers(ctx, p, titles); err != nil {
		return err
	}
	_, err = s.Projects.Complete(ctx, s.clerk, p, project.Acceptance, "")
	return err
}

// beginWorks completes the project's design step. Three weeks later it records the tender and the start of the works,
// which are planned to last the given number of days.
func (s *Street) beginWorks(ctx context.Context, p *model.Project, days int) error {
	if _, err := s.Projects.Complete(ctx, s.clerk, p, project.Design, ""); err != nil {
		return err
	}
	s.clock.turnTo(s.clock.Now().AddDate(0, 0, 21))
	today := s.today()
	_, err := s.Projects.SetDates(ctx, s.clerk, p, map[model.Milestone]projects.MilestoneChange{
		model.SetUp: {Actual: new(quantity.DateOf(p.CreatedAt))}, model.Tendered: {Actual: new(today.AddDays(-7))},
		model.Started: {Planned: new(today.AddDays(-2)), Actual: &today}, model.Finished: {Planned: new(today.AddDays(days))},
	})
	if err != nil {
		return err
	}
	return s.filePapers(ctx, p, map[model.PaperKind]string{model.BudgetReview: "施工图预算评审报告", model.TenderPaper: "中标通知书"})
}

func (s *Street) filePapers(ctx context.Context, p *model.Project, titles map[model.PaperKind]string) error {
	for kind, title := range titles {
		paper := model.ProjectPaper{Kind: kind, Title: title, OnDate: s.today()}
		if _, err := s.Projects.FilePaper(ctx, s.clerk, p, paper, nil); err != nil {
			return err
		}
	}
	return nil
}

// buildProject begins the project's works and finishes them the given number of days ago, with three quarters of the
// cost paid.
func (s *Street) buildProject(ctx context.Context, p *model.Project, ago float64) error {
	if err := s.beginWorks(ctx, p, 240); err != nil {
		return err
	}
	s.clock.daysAgo(ago)
	done, err := s.Projects.SetDates(ctx, s.clerk, p,
		map[model.Milestone]projects.MilestoneChange{model.Finished: {Actual: new(s.today())}})
	if err != nil {
		return err
	}
	for i := range done.Works {
		done.Works[i].Done = done.Works[i].Quantity
	}
	done.WorksDone = project.AllDone
	done.Paid = 75_00
	if _, err := s.Projects.Replace(ctx, s.clerk, p, done.Entry); err != nil {
		return err
	}
	_, err = s.Projects.Complete(ctx, s.clerk, p, project.Construction, "")
	return err
}
