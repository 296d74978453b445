package registry

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
)

// CauseNumberTakenBack is the cause for ending a binding whose number left the owners' list within ownEntryPeriod of
// being typed. Staff cannot choose it: it follows from the change to the list.
const CauseNumberTakenBack = "number_taken_back"

// onRecentNumber is the SQL condition that binding b was verified by a number that reached a given home's list
// after a given time, and that the account has not been verified there since. It includes a binding that the resident
// has ended herself, because her acts remain.
const onRecentNumber = `b.property_id = ? AND b.phone_entered_at > ? AND b.proof = 'roster_phone' AND b.source_id = ''
AND b.ending_id = '' AND NOT EXISTS (SELECT 1 FROM bindings n WHERE n.resident_id = b.resident_id
AND n.property_id = b.property_id AND n.id > b.id AND n.proof <> '' AND n.relation IN ('owner', b.relation))`

// unbindTypedNumbers ends the bindings that were verified by a number which staff typed within ownEntryPeriod, and
// which one of the revisions takes from its owner. It adds what follows for each account to that revision's unbound.
func (s *Service) unbindTypedNumbers(ctx context.Context, tx *gorm.DB, caller model.Caller,
	revisions []*Revision) error {
	for _, r := range revisions {
		bindings, err := s.findBindingsToUnbind(tx, r)
		if err != nil {
			return err
		}
		for _, id := range bindings {
			view, err := s.Endings.Record(ctx, tx, caller, endings.Request{Kind: KindBindingEnd, SubjectID: id,
				Cause: CauseNumberTakenBack, Reason: "核实这个账号所凭的电话，在录入后一天之内被撤回或更换"})
			if err != nil {
				return err
			}
			r.unbound = append(r.unbound, view.Consequences...)
		}
	}
	return nil
}

// findBindingsToUnbind returns the ids of the bindings that unbindTypedNumbers ends for r, one for each account.
func (s *Service) findBindingsToUnbind(tx *gorm.DB, r *Revision) (ids []string, _ error) {
	losers := r.ListOwnersLosingNumber()
	if len(losers) == 0 {
		return nil, nil
	}
	bound, err := readBindings(tx, onRecentNumber, r.Property.ID, s.Now().Add(-ownEntryPeriod))
	if err != nil {
		return nil, err
	}
	found := map[string]bool{}
	for _, b := range bound {
		phone, err := s.Vault.Decrypt(BoundPhoneField, b.Phone)
		if err != nil {
			return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
		}
		at := slices.IndexFunc(losers, func(o Person) bool { return isVerifiedBy(&b.Binding, phone, o) })
		if at < 0 || found[b.ResidentID] {
			continue
		}
		isTyped, err := s.isRecentlyTyped(tx, r.Property.ID, losers[at])
		if err != nil {
			return nil, err
		}
		if isTyped {
			found[b.ResidentID] = true
			ids = append(ids, b.ID)
		}
	}
	return ids, nil
}

// ListOwnersLosingNumber returns the owners who stay on the list but lose their number, as they were before r.
func (r *Revision) ListOwnersLosingNumber() (losers []Person) {
	for _, was := range r.Before.Owners {
		if now, stays := r.After.findOwner(was.ID); stays && was.Phone != "" && now.Phone != was.Phone {
			losers = append(losers, was)
		}
	}
	return losers
}

// isVerifiedBy reports whether the owner's listed number verified binding b, whose decrypted number is phone. A
// tenant's or relative's binding names no owner, and a closed account's has no number.
func isVerifiedBy(b *model.Binding, phone string, owner Person) bool {
	isSameOwner := b.OwnerID == "" || b.OwnerID == owner.ID
	isErased := phone == "" && b.OwnerID != ""
	return isSameOwner && (phone == owner.Phone || isErased)
}

// isRecentlyTyped reports whether staff typed the owner's listed number within ownEntryPeriod. An imported number is
// not typed.
func (s *Service) isRecentlyTyped(tx *gorm.DB, propertyID string, owner Person) (bool, error) {
	changes, err := s.readRecentChanges(tx, propertyID)
	if err != nil {
		return false, err
	}
	for _, c := range changes {
		if c.BeforeState == "" { // the home was created
			break
		}
		before, err := DecryptState(s.Vault, c.BeforeState)
		if err != nil {
			return false, err
		}
		if was, _ := before.findOwner(owner.ID); was.Phone != owner.Phone {
			return c.ImportID == "", nil
		}
	}
	return false, nil
}

// readRecentChanges returns a home's history of the last ownEntryPeriod, newest first.
func (s *Service) readRecentChanges(tx *gorm.DB, propertyID string) (changes []model.PropertyChange, _ error) {
	const query = "SELECT * FROM property_changes WHERE property_id = ? AND at > ? ORDER BY version DESC"
	return store.All[model.PropertyChange](tx, "the history of home "+propertyID, query, propertyID,
		s.Now().Add(-ownEntryPeriod))
}
