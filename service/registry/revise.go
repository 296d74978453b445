package registry

import (
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// Revision is a change to a home's record, made by an imported row or by staff, with the states before and after.
type Revision struct {
	Property      model.Property
	Owners        []model.Owner
	Before, After HomeState
	Entry         model.PropertyChange

	transfer *Transfer // set if the change was entered as a transfer of ownership
	unbound  []string  // what follows from ending the bindings of a number that the change takes back
}

// NewRevision decrypts a stored home and its owners, and returns a revision in which nothing is changed yet.
func (s *Service) NewRevision(p model.Property, owners []model.Owner) (*Revision, error) {
	state, err := s.DecryptHome(p, owners)
	return &Revision{Property: p, Owners: owners, Before: state, After: state}, err
}

// readRevision reads a stored home's owners, and returns a revision in which nothing is changed yet.
func (s *Service) readRevision(db *gorm.DB, p model.Property) (*Revision, error) {
	owners, err := ReadOwners(db, []string{p.ID})
	if err != nil {
		return nil, err
	}
	return s.NewRevision(p, owners[p.ID])
}

// ReviseHome prepares an edit of a home for saving. From the new state r.After it builds the home's row, the owners'
// rows and the history entry, and puts them into r. It stores nothing.
func (s *Service) ReviseHome(r *Revision) (err error) {
	r.Property.Version++
	r.Property.UpdatedAt = s.Now()
	for i, now := range r.After.Owners { // an unchanged ID number still matches its 15-digit form
		if was, stays := r.Before.findOwner(now.ID); stays && was.Document == now.Document {
			r.After.Owners[i].FromOldNumber = was.FromOldNumber
		}
	}
	stored := r.Owners
	r.Owners = s.EncryptHome(&r.Property, r.After)
	s.setPhoneEnteredAt(r.Owners, stored)
	for i := range r.Owners { // EncryptHome has assigned ids to the new owners
		r.After.Owners[i].ID = r.Owners[i].ID
	}
	r.Entry, err = s.newChange(&r.Property, r.Before, r.After)
	r.Entry.ID = store.NewID()
	return err
}

// saveOwners stores the new and changed owners of the revised homes, and skips unchanged ones.
func (s *Service) saveOwners(tx *gorm.DB, revisions []*Revision) error {
	var added, changed []model.Owner
	for _, r := range revisions {
		for i, o := range r.Owners {
			was := slices.IndexFunc(r.Before.Owners, func(p Person) bool { return p.ID == o.ID })
			if was < 0 {
				added = append(added, o)
			} else if was != i || r.Before.Owners[was] != r.After.Owners[i] {
				changed = append(changed, o)
			}
		}
	}
	if err := errors.Join(store.InsertAll(tx, added), UpdateRows(tx, changed)); err != nil {
		return fmt.Errorf("change owners: %w", err)
	}
	return nil
}

// SaveRevisions stores a batch of revised homes, and the history entries of those that have one. It does not store
// their owners.
func SaveRevisions(tx *gorm.DB, revisions []*Revision) error {
	var homes []model.Property
	var history []model.PropertyChange
	for _, r := range revisions {
		homes = append(homes, r.Property)
		if r.Entry.ID != "" {
			history = append(history, r.Entry)
		}
	}
	if err := UpdateRows(tx, homes); err != nil {
		return fmt.Errorf("change homes: %w", err)
	}
	return store.InsertAll(tx, history)
}
