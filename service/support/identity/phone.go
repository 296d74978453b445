package identity

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/roster"
)

// residentPhone is the vault field under which a resident's phone number is encrypted.
const residentPhone vault.Field = "resident.phone"

// Phone exchanges a WeChat phone code for the number, normalized by rule/roster.CleanPhone. A code works only once, so
// call Phone before the transaction and AttachPhone inside it. Errors come from WeChat.
func (s *Service) Phone(ctx context.Context, code string) (string, error) {
	number, err := s.Platform.Phone(ctx, code)
	if err != nil {
		return "", err
	}
	cleaned, _ := roster.CleanPhone(number) // A foreign number fails the check, but is kept.
	return cleaned, nil
}

// AttachPhone stores, encrypted, a number returned by Phone as the resident's verified phone number.
func (s *Service) AttachPhone(_ context.Context, tx *gorm.DB, residentID, number string) error {
	return store.Exec(tx, "keep a resident's phone", "UPDATE residents SET phone = ?, phone_index = ? WHERE id = ?",
		s.Vault.Encrypt(residentPhone, number), s.Vault.Index(residentPhone, number), residentID)
}

// VerifyPhone exchanges a WeChat phone code for the number, and stores it as the resident's verified phone number.
func (s *Service) VerifyPhone(ctx context.Context, residentID, code string) error {
	number, err := s.Phone(ctx, code)
	if err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.AttachPhone(ctx, tx, residentID, number) })
}

// Resident returns a resident's own account and masked phone number, which is empty if they have none.
func (s *Service) Resident(ctx context.Context, id string) (resident model.Resident, phoneMasked string, err error) {
	err = s.DB.Read(ctx).Where("id = ?", id).Take(&resident).Error
	if err != nil {
		return resident, "", fmt.Errorf("read a resident: %w", store.NotFound(err))
	}
	number, err := s.Vault.Decrypt(residentPhone, resident.Phone)
	if err != nil {
		return resident, "", fmt.Errorf("read a resident's phone: %w", err)
	}
	return resident, roster.MaskPhone(number), nil
}

// FindByPhones finds the residents whose WeChat-verified phone number is among numbers, and returns their numbers by
// resident ID.
func (s *Service) FindByPhones(db *gorm.DB, numbers []string) (map[string]string, error) {
	byIndex := slicex.KeyBy(numbers, func(number string) string { return s.Vault.Index(residentPhone, number) })
	const query = "SELECT id, phone_index FROM residents WHERE phone_index IN ?"
	residents, err := store.All[model.Resident](db, fmt.Sprintf("the residents of %d numbers", len(numbers)), query,
		slices.Collect(maps.Keys(byIndex)))
	return slicex.ToMap(residents, func(r model.Resident) (string, string) { return r.ID, byIndex[r.PhoneIndex] }), err
}

// ReadPhones returns the WeChat-verified phone numbers of the given residents, by resident ID.
func (s *Service) ReadPhones(db *gorm.DB, ids []string) (_ map[string]string, err error) {
	var residents []model.Resident
	if err := db.Raw("SELECT id, phone FROM residents WHERE id IN ?", ids).Scan(&residents).Error; err != nil {
		return nil, fmt.Errorf("read the phones of %d residents: %w", len(ids), err)
	}
	phones := make(map[string]string, len(residents))
	for _, r := range residents {
		if phones[r.ID], err = s.Vault.Decrypt(residentPhone, r.Phone); err != nil {
			return nil, fmt.Errorf("read a resident's phone: %w", err)
		}
	}
	return phones, nil
}

// FindResident reads a resident.
func FindResident(db *gorm.DB, id string) (*model.Resident, error) {
	return store.One[model.Resident](db, "resident "+id, "SELECT * FROM residents WHERE id = ?", id)
}

// HoldResident locks a resident's row until the transaction ends, and returns it.
func HoldResident(db *store.DB, tx *gorm.DB, id string) (*model.Resident, error) {
	return store.LockOne[model.Resident](db, tx, "resident", "residents", id)
}

// ResidentsByPhone returns the IDs of the residents who have verified the phone number with the given search hash,
// oldest account first.
func ResidentsByPhone(db *gorm.DB, phoneIndex string) ([]string, error) {
	return store.All[string](db, "the residents of a phone",
		"SELECT id FROM residents WHERE phone_index = ? ORDER BY created_at, id", phoneIndex)
}

// OpenIDOf returns a resident's WeChat openid for the given AppID, or "" if there is none.
func OpenIDOf(db *gorm.DB, residentID, appID string) (string, error) {
	return store.Value[string](db, "a resident's WeChat",
		"SELECT open_id FROM wechat_accounts WHERE resident_id = ? AND app_id = ? LIMIT 1", residentID, appID)
}
