package surveys

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// IsCounting is model.Survey.IsCounting as an SQL condition on a survey with the alias v. Its parameters are @now, and
// @late, which is model.LateAnswerDays days earlier.
const IsCounting = `(v.has_papers = 1 AND v.stage = 'published' AND +v.motion_id = '' AND v.closed_at IS NULL
AND v.closes_at <= @now AND v.closes_at > @late)`

// recordPapers stores that a survey has paper forms, so that it is counted after its scheduled end. The caller must
// have locked the survey, unless HasPapers is set already.
func recordPapers(tx *gorm.DB, v *model.Survey) error {
	if v.HasPapers {
		return nil
	}
	v.HasPapers = true
	return store.Exec(tx, "record the papers of survey "+v.ID, "UPDATE surveys SET has_papers = 1 WHERE id = ?", v.ID)
}

// recordPrinting stores that a survey's form was printed. It returns ErrNotOpen if the survey has closed.
func (s *Service) recordPrinting(ctx context.Context, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		v, err := readSurvey(tx, s.DB.Locked(surveyByID), id)
		if err != nil {
			return err
		}
		if v.StatusAt(s.Now()) == model.SurveyClosed {
			return ErrNotOpen
		}
		return recordPapers(tx, v)
	})
}

// holdForTyping locks a survey, checks that staff may type its papers now, and returns its current row. They may while
// it is open or being counted and, if isLate is set, until FindLateDeadline.
func (s *Service) holdForTyping(tx *gorm.DB, v *model.Survey, isLate bool) (*model.Survey, error) {
	if v.Anonymous || isLate || !v.HasPapers {
		if err := s.DB.LockRows(tx, "surveys", "id = ?", v.ID); err != nil {
			return nil, err
		}
	}
	held, err := readSurvey(tx, s.DB.Shared(surveyByID), v.ID)
	if err != nil {
		return nil, err
	}
	now := s.Now()
	switch {
	case held.StatusAt(now) == model.SurveyOpen, held.IsCounting(now):
		return held, nil
	case isLate:
		return held, checkLateEntry(held, now)
	case held.Anonymous && held.HasResult(now):
		return nil, ErrNotOpen.WithDetail("问卷已经出结果，不能再录入或撤回")
	}
	return nil, ErrNotOpen
}

// BackfillCounting prepares the surveys of releases that recorded no printing. One that has not ended counts as
// printed. One that has ended keeps its result and its rules, and no paper starts its counting.
func (s *Service) BackfillCounting(ctx context.Context) error {
	const (
		keepResults = `UPDATE surveys SET closed_at = COALESCE(closed_at, closes_at), ended_uncounted = 1
WHERE motion_id = '' AND stage = 'published' AND has_papers = 0 AND (closed_at IS NOT NULL OR closes_at <= ?)`
		markPrinted = "UPDATE surveys SET has_papers = 1 WHERE motion_id = '' AND closed_at IS NULL"
	)
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := store.Exec(tx, "end the counting of closed surveys", keepResults, s.Now()); err != nil {
			return err
		}
		return store.Exec(tx, "mark running surveys as printed", markPrinted)
	})
}
