package registry

import (
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// Revision is a stored home that a list's line, or the office, changes.
type Revision struct {
	Property      model.Property
	Owners        []model.Owner
	Before, After HomeState
	Entry         model.PropertyChange

	transfer *Transfer // where it was entered as one
}

// ReviseHome closes a change: the columns, the owners' rows and the history.
func (s *Service) ReviseHome(r *Revision) (err error) {
	r.Property.Version++
	r.Property.UpdatedAt = s.Now()
	for i, now := range r.After.Owners { // the same digits match for as long as the number stays
		if was, stays := r.Before.findOwner(now.ID); stays && was.Document == now.Document {
			r.After.Owners[i].FromOldNumber = was.FromOldNumber
		}
	}
	stored := r.Owners
	r.Owners = s.CloseHome(&r.Property, r.After)
	s.dateNumbers(r.Owners, stored)
	for i := range r.Owners { // new ones have their ids now
		r.After.Owners[i].ID = r.Owners[i].ID
	}
	r.Entry, err = s.newChange(&r.Property, r.Before, r.After)
	r.Entry.ID = store.NewID()
	return err
}

// saveOwners stores the owners of revised homes, save those who stay as they are.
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
