package demo

import (
	"bytes"
	"context"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
	"gongdi/service/document"
	"gongdi/service/lifts"
	"gongdi/service/voting"
)

// liftVariants seeds three rival plans for one stairwell's lift, each with another way to share the cost, and posts the
// first for publicity (公示). Later steps seed the first plan's vote and signatures.
func (s *Street) liftVariants(ctx context.Context) error {
	s.clock.daysAgo(39)
	unit, err := s.findStairwell(ctx, "供电局家属院")
	if err != nil {
		return err
	}
	for _, v := range []struct {
		title   string
		sharing share.Sharing
	}{
		{"方案一：按楼层系数", share.Sharing{Mode: share.Coefficient, Coefficients: map[int]int64{1: 0, 2: 50, 3: 100, 4: 110, 5: 120,
			6: 130, 7: 140}}},
		{"方案二：系数乘以面积", share.Sharing{Mode: share.CoefficientArea, Coefficients: map[int]int64{1: 0, 2: 50, 3: 100, 4: 110,
			5: 120, 6: 130, 7: 140}}},
		{"方案三：参加的各户均摊", share.Sharing{Mode: share.Equal}},
	} {
		p, err := s.Lifts.Create(ctx, s.clerk, lifts.Draft{UnitID: unit, Title: v.title, Terms: demoTerms(v.sharing)})
		if err != nil {
			return err
		}
		if s.lift == "" {
			s.lift = p.Plan.ID
			if err := s.publiciseLift(ctx, &p.Plan); err != nil {
				return err
			}
		}
	}
	return nil
}

func demoTerms(sharing share.Sharing) model.LiftTerms {
	return model.LiftTerms{
		Bill: share.Bill{Cost: 45_000_000, Subsidy: share.Subsidy{Grant: share.FixedGrant, Amount: 10_000_000,
			LeastFloors: 4}},
		Items: []model.CostItem{{Name: "电梯设备", Fen: 18_000_000}, {Name: "井道和土建", Fen: 20_000_000},
			{Name: "管线迁改", Fen: 4_000_000}, {Name: "设计、检验和其他", Fen: 3_000_000}},
		Sharing: sharing,
		Running: model.LiftRunning{Yearly: 720_000},
	}
}

// liftIntents seeds the non-binding opinions (意愿摸底) that residents with a phone account gave before the lift had a
// plan.
func (s *Street) liftIntents(ctx context.Context) error {
	s.clock.daysAgo(45)
	unit, err := s.findStairwell(ctx, "供电局家属院")
	if err != nil {
		return err
	}
	for _, r := range s.phones {
		ties, err := s.Lifts.ListBindings(ctx, r.caller, unit)
		if err != nil {
			continue // the resident has no home in this stairwell
		}
		most := quantity.Fen(3_000_000)
		said := model.LiftIntent{Stance: model.StanceWant, WillPay: model.WouldPay, MaxFen: &most,
			Concerns: []model.Concern{model.ConcernCost}}
		if err := s.Lifts.RecordIntent(ctx, r.caller, &ties[0], said); err != nil {
			return err
		}
	}
	return nil
}

// signHalf has every second paying home sign the lift's cost agreement (费用分摊协议): on the phone if the owner has an
// account, and otherwise on paper.
func (s *Street) signHalf(ctx context.Context) error {
	s.clock.daysAgo(3)
	p, err := s.Lifts.PlanOf(ctx, s.clerk, s.lift)
	if err != nil {
		return err
	}
	read, err := s.Lifts.Read(ctx, p, 0)
	if err != nil {
		return err
	}
	paying := 0
	for _, own := range read.Shares {
		if own.Fen == 0 {
			continue
		}
		if paying++; paying%2 == 0 {
			continue
		}
		d := lifts.Declaration{PropertyID: own.PropertyID, Version: p.Version, Kind: model.LiftAgreement, Accept: true,
			SignedOn: s.today()}
		if err := s.signHome(ctx, p, d); err != nil {
			return err
		}
	}
	return nil
}

// liftSteps records the official steps of the demo's lift: three are done, and the agreement waits for signatures.
func (s *Street) liftSteps(ctx context.Context) error {
	s.clock.daysAgo(2.5)
	p, err := s.Lifts.PlanOf(ctx, s.clerk, s.lift)
	if err != nil {
		return err
	}
	state, err := s.Lifts.StateOf(ctx, p, 0)
	if err != nil {
		return err
	}
	var scheme bytes.Buffer
	if err := document.WriteLiftAgreement(&scheme, state.Paper()); err != nil {
		return err
	}
	paper, err := s.Files.Upload(ctx, s.clerk, &scheme)
	if err != nil {
		return err
	}
	today := s.today()
	for _, step := range []struct {
		row    model.LiftStep
		papers []string
	}{
		{row: model.LiftStep{Step: "intents", BegunOn: today.AddDays(-43), DoneOn: today.AddDays(-37), Note: "楼栋长逐户征询"}},
		{model.LiftStep{Step: "scheme", BegunOn: today.AddDays(-37), DoneOn: today.AddDays(-36), Note: "三个方案比选"},
			[]string{paper.ID}},
		{row: model.LiftStep{Step: "vote", BegunOn: today.AddDays(-36), DoneOn: today.AddDays(-1)}},
		{row: model.LiftStep{Step: "agreement", BegunOn: today.AddDays(-1)}},
	} {
		if _, err := s.Lifts.RecordStep(ctx, s.clerk, p.ID, step.row, step.papers); err != nil {
			return err
		}
	}
	return nil
}

func (s *Street) signHome(ctx context.Context, p *model.LiftPlan, d lifts.Declaration) error {
	for _, r := range s.phones {
		if tie, err := s.Lifts.FindBinding(ctx, r.caller, p.UnitID, d.PropertyID); err == nil {
			_, err = s.Lifts.Sign(ctx, r.caller, p.ID, tie, d)
			return err
		}
	}
	sheet, err := s.Lifts.EnterSheet(ctx, s.clerk, p.ID, []lifts.Declaration{d}, nil)
	if err != nil {
		return err
	}
	return s.Lifts.ConfirmSheet(ctx, s.colleague, p.ID, sheet)
}

// publishLiftMotion publishes a stairwell's vote on a lift. It opens in 16 days and closes in closesIn days.
func (s *Street) publishLiftMotion(ctx context.Context, unit, label, text string, closesIn int) (*model.Motion, error) {
	now := s.clock.Now()
	return s.publishMotion(ctx, "", voting.Draft{
		ScopeType: model.ScopeUnit, ScopeID: unit, Kind: model.Special, Subject: "lift", Title: label + "加装电梯",
		Text: text, OpensAt: now.AddDate(0, 0, 16), ClosesAt: now.AddDate(0, 0, closesIn),
	})
}
