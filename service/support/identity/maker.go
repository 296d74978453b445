package identity

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/county"
)

// Maker returns the provenance printed on a generated document: the time, the account's area at that time, and the
// person's name. The name is 系统 if there is no such account.
func Maker(db *gorm.DB, v *vault.Vault, staffID string, at time.Time) (model.Provenance, error) {
	from := model.Provenance{At: at, By: "系统"}
	account, err := store.First[model.Staff](db, "who makes a paper", "SELECT * FROM staff WHERE id = ?", staffID)
	if err != nil || account == nil {
		return from, err
	}
	name, err := v.Decrypt(staffName, account.Name)
	if err != nil {
		return from, fmt.Errorf("read who makes a paper: %w", err)
	}
	var area model.Area
	if err := db.Raw("SELECT * FROM areas WHERE code = ?", account.AreaAt(at)).Scan(&area).Error; err != nil {
		return from, fmt.Errorf("find the office that makes a paper: %w", err)
	}
	from.By, from.Unit = area.Name+"　"+cmp.Or(name, account.Username), area.Office()
	return from, nil
}

// OfficeOf returns the name of an area's office, in whose name its documents are issued.
func OfficeOf(db *gorm.DB, areaCode string) (string, error) {
	area, err := county.ReadArea(db, areaCode)
	if err != nil {
		return "", err
	}
	return area.Office(), nil
}

// Maker returns the provenance (time, office and name) to print on a document that the caller generates now.
func (s *Service) Maker(ctx context.Context, caller model.Caller) (model.Provenance, error) {
	return Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
}
