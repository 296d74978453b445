package registry

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// The action names that the audit log records when a phone number is marked as wrong, or as not to be sent SMS. The key
// true is for setting the mark, and false for clearing it.
var (
	WrongNumberVerbs = map[bool]string{true: "mark_wrong_number", false: "lift_wrong_number"}
	NoSMSVerbs       = map[bool]string{true: "stop_sms", false: "allow_sms"}
)

// readMarks fills in the Wrong and NoSMS flags of the owners' phone numbers.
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

// SetNoSMS records or removes a phone number's opt-out from SMS. The caller writes the audit log.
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

// HasWrongNumber is the SQL condition that the phone number of owner o is flagged as wrong.
const HasWrongNumber = "EXISTS (SELECT 1 FROM wrong_numbers w WHERE w.owner_id = o.id " +
	"AND w.phone_index = o.phone_index)"

// IsNumberWrong reports whether an owner's listed phone number is flagged as wrong. Such a number is somebody else's
// and cannot prove the owner's identity.
func IsNumberWrong(db *gorm.DB, ownerID string) (wrong bool, _ error) {
	return store.Value[bool](db, "the marks of owner "+ownerID, "SELECT "+HasWrongNumber+" FROM owners o WHERE o.id = ?",
		ownerID)
}

// EraseWrongNumbers deletes the "wrong number" flags of the given owners.
var EraseWrongNumbers = store.DeleteRows("wrong_numbers").By("owner_id")

// NumberMarks is a clerk's request to set or clear the flags of one phone number. An omitted flag is left unchanged.
type NumberMarks struct {
	OwnerID  string `json:"owner_id" maxLength:"64"`
	Position int    `json:"position" minimum:"0" doc:"the index of the phone number among the owner's numbers on the home's page, from 0"`
	Version  int    `json:"version" doc:"the version of the home that the client read; returns 409 if the home has changed since then"`
	Wrong    *bool  `json:"wrong,omitempty"`
	NoSMS    *bool  `json:"no_sms,omitempty"`
}

// MarkNumber sets or clears the "wrong number" and "no SMS" flags of one of a home's phone numbers.
func (s *Service) MarkNumber(ctx context.Context, caller model.Caller, propertyID string, m NumberMarks) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		r, err := s.LockRevision(tx, propertyID, &m.Version)
		if err != nil {
			return err
		}
		homes, err := ReadContacts(tx, s.Vault, []string{propertyID})
		if err != nil {
			return err
		}
		owners := homes[propertyID].Owners
		at := slices.IndexFunc(owners, func(o OwnerContact) bool { return o.ID == m.OwnerID })
		if at < 0 || m.Position >= len(owners[at].Numbers) {
			return fault.InvalidField("body.position", "没有找到这个号码，请刷新后再试")
		}
		verbs, err := s.applyMarks(tx, m, owners[at].Numbers[m.Position])
		if err != nil {
			return err
		}
		for _, verb := range verbs {
			if err := s.AuditHome(ctx, tx, caller, model.EditRegistry, &r.Property, verb, ""); err != nil {
				return err
			}
		}
		return nil
	})
}

// applyMarks stores changes to the "wrong number" and "no SMS" flags of an owner's phone number. It returns the audit
// log's action name for each change.
func (s *Service) applyMarks(tx *gorm.DB, m NumberMarks, n Number) (verbs []string, err error) {
	if m.Wrong != nil && *m.Wrong != n.Wrong {
		verbs = append(verbs, WrongNumberVerbs[*m.Wrong])
		err = SetWrongNumber(s.DB, tx, s.Vault, m.OwnerID, n.Phone, *m.Wrong, s.Now())
	}
	if err == nil && m.NoSMS != nil && *m.NoSMS != n.NoSMS {
		verbs = append(verbs, NoSMSVerbs[*m.NoSMS])
		err = SetNoSMS(tx, s.Vault, n.Phone, *m.NoSMS, s.Now())
	}
	return verbs, err
}
