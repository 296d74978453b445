package binding

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// matchClaim builds the binding (绑定) for a resident's request to be linked to a home. The binding is verified if the
// request may be verified automatically and matches the owners' list; otherwise it is pending and the reason is
// returned. A mismatch is recorded as a failed attempt.
func (s *Service) matchClaim(tx *gorm.DB, c claim) (*model.Binding, PendingReason, error) {
	now := s.Now()
	b := &model.Binding{
		ID: store.NewID(), ResidentID: c.residentID, PropertyID: c.PropertyID, Relation: c.Relation,
		Status: model.BindingPending,
		Name:   s.Vault.Encrypt(registry.BoundNameField, c.Name), Phone: s.Vault.Encrypt(registry.BoundPhoneField, c.phone),
		PrivacyVersion: c.PrivacyVersion,
		CreatedAt:      now,
	}
	if !c.isTry() {
		return b, ForCommunity, nil
	}
	if because, err := s.checkMatching(tx, c); err != nil || because != "" {
		return b, because, err
	}
	owner, proof, err := s.matchOwner(tx, c, b)
	if err != nil {
		return nil, "", err
	}
	if proof == model.ProofNone {
		return b, NothingMatched, s.insertTry(tx, c.residentID, c.PropertyID)
	}
	if owner.IsQuestioned {
		return b, ForCommunity, nil
	}
	if proof == model.ProofRosterPhone {
		if because, err := s.checkPhoneProof(tx, c, owner.ID); err != nil || because != "" {
			return b, because, err
		}
		b.PhoneEnteredAt = owner.PhoneEnteredAt
	}
	b.Proof, b.Status, b.DecidedAt = proof, model.BindingVerified, &now
	if c.Relation == model.RelationOwner {
		b.OwnerID = owner.ID
	}
	return b, "", nil
}

// checkMatching returns the reason why this account cannot be verified automatically against the home's owners, or ""
// if it can.
func (s *Service) checkMatching(tx *gorm.DB, c claim) (PendingReason, error) {
	tries, err := s.checkTries(tx, c)
	if err != nil {
		return "", err
	}
	if waits, err := s.needsClerk(c, false); err != nil || waits {
		return ForCommunity, err
	}
	return tries.matchingEnded(len(c.home.owners) > 0), nil
}

// checkPhoneProof decides whether a phone number that matches the owners' list is enough to link an account to a home
// automatically (绑定). It returns "" if so, or else the reason why a clerk must verify the request.
func (s *Service) checkPhoneProof(tx *gorm.DB, c claim, ownerID string) (PendingReason, error) {
	if waits, err := s.needsClerk(c, true); err != nil || waits {
		return ForCommunity, err
	}
	if wrong, err := registry.IsNumberWrong(tx, ownerID); err != nil || wrong {
		return ForCommunity, err
	}
	return "", nil
}

// matchOwner finds the living owner on the owners' list who matches a request to link an account to a home (绑定). It
// also returns what matched: the ID number's last six digits or, failing that, the phone number. A request without a
// name is matched by phone number alone. For the reviewing clerk, it records in b any owner whom it finds to have those
// digits.
func (s *Service) matchOwner(tx *gorm.DB, c claim,
	b *model.Binding) (owner *registry.LivingOwner, proof model.Proof, _ error) {
	owners, err := registry.ReadLivingOwners(tx, c.PropertyID)
	if err != nil {
		return nil, model.ProofNone, err
	}
	name := s.NameIndex(c.Name)
	phone := s.Vault.Index(registry.OwnerPhoneField, c.phone)
	b.DigitsCompared = c.IDLast6 != ""
	for _, o := range owners {
		sameDigits := s.MatchesDigits(&o.Owner, c.IDLast6)
		if sameDigits {
			b.DigitsOwnerID = o.ID
		}
		switch {
		case c.Name == "" && phone != "" && o.PhoneIndex == phone:
			return &o, model.ProofRosterPhone, nil
		case o.NameIndex != name:
		case sameDigits:
			return &o, model.ProofDocument, nil
		case phone != "" && o.PhoneIndex == phone && proof == model.ProofNone:
			owner = &o
			proof = model.ProofRosterPhone
		}
	}
	return owner, proof, nil
}
