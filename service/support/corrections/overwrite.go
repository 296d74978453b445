package corrections

import (
	"fmt"
	"reflect"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
)

// Snapshot holds a record's editable field values as display text, so that the values before and after an edit can be
// compared.
type Snapshot []snapshotValue

type snapshotValue struct {
	name, label, text string
	entered           bool
}

// Add appends one field's value to the snapshot, under a unique name. A zero value marks the field as blank, so
// RecordOverwrite does not record it as a change when the field is later filled in.
func (s *Snapshot) Add(name, label string, value any) {
	*s = append(*s, snapshotValue{name, label, fmt.Sprint(value), !reflect.ValueOf(value).IsZero()})
}

// AddKnown is like Add, for a field in which zero is a real value. Add would treat a zero as "not yet entered".
func (s *Snapshot) AddKnown(name, label string, value any) { s.Add(name, label, fmt.Sprint(value)) }

// Overwrite describes a save through a record's ordinary edit form, with the values before and after.
type Overwrite struct {
	Table, ID     string // the record in whose history the change appears
	Reason        string // the clerk's reason, or else the name of the form
	Before, After Snapshot
}

// RecordOverwrite adds the values that a save replaced or cleared to the record's history. Filling in an empty value
// adds nothing.
func (s *Service) RecordOverwrite(tx *gorm.DB, caller model.Caller, o Overwrite) error {
	after := slicex.ToMap(o.After, func(v snapshotValue) (string, string) { return v.name, v.text })
	c := Correction{Reason: o.Reason}
	for _, v := range o.Before {
		if v.entered && v.text != after[v.name] {
			c.Changes = append(c.Changes, Change{Field: v.name, Label: v.label, Before: v.text, After: after[v.name]})
		}
	}
	if len(c.Changes) == 0 {
		return nil
	}
	e := &Entry{id: store.NewID(), StaffID: caller.ID, At: s.Now(), Correction: c}
	return s.insertEntry(tx, Kind{Table: o.Table}, o.ID, e)
}
