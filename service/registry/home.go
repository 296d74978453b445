package registry

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry/roster"
)

// HomeState is the decrypted data of a home and its owners, without its address. The change history stores it as
// encrypted JSON.
type HomeState struct {
	Area         *quantity.Area   `json:"area_m2"`
	AreaSource   model.AreaSource `json:"area_source"`
	Floor        *int             `json:"floor"`
	FloorPrinted string           `json:"floor_printed"`
	Use          model.Use        `json:"use"`
	Certificate  string           `json:"certificate"`
	Tenure       model.Tenure     `json:"tenure"`
	Note         string           `json:"note"`
	Incomplete   string           `json:"incomplete"`
	Owners       []Person         `json:"owners"`
	Occupancy    model.Occupancy  `json:"occupancy,omitempty"`
	SparePhones  []string         `json:"spare_phones,omitempty"` // extra phone numbers, beyond one for each owner
	// MoreOwners is true if an imported owners' list names only some of the home's owners, as in 李四等3人. It is not
	// stored.
	MoreOwners bool `json:"-"`
}

// DecryptHome decrypts a stored home and its owners into a HomeState. The owners keep their order.
func (s *Service) DecryptHome(p model.Property, owners []model.Owner) (HomeState, error) {
	h := HomeState{
		Area: p.Area, AreaSource: p.AreaSource, Floor: p.Floor, FloorPrinted: p.FloorPrinted, Use: p.Use,
		Tenure: p.Tenure, Incomplete: p.Incomplete, Occupancy: p.Occupancy,
	}
	var err error
	if h.Certificate, err = s.Vault.Decrypt(certificate, p.Certificate); err != nil {
		return h, fmt.Errorf("read home %s: %w", p.ID, err)
	}
	if h.Note, err = s.Vault.Decrypt(propertyNote, p.Note); err != nil {
		return h, fmt.Errorf("read home %s: %w", p.ID, err)
	}
	if h.SparePhones, err = decryptSparePhones(s.Vault, p.SparePhones); err != nil {
		return h, fmt.Errorf("read home %s: %w", p.ID, err)
	}
	for _, o := range owners {
		owner, err := s.decryptOwner(o)
		if err != nil {
			return h, fmt.Errorf("read owner %s: %w", o.ID, err)
		}
		h.Owners = append(h.Owners, owner)
	}
	return h, nil
}

// EncryptHome writes the state h into the columns of p, encrypting the personal data, and returns the encrypted rows of
// its owners. It stores nothing.
func (s *Service) EncryptHome(p *model.Property, h HomeState) []model.Owner {
	p.Area, p.AreaSource, p.Floor, p.FloorPrinted, p.Use = h.Area, h.AreaSource, h.Floor, h.FloorPrinted, h.Use
	p.Tenure, p.Incomplete, p.Occupancy = h.Tenure, h.Incomplete, h.Occupancy
	p.Certificate, p.Note = s.Vault.Encrypt(certificate, h.Certificate), s.Vault.Encrypt(propertyNote, h.Note)
	p.SparePhones = s.Vault.Encrypt(sparePhonesField, strings.Join(h.SparePhones, " "))
	owners := make([]model.Owner, 0, len(h.Owners))
	for i, owner := range h.Owners {
		row := s.encryptOwner(owner, p.ID, i+1)
		row.HomeEstateID = p.EstateID
		owners = append(owners, row)
	}
	return owners
}

var (
	areaFaults   = []roster.Code{roster.AreaMissing, roster.AreaInvalid, roster.AreaNotPositive}
	numberFaults = []roster.Code{roster.IDNumberInvalid, roster.OwnerIDMismatch}
)

