package demo

import (
	"context"

	"gongdi/model"
	"gongdi/model/rule/assess"
)

// FreezeAssessment stores last month's performance scores (考核) of departments and communities as final (定稿). One
// department then objects and its objection is upheld, so a second version of the scores is stored.
func (s *Street) FreezeAssessment(ctx context.Context) error {
	today := s.today()
	lastDay := (today[:8] + "01").AddDays(-1)
	month, err := assess.ParsePeriod(string(lastDay[:7]))
	if err != nil {
		return err
	}
	community := model.Assessed{UnitKind: assess.Community, UnitCode: StreetCode + "001"}
	_, err = s.Assessment.RecordVisit(ctx, s.clerk, model.SupervisionVisit{Assessed: community,
		HeldOn: month.From.AddDays(7), Place: "临江花园", DueOn: month.From.AddDays(17)}, "公示栏未及时更新", nil)
	if err != nil {
		return err
	}
	if err := s.Assessment.Freeze(ctx, s.clerk, month, ""); err != nil {
		return err
	}
	if err := s.Assessment.FileObjection(ctx, s.water, month, "有一件诉求因抢修而延误，已事先报告"); err != nil {
		return err
	}
	frozen, err := s.Assessment.Table(ctx, s.clerk, month, 0)
	if err != nil {
		return err
	}
	for _, line := range frozen.Lines {
		if line.Objection == nil {
			continue
		}
		if err := s.Assessment.Answer(ctx, s.clerk, line.Objection, "情况属实，重新核对", true); err != nil {
			return err
		}
	}
	return s.Assessment.Freeze(ctx, s.clerk, month, "水务局异议成立")
}
