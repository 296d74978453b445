package surveys

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// ErrDraftOnPhone is returned for a draft response to an anonymous survey. Such a draft is stored only on the phone,
// because on the server it would be linked to its author.
var ErrDraftOnPhone = fault.New(fault.Conflict, "draft_stays_on_phone", "匿名问卷未完成的回答只保存在您的手机上")

const draftField vault.Field = "survey_draft.content"

// DraftAnswers is a resident's unfinished response to a survey.
type DraftAnswers struct {
	SurveyID   string          `json:"survey_id"`
	PropertyID string          `json:"property_id,omitempty"`
	Answers    opinion.Answers `json:"answers"`
	SavedAt    time.Time       `json:"saved_at"`
}

type begunContent struct {
	Home    string          `json:"home,omitempty"`
	Answers json.RawMessage `json:"answers"`
}

const (
	dropDraft = "DELETE FROM begun_responses WHERE survey_id = ? AND resident_id = ?"
	ownDraft  = "SELECT * FROM begun_responses WHERE survey_id = ? AND resident_id = ?"
	staleMark = `FROM begun_responses WHERE survey_id IN (SELECT id FROM surveys
WHERE closes_at <= ? OR closed_at IS NOT NULL)`
)

// SaveDraftAnswers stores a resident's unfinished response, encrypted, until it is submitted or the survey closes. The
// answers must be valid but need not be complete. Saving no answers deletes the draft.
func (s *Service) SaveDraftAnswers(ctx context.Context, caller model.Caller, v *model.Survey,
	r Reply) (*DraftAnswers, error) {
	if v.Anonymous {
		return nil, ErrDraftOnPhone
	}
	questions, err := Questions(v)
	if err != nil {
		return nil, err
	}
	answers, findings := opinion.CheckDraftAnswers(questions, r.Answers, r.Ticked)
	if err := refuseFindings(findings); err != nil {
		return nil, err
	}
	text, err := opinion.Encode(answers)
	if err != nil {
		return nil, err
	}
	content, err := json.Marshal(begunContent{r.PropertyID, json.RawMessage(text)})
	if err != nil {
		return nil, fmt.Errorf("write down a draft: %w", err)
	}
	b := &DraftAnswers{SurveyID: v.ID, PropertyID: r.PropertyID, Answers: answers, SavedAt: s.Now()}
	save := func(tx *gorm.DB) error {
		if err := s.holdOpen(tx, v); err != nil {
			return err
		}
		if r.PropertyID != "" {
			if _, err := s.homeOf(tx, v, caller, r.PropertyID); err != nil {
				return err
			}
		}
		if err := tx.Exec(dropDraft, v.ID, caller.ID).Error; err != nil || len(answers) == 0 {
			return err
		}
		return tx.Create(&model.BegunResponse{
			ID: store.NewID(), SurveyID: v.ID, ResidentID: caller.ID, Content: s.Vault.Encrypt(draftField, string(content)),
			UpdatedAt: b.SavedAt,
		}).Error
	}
	err = store.Tx(ctx, s.DB, save)
	if errors.Is(err, gorm.ErrDuplicatedKey) { // Two phones saved concurrently; retry once.
		err = store.Tx(ctx, s.DB, save)
	}
	return b, err
}

// ReadDraftAnswers returns a resident's unfinished response. It returns fault.ErrNotFound if there is none or the
// survey is not open. For an anonymous survey, it always returns ErrDraftOnPhone.
func (s *Service) ReadDraftAnswers(ctx context.Context, caller model.Caller, v *model.Survey) (*DraftAnswers, error) {
	switch {
	case v.Anonymous:
		return nil, ErrDraftOnPhone
	case v.StatusAt(s.Now()) != model.SurveyOpen:
		return nil, fault.ErrNotFound
	}
	row, err := store.One[model.BegunResponse](s.DB.Read(ctx), "a draft of survey "+v.ID, ownDraft, v.ID, caller.ID)
	if err != nil {
		return nil, err
	}
	plain, err := s.Vault.Decrypt(draftField, row.Content)
	if err != nil {
		return nil, fmt.Errorf("open draft %s: %w", row.ID, err)
	}
	var content begunContent
	if err := json.Unmarshal([]byte(plain), &content); err != nil {
		return nil, fmt.Errorf("read draft %s: %w", row.ID, err)
	}
	answers, err := opinion.Decode(string(content.Answers))
	return &DraftAnswers{SurveyID: v.ID, PropertyID: content.Home, Answers: answers, SavedAt: row.UpdatedAt}, err
}

// deleteDraft deletes a resident's draft response once the response has been submitted.
func deleteDraft(tx *gorm.DB, surveyID, residentID string) error {
	if residentID == "" {
		return nil
	}
	return store.Exec(tx, "drop a draft of survey "+surveyID, dropDraft, surveyID, residentID)
}

// dropStale deletes the draft responses of surveys that have closed.
func (s *Service) dropStale(ctx context.Context) error {
	now, stale := s.Now(), 0
	if err := s.DB.Read(ctx).Raw("SELECT COUNT(*) "+staleMark, now).Scan(&stale).Error; err != nil {
		return fmt.Errorf("look for stale drafts: %w", err)
	}
	if stale == 0 {
		return nil
	}
	return store.ExecInTx(ctx, s.DB, "drop stale drafts", "DELETE "+staleMark, now)
}
