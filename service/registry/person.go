package registry

import (
	"strings"
	"unicode/utf8"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// Person is one owner as the office reads them. Sound is false for a number
// that keeps no standard: it is kept, but joins no homes.
type Person struct {
	ID       string          `json:"id"`
	Kind     model.OwnerKind `json:"kind"`
	Name     string          `json:"name"`
	Document string          `json:"document,omitempty"`
	// DocumentKind is empty of an organisation's code, and of a number that is not told to be anything.
	DocumentKind rule.DocumentKind `json:"document_kind,omitempty"`
	Sound        bool              `json:"sound,omitempty"`
	Phone        string            `json:"phone,omitempty"`
	ShareNum     int64             `json:"share_num,omitempty"`
	ShareDen     int64             `json:"share_den,omitempty"`
	Address      string            `json:"address,omitempty"`
	// FromOldNumber says that Document was given as 15 digits, whose last six therefore match too.
	FromOldNumber bool `json:"from_old_number,omitempty"`
}

// NameKey returns the form in which names are compared.
func NameKey(name string) string { return rule.NameKey(name) }

// How much of a number's end a resident tells, and staff look for.
const (
	tailLength = 6
	endLength  = 4
)

// lastDigits is the end of a telephone number; empty of a shorter one.
func lastDigits(number string, length int) string {
	if len(number) < length {
		return ""
	}
	return number[len(number)-length:]
}

// DocumentKey is the same of all homes that a person owns with one document.
func (p Person) DocumentKey() string { return rule.DocumentKey(p.DocumentKind, p.Document, p.Name) }

// endDigests are the digests of the last four of a person's phone, without its
// extension, and document number.
func (s *Service) endDigests(p Person) (phone, document string) {
	phone = s.Vault.Index(ownerPhoneEnd, endOfPhone(p.Phone))
	if !p.hasSeveralNumbers() {
		document = s.Vault.Index(ownerNumberEnd, rule.DocumentEnd(p.DocumentKind, p.Document, endLength))
	}
	return phone, document
}

// PhoneEnd returns the last four digits of the person's number, without its extension; empty without a valid one.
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

// sealOwner makes the row of an owner.
func (s *Service) sealOwner(p Person, propertyID string, position int) model.Owner {
	o := model.Owner{
		ID: p.ID, PropertyID: propertyID, Position: position, Kind: p.Kind,
		Name: s.Vault.Seal(ownerName, p.Name), NameIndex: s.NameIndex(p.Name), NameMasked: p.MaskedName(),
		Document: s.Vault.Seal(ownerNumber, p.Document), DocumentKind: string(p.DocumentKind),
		Phone:      s.Vault.Seal(OwnerPhoneField, p.Phone),
		PhoneIndex: s.Vault.Index(OwnerPhoneField, p.Phone), ShareNum: p.ShareNum, ShareDen: p.ShareDen,
		Address: s.Vault.Seal(ownerAddress, p.Address),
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

// hasSeveralNumbers reports whether what stands as the number is a cell with more than one.
func (p Person) hasSeveralNumbers() bool {
	return !p.Sound && (utf8.RuneCountInString(p.Document) > 18 || strings.ContainsAny(p.Document, " 、,，;；/"))
}

// MaskedName returns the name as lists show it.
func (p Person) MaskedName() string { return rule.MaskName(rule.Kind(p.Kind), p.Name) }

// NameIndex returns the HMAC by which a name is looked up.
func (s *Service) NameIndex(name string) string { return NameIndex(s.Vault, name) }

// NameIndex is the digest under which owners of a name are found.
func NameIndex(v *vault.Vault, name string) string { return v.Index(ownerName, NameKey(name)) }

// openOwner reads the row of an owner.
func (s *Service) openOwner(o model.Owner) (p Person, err error) {
	p = Person{ID: o.ID, Kind: o.Kind, DocumentKind: rule.DocumentKind(o.DocumentKind), Sound: o.DocumentIndex != "",
		ShareNum: o.ShareNum, ShareDen: o.ShareDen, FromOldNumber: o.OldTailIndex != ""}
	if p.Name, err = s.Vault.Reveal(ownerName, o.Name); err != nil {
		return p, err
	}
	if p.Document, err = s.Vault.Reveal(ownerNumber, o.Document); err != nil {
		return p, err
	}
	if p.Address, err = s.Vault.Reveal(ownerAddress, o.Address); err != nil {
		return p, err
	}
	p.Phone, err = s.Vault.Reveal(OwnerPhoneField, o.Phone)
	return p, err
}

// setIdentity sets what follows from the number, its kind where one is told, and
// the name.
func (p *Person) setIdentity(told rule.DocumentKind, today quantity.Date) {
	p.Document, p.FromOldNumber = rule.ExpandOldNumber(told, p.Document, p.Name)
	kind, from, sound := rule.JudgeDocument(told, p.Document, p.Name, today)
	p.Kind, p.DocumentKind, p.Sound = model.OwnerKind(kind), from, sound
}

// sameDocument reports whether both have one sound document.
func (p Person) sameDocument(before Person) bool {
	return p.Sound && before.Sound && p.DocumentKey() == before.DocumentKey()
}

// isSamePerson reports whether an owner is one of before. The number decides where both
// have a sound one of the same kind, else the name; two numbers are two people.
func (p Person) isSamePerson(before Person) bool {
	if p.Sound && before.Sound && p.DocumentKind == before.DocumentKind {
		return p.sameDocument(before)
	}
	now, then := NameKey(p.Name), NameKey(before.Name)
	return now == then || rule.FitsPartialName(now, then) || rule.FitsPartialName(then, now)
}

// MatchPeople gives to each owner the id of the same person before, because
// bindings and frozen rolls refer to it; pairs with one number go first. It
// returns who was before, by position; nil for a new one.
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
