package waiting

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/waiting/answercount"
)

// FollowRequest updates the poll and survey answers that a resident gave while their request to link the account to a
// home (绑定申请) was pending. It runs in the transaction that replaces, decides or ends the request. If the resident is
// now verified, the answers are submitted as their own where the poll or survey allows it. If the request was rejected
// or ended, the answers are rejected or withdrawn.
func (s *Service) FollowRequest(tx *gorm.DB, bindingID string) error {
	const query = `SELECT w.id FROM bindings b CROSS JOIN waiting_answers w ON w.resident_id = b.resident_id
AND w.property_id = b.property_id WHERE b.id = ? AND w.state = 'waiting'`
	var ids []string
	if err := tx.Raw(query, bindingID).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find the waiting answers of binding %s: %w", bindingID, err)
	}
	return s.followAll(tx, ids)
}

func (s *Service) followAll(tx *gorm.DB, ids []string) error {
	if len(ids) == 0 {
		return nil
	}
	answers, err := s.lockAnswers(tx, ids)
	if err != nil {
		return err
	}
	claimants, err := s.readClaimants(tx, answers)
	if err != nil {
		return err
	}
	for _, a := range answers {
		if err := s.follow(tx, a, claimants[a.claim()]); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) follow(tx *gorm.DB, a *answer, c *binding.Claimant) error {
	if a.State != model.AnswerWaiting {
		return nil
	}
	if end := findEnd(a, c); end != "" {
		return s.settle(tx, a, end)
	}
	a.BindingID = c.Request.ID
	if c.Request.Status != model.BindingVerified {
		return saveAnswer(tx, &a.WaitingAnswer)
	}
	err := s.submitAsOwn(tx, a)
	if err == nil {
		return s.settle(tx, a, model.AnswerOwn)
	}
	if !isRefusal(err) {
		return err
	}
	return s.leaveWaiting(tx, a)
}

// leaveWaiting stores an answer that could not become its verified author's own, and tells her if another answer counts
// instead. It stays in the clerk's list, because that other answer may yet be taken back.
func (s *Service) leaveWaiting(tx *gorm.DB, a *answer) error {
	if err := saveAnswer(tx, &a.WaitingAnswer); err != nil {
		return err
	}
	saved, err := s.readAnswers(tx, "w.id = @key", a.ID) // its rank is that of the request which it now refers to
	if err != nil || !saved[0].IsAnswered {
		return err
	}
	return s.notifyAuthor(tx, a, false)
}

// isRefusal reports whether err is a refusal rather than a system failure. err comes from submitting an answer that a
// resident gave while unverified, now that the resident is verified. The answer is refused if, for example, the poll or
// survey has closed, or an owner has answered for the home. It then keeps waiting for a clerk to accept or reject it.
func isRefusal(err error) bool {
	var refusal *fault.Error
	return errors.As(err, &refusal) && refusal.Kind != fault.Unavailable
}

// findEnd returns the final state of an unverified resident's answer to a poll or survey that no clerk has decided, or
// "" if the answer can still wait.
//   - The answer lapses if the time for accepting it has passed, or if the home has left the voter roll or survey.
//   - It is refused if staff refused the resident's request to link their account to the home (绑定申请), or a change
//     record (变更登记) ended that request.
//   - It is withdrawn if that request ended in another way.
func findEnd(a *answer, c *binding.Claimant) model.AnswerState {
	hasLeftRoll := a.MotionID != "" && a.VoterID == ""
	hasLeftSurvey := a.SurveyID != "" && !a.IsInSurvey
	switch {
	case !a.IsInTime, hasLeftRoll, hasLeftSurvey:
		return model.AnswerLapsed
	case c.Request.Status == model.BindingRejected, c.Request.EndingID != "":
		return model.AnswerRefused
	case c.Request.Status == model.BindingEnded:
		return model.AnswerWithdrawn
	}
	return ""
}

func (s *Service) submitAsOwn(tx *gorm.DB, a *answer) error {
	c, err := s.decryptContent(a)
	if err != nil {
		return err
	}
	if a.MotionID != "" {
		return s.Ballots.CastWaiting(tx, a.ResidentID, c.toVote(a.MotionID, a.VoterID), a.AnsweredAt)
	}
	return s.Surveys.RespondWaiting(tx, a.ResidentID, a.SurveyID, c.toForm(a.PropertyID), a.AnsweredAt)
}

// FollowEntry tells an unverified resident that their answer, which a clerk had accepted, no longer counts because
// staff overwrote or retracted it. If counts is true, it tells them that the answer counts again. entryID is the id of
// the ballot or survey response created from the answer. It sends nothing if the resident has closed the account. It
// runs in the transaction that makes the change.
func (s *Service) FollowEntry(tx *gorm.DB, entryID string, counts bool) error {
	answers, err := s.readAnswers(tx, "w.entry_id = @key AND w.resident_id <> ''", entryID)
	if err != nil || len(answers) == 0 {
		return err
	}
	if !counts && !answers[0].IsOverridden { // a verified resident's own answer replaced it
		return nil
	}
	if hasLeft, err := identity.HasLeft(tx, answers[0].ResidentID); err != nil || hasLeft {
		return err
	}
	return s.notifyAuthor(tx, answers[0], counts)
}

// WithdrawAll withdraws the poll and survey answers that a resident gave while unverified and that no clerk has
// accepted or rejected yet. It is called when the resident closes the account, after the account's binding requests
// (绑定申请) have been ended.
func (s *Service) WithdrawAll(tx *gorm.DB, residentID string) error {
	var ids []string
	if err := tx.Raw("SELECT id FROM waiting_answers WHERE resident_id = ?", residentID).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find an account's waiting answers: %w", err)
	}
	return s.followAll(tx, ids)
}

