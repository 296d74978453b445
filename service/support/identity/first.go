package identity

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/county"
)

// ErrHasAccounts is returned when first-time setup is attempted on a database that already has accounts.
var ErrHasAccounts = fault.New(fault.Conflict, "setup_done", "系统已完成初始化，请直接登录")

// HasAccounts reports whether any staff account exists.
func HasAccounts(db *gorm.DB) (bool, error) {
	ids, err := store.All[string](db, "an account", "SELECT id FROM staff LIMIT 1")
	return len(ids) > 0, err
}

// CheckFirstAccounts validates the initial accounts of a new installation. Error locations point into body.accounts.
func CheckFirstAccounts(accounts []NewStaff) error {
	taken := map[string]bool{}
	for i, n := range accounts {
		n.Username = normalUsername(n.Username)
		err := n.checkNewStaff(Console)
		if taken[n.Username] {
			err = ErrUsernameTaken.At("body.username", "三个账号的用户名不能相同")
		}
		taken[n.Username] = true
		if refusal, ok := errors.AsType[*fault.Error](err); ok {
			moved := fault.New(refusal.Kind, refusal.Code, refusal.Detail)
			for _, f := range refusal.Fields {
				moved = moved.At(strings.Replace(f.Location, "body", fmt.Sprintf("body.accounts[%d]", i), 1), f.Message)
			}
			return moved
		}
	}
	return nil
}

// CreateFirstAccounts creates the county, street and initial accounts in a database that has no accounts. All but
// administrators must change their passwords. The two callbacks run at the start and at the end of the transaction; the
// second may change the county's initial settings.
func (s *Service) CreateFirstAccounts(ctx context.Context, county, street NamedArea, accounts []NewStaff,
	first, last func(tx *gorm.DB) error) error {
	if err := CheckFirstAccounts(accounts); err != nil {
		return err
	}
	rows, now := make([]model.Staff, len(accounts)), s.Now()
	for i, n := range accounts {
		hash, err := s.hashPassword(ctx, n.Password)
		if err != nil {
			return err
		}
		rows[i] = model.Staff{
			ID: store.NewID(), Username: normalUsername(n.Username), Role: n.Role, AreaCode: n.AreaCode,
			Name: s.Vault.Encrypt(staffName, n.Name), PasswordHash: hash, MustChange: n.Role != model.RoleAdmin,
			PasswordAt: now, CreatedAt: now,
		}
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := first(tx); err != nil {
			return err
		}
		if has, err := HasAccounts(tx); err != nil {
			return err
		} else if has {
			return ErrHasAccounts
		}
		if err := s.replaceAreas(tx, county, street); err != nil {
			return err
		}
		for _, row := range rows {
			if err := s.insertAccount(ctx, tx, Console, row); err != nil {
				return err
			}
		}
		return last(tx)
	})
}

// replaceAreas replaces the seeded county and street with the given ones. It returns an error if estates exist in a
// street that would be removed.
func (s *Service) replaceAreas(tx *gorm.DB, above, street NamedArea) error {
	// Retain the streets of the same county that were added from the command line, with everything in them.
	const added = "SELECT code FROM areas WHERE type = 'street' AND added_later = 1 AND parent = ? AND code <> ?"
	var kept []string
	if err := tx.Raw(added, above.Code, street.Code).Scan(&kept).Error; err != nil {
		return fmt.Errorf("look for added streets: %w", err)
	}
	kept = append(kept, street.Code)
	var elsewhere int64
	err := tx.Raw("SELECT COUNT(*) FROM estates WHERE SUBSTR(area_code, 1, 9) NOT IN ?", kept).Scan(&elsewhere).Error
	if err != nil {
		return fmt.Errorf("look for estates: %w", err)
	}
	if elsewhere > 0 {
		return fault.InvalidField("body.area.street_code", "已导入的名册属于另一个街道代码，不能更改")
	}
	if err = county.DeleteAreasOutside(tx, kept); err == nil {
		err = county.DeleteArea(tx, street.Code)
	}
	if err != nil {
		return fmt.Errorf("replace the areas: %w", err)
	}
	return s.insertDivision(tx, above, street)
}
