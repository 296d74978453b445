package waiting

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry/binding"
)

// Errors returned when an unverified resident submits an answer to a poll or survey.
var (
	ErrNameNeeded   = fault.New(fault.Conflict, "name_needed", "请先留个姓名，再回答")
	ErrDecided      = fault.New(fault.Conflict, "answer_decided", "社区已经核对过您的回答，不能再改了。要改请联系社区")
	ErrTooManyHomes = fault.New(fault.Conflict, "too_many_homes", "一个微信最多替三户回答，别的房子请联系社区")
)

// mostHomes is the maximum number of homes for which one account may answer a poll or survey without being verified.
// Withdrawn and rejected answers count too.
const mostHomes = 3

// Answer stores or changes the caller's answer to a poll (意愿征询) or survey while the caller's request to be linked to
// the home (绑定申请) is still pending. A clerk decides later whether the answer counts. The response reveals nothing to
// the unverified caller about the owners' list, or about what the home has already answered.
func (s *Service) Answer(ctx context.Context, caller model.Caller, bindingID string, subject Subject,
	c Content) (OwnAnswer, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (none OwnAnswer, _ error) {
		b, err := s.Bindings.LockRequest(tx, caller.ID, bindingID)
		if err != nil {
			return none, err
		}
		if b.Status != model.BindingPending {
			return none, binding.ErrBindingDecided
		}
		if b.Name == "" {
			return none, ErrNameNeeded
		}
		q, err := findQuestion(tx, subject, b.PropertyID, "body")
		if errors.Is(err, fault.ErrNotFound) {
			return none, fault.InvalidField("body", "没有这项征询或问卷，或者它不问这一户")
		}
		if err != nil {
			return none, err
		}
		now := s.Now() // read before the check, so that no answer is dated after the closing time
		if err := s.admit(tx, q, b, c); err != nil {
			return none, err
		}
		if err := s.storeAnswer(tx, b, subject, c, now); err != nil {
			return none, err
		}
		own := q.describe(now)
		own.State = stateWaiting
		own.AnsweredAt = &now
		return own, nil
	})
}

// admit validates an unverified resident's answer to a poll or survey: the poll or survey must be open, and c must be a
// valid answer to it. An attempt to close the poll or survey waits until this transaction ends.
func (s *Service) admit(tx *gorm.DB, q Question, b *model.Binding, c Content) error {
	hasChoice := c.Choice != "" || len(c.Items) > 0
	switch {
	case q.Survey != nil && hasChoice:
		return fault.InvalidField("body.choice", "问卷只填各题的回答")
	case q.Survey != nil:
		return s.Surveys.AdmitWaiting(tx, q.Survey, b.ResidentID, c.toForm(b.PropertyID))
	case c.Choice == "":
		return fault.InvalidField("body.choice", "请选同意、不同意或弃权")
	}
	if err := s.Ballots.ValidateVote(tx, c.toVote(q.Motion.ID, q.voterID)); err != nil {
		return err
	}
	form := c.toForm(b.PropertyID)
	form.AuthorID = b.ResidentID
	return s.Surveys.NoteWaitingDanger(tx, q.Motion.ID, form)
}

const answersOfAccount = "SELECT * FROM waiting_answers WHERE resident_id = ? AND +motion_id = ? AND +survey_id = ?"

func (s *Service) storeAnswer(tx *gorm.DB, b *model.Binding, subject Subject, c Content, now time.Time) error {
	var earlier []model.WaitingAnswer
	err := tx.Raw(s.DB.Locked(answersOfAccount), b.ResidentID, subject.MotionID, subject.SurveyID).Scan(&earlier).Error
	if err != nil {
		return fmt.Errorf("read an account's waiting answers: %w", err)
	}
	text, err := json.Marshal(c)
	if err != nil {
		return fmt.Errorf("encode a waiting answer: %w", err)
	}
	row := &model.WaitingAnswer{MotionID: subject.MotionID, SurveyID: subject.SurveyID, ResidentID: b.ResidentID,
		PropertyID: b.PropertyID, BindingID: b.ID, State: model.AnswerWaiting, AnsweredAt: now,
		Content: s.Vault.Encrypt(contentField, string(text))}
	otherHomes := map[string]bool{}
	for _, a := range earlier {
		switch {
		case a.State == model.AnswerOwn:
		case a.PropertyID != b.PropertyID:
			otherHomes[a.PropertyID] = true
		case isFinal(&a, b.ID):
			return ErrDecided
		case a.State == model.AnswerWaiting:
			row.ID = a.ID
		}
	}
	if row.ID != "" {
		return saveAnswer(tx, row)
	}
	if len(otherHomes) >= mostHomes {
		return ErrTooManyHomes
	}
	row.ID = store.NewID()
	return store.Create(tx, "store a waiting answer", row)
}

// isFinal reports whether an unverified resident's earlier answer to a poll or survey prevents her from answering
// again. An accepted answer always does. A rejected, withdrawn or lapsed answer does so only if it was given under
// bindingID, her current request to link her account to the home (绑定申请). So a resident who mistyped her name can make a
// new request and answer again.
func isFinal(a *model.WaitingAnswer, bindingID string) bool {
	wasRefused := a.State != model.AnswerWaiting && a.BindingID == bindingID
	return a.State == model.AnswerAccepted || wasRefused
}
