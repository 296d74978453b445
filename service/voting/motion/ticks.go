package motion

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/support/ticks"
)

// StoreTick ticks or unticks an item of a motion's checklist. The caller must have locked the motion.
func (s *Base) StoreTick(tx *gorm.DB, caller model.Caller, m *model.Motion, c ticks.Change) error {
	changed, err := ticks.Apply(tx, caller, m.ID, m.Ticks, c, s.Now())
	if err != nil {
		return err
	}
	if err := tx.Exec("UPDATE motions SET ticks = ? WHERE id = ?", changed, m.ID).Error; err != nil {
		return fmt.Errorf("tick the checklist of motion %s: %w", m.ID, err)
	}
	return nil
}
