package identity

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
)

// Names returns the names of staff accounts by ID, for showing who did something. An account without a name is shown by
// its username.
func (s *Service) Names(ctx context.Context, ids []string) (map[string]string, error) {
	names := make(map[string]string, len(ids))
	if len(ids) == 0 {
		return names, nil
	}
	var rows []struct{ ID, Username, Name string }
	if err := s.DB.Read(ctx).Raw("SELECT id, username, name FROM staff WHERE id IN ?", ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the names of accounts: %w", err)
	}
	for _, r := range rows {
		name, err := s.Vault.Decrypt(staffName, r.Name)
		if err != nil {
			return nil, fmt.Errorf("read the name of account %s: %w", r.ID, err)
		}
		names[r.ID] = cmp.Or(name, r.Username)
	}
	return names, nil
}

// SetContact stores the telephone number, address and opening hours of a street's or community's office. It rejects an
// invalid telephone number.
func (s *Service) SetContact(ctx context.Context, caller model.Caller, code string, c county.Contact) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error { return s.storeContact(ctx, tx, caller, code, c) })
}

func (s *Service) storeContact(ctx context.Context, tx *gorm.DB, caller model.Caller, code string,
	c county.Contact) error {
	right := model.EditRegistry
	if caller.Role == model.RoleAdmin {
		right = model.ManageAreas
	}
	if c.Telephone != "" {
		if _, sound := roster.CleanPhone(c.Telephone); !sound {
			return fault.InvalidField("body.telephone", "电话号码不正确")
		}
		c.Telephone = roster.Clean(c.Telephone, 40) // Preserve the formatting as typed, such as 0857-…
	}
	for _, text := range []*string{c.Address, c.Hours} {
		if text != nil {
			*text = strings.TrimSpace(*text)
		}
	}
	if err := county.SetContact(tx, code, c); err != nil {
		return fmt.Errorf("set the telephone of area %s: %w", code, err)
	}
	return s.Audit.Record(ctx, tx, audit.Entry{
		Actor: caller, Right: right, Verb: "telephone", ObjectType: "area", ObjectID: code, AreaCode: code,
	})
}

// FindArea returns the area with the given code, or a not-found error if it is outside the caller's area.
func (s *Service) FindArea(ctx context.Context, caller model.Caller, code string) (*model.Area, error) {
	area, err := county.ReadArea(s.DB.Read(ctx), code)
	if err == nil && !caller.Covers(area.Code) {
		return nil, fault.ErrNotFound
	}
	return area, err
}

const telephoneOf = `SELECT CASE WHEN a.telephone <> '' THEN a.telephone ELSE COALESCE(s.telephone, '') END AS telephone
FROM areas a LEFT JOIN areas s ON s.code = a.parent AND s.type = 'street' WHERE a.code = ?`

// TelephoneOf returns the number that an area's residents should call: the area's own, or else its street's.
func (s *Service) TelephoneOf(ctx context.Context, areaCode string) (string, error) {
	return Telephone(s.DB.Read(ctx), areaCode)
}

// Telephone returns the number that an area's residents should call: the area's own, or else its street's. Unlike
// TelephoneOf, it can run inside a transaction.
func Telephone(db *gorm.DB, areaCode string) (string, error) {
	return store.Value[string](db, "the telephone of area "+areaCode, telephoneOf, areaCode)
}

// FindOffice returns the office that an area's residents should visit: the area's own, or the street's if only the
// street has an address. The telephone number is the one that Telephone returns.
func FindOffice(db *gorm.DB, areaCode string) (*model.Area, error) {
	const query = "SELECT * FROM areas WHERE code = ? OR code = ? AND address <> '' ORDER BY address = '', code DESC"
	office, err := store.One[model.Area](db, "the office of area "+areaCode, query, areaCode, model.StreetOf(areaCode))
	if err != nil {
		return nil, err
	}
	office.Telephone, err = Telephone(db, areaCode)
	return office, err
}
