package assessment

import (
	"context"
	"fmt"
	"maps"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/assess"
	"gongdi/service/projects"
	"gongdi/service/reporting"
	"gongdi/service/support/access"
)

const estatesOfArea = `SELECT id, name, area_code FROM estates WHERE area_code BETWEEN ? AND name <> ?
ORDER BY name, id`

// countSatisfaction computes each community's residents' satisfaction rate (满意率) for the assessment period p, and
// stores it among the indicator counts in f. It combines the rates that the community's estates had at the end of the
// period. An estate is left out if its rate comes from a survey that ended before the period began.
func (s *Service) countSatisfaction(ctx context.Context, db *gorm.DB, f facts, p assess.Period, area string) error {
	var estates []model.Estate
	if err := db.Raw(estatesOfArea, access.Area(area), reporting.TrialEstate).Scan(&estates).Error; err != nil {
		return fmt.Errorf("list the estates of area %s: %w", area, err)
	}
	ids := slicex.Map(estates, func(e model.Estate) string { return e.ID })
	rates, err := s.Projects.ReadRates(ctx, ids, p.Until.Start())
	if err != nil {
		return err
	}
	maps.DeleteFunc(rates, func(_ string, r *projects.Rate) bool { return !r.HasAnswers() || r.EndedOn < p.From })
	if err := s.Projects.AddEntered(ctx, rates); err != nil {
		return err
	}
	f[assess.SurveySatisfaction] = map[string]fact{}
	for unit, own := range slicex.GroupBy(estates, func(e model.Estate) string { return e.AreaCode }) {
		f[assess.SurveySatisfaction][unit] = newSatisfactionFact(own, rates)
	}
	return nil
}

func newSatisfactionFact(estates []model.Estate, rates map[string]*projects.Rate) fact {
	var f fact
	var counted []*projects.Rate
	for _, e := range estates {
		r := rates[e.ID]
		switch {
		case r == nil:
			continue
		case r.DescribeLack() != "":
			f.note += e.Name + "未计入：" + r.DescribeLack() + "。"
			continue
		case r.DescribeSource() != "":
			f.note += e.Name + "：" + r.DescribeSource() + "。"
		}
		counted = append(counted, r)
		route := staffRoutePrefix + "estates/" + e.ID + "/way"
		if r.Survey != nil {
			route = staffRoutePrefix + "surveys/" + r.Survey.ID + "/results"
		}
		f.shown = slicex.AppendNew(f.shown, route)
	}
	if sum := projects.SumRates(counted...); sum.Valid > 0 {
		f.Share = assess.Share{Num: sum.Numerator(), Den: sum.Valid}
		f.note = sum.Describe() + "；百分率四舍五入。" + f.note
	}
	return f
}
