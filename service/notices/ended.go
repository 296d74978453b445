package notices

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// LastDay returns the last day of the latest publicity period (公示) of one version of a scheme, lift plan or the like.
// It returns "" if that version has no published publicity notice.
func LastDay(tx *gorm.DB, about model.Matter) (quantity.Date, error) {
	const query = `SELECT ends_on FROM notices WHERE about_type = ? AND about_id = ? AND about_version = ?
AND kind = 'publicity' AND stage = 'published' AND ends_on <> ''
ORDER BY ends_on DESC LIMIT 1`
	last, err := store.Value[string](tx, "the publicity of "+about.Type+" "+about.ID, query, about.Type, about.ID,
		about.Version)
	return quantity.Date(last), err
}
