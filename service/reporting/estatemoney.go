package reporting

import (
	"context"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
	"gongdi/service/projects"
)

// EstateMoney holds the planned cost of an estate's renewal, and the money that its residents have paid.
type EstateMoney struct {
	Planned   *PlannedMoney   `json:"planned_money,omitempty" doc:"the planned funding of the renewal; omitted until a project or a published scheme names an amount"`
	Collected *CollectedMoney `json:"collected,omitempty" doc:"the amounts that the estate's collections (筹资) ask for and have received; omitted while no collection asks for anything"`
	Gifts     quantity.Fen    `json:"gifts_fen,omitempty" doc:"the money paid on households' voluntary offers, in fen, before refunds; not included in collected"`

	GiftsRefunded quantity.Fen `json:"gifts_refunded_fen,omitempty" doc:"the part of gifts_fen that was refunded"`
}

// PlannedMoney is an estate's plan of money; see projects.MoneyPlan.
type PlannedMoney struct {
	Total      quantity.Fen    `json:"total_fen,omitempty" doc:"omitted if nobody has entered the total"`
	Sources    []PlannedSource `json:"sources" doc:"the planned amounts by source of money, the largest first"`
	PerHome    string          `json:"per_home_words,omitempty" doc:"the residents' part of the cost for an average home, as Chinese text"`
	Note       string          `json:"note,omitempty" doc:"what the total leaves out, such as the shared budget of a zone"`
	IsOfScheme bool            `json:"of_scheme,omitempty" doc:"true while no project has any money, so that the figures are those of the published schemes"`
}

// PlannedSource is the money that is planned from one source.
type PlannedSource struct {
	Source      model.Source `json:"source" enum:"@source"`
	Amount      quantity.Fen `json:"amount_fen"`
	IsResidents bool         `json:"from_residents" doc:"true if the homes pay this amount themselves"`
}

// CollectedMoney holds what an estate's open and closed fundraising collections (筹资) ask of its homes, and how much of
// that has been paid.
type CollectedMoney struct {
	collect.Dues
	Counted quantity.Fen         `json:"counted_fen" doc:"the sum of the homes' payments in fen, counting each home only up to the amount asked of it"`
	Paid    quantity.BasisPoints `json:"paid_bp" doc:"counted_fen as a share of asked_fen, in hundredths of a percent, rounded down"`
}

// ReadEstateMoney reads an estate's planned and collected money.
func (s *Service) ReadEstateMoney(ctx context.Context, estateID string) (EstateMoney, error) {
	var money EstateMoney
	plan, err := s.Projects.ReadMoneyPlan(ctx, estateID)
	if err != nil {
		return money, err
	}
	money.Planned = newPlannedMoney(plan)
	sums, err := dues.SumEstates(s.DB.Read(ctx), []string{estateID})
	if err != nil {
		return money, err
	}
	if sum := sums[estateID]; sum.Asked > 0 {
		money.Collected = &CollectedMoney{Dues: sum, Counted: sum.Counted(), Paid: quantity.ShareOf(sum.Counted(), sum.Asked)}
	}
	paid, err := funds.SumHouseholds(s.DB.Read(ctx), model.Purpose{Type: model.ForEstate, ID: estateID})
	money.Gifts = paid.Gifts
	money.GiftsRefunded = paid.GiftsRefunded
	return money, err
}

func newPlannedMoney(plan projects.MoneyPlan) *PlannedMoney {
	if plan.IsEmpty() {
		return nil
	}
	planned := &PlannedMoney{Total: plan.Total, PerHome: plan.PerHome, Note: plan.Note, IsOfScheme: plan.IsOfScheme}
	for _, sum := range plan.Sources {
		planned.Sources = append(planned.Sources,
			PlannedSource{Source: sum.Source, Amount: sum.Amount, IsResidents: sum.IsResidents()})
	}
	return planned
}
