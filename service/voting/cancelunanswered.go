package voting

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/waiting/answercount"
)

// ErrHasBallots refuses to withdraw a vote in which somebody has taken part.
var ErrHasBallots = fault.New(fault.Conflict, "motion_has_ballots", "已经有人参与，不能撤回。确需取消的，请到它的页面办理")

// CancelUnanswered is Cancel for a vote without ballots (撤回). It refuses with ErrHasBallots.
func (s *Service) CancelUnanswered(ctx context.Context, caller model.Caller, id, reason string) (*model.Motion, error) {
	return s.ForceChange(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		// A ballot that another node stores meanwhile conflicts on its voter's row.
		if err := s.DB.HoldRows(tx, "roll_voters", "motion_id = ?", m.ID); err != nil {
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
