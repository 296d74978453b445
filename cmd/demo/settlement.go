package demo

import (
	"context"

	"gongdi/model"
	"gongdi/model/rule/share"
	"gongdi/service/funds"
	"gongdi/service/lifts"
)

// liftSettled seeds a lift that cost less than was agreed. Its final account (结算) is confirmed, and half of its homes
// have received their refund.
func (s *Street) liftSettled(ctx context.Context) error {
	plan, err := s.agreeOnLift(ctx, "供电局家属院")
	if err != nil {
		return err
	}
	if err := s.payForLift(ctx, plan); err != nil {
		return err
	}
	s.clock.daysAgo(5)
	if err := s.recordBuiltLift(ctx, &plan.Plan); err != nil {
		return err
	}
	proposed, err := s.Settlements.ProposeSettlement(ctx, s.clerk, plan.Plan.ID, "工程款已付清，比概算节省", 0)
	if err != nil {
		return err
	}
	settled, err := s.Settlements.ConfirmSettlement(ctx, s.colleague, &proposed.LiftSettlement, "")
	if err != nil {
		return err
	}
	for _, home := range settled.Homes[:len(settled.Homes)/2] {
		pledge, err := s.Funds.PledgeOf(ctx, s.clerk, home.PledgeID)
		if err != nil {
			return err
		}
		if err := s.bookFor(ctx, s.Funds.Refund, pledge, home.RefundDue); err != nil {
			return err
		}
	}
	return nil
}

// agreeOnLift seeds a lift plan for an estate's last stairwell. The owners pass it by vote and sign its cost agreement.
func (s *Street) agreeOnLift(ctx context.Context, estate string) (*lifts.Plan, error) {
	s.clock.daysAgo(38.5)
	var unit string
	err := s.DB.Read(ctx).Raw("SELECT unit_id FROM properties WHERE estate_id = ? AND floor = 3 ORDER BY sort_key DESC",
		s.estates[estate]).Row().Scan(&unit)
	if err != nil {
		return nil, err
	}
	p, m, err := s.publishLiftVote(ctx, unit)
	if err != nil {
		return nil, err
	}
	if err := s.carryVote(ctx, m, "a"); err != nil {
		return nil, err
	}
	s.clock.daysAgo(17)
	return p, s.signLift(ctx, p, "")
}

// publishLiftVote creates a lift plan for a stairwell, posts it for publicity (公示) and publishes the vote on it.
func (s *Street) publishLiftVote(ctx context.Context, unit string) (*lifts.Plan, *model.Motion, error) {
	sharing := share.Sharing{Mode: share.Coefficient,
		Coefficients: map[int]int64{1: 0, 2: 50, 3: 100, 4: 110, 5: 120, 6: 130, 7: 140, 8: 150}}
	p, err := s.Lifts.Create(ctx, s.clerk, lifts.Draft{UnitID: unit, Title: "按楼层分摊", Terms: demoTerms(sharing)})
	if err != nil {
		return nil, nil, err
	}
	if err := s.publiciseLift(ctx, &p.Plan); err != nil {
		return nil, nil, err
	}
	m, err := s.publishLiftMotion(ctx, unit, p.Plan.UnitLabel, "是否同意在本单元加装电梯一部，方案见公示。", 18)
	if err != nil {
		return nil, nil, err
	}
	return p, m, s.Lifts.LinkMotion(ctx, s.clerk, p.Plan.ID, m.ID)
}

// signLift has the paying homes sign the lift's cost agreement. The argument except is the id of a home that does not
// sign, or "".
func (s *Street) signLift(ctx context.Context, p *lifts.Plan, except string) error {
	for _, own := range p.Shares {
		if own.Fen == 0 || own.PropertyID == except {
			continue
		}
		err := s.signHome(ctx, &p.Plan, lifts.Declaration{PropertyID: own.PropertyID, Version: 1, Kind: model.LiftAgreement,
			Accept: true, SignedOn: s.today()})
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Street) payForLift(ctx context.Context, plan *lifts.Plan) error {
	s.clock.daysAgo(16)
	p, err := s.Funds.PurposeOf(ctx, s.clerk, model.Purpose{Type: model.ForLift, ID: plan.Plan.ID}, "")
	if err != nil {
		return err
	}
	_, err = s.Funds.Enter(ctx, s.clerk, p, funds.Draft{Contributor: model.Treasury, Name: "县财政局",
		Ground: model.GroundInfrastructure, Parts: []model.PledgePart{{Source: model.Fiscal, Amount: plan.As.Subsidy}}})
	if err != nil {
		return err
	}
	pledges, _, err := s.Funds.PledgesTo(ctx, p.Purpose, 0, len(plan.Shares)+1)
	if err != nil {
		return err
	}
	for i := range pledges {
		if err := s.bookFor(ctx, s.Funds.Receive, &pledges[i].Pledge, pledges[i].Standing.Pledged); err != nil {
			return err
		}
	}
	s.clock.daysAgo(6)
	for _, e := range []funds.Entry{
		{Source: model.Cash, Amount: plan.As.ToShare, Reference: "发票0101", Note: "电梯设备和土建"},
		{Source: model.Fiscal, Amount: 7_864_000, Reference: "发票0102", Note: "管线迁改和检验"},
	} {
		e.Payee = "施工单位"
		if err := s.spend(ctx, p, e); err != nil {
			return err
		}
	}
	return nil
}
