package projects

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/schemes"
)

// MoneyPlan is the planned money of an estate's renewal, whether or not it has been received.
type MoneyPlan struct {
	Total      quantity.Fen        // 0 if it is not known
	Sources    []schemes.SourceSum // the largest first
	PerHome    string              // the residents' part for an average home; empty unless it is as in the schemes
	Note       string              // says what Total leaves out
	IsOfScheme bool                // no project has any money yet, so the figures are those of the published schemes
}

// IsEmpty reports whether nothing is planned.
func (p MoneyPlan) IsEmpty() bool { return p.Total == 0 && len(p.Sources) == 0 && p.Note == "" }

// sourceOfGroup names the source under which a group of a project's money is shown beside the ledger of money.
var sourceOfGroup = map[model.MoneyGroup]model.Source{model.FromTreasury: model.Fiscal, model.FromResidents: model.Cash,
	model.FromUnit: model.FromOriginalUnit, model.FromPipes: model.FromPipelines, model.FromSociety: model.FromCapital}

// ReadMoneyPlan returns an estate's one plan of money. It adds up the projects that are not stopped, as the county's
// sheet does. The published schemes stand in only while no project has any money.
func (s *Service) ReadMoneyPlan(ctx context.Context, estateID string) (MoneyPlan, error) {
	db := s.DB.Read(ctx)
	planned, err := readPlanned(db, "", "p.estate_id = ?", estateID)
	if err != nil {
		return MoneyPlan{}, err
	}
	voted, err := schemes.ReadEstateFinancing(db, s.Key, estateID)
	if err != nil {
		return MoneyPlan{}, err
	}
	if plan := sumProjects(planned, voted); !plan.IsEmpty() {
		return plan, nil
	}
	plan := MoneyPlan{Sources: voted.Sources, PerHome: voted.DescribePerHome(), IsOfScheme: true}
	for _, sum := range voted.Sources {
		plan.Total += sum.Amount
	}
	return plan, nil
}

// sumProjects adds up the money of an estate's projects. The ledger has one figure for all of the residents' money.
// While that equals the schemes' figure, they tell how much of it the homes pay themselves.
func sumProjects(planned []PlannedProject, voted schemes.Financing) MoneyPlan {
	var plan MoneyPlan
	byGroup := map[model.MoneyGroup]quantity.Fen{}
	lacksTotal := false
	for _, p := range planned {
		plan.Total += p.Own.Total
		for group, fen := range p.Own.ByGroup {
			byGroup[group] += fen
		}
		if p.Zone != nil {
			plan.Note = "另有“" + p.Zone.Name + "”共用投资 " + p.Zone.Total.String() + " 元，没有分到各小区"
		} else if p.Own.Total == 0 {
			lacksTotal = true
		}
	}
	if lacksTotal && plan.Total > 0 {
		plan.Note = cmp.Or(plan.Note, "另有项目未填总投资")
	}
	var ofResidents []schemes.SourceSum
	var residentsFen quantity.Fen
	for _, sum := range voted.Sources {
		if model.MoneyGroupOf(sum.Source) == model.FromResidents {
			ofResidents = append(ofResidents, sum)
			residentsFen += sum.Amount
		}
	}
	if byGroup[model.FromResidents] == residentsFen {
		plan.Sources = ofResidents
		plan.PerHome = voted.DescribePerHome()
		delete(byGroup, model.FromResidents)
	}
	for _, g := range model.MoneyGroups {
		if fen := byGroup[g.Group]; fen > 0 {
			plan.Sources = append(plan.Sources, schemes.SourceSum{Source: sourceOfGroup[g.Group], Amount: fen})
		}
	}
	slices.SortStableFunc(plan.Sources, func(a, b schemes.SourceSum) int { return cmp.Compare(b.Amount, a.Amount) })
	return plan
}

// DescribeDifference says how the money of an estate's newest project differs from what the owners passed. It is empty
// if they agree, or if the project has no money of its own. Which level of government pays is no difference.
func (s *Service) DescribeDifference(ctx context.Context, estateID string) (string, error) {
	db := s.DB.Read(ctx)
	planned, err := readPlanned(db, "", "p.estate_id = ?", estateID)
	if err != nil || len(planned) == 0 {
		return "", err
	}
	own := planned[0].Own
	if own.Total == 0 && !own.HasSources {
		return "", nil
	}
	approved, err := schemes.ApprovedIn(ctx, db, s.Key, estateID)
	if err != nil || len(approved) == 0 {
		return "", err
	}
	voted := newInvestment(sumSchemes(approved).budget)
	var changes []string
	compare := func(name string, before, now quantity.Fen) {
		if before != now {
			changes = append(changes, name+"表决时"+describeSum(before)+"，现在"+describeSum(now))
		}
	}
	if own.Total > 0 {
		compare("总投资", voted.Total, own.Total)
	}
	for _, g := range model.MoneyGroups {
		if own.HasSources {
			compare(g.Name+"出资", voted.ByGroup[g.Group], own.ByGroup[g.Group])
		}
	}
	if len(changes) == 0 {
		return "", nil
	}
	lead := "项目现在的计划和表决通过的方案不同："
	if len(approved) > 1 {
		lead = "项目现在的计划和表决通过的各方案合计不同："
	}
	return lead + strings.Join(changes, "；") + "。", nil
}

func describeSum(fen quantity.Fen) string {
	if fen == 0 {
		return "没有列"
	}
	return "是" + fen.Words()
}
