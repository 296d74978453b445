package binding

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// Details holds extra information that an applicant gives when a clerk must decide their request to link an account to
// a home (绑定申请). It is never compared with the owners' list. While a request is pending, an omitted contact number,
// photo list or CameFor keeps its earlier value; an empty, non-nil list removes the photos. A new request does not
// inherit ToAnswer.
type Details struct {
	ContactPhone string   `json:"contact_phone,omitempty" maxLength:"40" doc:"a phone number for the office to call; it is not proof of identity"`
	FileIDs      []string `json:"file_ids,omitempty" maxItems:"6" doc:"the ids of all photos of the property certificate; if omitted, the earlier photos are kept"`
	CameFor      string   `json:"came_for,omitempty" maxLength:"200" pattern:"^(motion|scene):[!-~]+$" doc:"the vote or scanned QR code that led the resident here, for the client to return to"`
	ToAnswer     *bool    `json:"to_answer,omitempty" doc:"if true, a request that stays pending serves only to answer polls and surveys, and creates no task for the office"`
}

func (d *Details) normalizePhone() error {
	d.ContactPhone = strings.TrimSpace(d.ContactPhone)
	if d.ContactPhone == "" {
		return nil
	}
	phone, isValid := rule.CleanPhone(d.ContactPhone)
	if !isValid {
		return fault.InvalidField("body.contact_phone", "电话号码不对。请填11位手机号，或者座机号")
	}
	d.ContactPhone = phone
	return nil
}

// setDetails sets the contact number, photos and other details of b, a pending request to link an account to a home
// (绑定). Missing phone numbers, and the action that the applicant was attempting (CameFor), are copied from the
// resident's earlier request. It does not check the photos in d.FileIDs, so the caller must first pass them through
// takePhotos.
func (s *Service) setDetails(tx *gorm.DB, b *model.Binding, d Details, earlier model.Binding) error {
	b.ContactPhone = cmp.Or(s.Vault.Encrypt(registry.BoundPhoneField, d.ContactPhone), earlier.ContactPhone)
	b.Phone = cmp.Or(b.Phone, earlier.Phone)
	b.CameFor = cmp.Or(d.CameFor, earlier.CameFor)
	if d.ToAnswer != nil {
		b.ToAnswer = *d.ToAnswer
	}
	return attachPhotos(tx, b.ResidentID, TitlePhotos(b.ID), d.FileIDs)
}

// AddDetails adds a name, contact number or photos to the caller's pending request to link their account to a home
// (绑定申请). It compares nothing with the owners' list, so it does not count towards the limit on failed matching
// attempts. It returns ErrBindingDecided if the request is no longer pending.
func (s *Service) AddDetails(ctx context.Context, caller model.Caller, id, name string,
	d Details) (View, error) {
	if err := s.CheckOwnBinding(ctx, caller, id); err != nil {
		return View{}, err
	}
	if err := d.normalizePhone(); err != nil {
		return View{}, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (View, error) { return s.storeDetails(tx, id, name, d) })
}

func (s *Service) storeDetails(tx *gorm.DB, id, name string, d Details) (View, error) {
	b, _, err := s.lockBinding(tx, id)
	if err != nil {
		return View{}, err
	}
	if b.Status != model.BindingPending {
		return View{}, ErrBindingDecided
	}
	if err := s.setMissingName(b, name); err != nil {
		return View{}, err
	}
	if d.FileIDs, err = takePhotos(tx, b.ResidentID, []model.Binding{*b}, d.FileIDs); err != nil {
		return View{}, err
	}
	if err := s.setDetails(tx, b, d, *b); err != nil {
		return View{}, err
	}
	err = tx.Exec("UPDATE bindings SET name = ?, contact_phone = ?, to_answer = ? WHERE id = ?",
		b.Name, b.ContactPhone, b.ToAnswer, id).Error
	if err != nil {
		return View{}, fmt.Errorf("complete binding %s: %w", id, err)
	}
	return s.ReadBinding(tx, id)
}

// setMissingName adds the applicant's name to a request to link an account to a home (绑定申请) that was made with a phone
// number only. It refuses to change a name that is already stored, because a clerk may be deciding the request on the
// basis of that name.
func (s *Service) setMissingName(b *model.Binding, name string) error {
	if name == "" {
		return nil
	}
	name = rule.Clean(name, registry.NameLimit)
	stored, err := s.Vault.Decrypt(registry.BoundNameField, b.Name)
	switch {
	case err != nil:
		return fmt.Errorf("read binding %s: %w", b.ID, err)
	case registry.NameKey(name) == "":
		return fault.InvalidField("body.name", "请填写姓名")
	case stored == "":
		b.Name = s.Vault.Encrypt(registry.BoundNameField, name)
	case stored != name:
		return fault.InvalidField("body.name", "这份申请已经有姓名了。要改姓名，请重新申请")
	}
	return nil
}
