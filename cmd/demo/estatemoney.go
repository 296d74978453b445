package demo

import (
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// contribution describes a pledge (认缴) to an estate's works, with the amounts received and spent.
type contribution struct {
	estate, name             string
	from                     model.Contributor
	source                   model.Source
	ground                   model.FiscalGround
	pledged, received, spent quantity.Fen
	use                      string
}

// estateMoney books receipts and expenses for the estate that is voting and the one under construction.
func (s *Street) estateMoney(ctx context.Context) error {
	s.clock.daysAgo(0)
	for i, c := range []contribution{
		{"临江花园", "县财政局", model.Treasury, model.Fiscal, model.GroundInfrastructure,
			1_600_000_00, 200_000_00, 38_650_50, "勘察和设计费"},
		{"临江花园", "演示供水公司", model.PipelineCompany, model.FromPipelines, "",
			160_000_00, 40_000_00, 6_820_00, "地下管线探测"},
		{"纺织厂宿舍", "县财政局", model.Treasury, model.Fiscal, model.GroundInfrastructure,
			720_000_00, 400_000_00, 240_000_00, "给排水管网工程款"},
	} {
		if err := s.bookContribution(ctx, c, i+1); err != nil {
			return fmt.Errorf("book the money of %s: %w", c.estate, err)
		}
	}
	return nil
}

func (s *Street) bookContribution(ctx context.Context, c contribution, number int) error {
	p, err := s.Funds.PurposeOf(ctx, s.clerk, model.Purpose{Type: model.ForEstate, ID: s.estates[c.estate]}, "")
	if err != nil {
		return err
	}
	pledged, err := s.Funds.Enter(ctx, s.clerk, p, funds.Draft{
		Contributor: c.from, Name: c.name, Ground: c.ground,
		Parts: []model.PledgePart{{Source: c.source, Amount: c.pledged}},
	})
	if err != nil {
		return err
	}
	if err := s.bookFor(ctx, s.Funds.Receive, &pledged.Pledge, c.received); err != nil {
		return err
	}
	return s.spend(ctx, p, funds.Entry{
		Source: c.source, Amount: c.spent,
		Reference: fmt.Sprintf("发票01%02d", number), Note: c.use, Payee: "演示建筑公司",
	})
}
