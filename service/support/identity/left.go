package identity

import (
	"fmt"

	"gorm.io/gorm"
)

// HasLeft reports whether a resident has closed their account.
func HasLeft(db *gorm.DB, residentID string) (left bool, err error) {
	err = db.Raw("SELECT COUNT(*) > 0 FROM residents WHERE id = ? AND left_at IS NOT NULL", residentID).Scan(&left).Error
	if err != nil {
		return false, fmt.Errorf("read resident %s: %w", residentID, err)
	}
	return left, nil
}
