package county

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// ReadArea reads a county, street or community.
func ReadArea(db *gorm.DB, code string) (*model.Area, error) {
	return store.One[model.Area](db, "area "+code, "SELECT * FROM areas WHERE code = ?", code)
}

// AddAreas stores new areas. A code or a sibling's name that is taken fails with gorm.ErrDuplicatedKey.
func AddAreas(tx *gorm.DB, areas ...model.Area) error { return tx.CreateInBatches(areas, 200).Error }

// SetAreaName renames an area. A sibling's name fails with gorm.ErrDuplicatedKey.
func SetAreaName(tx *gorm.DB, code, name string) error {
	return tx.Exec("UPDATE areas SET name = ? WHERE code = ?", name, code).Error
}

// SetTelephone stores the number that an area's residents call.
func SetTelephone(tx *gorm.DB, code, number string) error {
	return tx.Exec("UPDATE areas SET telephone = ? WHERE code = ?", number, code).Error
}

// DeleteArea deletes one area and leaves those below it.
func DeleteArea(tx *gorm.DB, code string) error {
	return tx.Exec("DELETE FROM areas WHERE code = ?", code).Error
}

// DeleteAreasOutside deletes the county and every other area that is not in one of the streets.
func DeleteAreasOutside(tx *gorm.DB, streets []string) error {
	return tx.Exec("DELETE FROM areas WHERE SUBSTR(code, 1, 9) NOT IN ?", streets).Error
}
