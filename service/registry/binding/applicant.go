package binding

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// applicant is a stored request beside the list of its home.
type applicant struct {
	*model.Binding
	name        string
	phone       string // confirmed by WeChat
	owners      []model.Owner
	matched     []string        // the owners whose digits or phone she has shown
	hasPhone    map[string]bool // by owner: the list has a valid number
	boundOwners int             // the other accounts that are bound as owners
}

func (a *applicant) matches(ownerID string) bool { return slices.Contains(a.matched, ownerID) }

// proofOf returns what her binding rests on. A photo adds nothing to what matched.
func (a *applicant) proofOf(seen Seen, ownerID string) model.Proof {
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
	if a.name, err = s.Vault.Reveal(registry.BoundNameField, b.Name); err != nil {
		return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
	}
	if a.phone, err = s.Vault.Reveal(registry.BoundPhoneField, b.Phone); err != nil {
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
		listed, err := s.Vault.Reveal(registry.OwnerPhoneField, o.Phone)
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

// provesByPhone reports whether a claim shows an owner's listed number, and nothing speaks against that number.
func (s *Service) provesByPhone(tx *gorm.DB, c claim, o *model.Owner) (bool, error) {
	if c.phone == "" || o.PhoneIndex != s.Vault.Index(registry.OwnerPhoneField, c.phone) {
		return false, nil
	}
	because, err := s.checkPhoneProof(tx, c, o.ID)
	return because == "", err
}
