package surveys

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// Errors that keep the papers of anonymous surveys apart from doors.
var (
	ErrNoDoors = fault.New(fault.Conflict, "survey_anonymous", "匿名问卷不记门牌，没有各户的名单；纸质问卷请不带门牌录入")
	ErrNamed   = fault.New(fault.Conflict, "survey_not_anonymous", "这是实名问卷，请按门牌录入")
	ErrFull    = fault.New(fault.Conflict, "survey_papers_full", "纸质问卷的份数已经和户数一样多，不能再录入；录重了的请先撤回")
)

// AddPaper stores a paper of an anonymous survey that is open or being counted, without a door. A household survey
// takes at most as many papers as it has homes; phone answers do not count towards that limit.
func (s *Service) AddPaper(ctx context.Context, caller model.Caller, v *model.Survey,
	form FilledForm) (paperID string, _ error) {
	if !v.Anonymous {
		return "", ErrNamed
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		held, err := s.holdForTyping(tx, v, false)
		if err != nil {
			return "", err
		}
		if err := recordPapers(tx, held); err != nil {
			return "", err
		}
		_, answers, err := form.validateFilled(v)
		if err != nil {
			return "", err
		}
		came, err := readTurnout(tx, v.ID)
		if err != nil {
			return "", err
		}
		if v.Unit == model.PerHousehold && came.Papers >= v.Base {
			return "", ErrFull
		}
		paper := model.SurveyPaper{ID: store.NewID(), SurveyID: v.ID, EnteredBy: caller.ID, EnteredAt: s.Now()}
		if paper.Content, err = s.encryptAnonymousAnswer(answers); err != nil {
			return "", err
		}
		if err := tx.Create(&paper).Error; err != nil {
			return "", fmt.Errorf("store a paper of survey %s: %w", v.ID, err)
		}
		return paper.ID, s.Audit.RecordOn(ctx, tx, caller, model.EnterSurveys, v, "add_unnamed_paper", "")
	})
}

// wherePapersOf returns the SQL condition for the papers that the caller may list and take back: all of a survey that
// the caller manages, and otherwise those that the caller entered.
func wherePapersOf(caller model.Caller, v *model.Survey) (string, []any) {
	if caller.Role.May(model.WriteSurveys) && caller.Covers(v.AreaCode) {
		return "survey_id = ?", []any{v.ID}
	}
	return "survey_id = ? AND entered_by = ?", []any{v.ID, caller.ID}
}

// ListPapers returns a page of the papers of an anonymous survey that the caller may take back, the latest first and
// without their answers.
func (s *Service) ListPapers(ctx context.Context, caller model.Caller, v *model.Survey,
	offset, limit int) ([]model.SurveyPaper, int64, error) {
	if !v.Anonymous {
		return nil, 0, ErrNamed
	}
	where, args := wherePapersOf(caller, v)
	return store.Page[model.SurveyPaper](s.DB.Read(ctx), store.List{
		Of: "the papers of survey " + v.ID, Columns: "id, entered_by, entered_at",
		From: "FROM survey_papers WHERE " + where, Args: args, Order: "entered_at DESC, id DESC",
	}, offset, limit)
}

// DeletePaper takes back a paper of an anonymous survey that is open or being counted.
func (s *Service) DeletePaper(ctx context.Context, caller model.Caller, v *model.Survey, paperID string) error {
	where, args := wherePapersOf(caller, v)
	args = append(args, paperID)
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if _, err := s.holdForTyping(tx, v, false); err != nil {
			return err
		}
		err := store.ExecOrFail(tx, fault.ErrNotFound, "take back a paper of survey "+v.ID,
			"DELETE FROM survey_papers WHERE "+where+" AND id = ?", args...)
		if err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterSurveys, v, "delete_unnamed_paper", "")
	})
}
