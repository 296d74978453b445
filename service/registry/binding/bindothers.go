package binding

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
)

// BindOtherHomes links a verified owner's account to further homes that the same person owns in the same estate (绑定),
// without asking for proof again. A new link stays pending if Bind would also leave it for the community office to
// verify. If any home is not that owner's, the whole request is rejected. Repeating the request returns the same links.
func (s *Service) BindOtherHomes(ctx context.Context, caller model.Caller,
	propertyIDs []string) ([]View, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) ([]View, error) {
		if _, err := identity.HoldResident(s.DB, tx, caller.ID); err != nil {
			return nil, err
		}
		all, _, err := s.pickOwnedHomes(tx, caller.ID, propertyIDs)
		if err != nil {
			return nil, err
		}
		// Lock the account's existing homes too, so that a concurrent change event there does not miss the new bindings.
		locked := slices.Clone(propertyIDs)
		for _, b := range all {
			locked = append(locked, b.PropertyID)
		}
		if err := s.DB.LockRows(tx, "properties", "id IN ?", locked); err != nil {
			return nil, err
		}
		_, homes, err := s.pickOwnedHomes(tx, caller.ID, propertyIDs)
		if err != nil {
			return nil, err
		}
		bound := make([]View, len(homes))
		for i := range homes {
			if bound[i], err = s.bindOwnedHome(tx, &homes[i]); err != nil {
				return nil, err
			}
		}
		return bound, nil
	})
}

// pickOwnedHomes looks up the homes with the given ids among those that a verified owner owns. It returns all bindings
// (绑定) of the owner's account, and the requested homes without duplicates. It returns a field error if one of the homes
// does not belong to that owner.
func (s *Service) pickOwnedHomes(tx *gorm.DB, residentID string, ids []string) ([]model.Binding, []ownedHome, error) {
	all, err := readAccountBindings(tx, residentID)
	if err != nil {
		return nil, nil, err
	}
	owned, err := s.findOwnedHomes(tx, all)
	if err != nil {
		return nil, nil, err
	}
	for i, id := range ids {
		if !slices.ContainsFunc(owned, func(h ownedHome) bool { return h.PropertyID == id }) {
			return nil, nil, fault.InvalidField(fmt.Sprintf("body.property_ids[%d]", i),
				"名册上没有查到这一户在您名下，请到“我家”里点“再加别的房子”")
		}
	}
	return all, slices.DeleteFunc(owned, func(h ownedHome) bool { return !slices.Contains(ids, h.PropertyID) }), nil
}

func (s *Service) bindOwnedHome(tx *gorm.DB, home *ownedHome) (View, error) {
	source := home.source
	bound, err := s.readHomeBindings(tx, source.ResidentID, home.PropertyID)
	if err != nil {
		return View{}, err
	}
	if i := slices.IndexFunc(bound.standing, s.isAlreadyAdded); i >= 0 {
		return s.ReadBinding(tx, bound.standing[i].ID)
	}
	because, err := s.checkOwnedHome(tx, home, bound)
	if err != nil {
		return View{}, err
	}
	b := &model.Binding{
		ID: store.NewID(), ResidentID: source.ResidentID, PropertyID: home.PropertyID, EstateID: home.EstateID,
		Relation: model.RelationOwner, Status: model.BindingPending, Name: source.Name, Phone: source.Phone,
		PrivacyVersion: source.PrivacyVersion, SourceID: cmp.Or(source.SourceID, source.ID), CreatedAt: s.Now(),
	}
	if because == "" {
		b.Status = model.BindingVerified
		b.Proof = source.Proof
		b.PhoneEnteredAt = source.PhoneEnteredAt
		b.OwnerID = home.OwnerID
		b.DecidedAt = &b.CreatedAt
	}
	if err := s.storeBinding(tx, b, home.Label, bound); err != nil { // checkOwnedHome passes no questioned owner
		return View{}, err
	}
	out, err := s.ReadBinding(tx, b.ID)
	out.Pending = because
	return out, err
}

// checkOwnedHome decides whether a verified owner's account can be linked at once to another home of that owner (绑定).
// It returns "" if so, or else the reason why the community office must verify the link.
func (s *Service) checkOwnedHome(tx *gorm.DB, home *ownedHome, bound homeBindings) (PendingReason, error) {
	if isQuestioned, err := registry.IsOwnerQuestioned(tx, home.OwnerID); err != nil || isQuestioned {
		return ForCommunity, err
	}
	phone, err := s.Vault.Decrypt(registry.BoundPhoneField, home.source.Phone)
	if err != nil {
		return "", fmt.Errorf("read binding %s: %w", home.source.ID, err)
	}
	c := claim{BindRequest: BindRequest{PropertyID: home.PropertyID}, residentID: home.source.ResidentID, phone: phone,
		home: bound}
	because, err := s.checkMatching(tx, c)
	if err != nil || because != "" || home.source.Proof != model.ProofRosterPhone {
		return because, err
	}
	// A phone number is proof only while the owners' list has it for this person.
	because = ForCommunity
	index := s.Vault.Index(registry.OwnerPhoneField, phone)
	for _, line := range home.person {
		if phone == "" || line.PhoneIndex != index {
			continue
		}
		if because, err = s.checkPhoneProof(tx, c, line.OwnerID); err != nil || because != "" {
			break
		}
	}
	return because, err
}
