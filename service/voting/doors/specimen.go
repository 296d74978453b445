package doors

import (
	"context"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
)

// Specimen returns a motion's specimen ballot (样票) for a made-up voter. A "not valid" notice replaces the code that
// identifies a real paper ballot, so a specimen cannot be entered.
func (s *Service) Specimen(ctx context.Context, m *model.Motion) (document.Papers, error) {
	notes, err := s.readLiftNotes(s.DB.Read(ctx), m)
	if err != nil {
		return document.Papers{}, err
	}
	papers, err := s.papersOf(s.DB.Read(ctx), []*model.Motion{m})
	if err != nil {
		return papers, err
	}
	papers.Specimen = true
	papers.Voters = []document.PaperVoter{{
		Code: "样票，投票无效", Homes: []document.PaperHome{{Label: "某栋某室"}}, Owners: []string{"某业主"},
		Area: quantity.Area(8000), Notes: notes.forHomes(nil),
	}}
	if !m.IsOwnersVote() {
		papers.Voters[0].Code = "样表，填写无效"
	}
	papers.PhoneCode, err = s.phoneCode(ctx, m)
	return papers, err
}

// SelectionOf returns a motion's options and seats in their printed form, or nil for a motion without options.
func SelectionOf(m *model.Motion) *document.Selection {
	if !m.HasOptions() {
		return nil
	}
	c := m.Contest
	out := &document.Selection{
		Election: m.Method == vote.Election, Seats: c.Seats, Alternates: c.Alternates,
		BySumOfShares: c.Order == vote.SumOfShares, TiesByLot: c.Tie == vote.ByLot,
	}
	for _, o := range c.Options {
		out.Options = append(out.Options, document.Option{Label: o.Label, Detail: o.FullDetail(),
			Financing: o.Financing, Building: o.Building, Withdrawn: o.Withdrawn})
	}
	return out
}
