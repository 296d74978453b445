package registry

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
)

const forgetNames = `UPDATE former_owners SET name = '' WHERE property_id IN (SELECT property_id FROM roll_properties
WHERE motion_id = ?)
AND property_id NOT IN (SELECT p.property_id FROM roll_properties p JOIN motions m ON m.id = p.motion_id
WHERE m.stage = 'published' AND m.id <> ?)`

// ForgetFormerNames erases the names in the table former_owners once a vote has finished, for the homes on that vote's
// roll (表决名册). The homes' change history still holds them. Staff need these names to handle paper ballots during a
// vote. A home that is also on the roll of a vote still in progress is therefore skipped.
func ForgetFormerNames(tx *gorm.DB, motionID string) error {
	return store.Exec(tx, "forget the former owners of motion "+motionID, forgetNames, motionID, motionID)
}
