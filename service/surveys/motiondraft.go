package surveys

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const followDraft = `UPDATE surveys SET area_code = ?, audience_type = ?, audience_id = ?, audience_label = ?,
opens_at = ?, closes_at = ? WHERE motion_id = ?`

// FollowDraft copies a draft motion's community, scope and period to the questionnaire that is handed out with its
// ballot (一户一表), if it has one.
func (s *Service) FollowDraft(tx *gorm.DB, m *model.Motion) error {
	return store.Exec(tx, "move the questionnaire of motion "+m.ID, followDraft, m.AreaCode, m.ScopeType, m.ScopeID,
		m.ScopeLabel, m.OpensAt, m.ClosesAt, m.ID)
}

// CopyToMotion copies the questionnaire of the motion fromID, if it has one, to the draft motion m.
func (s *Service) CopyToMotion(ctx context.Context, tx *gorm.DB, caller model.Caller, fromID string,
	m *model.Motion) error {
	from, err := OfMotion(tx, fromID)
	if from == nil || err != nil {
		return err
	}
	v := &model.Survey{
		ID: store.NewID(), MotionID: m.ID, FollowsID: from.ID, Version: from.Version + 1, Stage: model.SurveyDraft,
		Title: from.Title, Intro: from.Intro, Unit: from.Unit, FairlyCounts: from.FairlyCounts, Questions: from.Questions,
		AreaCode: m.AreaCode, AudienceType: from.AudienceType, AudienceID: m.ScopeID, AudienceLabel: m.ScopeLabel,
		OpensAt: m.OpensAt, ClosesAt: m.ClosesAt, CreatedBy: caller.ID, CreatedAt: m.CreatedAt, UpdatedAt: m.CreatedAt,
	}
	if err := tx.Create(v).Error; err != nil {
		return fmt.Errorf("copy survey %s: %w", from.ID, err)
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.WriteSurveys, v, "copy", "")
}
