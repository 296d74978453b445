package motion

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/ticks"
)

// StoreTick ticks or unticks an item of a motion's checklist. The caller must have locked the motion.
func (s *Base) StoreTick(tx *gorm.DB, caller model.Caller, m *model.Motion, c ticks.Change) error {
	changed, err := ticks.Apply(tx, caller, m.ID, m.Ticks, c, s.Now())
	if err != nil {
		return err
	}
	return store.Exec(tx, "tick the checklist of motion "+m.ID, "UPDATE motions SET ticks = ? WHERE id = ?", changed, m.ID)
}
