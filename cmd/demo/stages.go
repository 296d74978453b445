package demo

import (
	"context"
	"fmt"
	"strings"

	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/projects"
	"gongdi/service/support/endings"
)

// smallEstates lists extra demo estates, which show the stages of renewal that the embedded owners' list does not. Each
// building has one stairwell and two homes per floor.
var smallEstates = []struct {
	name, community              string
	builtYear, buildings, floors int
	// brings the estate to its stage; nil if the estate is too new, or has an open poll
	advance func(*Street, context.Context, string) error
}{
	{stairwellEstate, "新城社区", 1995, 2, 7, (*Street).findEligible},
	{"邮电局宿舍", "石岭社区", 1991, 2, 5, (*Street).askBySurvey},
	{"酒厂宿舍", "石岭社区", 1988, 2, 4, (*Street).askByBuildings},
	{"铁厂宿舍", "东门社区", 1986, 2, 5, (*Street).renewByVotes},
	{"银行宿舍", "石岭社区", 1993, 3, 6, (*Street).renewAndEvaluate},
	{"锅炉厂宿舍", "石岭社区", 1984, 1, 7, (*Street).stopForPlanning},
	{"锦绣新苑", "新城社区", 2012, 2, 11, nil},
	{trialEstate, "石岭社区", 1992, 1, 6, nil},
	{namesOnlyEstate, "石岭社区", 1987, 1, 6, nil},
}

// smallOwner is the owner of a home in one of smallEstates. The imported owners' list may omit the phone number.
type smallOwner struct{ name, phone string }

// importSmallEstates imports the homes of smallEstates, with invented owners.
func (s *Street) importSmallEstates(ctx context.Context) error {
	surnames := []rune("王李张刘陈杨黄赵周吴徐孙胡朱高林何郭罗")
	names := strings.Fields("秀英 建国 桂兰 志强 玉珍 德明 淑芬 永贵 丽华 国平 春梅")
	list := []byte("小区,社区,楼栋,单元,房号,用途,面积,产权人,联系电话,建成年份\n")
	s.listed = map[string]smallOwner{}
	n := 0
	for _, e := range smallEstates {
		for i := range e.buildings * e.floors * 2 {
			n++
			area := fmt.Sprint(e.builtYear-1930+i%2*12, ".4")
			if n == 1 { // as in a real list, for the visitor to complete
				area = ""
			}
			building := i/2/e.floors + 1
			room := (i/2%e.floors+1)*100 + i%2 + 1
			owner := smallOwner{string(surnames[n%len(surnames)]) + names[n%len(names)], fmt.Sprintf("1990857%04d", n)}
			s.listed[fmt.Sprintf("%s%d栋1单元%d", e.name, building, room)] = owner
			if e.name == namesOnlyEstate {
				owner.phone = ""
			}
			list = fmt.Appendf(list, "%s,%s,%d栋,1单元,%d,住宅,%s,%s,%s,%d\n", e.name, e.community, building, room, area,
				owner.name, owner.phone, e.builtYear)
		}
	}
	return s.importList(ctx, list)
}

// seedStages calls the advance function of each of smallEstates that has one, to bring the estate to its stage of
// renewal.
func (s *Street) seedStages(ctx context.Context) error {
	for _, e := range smallEstates {
		if e.advance == nil {
			continue
		}
		s.clock.daysAgo(9)
		if err := e.advance(s, ctx, e.name); err != nil {
			return fmt.Errorf("bring %s to its stage: %w", e.name, err)
		}
	}
	return nil
}

// renewByVotes takes an estate through its willingness poll, the vote on its scheme and its works. The project then
// awaits acceptance (验收).
func (s *Street) renewByVotes(ctx context.Context, estate string) error {
	p, err := s.askByVote(ctx, estate, 330)
	if err != nil {
		return err
	}
	if err := s.passScheme(ctx, estate, 290); err != nil {
		return err
	}
	return s.buildProject(ctx, p, 12)
}

// renewAndEvaluate seeds a renewed and evaluated estate whose owners voted on paper, and which has since hired a
// property management company.
func (s *Street) renewAndEvaluate(ctx context.Context, estate string) error {
	p, err := s.renewOnPaper(ctx, estate, 110)
	if err != nil {
		return err
	}
	s.clock.daysAgo(10)
	if err := s.recordOutside(ctx, estate, way.ManagerRecord); err != nil {
		return err
	}
	e, err := s.Projects.EstateOf(ctx, s.clerk, p.EstateID)
	if err != nil {
		return err
	}
	_, err = s.Projects.SetManagement(ctx, s.clerk, e, model.EstateManagement{Mode: model.CompanyManaged,
		Company: "禾邻物业服务有限公司", Services: []string{}, FeeArea: 50,
		BeginsOn: s.today(), EndsOn: s.today().AddDays(3 * 365)}, nil)
	if err != nil {
		return err
	}
	_, err = s.Projects.Complete(ctx, s.clerk, p, project.Evaluation, "")
	return err
}

func (s *Street) stopForPlanning(ctx context.Context, estate string) error {
	p, err := s.askByVote(ctx, estate, 200)
	if err != nil {
		return err
	}
	s.clock.daysAgo(70)
	_, err = s.Endings.Submit(ctx, s.clerk,
		endings.Request{Kind: projects.Stopped, SubjectID: p.ID, Cause: "planning", Reason: "纳入征收范围"}, false)
	return err
}

// prepareVotes seeds the steps that come before a vote. It records three estates as eligible for renewal. Two of them
// also get a willingness poll (意愿征询) that was held outside Gongdi, and a renewal project.
func (s *Street) prepareVotes(ctx context.Context) error {
	s.clock.daysAgo(75)
	for _, estate := range []string{"临江花园", "供电局家属院"} {
		if err := s.findEligible(ctx, estate); err != nil {
			return err
		}
		if err := s.recordOutside(ctx, estate, way.WillingnessRecord); err != nil {
			return err
		}
		if _, err := s.createProject(ctx, estate); err != nil {
			return err
		}
	}
	return s.findEligible(ctx, "石岭小区")
}
