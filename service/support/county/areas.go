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

// AddAreas stores new areas. It returns gorm.ErrDuplicatedKey if a code is taken, or if a sibling area has the same
// name.
func AddAreas(tx *gorm.DB, areas ...model.Area) error { return tx.CreateInBatches(areas, 200).Error }

// SetAreaName renames an area. It returns gorm.ErrDuplicatedKey if a sibling area has that name.
func SetAreaName(tx *gorm.DB, code, name string) error {
	return tx.Exec("UPDATE areas SET name = ? WHERE code = ?", name, code).Error
}

// Contact holds the contact details of an area's office. An empty string clears the stored value. A nil Address or
// Hours leaves it unchanged.
type Contact struct {
	Telephone      string
	Address, Hours *string
}

// SetContact stores the contact details of an area's office.
func SetContact(tx *gorm.DB, code string, c Contact) error {
	return tx.Exec(`UPDATE areas SET telephone = ?, address = COALESCE(?, address), hours = COALESCE(?, hours)
WHERE code = ?`, c.Telephone, c.Address, c.Hours, code).Error
}

// DeleteArea deletes one area but not its sub-areas.
func DeleteArea(tx *gorm.DB, code string) error {
	return tx.Exec("DELETE FROM areas WHERE code = ?", code).Error
}

// DeleteAreasOutside deletes the county and every other area that is not in one of the streets.
func DeleteAreasOutside(tx *gorm.DB, streets []string) error {
	return tx.Exec("DELETE FROM areas WHERE SUBSTR(code, 1, 9) NOT IN ?", streets).Error
}
