package demo

import (
	"context"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/scheme"
	"gongdi/service/schemes"
	"gongdi/service/voting"
)

// demoScheme describes a renewal scheme (改造方案) of the demo: its works, with quantities in hundredths of a unit, and its
// funding by source.
type demoScheme struct {
	title, coverage, focus string
	lines                  []scheme.Line
	funds                  []model.SchemeFund
}

func plannedLine(code string, hundredths int64, estimate quantity.Fen) scheme.Line {
	return scheme.Line{Code: code, State: scheme.Planned, Quantity: hundredths, Estimate: estimate}
}

func (d demoScheme) toDraft(from quantity.Date, reason string) schemes.Draft {
	return schemes.Draft{
		Title: d.title, Coverage: d.coverage, Focus: d.focus, Measures: "先地下后地上，分段施工，每天公布次日安排", StartsOn: from,
		EndsOn: from.AddDays(180),
		Lines:  d.lines, Funds: d.funds, Reason: reason,
	}
}

// newUsualScheme returns a renewal scheme with the same works that createProject enters in the project ledger.
func newUsualScheme(estate string, homes int64) demoScheme {
	n := quantity.Fen(homes)
	return demoScheme{estate + "改造方案", "全部楼栋和公共区域", "给排水管网和屋面",
		[]scheme.Line{plannedLine("water", homes*16_00, n*12_000_00), plannedLine("roof", homes*25_00, n*6_000_00),
			plannedLine("parking", homes/2*100, n*2_000_00)},
		[]model.SchemeFund{{Source: model.Fiscal, Ground: model.GroundInfrastructure, Amount: n * 18_000_00},
			{Source: model.FromPipelines, Content: "water", Amount: n * 2_000_00}}}
}

var (
	estateScheme = demoScheme{
		"临江花园改造方案", "全部楼栋和公共区域", "给排水管网、屋面和消防",
		[]scheme.Line{
			plannedLine("water", 620_00, 310_000_00), plannedLine("drainage", 860_00, 520_000_00), plannedLine("roof", 2_400_00,
				480_000_00),
			plannedLine("road", 1_800_00, 360_000_00), plannedLine("fire", 6_00, 90_000_00),
			plannedLine("parking", 45_00, 135_000_00),
		},
		[]model.SchemeFund{
			{Source: model.Fiscal, Ground: model.GroundInfrastructure, Amount: 1_600_000_00, Note: "中央和省级补助"},
			{Source: model.FromPipelines, Content: "water", Amount: 160_000_00},
			{Source: model.FromCapital, Content: "parking", Amount: 135_000_00},
		},
	}
	buildingScheme = demoScheme{
		"改造方案", "屋面和楼梯间", "屋面防水",
		[]scheme.Line{plannedLine("roof", 460_00, 92_000_00), plannedLine("stairs", 180_00, 36_000_00)},
		[]model.SchemeFund{
			{Source: model.Fiscal, Ground: model.GroundNoFund, Amount: 90_000_00}, {Source: model.FromOriginalUnit,
				Content: "stairs", Amount: 36_000_00}, {Source: model.Cash, Content: "roof", Amount: 2_000_00},
		},
	}
	unitScheme = demoScheme{
		"石岭小区1栋1单元改造方案", "1单元楼梯间", "照明和扶手",
		[]scheme.Line{plannedLine("stairs", 60_00, 12_000_00)},
		[]model.SchemeFund{{Source: model.CommonIncome, Amount: 6_000_00}, {Source: model.Donation, Amount: 2_000_00}},
	}
)

