package voting

import (
	"errors"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// unentitledDetail is the detail text stored in a motion's event log when one ballot is voided because the person who
// cast it had no right to vote.
const unentitledDetail = "1 unentitled"

// StrikeBallot removes from the count the given versions of a voter's ballot, which were ruled invalid (作废). The vote's
// row must be locked, and its result not yet final (封存).
//
// Where possible it takes back just the invalid paper entries (录错撤回), so that a ballot which the owner really cast
// still counts. If an invalid version would still stand after that, it voids the voter's ballot
// instead. The argument reason may be printed in the vote's result, so it must not name anybody.
func (s *Service) StrikeBallot(r *endings.Run, m *model.Motion, voterID string, ballotIDs []string,
	reason string) error {
	voter, err := roll.LockVoter(s.DB, r.Tx, m.ID, voterID)
	if errors.Is(err, fault.ErrNotFound) {
		r.Describe("表决“%s”的名册已经更正，这张票不再计入，只作标记", m.Title)
		return nil
	}
	if err != nil {
		return err
	}
	plan, err := s.Ballots.PlanStrike(r.Tx, m.ID, voterID, ballotIDs)
	if err != nil {
		return err
	}
	if len(plan.Retract) == 0 && !plan.MustVoid {
		r.Describe("这张票在表决“%s”中已不再计入，只作标记", m.Title)
		return nil
	}
	// The seal is due, and nothing may be recorded after the end of counting.
	if m.StatusAt(s.Now()) == model.StatusClosed {
		return motion.ClosedError(m)
	}
	if plan.MustVoid {
		return motion.KeepAuthentic(r.Tx, s.Vault, m, func() error {
			return s.voidCurrentBallot(r, m, voter, ballotIDs, reason)
		})
	}
	r.Describe("撤回本户在表决“%s”中的纸质票，撤回后不能恢复；本户自己投过的票照常计入", m.Title)
	return s.Ballots.RetractStruck(r.Tx, r.Caller.ID, voter, plan, reason)
}

// voidCurrentBallot voids a voter's ballot, and notifies the owners unless a paper takes its place and no
// ballot of theirs is lost. This cannot be reverted, because the voiding becomes part of the vote's authenticated
// history.
func (s *Service) voidCurrentBallot(r *endings.Run, m *model.Motion, voter *model.RollVoter, ballotIDs []string,
	reason string) error {
	if err := s.Ballots.CheckAuthentic(r.Tx, voter); err != nil {
		return err
	}
	m.UpdatedAt = s.Now()
	hadPendingPaper := voter.OpenConflict > 0 || voter.Unconfirmed > 0
	voided := model.VoidedBallot{MotionID: m.ID, VoterID: voter.ID, Ref: voter.Ref, Reason: reason, VoidedAt: m.UpdatedAt}
	voiding, err := s.Ballots.VoidStruck(r.Tx, voided, voter, ballotIDs)
	if err != nil {
		return err
	}
	if voiding.HasPaper {
		r.Describe("作废本户在表决“%s”中的手机票，作废后不能恢复；本户的纸质票不受影响。结果公告写明作废", m.Title)
	} else {
		describeVoiding(r, m, hadPendingPaper)
	}
	event := model.MotionEvent{Kind: model.EventVoided, Reason: reason, Detail: unentitledDetail}
	if err := s.RecordEvent(r.Ctx, r.Tx, r.Caller, m, event); err != nil {
		return err
	}
	if err := motion.Save(r.Tx, m); err != nil {
		return err
	}
	if voiding.HasPaper && !voiding.HasLostOthers {
		return nil
	}
	return s.notifyOfVoiding(r.Tx, m, voided)
}

func describeVoiding(r *endings.Run, m *model.Motion, hadPendingPaper bool) {
	again := "本户可以重新投票"
	if !m.UpdatedAt.Before(m.ClosesAt) {
		again = "投票已经截止"
	}
	r.Describe("作废本户在表决“%s”中的票，更早的票也不再计入，作废后不能恢复；%s。结果公告写明作废，足以改变结论的，结果为待定", m.Title, again)
	if hadPendingPaper {
		r.Describe("本户待确认的纸质票一并作废，须重新录入")
	}
}

// StrikeCandidate withdraws a candidate from an election because the candidacy was ruled invalid (作废). The argument a
// is that candidacy. The candidate's votes are still published, but the candidate cannot be elected. If the election's
// result is already final (封存), or the election was cancelled, it is left unchanged.
func (s *Service) StrikeCandidate(r *endings.Run, a *model.Act, reason string) error {
	m, err := s.LockMotion(r.Tx, a.MotionID)
	if err != nil {
		return err
	}
	if m.Stage != model.StagePublished {
		r.Describe("“%s”已经结束，只作标记", a.Title)
		return nil
	}
	r.Describe("这位候选人退出“%s”：得票照常公布，但不能当选", a.Title)
	return motion.KeepAuthentic(r.Tx, s.Vault, m, func() error {
		return s.withdrawOption(r.Ctx, r.Tx, r.Caller, m, m.FindMotion(a.QuestionID), a.ID, reason)
	})
}
