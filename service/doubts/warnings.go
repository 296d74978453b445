package doubts

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/voting"
	"gongdi/service/voting/count"
)

// ListMatters returns a vote's disputed ballots and candidacies (存疑事项) that have no ruling yet, grouped by kind. The
// seal (封存) of an owners' vote waits for them; that of a poll only warns of them.
func (s *Service) ListMatters(db *gorm.DB, m *model.Motion) ([]way.Matter, error) {
	open, err := s.Find(db, Filter{MotionID: m.VoteID(), Status: model.DoubtOpen})
	if err != nil {
		return nil, err
	}
	denied := way.Matter{Code: way.DenialOpen, Message: "%d 户业主否认代录的票，尚未核实"}
	unwilling := way.Matter{Code: way.DenialOpen, Message: "%d 户业主否认同意过当候选人，尚未核实"}
	ballots := way.Matter{Code: way.DoubtOpen, Message: "%d 户的票可能不是有权的人所投，尚未核实"}
	candidates := way.Matter{Code: way.CandidateInDoubt, Message: "%d 名候选人已经去世或不再是产权人，尚未核实"}
	for _, d := range open {
		switch {
		case d.Cause == model.DoubtDenied && d.Latest().Kind == model.ActCandidacy:
			unwilling.Homes = append(unwilling.Homes, d.Label())
		case d.Cause == model.DoubtDenied:
			denied.Homes = append(denied.Homes, d.Label())
		case d.Latest().Kind == model.ActCandidacy:
			candidates.Homes = append(candidates.Homes, d.Label())
		default:
			ballots.Homes = append(ballots.Homes, d.Label())
		}
	}
	var matters []way.Matter
	for _, matter := range []way.Matter{denied, unwilling, ballots, candidates} {
		matter.Count = len(matter.Homes)
		if matter.Count > 0 {
			matter.Message = fmt.Sprintf(matter.Message, matter.Count)
			matters = append(matters, matter)
		}
	}
	return matters, nil
}

// CheckEntry returns a warning for each paper ballot or signed document entered by staff that is disputed (存疑事项)
// because its signer may not have been entitled to sign, for example because all the home's owners had died by its
// date. The filter f selects what is checked. A non-empty sheetID limits the check to one paper.
func (s *Service) CheckEntry(ctx context.Context, f Filter, sheetID string) ([]voting.SealWarning, error) {
	f.Status = model.DoubtOpen
	open, err := s.Find(s.DB.Read(ctx), f)
	var warnings []voting.SealWarning
	for _, d := range open {
		a := d.Latest()
		if d.Cause == model.DoubtNotEntitled && a.EnteredBy != "" && slices.Contains([]string{"", a.SheetID, a.ID}, sheetID) {
			warnings = append(warnings, voting.SealWarning{Code: string(d.Cause), Homes: []string{d.Label()},
				Message: d.describe() + "。已经录入，并列入“待核实”"})
		}
	}
	return warnings, err
}

// Summarize counts, for a vote whose result is sealed (封存), the disputes (存疑事项) that have no ruling yet and the ballots
// invalidated after sealing. It returns nil if there are none or the vote is not sealed.
func (s *Service) Summarize(ctx context.Context, m *model.Motion) (*count.ResultDoubts, error) {
	if m.SealedAt == nil {
		return nil, nil
	}
	all, err := s.Find(s.DB.Read(ctx), Filter{MotionID: m.VoteID()})
	sum := &count.ResultDoubts{Challenged: m.IsChallenged()}
	for _, d := range all {
		if d.Status == model.DoubtOpen {
			sum.Open++
		} else if d.Status == model.DoubtStruck && d.DecidedAt.After(*m.SealedAt) {
			sum.Struck++
		}
	}
	if err != nil || sum.Open+sum.Struck == 0 {
		return nil, err
	}
	var counts string
	if sum.Open > 0 {
		counts = fmt.Sprintf("有%d张票正在核实。", sum.Open)
	}
	if sum.Struck > 0 {
		counts += fmt.Sprintf("有%d张票在计票结束后查实作废。", sum.Struck)
	}
	sum.Notes = append([]string{counts + "原来的票数不变。"}, m.DescribeChallenges()...)
	return sum, nil
}

// ListDoubtedActs returns the latest act (a ballot, signature, pledge or the like) of each dispute (存疑事项) in an estate
// that has no ruling yet.
func (s *Service) ListDoubtedActs(db *gorm.DB, estateID string) ([]*model.Act, error) {
	open, err := s.Find(db, Filter{EstateID: estateID, Status: model.DoubtOpen})
	return slicex.Map(open, func(d *Doubt) *model.Act { return d.Latest() }), err
}
