package notices

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
)

// LastDay returns the last day of the latest publicity period (公示) of one version of a scheme, lift plan or the like.
// It returns "" if that version has no published publicity notice.
func LastDay(tx *gorm.DB, about model.Matter) (quantity.Date, error) {
	var days []quantity.Date
	err := tx.Raw(`SELECT ends_on FROM notices WHERE about_type = ? AND about_id = ? AND about_version = ?
AND kind = 'publicity' AND stage = 'published' AND ends_on <> ''
ORDER BY ends_on DESC LIMIT 1`, about.Type, about.ID, about.Version).Scan(&days).Error
	if err != nil {
		return "", fmt.Errorf("find the publicity of %s %s: %w", about.Type, about.ID, err)
	}
	if len(days) == 0 {
		return "", nil
	}
	return days[0], nil
}