// AssessCompleteness sets h.Incomplete to the error code of the first defect in the home's data, or clears it if there
// is none. It checks in this order: no area, no owner (except in a common room), an invalid ID number. A defect can
// have several codes: an area may be missing, unreadable or not positive. The first code in "told" that fits the defect
// is used, so callers can keep a more exact code found earlier, such as during an import.
func (h *HomeState) AssessCompleteness(told ...string) {
	unsound := slices.ContainsFunc(h.Owners, func(p Person) bool { return p.Document != "" && !p.Sound })
	switch {
	case h.Area == nil:
		h.Incomplete = chooseFaultCode(areaFaults, told)
	case len(h.Owners) == 0 && h.Use != model.UseCommon:
		h.Incomplete = string(roster.OwnerMissing)
	case unsound:
		h.Incomplete = chooseFaultCode(numberFaults, told)
	default:
		h.Incomplete = ""
	}
}

func chooseFaultCode(faults []roster.Code, told []string) string {
	for _, code := range told {
		if slices.Contains(faults, roster.Code(code)) {
			return code
		}
	}
	return string(faults[0])
}

// ToJSON returns the state as unencrypted JSON, which the change history encrypts before storing it.
func (h HomeState) ToJSON() (string, error) {
	text, err := json.Marshal(h)
	if err != nil {
		return "", fmt.Errorf("write down a home: %w", err)
	}
	return string(text), nil
}

// ChangedFields returns the names of the fields that differ between two states of a home, for its change history.
func ChangedFields(before, after HomeState) []string {
	var fields []string
	note := func(name string, same bool) {
		if !same {
			fields = append(fields, name)
		}
	}
	note("area_m2", EqualValues(before.Area, after.Area))
	note("area_source", before.AreaSource == after.AreaSource)
	note("floor", EqualValues(before.Floor, after.Floor) && before.FloorPrinted == after.FloorPrinted)
	note("use", before.Use == after.Use)
	note("certificate", before.Certificate == after.Certificate)
	note("tenure", before.Tenure == after.Tenure)
	note("note", before.Note == after.Note)
	note("other_phones", slices.Equal(before.SparePhones, after.SparePhones))
	note("owners", EqualOwners(before.Owners, after.Owners))
	note("incomplete", before.Incomplete == after.Incomplete)
	note("occupancy", before.Occupancy == after.Occupancy)
	note("address", !slices.ContainsFunc(after.Owners, func(p Person) bool {
		was, _ := before.findOwner(p.ID)
		return was.Address != p.Address
	}))
	return fields
}

// EqualOwners reports whether two lists of owners are equal. It ignores their addresses, because moving house is not a
// change of owners.
func EqualOwners(a, b []Person) bool {
	return slices.EqualFunc(a, b, func(p, q Person) bool {
		p.Address = q.Address
		p.FromOldNumber = q.FromOldNumber // the 15-digit and 18-digit forms are the same ID number
		return p == q
	})
}

// OccupancyUnder returns the occupancy that the home would have with the given owners: unknown if all its owners are
// replaced, otherwise unchanged.
func (h HomeState) OccupancyUnder(owners []Person) model.Occupancy {
	if len(h.Owners) > 0 && len(RemovedOwners(h, HomeState{Owners: owners})) == len(h.Owners) {
		return model.OccupancyUnknown
	}
	return h.Occupancy
}

// EqualValues reports whether two optional values are both absent or equal.
func EqualValues[T comparable](a, b *T) bool {
	if a == nil || b == nil {
		return a == b
	}
	return *a == *b
}

// RemovedOwners returns the ids of the owners who are in before but not in after.
func RemovedOwners(before, after HomeState) []string {
	var ids []string
	for _, b := range before.Owners {
		if !slices.ContainsFunc(after.Owners, func(p Person) bool { return p.ID == b.ID }) {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// newChange returns the history row for one change of a home, with both states encrypted.
func (s *Service) newChange(p *model.Property, before, after HomeState) (model.PropertyChange, error) {
	was, err := before.ToJSON()
	if err != nil {
		return model.PropertyChange{}, err
	}
	is, err := after.ToJSON()
	if err != nil {
		return model.PropertyChange{}, err
	}
	return model.PropertyChange{
		PropertyID: p.ID, Version: p.Version, Fields: strings.Join(ChangedFields(before, after), ","),
		BeforeState: s.Vault.Encrypt(PastStateField, was), AfterState: s.Vault.Encrypt(PastStateField, is), At: s.Now(),
	}, nil
}
