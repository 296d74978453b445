package registry

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry/heads"
)

// Person is the decrypted record of one owner. Sound is false if the ID number is not valid under any standard; such a
// number is stored, but is not used to link the owner's homes.
type Person struct {
	ID       string          `json:"id"`
	Kind     model.OwnerKind `json:"kind"`
	Name     string          `json:"name"`
	Document string          `json:"document,omitempty"`
	// DocumentKind is the type of the ID document. It is empty for an organisation's code and for a number of unknown
	// type.
	DocumentKind rule.DocumentKind `json:"document_kind,omitempty"`
	Sound        bool              `json:"sound,omitempty"`
	Phone        string            `json:"phone,omitempty"`
	ShareNum     int64             `json:"share_num,omitempty"`
	ShareDen     int64             `json:"share_den,omitempty"`
	Address      string            `json:"address,omitempty"`
	// FromOldNumber is true if Document was entered as an old 15-digit ID number and expanded to 18 characters. When a
	// resident proves their identity with the last six digits of the number, the end of either form is then accepted.
	FromOldNumber bool `json:"from_old_number,omitempty"`
}

// NameKey returns the form in which names are compared.
func NameKey(name string) string { return rule.NameKey(name) }

// The lengths of the number endings that are indexed for search and for verifying residents. The last tailLength
// characters are indexed for ID numbers only. The last endLength characters are indexed for both ID numbers and phone
// numbers.
const (
	tailLength = 6
	endLength  = 4
)

// lastDigits returns the last length characters of number, or "" if number is shorter.
func lastDigits(number string, length int) string {
	if len(number) < length {
		return ""
	}
	return number[len(number)-length:]
}

// DocumentKey returns the key that identifies the person by ID document. It is equal for all homes that the person owns
// under that document.
func (p Person) DocumentKey() string { return rule.DocumentKey(p.DocumentKind, p.Document, p.Name) }

// endDigests returns the HMACs of the last four characters of a person's phone number (without extension) and ID number
// (see rule.DocumentEnd). The document result is empty if Document seems to hold several numbers.
func (s *Service) endDigests(p Person) (phone, document string) {
	phone = s.Vault.Index(ownerPhoneEnd, endOfPhone(p.Phone))
	if !p.hasSeveralNumbers() {
		document = s.Vault.Index(ownerNumberEnd, rule.DocumentEnd(p.DocumentKind, p.Document, endLength))
	}
	return phone, document
}

// PhoneEnd returns the last four digits of the person's phone number, without its extension, or "" if there is no valid
// number.
func (p Person) PhoneEnd() string {
	phone, isValid := rule.CleanPhone(p.Phone)
	if !isValid {
		return ""
	}
	return endOfPhone(phone)
}

func endOfPhone(phone string) string {
	line, _, _ := strings.Cut(phone, "-")
	return lastDigits(line, endLength)
}

// encryptOwner returns the database row for an owner, with the personal data encrypted and the search HMACs computed.
func (s *Service) encryptOwner(p Person, propertyID string, position int) model.Owner {
	o := model.Owner{
		ID: p.ID, PropertyID: propertyID, Position: position, Kind: p.Kind,
		Name: s.Vault.Encrypt(ownerName, p.Name), NameIndex: s.NameIndex(p.Name), NameMasked: p.MaskedName(),
		Document: s.Vault.Encrypt(ownerNumber, p.Document), DocumentKind: string(p.DocumentKind),
		Phone:      s.Vault.Encrypt(OwnerPhoneField, p.Phone),
		PhoneIndex: s.Vault.Index(OwnerPhoneField, p.Phone), ShareNum: p.ShareNum, ShareDen: p.ShareDen,
		Address: s.Vault.Encrypt(ownerAddress, p.Address),
	}
	if o.ID == "" {
		o.ID = store.NewID()
	}
	if p.Sound {
		o.DocumentIndex = s.Vault.Index(ownerNumber, p.DocumentKey())
	}
	if !p.hasSeveralNumbers() {
		o.DocumentTailIndex = s.Vault.Index(OwnerTailField, rule.DocumentEnd(p.DocumentKind, p.Document, tailLength))
	}
	if p.FromOldNumber {
		o.OldTailIndex = s.Vault.Index(OwnerTailField, rule.OldNumberTail(p.Document))
	}
	o.PhoneEndIndex, o.DocumentEndIndex = s.endDigests(p)
	return o
}

