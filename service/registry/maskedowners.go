package registry

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
)

// ReadMaskedOwners returns the masked names of each home's living owners, joined by 、 and keyed by home id.
func ReadMaskedOwners(db *gorm.DB, propertyIDs []string) (map[string]string, error) {
	const query = `SELECT o.property_id, o.name_masked FROM owners o WHERE o.property_id IN ? AND o.name_masked <> ''
AND ` + isAlive + " ORDER BY o.property_id, o.position"
	owners, err := store.AllByIDs[struct{ PropertyID, NameMasked string }](db, "masked owners", query, propertyIDs)
	if err != nil {
		return nil, err
	}
	names := make(map[string]string, len(propertyIDs))
	for _, o := range owners {
		if names[o.PropertyID] != "" {
			names[o.PropertyID] += "、"
		}
		names[o.PropertyID] += o.NameMasked
	}
	return names, nil
}