// createSchemes seeds renewal schemes (改造方案): those of two buildings, one of which its owners have passed, and one for
// a stairwell, in two versions. The scheme for a whole estate is seeded by schemeOpen.
func (s *Street) createSchemes(ctx context.Context) error {
	if err := s.buildingPassed(ctx); err != nil {
		return err
	}
	s.clock.daysAgo(20)
	unit, err := s.findStairwell(ctx, "石岭小区")
	if err != nil {
		return err
	}
	shown, err := s.publishScheme(ctx, model.ScopeUnit, unit, unitScheme)
	if err != nil {
		return err
	}
	s.clock.daysAgo(1)
	second := unitScheme
	second.lines = append([]scheme.Line{plannedLine("lighting", 14_00, 4_200_00)}, second.lines...)
	_, err = s.Schemes.Revise(ctx, s.clerk, shown.ID, second.toDraft(s.today().AddDays(30),
		"采纳居民建议，增加楼道照明"))
	return err
}

// publiciseBuilding publishes the renewal scheme of a building in the estate 供电局家属院, and starts its publicity period
// (公示).
func (s *Street) publiciseBuilding(ctx context.Context, label string) (*model.Scheme, error) {
	const estate = "供电局家属院"
	var building string
	err := s.DB.Read(ctx).Raw("SELECT id FROM buildings WHERE estate_id = ? AND label = ?", s.estates[estate], label).
		Row().Scan(&building)
	if err != nil {
		return nil, err
	}
	d := buildingScheme
	d.title = estate + label + d.title
	d.coverage = label + d.coverage
	return s.publishScheme(ctx, model.ScopeBuilding, building, d)
}

// buildingPassed publicises the renewal schemes of two buildings. The owners of one pass their scheme; the other
// building has not voted yet.
func (s *Street) buildingPassed(ctx context.Context) error {
	s.clock.daysAgo(38)
	if _, err := s.publiciseBuilding(ctx, "2栋"); err != nil {
		return err
	}
	shown, err := s.publiciseBuilding(ctx, "1栋")
	if err != nil {
		return err
	}
	m, err := s.publishSchemeVote(ctx, shown)
	if err != nil {
		return err
	}
	s.clock.daysAgo(15)
	if err := s.castBallots(ctx, m, 4, "aaaaaaaoaaaa."); err != nil {
		return err
	}
	s.clock.daysAgo(4)
	return s.Voting.SealDue(ctx)
}

// publishScheme creates a renewal scheme and publishes its first version, with a publicity period of 10 days.
func (s *Street) publishScheme(ctx context.Context, kind model.ScopeType, place string,
	d demoScheme) (*model.Scheme, error) {
	draft := d.toDraft(s.today().AddDays(60), "")
	if kind == model.ScopeEstate {
		drawing, err := s.uploadSketch(ctx, project.AllDone)
		if err != nil {
			return nil, err
		}
		draft.Drawings = []model.SchemeDrawing{{FileID: drawing, Title: "管网示意图"}}
	}
	made, err := s.Schemes.Create(ctx, s.clerk, kind, place, draft)
	if err != nil {
		return nil, err
	}
	shown, err := s.Schemes.Publish(ctx, s.clerk, made.Scheme.ID, 10)
	if err != nil {
		return nil, err
	}
	return &shown.Scheme, nil
}

// publishSchemeVote publishes an owners' vote on the scheme's published version. The vote opens 16 days later, so that
// the owners can read the scheme first.
func (s *Street) publishSchemeVote(ctx context.Context, shown *model.Scheme) (*model.Motion, error) {
	now := s.clock.Now()
	m, err := s.Schemes.DraftMotion(ctx, s.clerk, shown, schemes.Vote{Kind: model.Ordinary, OpensAt: now.AddDate(0, 0, 16),
		ClosesAt: s.today().AddDays(30).Start().Add(closesAt), DoorList: true})
	if err != nil {
		return nil, err
	}
	draft := voting.DraftOf(m)
	draft.CountUntil = new(m.ClosesAt.AddDate(0, 0, countingDays))
	if _, err := s.Voting.ReplaceDraft(ctx, s.clerk, m.ID, draft); err != nil {
		return nil, err
	}
	return s.announceVote(ctx, m.ID)
}
