package registry

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/title"
)

const (
	rowsOfPerson = `SELECT o.id, o.property_id FROM owners one JOIN properties home ON home.id = one.property_id
JOIN owners o ON o.name_index = one.name_index AND o.phone_index = one.phone_index
JOIN properties p ON p.id = o.property_id AND p.estate_id = home.estate_id WHERE one.id = ? ORDER BY o.id`
	verifiedByNumber = "b.proof = 'roster_phone' AND " + ActiveBinding
	markOfNumber     = " WHERE owner_id = ? AND phone_index = ?"

	textWrongNumber = "社区要再核实一下您是不是这家的人，请联系社区\n%s。核实好以前，这个微信不能替这一户投票、签字。"
)

// SetWrongNumber flags one of an owner's phone numbers as wrong, and sends the bindings that it verified back for
// verification; or it undoes both. It does so in all homes of the estate that list an owner with the same name and the
// same main number. The caller writes the audit log.
func SetWrongNumber(db *store.DB, tx *gorm.DB, v *vault.Vault, ownerID, phone string, wrong bool, now time.Time) error {
	rows, err := store.All[model.Owner](tx, "the homes of owner "+ownerID, rowsOfPerson, ownerID)
	if err != nil {
		return err
	}
	homes := slicex.Map(rows, func(o model.Owner) string { return o.PropertyID })
	if err := db.LockRows(tx, "properties", "id IN ?", homes); err != nil {
		return err
	}
	for _, o := range rows {
		mark := model.WrongNumber{OwnerID: o.ID, PhoneIndex: v.Index(OwnerPhoneField, phone), At: now}
		if wrong {
			err = markWrong(tx, v, mark, o.PropertyID, phone)
		} else {
			err = liftMark(tx, mark, o.PropertyID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func markWrong(tx *gorm.DB, v *vault.Vault, mark model.WrongNumber, propertyID, phone string) error {
	if err := setMark(tx, &mark, true); err != nil {
		return err
	}
	bound, err := findVerifiedByNumber(tx, v, propertyID, Person{ID: mark.OwnerID, Phone: phone}, mark.At)
	if err != nil || len(bound) == 0 {
		return err
	}
	reopened, err := sendBack(tx, bound, textWrongNumber, mark.At)
	if err != nil {
		return err
	}
	ids := slicex.Map(bound, func(b labelledBinding) string { return b.ID })
	if err := store.Exec(tx, "mark bindings", markReopening, model.ReopenedForWrongNumber, ids); err != nil {
		return err
	}
	return store.Exec(tx, "store the bindings of a wrong number", "UPDATE wrong_numbers SET reopened = ?"+markOfNumber,
		reopened, mark.OwnerID, mark.PhoneIndex)
}

// findVerifiedByNumber returns the active bindings that an owner's number verified at a home, and those that were added
// for other homes on the strength of them.
func findVerifiedByNumber(tx *gorm.DB, v *vault.Vault, propertyID string, owner Person,
	now time.Time) (bound []labelledBinding, _ error) {
	atHome, err := readBindings(tx, "b.property_id = ? AND "+verifiedByNumber, propertyID, now)
	if err != nil {
		return nil, err
	}
	for _, b := range atHome {
		phone, err := v.Decrypt(BoundPhoneField, b.Phone)
		if err != nil {
			return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
		}
		if !isVerifiedBy(&b.Binding, phone, owner) {
			continue
		}
		added, err := readBindings(tx, "b.resident_id = ? AND b.source_id = ? AND "+verifiedByNumber, b.ResidentID, b.ID, now)
		if err != nil {
			return nil, err
		}
		bound = append(append(bound, b), added...)
	}
	return bound, nil
}

func liftMark(tx *gorm.DB, mark model.WrongNumber, propertyID string) error {
	stored, err := store.Value[model.WrongNumber](tx, "the mark of a number", "SELECT * FROM wrong_numbers"+markOfNumber,
		mark.OwnerID, mark.PhoneIndex)
	if err != nil {
		return err
	}
	if err := setMark(tx, &mark, false); err != nil {
		return err
	}
	living, err := ReadLivingOwners(tx, propertyID)
	if err != nil || !slices.ContainsFunc(living, func(o LivingOwner) bool { return o.ID == mark.OwnerID }) {
		return err
	}
	return restoreReopened(tx, stored.Reopened, mark.At)
}

const unverifiedAccounts = `SELECT b.id, b.resident_id, b.property_id FROM bindings b
WHERE b.reopened_for = 'wrong_number' AND b.estate_id IN ? AND NOT EXISTS (SELECT 1 FROM bindings n
WHERE n.resident_id = b.resident_id AND n.property_id = b.property_id AND n.id >= b.id AND n.proof <> ''
AND n.relation IN ('owner', b.relation)) ORDER BY b.id`

// AddUnverified adds the accounts of some estates that a wrong number had verified, unless they were verified again.
func (t OwnershipHistories) AddUnverified(db *gorm.DB, estateIDs []string) error {
	bindings, err := store.All[model.Binding](db, "the bindings of wrong numbers", unverifiedAccounts, estateIDs)
	for _, b := range bindings {
		h := t.Of(b.PropertyID)
		h.Unverified = append(h.Unverified, title.Removal{Entry: title.Entry{ID: b.ID}, Accounts: []string{b.ResidentID}})
	}
	return err
}
