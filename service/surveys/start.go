package surveys

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// Errors that reject starting an estate's satisfaction survey.
var (
	ErrRunning = fault.New(fault.Conflict, "survey_running", "这个小区已有进行中的满意度调查，不重复发起")
	ErrNoHomes = fault.New(fault.Conflict, "survey_without_homes", "这个小区的名册里没有住宅，请先导入名册")
)

// StartSatisfaction creates and publishes the short satisfaction survey for one estate. It opens at once and is not
// anonymous, and staff may read its answers by door number. It returns ErrRunning if a published survey of overall
// satisfaction covers the whole estate and has no result yet. A failure leaves no draft.
func (s *Service) StartSatisfaction(ctx context.Context, caller model.Caller, estateID string, closesAt time.Time,
	fairlyCounts bool) (*model.Survey, error) {
	t, err := TemplateOf("satisfaction_short")
	if err != nil {
		return nil, err
	}
	draft, err := s.newDraft(ctx, caller, Draft{Title: t.Title, Intro: t.Intro, Unit: t.Unit, Questions: t.Questions,
		AudienceType: model.ToEstate, AudienceID: estateID, ByDoor: true, FairlyCounts: fairlyCounts,
		OpensAt: s.Now(), ClosesAt: closesAt})
	if err != nil {
		return nil, err
	}
	draft.Title = fmt.Sprintf("%.80s%s", draft.AudienceLabel, t.Title) // a title has at most 100 characters
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Survey, error) {
		if err := s.checkNoneRuns(tx, estateID); err != nil {
			return nil, err
		}
		v := new(*draft)
		if err := s.publishDraft(tx, v); err != nil {
			return nil, err
		}
		if v.Base == 0 {
			return nil, ErrNoHomes
		}
		if err := tx.Create(v).Error; err != nil {
			return nil, fmt.Errorf("start a survey in estate %s: %w", estateID, err)
		}
		return v, s.Audit.RecordOn(ctx, tx, caller, model.WriteSurveys, v, "publish", "")
	})
}

// checkNoneRuns returns ErrRunning if a published survey of overall satisfaction covers the whole estate and has no
// result yet. It locks the estate, so that the second of two concurrent starts sees the first.
func (s *Service) checkNoneRuns(tx *gorm.DB, estateID string) error {
	if err := s.DB.LockRows(tx, "estates", "id = ?", estateID); err != nil {
		return err
	}
	all, err := s.ListByEstate(tx, []string{estateID})
	if err != nil {
		return err
	}
	if e := FindLatestRound(all[estateID]); e != nil && !e.Survey.HasResult(s.Now()) {
		return ErrRunning.WithExtra("survey_id", e.Survey.ID)
	}
	return nil
}

// FindLatestRound returns, among an estate's published surveys of overall satisfaction with its renewal, the one that
// ends last, or nil. Pass it the estate's list from ListByEstate.
func FindLatestRound(all []EstateSurvey) *EstateSurvey {
	for i := range all {
		e := &all[i]
		if e.Rated != nil && e.Rated.IsOverall() && e.Survey.Stage != model.SurveyDraft {
			return e
		}
	}
	return nil
}
