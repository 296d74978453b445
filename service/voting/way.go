package voting

import (
	"context"
	"slices"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/notices"
)

// NewWayVote collects the facts about a vote that the package named way needs to determine the next step for staff
// (下一步). Pass the outcome from OutcomeOf or Decision.OutcomeFor. results holds notices that announce vote results;
// those about other votes are ignored.
func NewWayVote(m *model.Motion, outcome vote.Outcome, results []notices.ResultNotice, now time.Time) way.Vote {
	v := way.Vote{
		ID: m.VoteID(), Title: m.Title, IsAssembly: m.IsAssembly() || m.AssemblyID != "", State: wayState(m, outcome, now),
		OpensOn: quantity.DateOf(m.OpensAt), ClosesOn: lastDayBefore(m.ClosesAt), CountUntil: lastDayBefore(m.CountDue()),
		IsChallenged: m.IsChallenged(), Ticks: m.Ticks, IsPoll: !m.IsOwnersVote(), IsPostponed: m.PostponedFrom != nil,
	}
	if m.PublishedAt != nil {
		v.PublishedOn = quantity.DateOf(*m.PublishedAt)
	}
	if m.SealedAt != nil {
		v.SealedOn = quantity.DateOf(*m.SealedAt)
	}
	for _, n := range results {
		isOwn := n.MotionID == v.ID || n.MotionID == m.ID
		if isOwn && !n.IsDraft {
			v.ResultPosted = true
		}
	}
	return v
}

// FindResultNotice returns the notice that announces a vote's final result (封存): the latest published one, else a
// draft, else nil. If the decision was annulled (撤销), notices created before the annulment are ignored, because the
// owners must be informed again.
func (s *Service) FindResultNotice(ctx context.Context, m *model.Motion) (*notices.ResultNotice, error) {
	if m.SealedAt == nil {
		return nil, nil
	}
	results, err := notices.ListResultNotices(s.DB.Read(ctx), []string{m.ID, m.VoteID()})
	var found *notices.ResultNotice
	for _, n := range results {
		isOutdated := slices.ContainsFunc(m.Ends.Annulments, func(a model.Annulment) bool {
			return n.CreatedAt.Before(a.RecordedAt)
		})
		isPreferred := found == nil || found.IsDraft || !n.IsDraft
		if !isOutdated && isPreferred {
			found = &n
		}
	}
	return found, err
}

// lastDayBefore returns the last day of a period with the given exclusive end.
func lastDayBefore(end time.Time) quantity.Date { return quantity.DateOf(end.Add(-time.Millisecond)) }

var sealedStates = map[Verdict]way.VoteState{VerdictPassed: way.Passed, VerdictNotPassed: way.Failed,
	VerdictUndetermined: way.Undetermined, VerdictAnnulled: way.Annulled, VerdictReplaced: way.Replaced}

func wayState(m *model.Motion, outcome vote.Outcome, now time.Time) way.VoteState {
	switch status := m.StatusAt(now); {
	case m.Stage == model.StageDraft:
		return way.Draft
	case m.Stage == model.StageCancelled:
		return way.Cancelled
	case m.Stage == model.StageSealed:
		return sealedStates[VerdictOf(m.Stage, outcome)]
	case m.HoldReason != "":
		return way.Held
	case status == model.StatusScheduled || status == model.StatusOpen:
		return way.Open
	}
	return way.Counting
}
