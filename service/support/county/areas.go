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

// Contact is how residents reach the office of an area. An empty text removes the stored one, and nil leaves it.
type Contact struct {
	Telephone      string
	Address, Hours *string
}

// SetContact stores how an area's residents reach its office.
func SetContact(tx *gorm.DB, code string, c Contact) error {
	return tx.Exec(`UPDATE areas SET telephone = ?, address = COALESCE(?, address), hours = COALESCE(?, hours)
WHERE code = ?`, c.Telephone, c.Address, c.Hours, code).Error
}

// DeleteArea deletes one area and leaves those below it.
func DeleteArea(tx *gorm.DB, code string) error {
	return tx.Exec("DELETE FROM areas WHERE code = ?", code).Error
}

// DeleteAreasOutside deletes the county and every other area that is not in one of the streets.
func DeleteAreasOutside(tx *gorm.DB, streets []string) error {
	return tx.Exec("DELETE FROM areas WHERE SUBSTR(code, 1, 9) NOT IN ?", streets).Error
}
