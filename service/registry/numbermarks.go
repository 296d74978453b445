package registry

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// readMarks fills in the marks of some owners' numbers.
func readMarks(db *gorm.DB, owners []OwnerContact) error {
	var ids, indexes, refused []string
	for _, o := range owners {
		for _, n := range o.Numbers {
			ids, indexes = append(ids, o.ID), append(indexes, n.Index)
		}
	}
	var wrong []model.WrongNumber
	err := db.Raw("SELECT owner_id, phone_index FROM wrong_numbers WHERE owner_id IN ?", ids).Scan(&wrong).Error
	if err == nil {
		err = db.Raw("SELECT phone_index FROM sms_refusals WHERE phone_index IN ?", indexes).Scan(&refused).Error
	}
	for _, o := range owners {
		for i, n := range o.Numbers {
			o.Numbers[i].Wrong = slices.Contains(wrong, model.WrongNumber{OwnerID: o.ID, PhoneIndex: n.Index})
			o.Numbers[i].NoSMS = slices.Contains(refused, n.Index)
		}
	}
	return err
}

const rowsOfPerson = `SELECT o.id FROM owners one JOIN properties home ON home.id = one.property_id
JOIN owners o ON o.name_index = one.name_index AND o.phone_index = one.phone_index
JOIN properties p ON p.id = o.property_id AND p.estate_id = home.estate_id WHERE one.id = ? ORDER BY o.id`

// SetWrongNumber marks one of an owner's numbers as wrong, or lifts the mark, in all homes of the estate that
// list the same name and number. The caller writes the audit log.
func SetWrongNumber(tx *gorm.DB, v *vault.Vault, ownerID, phone string, wrong bool, now time.Time) error {
	var ids []string
	if err := tx.Raw(rowsOfPerson, ownerID).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find the homes of owner %s: %w", ownerID, err)
	}
	for _, id := range ids {
		mark := model.WrongNumber{OwnerID: id, PhoneIndex: v.Index(OwnerPhoneField, phone), At: now}
		if err := setMark(tx, &mark, wrong); err != nil {
			return err
		}
	}
	return nil
}

// SetNoSMS records or lifts the wish of a number's holder for no SMS. The caller writes the audit log.
func SetNoSMS(tx *gorm.DB, v *vault.Vault, phone string, refused bool, now time.Time) error {
	return setMark(tx, &model.SmsRefusal{PhoneIndex: v.Index(OwnerPhoneField, phone), At: now}, refused)
}

func setMark(tx *gorm.DB, row any, on bool) (err error) {
	if on {
		_, err = store.InsertNew(tx, row)
	} else {
		err = tx.Delete(row).Error
	}
	if err != nil {
		return fmt.Errorf("mark a number: %w", err)
	}
	return nil
}
