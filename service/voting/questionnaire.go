package voting

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/surveys"
	"gongdi/service/voting/motion"
)

// WriteQuestionnaire creates a draft questionnaire. If d.MotionID is set, the questionnaire is attached to that
// willingness poll (意愿征询).
func (s *Service) WriteQuestionnaire(ctx context.Context, caller model.Caller, d surveys.Draft) (*model.Survey, error) {
	if err := s.checkQuestionnaire(ctx, caller, "", &d); err != nil {
		return nil, err
	}
	return s.Surveys.Write(ctx, caller, d)
}

// ReplaceQuestionnaire replaces the whole content of a draft questionnaire, including the motion that it is attached
// to.
func (s *Service) ReplaceQuestionnaire(ctx context.Context, caller model.Caller, id string,
	d surveys.Draft) (*model.Survey, error) {
	if err := s.checkQuestionnaire(ctx, caller, id, &d); err != nil {
		return nil, err
	}
	return s.Surveys.Rewrite(ctx, caller, id, d)
}

const carriedAlready = "SELECT COUNT(*) FROM surveys WHERE motion_id = ? AND id <> ?"

// checkQuestionnaire validates a questionnaire that is to be attached to a motion, and sets its period to the motion's.
func (s *Service) checkQuestionnaire(ctx context.Context, caller model.Caller, id string, d *surveys.Draft) error {
	if d.MotionID == "" {
		return nil
	}
	const location = "body.motion_id"
	m, err := s.FindForStaff(ctx, caller, d.MotionID)
	switch {
	case errors.Is(err, fault.ErrNotFound):
		return fault.InvalidField(location, "没有这个事项")
	case err != nil:
		return err
	case m.IsOwnersVote():
		return fault.InvalidField(location, "只有意愿征询可以附问卷，业主共同决定事项不能")
	case d.Unit != model.PerHousehold || d.Anonymous:
		return fault.InvalidField("body.unit", "附在征询表上的问卷应按户作答、不匿名")
	case string(d.AudienceType) != string(m.ScopeType) || d.AudienceID != m.ScopeID:
		return fault.InvalidField("body.audience", "应与征询事项的范围一致")
	}
	d.OpensAt, d.ClosesAt = m.OpensAt, m.ClosesAt
	d.Carrying = func(tx *gorm.DB) error {
		m, err := s.LockMotion(tx, d.MotionID)
		if err == nil && m.Stage != model.StageDraft {
			err = motion.ErrNotDraft
		}
		if err != nil {
			return err
		}
		var others int
		if err := tx.Raw(carriedAlready, d.MotionID, id).Scan(&others).Error; err != nil {
			return fmt.Errorf("look what motion %s carries: %w", d.MotionID, err)
		}
		if others > 0 {
			return fault.InvalidField(location, "这项征询已经附有一份问卷")
		}
		return nil
	}
	return nil
}