// ReviewImpostor runs when an account is unlinked from homes (解绑) because it belongs to an impostor. The account may
// have answered polls for those homes while unverified. For each such answer that a clerk accepted, it
// creates a task to check the answer with the real owner. It skips answers that were overridden since, for example
// retracted by staff.
func (s *Service) ReviewImpostor(r *endings.Run, d *registry.Departure) error {
	if r.Cause != binding.CauseNotThePerson {
		return nil
	}
	answers, err := s.readAnswers(r.Tx, "w.resident_id IN @key AND +w.state = 'accepted' AND +w.survey_id = ''",
		d.Accounts)
	if err != nil {
		return err
	}
	for _, a := range answers {
		if a.IsOverridden || !slices.Contains(d.Homes, a.PropertyID) {
			continue
		}
		link := "/motions/" + a.MotionID
		if err := r.AddTask("该账号替"+a.Label+"回答过“"+a.Title+"”并已计入，请向业主核实；尚未结束的可以撤回", link); err != nil {
			return err
		}
	}
	return nil
}

// Operations that erase the personal data in unverified residents' answers to polls and surveys. The rows remain,
// because the results report how many such answers there were.
var (
	EraseContent = store.EmptyColumns("waiting_answers", "content")
	EraseAuthor  = store.EmptyColumns("waiting_answers", "resident_id", "binding_id", "name", "phone")
)

const (
	overdueAnswers = "SELECT w.id FROM " + answercount.Tables + " WHERE w.state = 'waiting' AND (NOT " +
		answercount.IsInTime + `
OR NOT EXISTS (SELECT 1 FROM bindings b WHERE b.id = w.binding_id AND b.status IN ('pending', 'verified'))) LIMIT 500`
	idleRequests = `SELECT b.id FROM bindings b WHERE b.status = 'pending' AND b.to_answer = 1 AND b.created_at <= @since
AND NOT EXISTS (SELECT 1 FROM waiting_answers w WHERE w.resident_id = b.resident_id AND w.property_id = b.property_id
AND (w.answered_at > @since OR w.state = 'waiting')) LIMIT 500`
)

// EndOverdue cleans up after unverified residents who answered polls or surveys. First, it closes answers that still
// await a clerk although the deadline has passed, or the resident's request to be linked to the home (绑定申请) has ended.
// Second, it ends pending requests that were made only in order to answer, once they have been unused for a year. One
// call handles at most 500 answers and 500 requests.
func (s *Service) EndOverdue(ctx context.Context) error {
	var answers, requests []string
	db := s.DB.Read(ctx)
	if err := db.Raw(overdueAnswers, answercount.Parameters(s.Now())).Scan(&answers).Error; err != nil {
		return fmt.Errorf("find overdue waiting answers: %w", err)
	}
	if err := db.Raw(idleRequests, map[string]any{"since": s.Now().AddDate(-1, 0, 0)}).Scan(&requests).Error; err != nil {
		return fmt.Errorf("find idle requests: %w", err)
	}
	if len(answers)+len(requests) == 0 {
		return nil
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := s.followAll(tx, answers); err != nil {
			return err
		}
		return s.Bindings.EndIdleRequests(tx, requests)
	})
}
