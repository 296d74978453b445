package identity

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
)

// HasLeft reports whether a resident has closed their account.
func HasLeft(db *gorm.DB, residentID string) (left bool, err error) {
	return store.Value[bool](db, "resident "+residentID,
		"SELECT COUNT(*) > 0 FROM residents WHERE id = ? AND left_at IS NOT NULL", residentID)
}
