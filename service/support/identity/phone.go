package identity

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/roster"
)

// residentPhone is the field that a resident's phone is sealed as.
const residentPhone vault.Field = "resident.phone"

// Phone asks the platform for the number behind a phone code, as it is
// compared (rule/roster.CleanPhone). A code works once: this is done before a
// transaction, AttachPhone in it. The refusals are the platform's.
func (s *Service) Phone(ctx context.Context, code string) (string, error) {
	number, err := s.Platform.Phone(ctx, code)
	if err != nil {
		return "", err
	}
	cleaned, _ := roster.CleanPhone(number) // one of another country stays as it is
	return cleaned, nil
}

// AttachPhone keeps a number that Phone gave as the resident's own, sealed.
func (s *Service) AttachPhone(_ context.Context, tx *gorm.DB, residentID, number string) error {
	err := tx.Exec("UPDATE residents SET phone = ?, phone_index = ? WHERE id = ?",
		s.Vault.Seal(residentPhone, number), s.Vault.Index(residentPhone, number), residentID).Error
	if err != nil {
		return fmt.Errorf("keep a resident's phone: %w", err)
	}
	return nil
}

// VerifyPhone keeps the number behind a phone code as the resident's own.
func (s *Service) VerifyPhone(ctx context.Context, residentID, code string) error {
	number, err := s.Phone(ctx, code)
	if err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.AttachPhone(ctx, tx, residentID, number) })
}

// Resident shows somebody to themselves, with their phone masked; no phone is
// an empty one.
func (s *Service) Resident(ctx context.Context, id string) (resident model.Resident, phoneMasked string, err error) {
	err = s.DB.Read(ctx).Where("id = ?", id).Take(&resident).Error
	if err != nil {
		return resident, "", fmt.Errorf("read a resident: %w", store.NotFound(err))
	}
	number, err := s.Vault.Reveal(residentPhone, resident.Phone)
	if err != nil {
		return resident, "", fmt.Errorf("read a resident's phone: %w", err)
	}
	return resident, roster.MaskPhone(number), nil
}

// FindByPhones returns the residents for whom WeChat has confirmed one of some numbers: the numbers by their ids.
func (s *Service) FindByPhones(db *gorm.DB, numbers []string) (map[string]string, error) {
	byIndex := make(map[string]string, len(numbers))
	for _, number := range numbers {
		byIndex[s.Vault.Index(residentPhone, number)] = number
	}
	var residents []model.Resident
	const query = "SELECT id, phone_index FROM residents WHERE phone_index IN ?"
	if err := db.Raw(query, slices.Collect(maps.Keys(byIndex))).Scan(&residents).Error; err != nil {
		return nil, fmt.Errorf("find the residents of %d numbers: %w", len(numbers), err)
	}
	phones := make(map[string]string, len(residents))
	for _, r := range residents {
		phones[r.ID] = byIndex[r.PhoneIndex]
	}
	return phones, nil
}

// ReadPhones returns the numbers that WeChat has confirmed for some residents, by their ids.
func (s *Service) ReadPhones(db *gorm.DB, ids []string) (_ map[string]string, err error) {
	var residents []model.Resident
	if err := db.Raw("SELECT id, phone FROM residents WHERE id IN ?", ids).Scan(&residents).Error; err != nil {
		return nil, fmt.Errorf("read the phones of %d residents: %w", len(ids), err)
	}
	phones := make(map[string]string, len(residents))
	for _, r := range residents {
		if phones[r.ID], err = s.Vault.Reveal(residentPhone, r.Phone); err != nil {
			return nil, fmt.Errorf("read a resident's phone: %w", err)
		}
	}
	return phones, nil
}

// FindResident reads a resident.
func FindResident(db *gorm.DB, id string) (*model.Resident, error) {
	return store.One[model.Resident](db, "resident "+id, "SELECT * FROM residents WHERE id = ?", id)
}

// HoldResident reads a resident who stays as they are until the transaction ends.
func HoldResident(db *store.DB, tx *gorm.DB, id string) (*model.Resident, error) {
	if err := db.HoldRows(tx, "residents", "id = ?", id); err != nil {
		return nil, err
	}
	return FindResident(tx, id)
}

// ResidentsByPhone lists the residents who have verified a phone, by its index,
// the earliest first.
func ResidentsByPhone(db *gorm.DB, phoneIndex string) ([]string, error) {
	var ids []string
	err := db.Raw("SELECT id FROM residents WHERE phone_index = ? ORDER BY created_at, id", phoneIndex).Scan(&ids).Error
	if err != nil {
		return nil, fmt.Errorf("find the residents of a phone: %w", err)
	}
	return ids, nil
}

// OpenIDOf is by what the platform knows a resident in a mini-program; empty
// when it does not.
func OpenIDOf(db *gorm.DB, residentID, appID string) (string, error) {
	var openID string
	err := db.Raw("SELECT open_id FROM wechat_accounts WHERE resident_id = ? AND app_id = ? LIMIT 1", residentID,
		appID).Scan(&openID).Error
	if err != nil {
		return "", fmt.Errorf("find a resident's WeChat: %w", err)
	}
	return openID, nil
}

const accountsOfResident = `SELECT COUNT(*) > 0 FROM staff_wechat l JOIN wechat_accounts w ON w.app_id = l.app_id
AND w.open_id = l.open_id
JOIN staff a ON a.id = l.staff_id AND a.disabled_at IS NULL WHERE w.resident_id = ?`

// IsStaff reports whether a resident logs in to an account of the office with
// the same WeChat, or did so once.
func IsStaff(db *gorm.DB, residentID string) (is bool, err error) {
	if err := db.Raw(accountsOfResident, residentID).Scan(&is).Error; err != nil {
		return false, fmt.Errorf("find the office's accounts of a resident: %w", err)
	}
	return is, nil
}
