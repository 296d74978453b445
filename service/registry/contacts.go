package registry

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// HomeContacts holds a home's occupancy and the contact details of its current, living owners.
type HomeContacts struct {
	Occupancy model.Occupancy
	Owners    []OwnerContact
}

// OwnerContact holds an owner's decrypted contact details. Code that displays them must mask them or write an audit
// entry.
type OwnerContact struct {
	ID, Name, NameMasked, Address string
	// Numbers are the owner's valid phone numbers. For a home's first living owner, they include the home's additional
	// numbers from the owners' list.
	Numbers []Number
}

// Number is an owner's phone number with its flags, such as "wrong number" or "no SMS".
type Number struct {
	Phone  string
	Index  string // HMAC of the number, the same in every home
	Mobile bool
	Wrong  bool // the number does not reach this owner
	NoSMS  bool
}

// ReadContacts returns the decrypted contact details of the living owners of any number of homes, keyed by home id.
func ReadContacts(db *gorm.DB, v *vault.Vault, propertyIDs []string) (map[string]HomeContacts, error) {
	s, all := &Service{Vault: v}, make(map[string]HomeContacts, len(propertyIDs))
	for some := range slices.Chunk(propertyIDs, BatchSize) {
		if err := s.addContacts(db, some, all); err != nil {
			return nil, fmt.Errorf("read the contacts of owners: %w", err)
		}
	}
	return all, nil
}

// ListContacts returns the decrypted contact details of the living owners of one home.
func (s *Service) ListContacts(ctx context.Context, propertyID string) ([]OwnerContact, error) {
	homes, err := ReadContacts(s.DB.Read(ctx), s.Vault, []string{propertyID})
	return homes[propertyID].Owners, err
}

func (s *Service) addContacts(db *gorm.DB, ids []string, all map[string]HomeContacts) error {
	var homes []model.Property
	err := db.Raw("SELECT id, occupancy, spare_phones FROM properties WHERE id IN ?", ids).Scan(&homes).Error
	if err != nil {
		return err
	}
	spare := map[string][]string{}
	for _, p := range homes {
		all[p.ID] = HomeContacts{Occupancy: p.Occupancy}
		if spare[p.ID], err = decryptSparePhones(s.Vault, p.SparePhones); err != nil {
			return err
		}
	}
	owners, err := ReadLivingOwners(db, ids...)
	if err != nil {
		return err
	}
	contacts := make([]OwnerContact, len(owners))
	for i, o := range owners {
		if contacts[i], err = s.decryptContact(&o.Owner, spare[o.PropertyID]); err != nil {
			return err
		}
		delete(spare, o.PropertyID)
	}
	if err := readMarks(db, contacts); err != nil {
		return err
	}
	for i, o := range owners {
		home := all[o.PropertyID]
		home.Owners = append(home.Owners, contacts[i])
		all[o.PropertyID] = home
	}
	return nil
}

func (s *Service) decryptContact(o *model.Owner, spare []string) (OwnerContact, error) {
	name, errName := s.Vault.Decrypt(ownerName, o.Name)
	address, errAddress := s.Vault.Decrypt(ownerAddress, o.Address)
	own, errPhone := s.Vault.Decrypt(OwnerPhoneField, o.Phone)
	c := OwnerContact{ID: o.ID, Name: name, NameMasked: o.NameMasked, Address: address}
	for _, phone := range listValidPhones(own, spare) {
		c.Numbers = append(c.Numbers,
			Number{Phone: phone, Index: s.Vault.Index(OwnerPhoneField, phone), Mobile: rule.IsMobile(phone)})
	}
	return c, cmp.Or(errName, errAddress, errPhone)
}

// listValidPhones normalizes an owner's numbers, and drops the invalid and the repeated ones.
func listValidPhones(own string, spare []string) (phones []string) {
	for _, written := range append([]string{own}, spare...) {
		if phone, valid := rule.CleanPhone(written); valid && !slices.Contains(phones, phone) {
			phones = append(phones, phone)
		}
	}
	return phones
}
