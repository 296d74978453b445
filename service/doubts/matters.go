package doubts

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/title"
	"gongdi/model/rule/way"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// ListMatters returns the doubts (存疑事项) that a vote's seal (封存) waits for, grouped by kind: the undecided ones about
// its ballots and candidates, and those that a pending confirmation or answer would raise.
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
	proposed, err := s.findProposedDoubts(db, m, open)
	if err != nil {
		return nil, err
	}
	questioned, err := s.findQuestionedVoters(db, m, open)
	if err != nil {
		return nil, err
	}
	var matters []way.Matter
	for _, matter := range []way.Matter{denied, unwilling, ballots, candidates, proposed, questioned} {
		matter.Count = len(matter.Homes)
		if matter.Count > 0 {
			matter.Message = fmt.Sprintf(m.Reword(matter.Message), matter.Count)
			matters = append(matters, matter)
		}
	}
	return matters, nil
}

// findProposedDoubts returns the matter of the deaths and unbindings that await a second clerk, and that would put a
// ballot or candidate of the vote in doubt. open holds the vote's open doubts.
func (s *Service) findProposedDoubts(db *gorm.DB, m *model.Motion, open []*Doubt) (way.Matter, error) {
	matter := way.Matter{Code: way.EndingWaiting, Message: "%d 户登记了去世或解除绑定，等同事复核"}
	proposals, err := s.Endings.ListProposed(db, m.EstateID, registry.KindDeath, registry.KindBindingEnd)
	if err != nil || len(proposals) == 0 {
		return matter, err
	}
	for _, r := range proposals {
		r.Status = model.EndingEffective
		r.EffectiveAt = new(s.Now())
	}
	titles, err := s.readTitles(db, []string{m.EstateID}, proposals...)
	if err != nil {
		return matter, err
	}
	raised, err := s.listFurtherDoubts(db, m, titles, open)
	if err != nil {
		return matter, err
	}
	matter.Homes = listLabels(raised)
	addProposer := registry.WithDeparture(func(r *endings.Run, departure *registry.Departure) error {
		isAtHome := func(d *Doubt) bool { return slices.Contains(departure.Homes, d.Latest().PropertyID) }
		if slices.ContainsFunc(raised, isAtHome) {
			matter.StaffIDs = slicex.AppendNew(matter.StaffIDs, r.RequestedBy)
		}
		return nil
	})
	for _, r := range proposals {
		if err := addProposer(r); err != nil {
			return matter, err
		}
	}
	return matter, nil
}

// findQuestionedVoters returns the matter of the owners whom a newer list calls tenants, and whose ballots would be in
// doubt if a clerk confirmed that. A tenant may answer a poll, so a poll has no such matter.
func (s *Service) findQuestionedVoters(db *gorm.DB, m *model.Motion, open []*Doubt) (way.Matter, error) {
	matter := way.Matter{Code: way.OwnerQuestioned, Message: "%d 户已投票，新名册却说所列产权人是租户或家属，尚未确认"}
	if !m.IsOwnersVote() {
		return matter, nil
	}
	questions, err := registry.ListOwnerQuestions(db, []string{m.EstateID})
	questions = slicex.Filter(questions, func(q registry.OwnerQuestion) bool { return q.IsOpen })
	if err != nil || len(questions) == 0 {
		return matter, err
	}
	titles, err := s.readTitles(db, []string{m.EstateID})
	if err != nil {
		return matter, err
	}
	for _, q := range questions {
		if err := titles.AddTenant(q, title.Entry{ID: q.OwnerID, At: s.Now()}, !q.HasOther); err != nil {
			return matter, err
		}
	}
	raised, err := s.listFurtherDoubts(db, m, titles, open)
	matter.Homes = listLabels(raised)
	return matter, err
}

// listFurtherDoubts returns the doubts about a vote that follow from the given histories, and are not open already.
func (s *Service) listFurtherDoubts(db *gorm.DB, m *model.Motion, titles registry.OwnershipHistories,
	open []*Doubt) ([]*Doubt, error) {
	stored, err := readStored(db, "motion_id = ?", m.VoteID())
	if err != nil {
		return nil, err
	}
	f := Filter{MotionID: m.VoteID()}
	all, err := s.deriveDoubts(db, []string{m.EstateID}, titles, f, stored)
	return slicex.Filter(all, func(d *Doubt) bool { return f.matches(d) && findDoubtByID(open, d.ID) == nil }), err
}

func listLabels(doubts []*Doubt) []string {
	return slicex.SortUnique(slicex.Map(doubts, (*Doubt).Label))
}
