package voting

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/waiting/answercount"
)

// ErrHasBallots is returned on an attempt to withdraw a vote in which somebody has already taken part.
var ErrHasBallots = fault.New(fault.Conflict, "motion_has_ballots", "已经有人参与，不能撤回。确需取消的，请到它的页面办理")

// CancelUnanswered cancels a vote that has no ballots yet (撤回). It returns ErrHasBallots if somebody has taken part.
func (s *Service) CancelUnanswered(ctx context.Context, caller model.Caller, id, reason string) (*model.Motion, error) {
	return s.ForceChange(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		// Lock the voters, so that a ballot stored concurrently on another node conflicts on its voter's row.
		if err := s.DB.LockRows(tx, "roll_voters", "motion_id = ?", m.ID); err != nil {
			return err
		}
		var ballots int64
		if err := tx.Raw("SELECT COUNT(*) FROM ballots WHERE motion_id = ?", m.ID).Scan(&ballots).Error; err != nil {
			return fmt.Errorf("count the ballots of motion %s: %w", m.ID, err)
		}
		phoned, err := answercount.CountInPoll(tx, m, s.Now())
		if err != nil {
			return err
		}
		if ballots+phoned.Waiting > 0 && m.Stage == model.StagePublished {
			return ErrHasBallots
		}
		return s.cancelMotion(ctx, tx, caller, m, reason)
	})
}
