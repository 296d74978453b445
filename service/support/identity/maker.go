package identity

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/county"
)

// Maker is when and by whom a paper is made, as it is printed on it: an
// account's area at that time, and the name of its person; 系统 where no account makes it.
func Maker(db *gorm.DB, v *vault.Vault, staffID string, at time.Time) (model.Provenance, error) {
	from := model.Provenance{At: at, By: "系统"}
	var rows []model.Staff
	if err := db.Raw("SELECT * FROM staff WHERE id = ?", staffID).Scan(&rows).Error; err != nil {
		return from, fmt.Errorf("find who makes a paper: %w", err)
	}
	if len(rows) == 0 {
		return from, nil
	}
	name, err := v.Reveal(staffName, rows[0].Name)
	if err != nil {
		return from, fmt.Errorf("read who makes a paper: %w", err)
	}
	var area model.Area
	if err := db.Raw("SELECT * FROM areas WHERE code = ?", rows[0].AreaAt(at)).Scan(&area).Error; err != nil {
		return from, fmt.Errorf("find the office that makes a paper: %w", err)
	}
	from.By, from.Unit = area.Name+"　"+cmp.Or(name, rows[0].Username), area.Office()
	return from, nil
}

// OfficeOf is the office of an area, in whose name its papers go out.
func OfficeOf(db *gorm.DB, areaCode string) (string, error) {
	area, err := county.ReadArea(db, areaCode)
	if err != nil {
		return "", err
	}
	return area.Office(), nil
}

// Maker is when and by whom a paper is made now.
func (s *Service) Maker(ctx context.Context, caller model.Caller) (model.Provenance, error) {
	return Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
}
