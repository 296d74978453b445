// Package corrections corrects records that the office entered (更正), and stores each correction with its reason. The
// package that owns a table defines which fields can change, validates the result and notifies the people affected.
package corrections

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
)

// Service corrects (更正) and withdraws records that the office entered, and stores their history.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	store.Clock
}

// Kind describes one kind of record that staff can correct (更正): its table, the permission required, and how to load a
// record.
type Kind struct {
	Table string
	Right model.Right
	Open  Opener
}

// Opener loads a record for correction. It returns an error, usually fault.ErrNotFound, if the caller may not see the
// record.
type Opener func(db *gorm.DB, caller model.Caller, id string) (*Record, error)

// Record is a database row loaded for correction (更正), with its correctable fields.
type Record struct {
	Row     any           // the entity that Fields point into; saved after Apply unless nil
	Audited model.Audited // the object named in the audit log
	Fields  []Field
	Note    string // explains the effects of a correction to the clerk
	Final   string // why the record can no longer be corrected; empty while it can
	// Apply validates the changed row, updates what depends on it and sends notifications. It may be nil.
	Apply func(c Correction) error
	// Saved is called after a record was corrected or withdrawn, to update data that is derived from it. It may be nil.
	Saved      func() error
	Withdrawal *Withdrawal // nil if the record cannot be withdrawn
	OwnHistory bool        // the caller sees only the corrections that they made
	// Confidential means that the record contains residents' names. If such a record is corrected or withdrawn, only staff
	// who may read names can see its history.
	Confidential bool

	id string
}

// Change holds the displayed values of one field before and after a correction.
type Change struct {
	Field  string `json:"field"`
	Label  string `json:"label"`
	Before string `json:"before"`
	After  string `json:"after"`

	RemovedFiles []string `json:"removed_file_ids,omitempty" doc:"the ids of the files that the correction removed; the files remain in the record's history"`
}

// Correction holds the changed fields and the reason of one correction (更正) or withdrawal.
type Correction struct {
	Reason  string   `json:"reason"`
	Changes []Change `json:"changes"`

	Withdrawn    string `json:"withdrawn,omitempty" doc:"for a withdrawal: the Chinese name of the kind of record that was withdrawn"`
	Confidential bool   `json:"confidential,omitempty" doc:"true if only street and community staff may read the history of this record"`
}

// Labels returns the labels of the changed fields, without their values, which may be personal data.
func (c Correction) Labels() string {
	labels := slicex.Map(c.Changes, func(change Change) string { return change.Label })
	return strings.Join(labels, "、")
}

// Has reports whether one of the named fields changed.
func (c Correction) Has(names ...string) bool {
	return slices.ContainsFunc(c.Changes, func(change Change) bool { return slices.Contains(names, change.Field) })
}

// Find returns a record that staff can correct (更正), with the current values of its fields.
func (s *Service) Find(ctx context.Context, caller model.Caller, k Kind, id string) (*Record, error) {
	return s.openRecord(s.DB.Read(ctx), caller, k, id)
}

func (s *Service) openRecord(db *gorm.DB, caller model.Caller, k Kind, id string) (*Record, error) {
	r, err := k.Open(db, caller, id)
	if err != nil {
		return nil, err
	}
	r.id = id
	for i, f := range r.Fields {
		if err := f.loadFiles(db); err != nil {
			return nil, err
		}
		value, err := f.readValue(s.Vault)
		if err != nil {
			return nil, err
		}
		r.Fields[i].Value = f.maskValue(value)
	}
	return r, nil
}

// Correct sets the named fields of a record, and leaves the others as they are.
func (s *Service) Correct(ctx context.Context, caller model.Caller, k Kind, id string, values map[string]string,
	reason string) error {
	return s.changeRecord(ctx, caller, k, id, reason, func(tx *gorm.DB, r *Record, e *Entry) (err error) {
		if e.Changes, err = s.setFields(r, values); err != nil {
			return err
		}
		if err := saveFiles(tx, caller, r, e); err != nil {
			return err
		}
		if r.Apply != nil {
			if err := r.Apply(e.Correction); err != nil {
				return err
			}
		}
		if r.Row != nil {
			if err := store.Update(tx, "correct "+k.Table+" "+id, id, r.Row); err != nil {
				return err
			}
		}
		return s.Audit.RecordOn(ctx, tx, caller, k.Right, r.Audited, "correct", e.Labels())
	})
}

// changeRecord locks and loads a record, runs change, and stores the history entry that change has filled in.
func (s *Service) changeRecord(ctx context.Context, caller model.Caller, k Kind, id, reason string,
	change func(*gorm.DB, *Record, *Entry) error) error {
	if reason = strings.TrimSpace(reason); reason == "" {
		return fault.InvalidField("body.reason", "请填写原因")
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Raw(s.DB.Locked("SELECT id FROM "+k.Table+" WHERE id = ?"), id).Scan(new(string)).Error; err != nil {
			return fmt.Errorf("lock %s %s: %w", k.Table, id, err)
		}
		r, err := s.openRecord(tx, caller, k, id)
		if err != nil {
			return err
		}
		if r.Final != "" {
			return NewFinalError(r.Final)
		}
		e := &Entry{id: store.NewID(), StaffID: caller.ID, At: s.Now(), Correction: Correction{Reason: reason}}
		e.Confidential = r.Confidential
		if err := change(tx, r, e); err != nil {
			return err
		}
		if err := s.insertEntry(tx, k, id, e); err != nil || r.Saved == nil {
			return err
		}
		return r.Saved()
	})
}

// NewFinalError returns a conflict error that explains why a record can no longer be corrected or withdrawn.
func NewFinalError(why string) error { return fault.New(fault.Conflict, "record_final", why) }

func (s *Service) setFields(r *Record, values map[string]string) ([]Change, error) {
	var changes []Change
	known := 0
	for _, f := range r.Fields {
		value, given := values[f.Name]
		if !given {
			continue
		}
		known++
		before, after, err := f.setValue(s.Vault, value)
		if err != nil {
			return nil, err
		}
		if before != after {
			changes = append(changes, f.describeChange(before, after))
		}
	}
	switch {
	case known < len(values):
		return nil, fault.UnknownCode("body.values", "含有不能更正的项目",
			slicex.Map(r.Fields, func(f Field) string { return f.Name }))
	case len(changes) == 0:
		return nil, fault.InvalidField("body.values", "内容没有改动")
	}
	return changes, nil
}
