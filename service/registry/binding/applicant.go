package binding

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// applicant is a stored binding request together with its comparison against the home's listed owners.
type applicant struct {
	*model.Binding
	name        string
	phone       string // the phone number confirmed by WeChat
	owners      []model.Owner
	matched     []string        // ids of the owners whose ID digits or phone number the applicant has supplied
	hasPhone    map[string]bool // by owner id: whether the owners' list has a valid phone number
	boundOwners int             // number of other accounts that are bound as owners
}

func (a *applicant) matches(ownerID string) bool { return slices.Contains(a.matched, ownerID) }

// proofOf returns the kind of identity proof to store when a clerk approves a request to link an account to a home
// (绑定申请). Normally this is model.ProofInPerson. If the clerk saw only a photo of the documents and the applicant has
// not been verified in person, the proof is instead whatever matched the owners' list: the applicant's ID digits
// (ProofDocument) or phone number (ProofRosterPhone).
func (a *applicant) proofOf(seen CheckMethod, ownerID string) model.Proof {
	switch {
	case seen != SeenInPhoto || a.Proof == model.ProofInPerson:
		return model.ProofInPerson
	case a.DigitsOwnerID == ownerID:
		return model.ProofDocument
	}
	return model.ProofRosterPhone
}

func (a *applicant) isUnlisted() bool {
	return a.Status == model.BindingVerified && a.Proof == model.ProofInPerson && a.Relation == model.RelationOwner &&
		a.OwnerID == "" && a.RepresentationID == ""
}

func (s *Service) readApplicant(tx *gorm.DB, b *model.Binding) (_ *applicant, err error) {
	a := &applicant{Binding: b, hasPhone: map[string]bool{}}
	if a.name, err = s.Vault.Decrypt(registry.BoundNameField, b.Name); err != nil {
		return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
	}
	if a.phone, err = s.Vault.Decrypt(registry.BoundPhoneField, b.Phone); err != nil {
		return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
	}
	owners, err := registry.ReadOwners(tx, []string{b.PropertyID})
	if err != nil {
		return nil, err
	}
	a.owners = owners[b.PropertyID]
	c := claim{residentID: b.ResidentID, phone: a.phone}
	if c.home, err = s.readHomeBindings(tx, b.ResidentID, b.PropertyID); err != nil {
		return nil, err
	}
	a.boundOwners = len(slices.DeleteFunc(c.home.owners, func(id string) bool { return id == b.ResidentID }))
	for _, o := range a.owners {
		listed, err := s.Vault.Decrypt(registry.OwnerPhoneField, o.Phone)
		if err != nil {
			return nil, fmt.Errorf("read the number of owner %s: %w", o.ID, err)
		}
		_, a.hasPhone[o.ID] = rule.CleanPhone(listed)
		byPhone, err := s.provesByPhone(tx, c, &o)
		if err != nil {
			return nil, err
		}
		if byPhone || o.ID == b.DigitsOwnerID {
			a.matched = append(a.matched, o.ID)
		}
	}
	return a, nil
}

// provesByPhone reports whether the request carries the owner's listed phone number and that number is acceptable as
// proof.
func (s *Service) provesByPhone(tx *gorm.DB, c claim, o *model.Owner) (bool, error) {
	if c.phone == "" || o.PhoneIndex != s.Vault.Index(registry.OwnerPhoneField, c.phone) {
		return false, nil
	}
	because, err := s.checkPhoneProof(tx, c, o.ID)
	return because == "", err
}
