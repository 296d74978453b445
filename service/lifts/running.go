package lifts

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
)

// IsRunning is the SQL condition that lift plan l is not withdrawn and has not completed its last step.
const IsRunning = `l.stage = 'open' AND NOT EXISTS (SELECT 1 FROM lift_steps s
WHERE s.plan_id = l.id AND s.step = 'operation' AND s.done_on <> '')`

const runningAtHome = `SELECT COUNT(*) > 0 FROM properties p JOIN lift_plans l ON l.unit_id = p.unit_id
WHERE p.id = ? AND ` + IsRunning

// IsRunningAt reports whether a home's stairwell has a lift plan that is not withdrawn and has not completed its last
// step.
func IsRunningAt(db *gorm.DB, propertyID string) (running bool, _ error) {
	return store.Value[bool](db, "the lift plans of home "+propertyID, runningAtHome, propertyID)
}
