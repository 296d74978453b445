package registry

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// HomeContacts says how the present, living owners of a home can be reached.
type HomeContacts struct {
	Occupancy model.Occupancy
	Owners    []OwnerContact
}

// OwnerContact is decrypted: whoever shows it masks it or writes the audit log.
type OwnerContact struct {
	ID, Name, NameMasked, Address string
	// Numbers are the valid ones. The first owner also has the list's further numbers for the home.
	Numbers []Number
}

// Number is a telephone number with its marks.
type Number struct {
	Phone  string
	Index  string // its HMAC, the same in every home
	Mobile bool
	Wrong  bool // it does not reach this owner
	NoSMS  bool
}

// ReadContacts reads any number of homes, by their ids.
func ReadContacts(db *gorm.DB, v *vault.Vault, propertyIDs []string) (map[string]HomeContacts, error) {
	s, all := &Service{Vault: v}, make(map[string]HomeContacts, len(propertyIDs))
	for some := range slices.Chunk(propertyIDs, BatchSize) {
		if err := s.addContacts(db, some, all); err != nil {
			return nil, fmt.Errorf("read the contacts of owners: %w", err)
		}
	}
	return all, nil
}

// ListContacts is ReadContacts for the owners of one home.
func (s *Service) ListContacts(ctx context.Context, propertyID string) ([]OwnerContact, error) {
	homes, err := ReadContacts(s.DB.Read(ctx), s.Vault, []string{propertyID})
	return homes[propertyID].Owners, err
}

func (s *Service) addContacts(db *gorm.DB, ids []string, all map[string]HomeContacts) error {
	var homes []model.Property
	if err := db.Raw("SELECT id, occupancy, note FROM properties WHERE id IN ?", ids).Scan(&homes).Error; err != nil {
		return err
	}
	for _, p := range homes {
		all[p.ID] = HomeContacts{Occupancy: p.Occupancy}
	}
	spare, err := s.readSpareNumbers(db, homes)
	if err != nil {
		return err
	}
	owners, err := ReadLivingOwners(db, ids...)
	if err != nil {
		return err
	}
	contacts := make([]OwnerContact, len(owners))
	for i, o := range owners {
		if contacts[i], err = s.decryptContact(&o, spare[o.PropertyID]); err != nil {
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
	name, errName := s.Vault.Reveal(ownerName, o.Name)
	address, errAddress := s.Vault.Reveal(ownerAddress, o.Address)
	own, errPhone := s.Vault.Reveal(OwnerPhoneField, o.Phone)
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

// SparePhonesRemark introduces, in a home's note, a list's numbers beyond one for each owner.
const SparePhonesRemark = "其他电话"

func parseSpareNumbers(note string) []string {
	const lead = SparePhonesRemark + "："
	if at := strings.LastIndex(note, lead); at >= 0 {
		return strings.Split(note[at+len(lead):], "、")
	}
	return nil
}

// readSpareNumbers returns the further numbers by home. A note outlasts a sale, so those are left out that it
// already had under an owner who has gone.
func (s *Service) readSpareNumbers(db *gorm.DB, homes []model.Property) (map[string][]string, error) {
	spare := map[string][]string{}
	var ids []string
	for _, p := range homes {
		note, err := s.Vault.Reveal(propertyNote, p.Note)
		if err != nil {
			return nil, err
		}
		if numbers := parseSpareNumbers(note); numbers != nil {
			spare[p.ID], ids = numbers, append(ids, p.ID)
		}
	}
	if len(ids) == 0 {
		return spare, nil
	}
	return spare, s.dropSellersNumbers(db, ids, spare)
}

func (s *Service) dropSellersNumbers(db *gorm.DB, ids []string, spare map[string][]string) error {
	var history []model.PropertyChange
	if err := db.Raw(changesOfOwners, ids).Scan(&history).Error; err != nil {
		return err
	}
	present, sold := map[string]HomeState{}, map[[2]string]bool{}
	for _, c := range history { // the latest first, so the earliest state with a number decides
		before, err := s.DecryptState(c.BeforeState)
		if _, known := present[c.PropertyID]; err == nil && !known {
			present[c.PropertyID], err = s.DecryptState(c.AfterState)
		}
		if err != nil {
			return err
		}
		for _, phone := range parseSpareNumbers(before.Note) {
			sold[[2]string{c.PropertyID, phone}] = len(RemovedOwners(before, present[c.PropertyID])) > 0
		}
	}
	for id := range present {
		spare[id] = slices.DeleteFunc(spare[id], func(phone string) bool { return sold[[2]string{id, phone}] })
	}
	return nil
}
