package registry

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const buildingsWithDwellings = `SELECT b.id, b.estate_id, b.label FROM buildings b WHERE b.estate_id IN ?
AND EXISTS (SELECT 1 FROM units u JOIN properties p ON p.unit_id = u.id WHERE u.building_id = b.id AND ` +
	Dwelling + " AND " + NotRetired + ") ORDER BY b.sort_key, b.id"

// ListDwellingBuildings returns those buildings of the given estates that contain dwellings, in sort order.
func ListDwellingBuildings(db *gorm.DB, estateIDs []string) ([]model.Building, error) {
	return store.All[model.Building](db, fmt.Sprintf("the buildings of %d estates", len(estateIDs)),
		buildingsWithDwellings, estateIDs)
}
