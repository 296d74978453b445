package registry

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/service/support/access"
)

const (
	// listedPhones uses the index on phone_end_index, which is NULL until BackfillSearchHashes has reached an owner.
	listedPhones = `SELECT DISTINCT phone_index FROM owners
WHERE (phone_end_index IN ? OR phone_end_index IS NULL) AND phone_index IN ?`
	sparePhonesInArea = `SELECT p.spare_phones FROM properties p CROSS JOIN estates e ON e.id = p.estate_id
WHERE p.spare_phones <> '' AND e.area_code BETWEEN ?`
)

// FilterOwnersPhones returns those of some normalised phone numbers that the register has for an owner, in any estate.
func FilterOwnersPhones(db *gorm.DB, v *vault.Vault, phones []string) (listed []string, _ error) {
	for some := range slices.Chunk(phones, BatchSize) {
		ends := slicex.Map(some, func(phone string) string { return v.Index(ownerPhoneEnd, endOfPhone(phone)) })
		indexes := slicex.Map(some, func(phone string) string { return v.Index(OwnerPhoneField, phone) })
		found, err := store.All[string](db, "owners' phone numbers", listedPhones, ends, indexes)
		if err != nil {
			return nil, err
		}
		for _, index := range found {
			listed = append(listed, some[slices.Index(indexes, index)])
		}
	}
	return listed, nil
}

// FilterSparePhones returns those of some normalised phone numbers that are a spare number (其他电话) of a home in an
// area. Spare numbers have no index, so it decrypts them all: do not call it for a resident's request.
func FilterSparePhones(db *gorm.DB, v *vault.Vault, areaCode string, phones []string) ([]string, error) {
	if len(phones) == 0 {
		return nil, nil
	}
	rows, err := store.All[string](db, "spare phone numbers", sparePhonesInArea, access.Area(areaCode))
	if err != nil {
		return nil, err
	}
	var all []string
	for _, encrypted := range rows {
		spare, err := decryptSparePhones(v, encrypted)
		if err != nil {
			return nil, err
		}
		all = append(all, spare...)
	}
	isSpare := slicex.Set(all)
	return slicex.Filter(phones, func(phone string) bool { return isSpare[phone] }), nil
}