// hasSeveralNumbers reports whether Document seems to hold more than one ID number: it is invalid, and is too long or
// contains a separator.
func (p Person) hasSeveralNumbers() bool {
	return !p.Sound && (utf8.RuneCountInString(p.Document) > 18 || strings.ContainsAny(p.Document, " 、,，;；/"))
}

// MaskedName returns the person's name partly hidden, as lists display it.
func (p Person) MaskedName() string { return rule.MaskName(rule.Kind(p.Kind), p.Name) }

// NameIndex returns the HMAC by which a name is looked up.
func (s *Service) NameIndex(name string) string { return NameIndex(s.Vault, name) }

// NameIndex returns the HMAC by which owners with the given name are looked up.
func NameIndex(v *vault.Vault, name string) string { return v.Index(ownerName, NameKey(name)) }

// DecryptOwnerName returns the name in an owner's database row.
func DecryptOwnerName(v *vault.Vault, o *model.Owner) (string, error) {
	name, err := v.Decrypt(ownerName, o.Name)
	if err != nil {
		return "", fmt.Errorf("read the name of owner %s: %w", o.ID, err)
	}
	return name, nil
}

// NewHeadsOwner returns the keys by which an owner is compared with the owners of other homes.
func NewHeadsOwner(o *model.Owner) heads.Owner {
	return heads.Owner{Name: o.NameIndex, Number: o.DocumentIndex, Code: o.DocumentTailIndex,
		IsOrganisation: o.Kind == model.OwnerOrganisation}
}

// decryptOwner decrypts an owner's database row.
func (s *Service) decryptOwner(o model.Owner) (p Person, err error) {
	p = Person{ID: o.ID, Kind: o.Kind, DocumentKind: rule.DocumentKind(o.DocumentKind), Sound: o.DocumentIndex != "",
		ShareNum: o.ShareNum, ShareDen: o.ShareDen, FromOldNumber: o.OldTailIndex != ""}
	if p.Name, err = s.Vault.Decrypt(ownerName, o.Name); err != nil {
		return p, err
	}
	if p.Document, err = s.Vault.Decrypt(ownerNumber, o.Document); err != nil {
		return p, err
	}
	if p.Address, err = s.Vault.Decrypt(ownerAddress, o.Address); err != nil {
		return p, err
	}
	p.Phone, err = s.Vault.Decrypt(OwnerPhoneField, o.Phone)
	return p, err
}

// setIdentity normalises the ID number. From the number and the name it derives whether the owner is a person or an
// organisation (Kind), the type of the document (DocumentKind), and whether the number is valid (Sound). The argument
// told is the document type that the user stated, or empty.
func (p *Person) setIdentity(told rule.DocumentKind, today quantity.Date) {
	p.Document, p.FromOldNumber = rule.ExpandOldNumber(told, p.Document, p.Name)
	kind, from, sound := rule.ClassifyDocument(told, p.Document, p.Name, today)
	p.Kind, p.DocumentKind, p.Sound = model.OwnerKind(kind), from, sound
}

// sameDocument reports whether both people have the same valid ID number.
func (p Person) sameDocument(before Person) bool {
	return p.Sound && before.Sound && p.DocumentKey() == before.DocumentKey()
}

// isSamePerson reports whether two owner records describe the same person. If both have a valid ID number of the same
// type, the numbers decide. Otherwise the names decide.
func (p Person) isSamePerson(before Person) bool {
	if p.Sound && before.Sound && p.DocumentKind == before.DocumentKind {
		return p.sameDocument(before)
	}
	now, then := NameKey(p.Name), NameKey(before.Name)
	return now == then || rule.FitsPartialName(now, then) || rule.FitsPartialName(then, now)
}

// MatchPeople matches a home's new list of owners (the argument now) against the previous list, by ID number first and
// then by name. A matched owner is given the previous id, because bindings and frozen voter rolls refer to it. The
// result holds the previous record of each owner in the new list, or nil for a newcomer.
func MatchPeople(now, before []Person) []*Person {
	found, taken := make([]*Person, len(now)), make([]bool, len(before))
	match := func(same func(p, b Person) bool) {
		for i := range now {
			for j := range before {
				if found[i] == nil && !taken[j] && same(now[i], before[j]) {
					found[i], taken[j] = &before[j], true
					now[i].ID = before[j].ID
				}
			}
		}
	}
	match(Person.sameDocument)
	match(Person.isSamePerson)
	return found
}
