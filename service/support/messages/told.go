package messages

import (
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
)

const toldToOffice = `SELECT EXISTS (SELECT 1 FROM resident_tidings WHERE kind = ? AND about_id = ? AND at > ?
AND staff_id IN (SELECT id FROM staff WHERE INSTR(?, area_code) = 1))`

// OfficeWasTold reports whether a staff account that covers the area has received a notification of the given kind and
// subject since a time.
func OfficeWasTold(db *gorm.DB, area, kind, aboutID string, since time.Time) (told bool, _ error) {
	return store.Value[bool](db, "notifications "+kind+" about "+aboutID, toldToOffice, kind, aboutID, since.UTC(), area)
}
