// Package corrections corrects records that the office typed (更正), and stores each correction with its reason.
// The package that owns a table says which fields can change, validates the result and notifies who is affected.
package corrections

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/audit"
)

// Service corrects records.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	store.Clock
}

const historyContent vault.Field = "record_correction.content"

// EraseHistory erases corrections together with the personal data of their records.
var EraseHistory = store.DeleteRows("record_corrections")

// Kind is a table whose rows can be corrected.
type Kind struct {
	Table string
	Right model.Right
	Open  Opener
}

// Opener reads a record. It returns fault.ErrNotFound for one that the caller may not see.
type Opener func(db *gorm.DB, caller model.Caller, id string) (*Record, error)

// Record is a row that is opened for correction.
type Record struct {
	Row     any           // the entity that Fields point into; it is saved after Apply
	Audited model.Audited // what the audit log names
	Fields  []Field
	Note    string // what a correction leads to, for the clerk
	Final   string // why it can no longer be corrected; empty while it can
	// Apply validates the changed row, updates what depends on it and sends notifications. It may be nil.
	Apply func(c Correction) error
}

// Change is one field before and after a correction, as people read it.
type Change struct {
	Field  string `json:"field"`
	Label  string `json:"label"`
	Before string `json:"before"`
	After  string `json:"after"`
}

// Correction is what was changed, and why.
type Correction struct {
	Reason  string   `json:"reason"`
	Changes []Change `json:"changes"`
}

// Labels lists the changed fields without their values, which may be personal data.
func (c Correction) Labels() string {
	var labels []string
	for _, change := range c.Changes {
		labels = append(labels, change.Label)
	}
	return strings.Join(labels, "、")
}

// Has reports whether one of the named fields changed.
func (c Correction) Has(names ...string) bool {
	return slices.ContainsFunc(c.Changes, func(change Change) bool { return slices.Contains(names, change.Field) })
}

// Entry is a stored correction.
type Entry struct {
	Correction
	StaffID string
	At      time.Time
}

// Find returns a record with the present values of its fields.
func (s *Service) Find(ctx context.Context, caller model.Caller, k Kind, id string) (*Record, error) {
	r, err := k.Open(s.DB.Read(ctx), caller, id)
	if err != nil {
		return nil, err
	}
	for i, f := range r.Fields {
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
	if reason = strings.TrimSpace(reason); reason == "" {
		return fault.InvalidField("body.reason", "请填写更正原因")
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Raw(s.DB.Locked("SELECT id FROM "+k.Table+" WHERE id = ?"), id).Scan(new(string)).Error; err != nil {
			return fmt.Errorf("lock %s %s: %w", k.Table, id, err)
		}
		r, err := k.Open(tx, caller, id)
		if err != nil {
			return err
		}
		c := Correction{Reason: reason}
		if c.Changes, err = s.setFields(r, values); err != nil {
			return err
		}
		if r.Apply != nil {
			if err := r.Apply(c); err != nil {
				return err
			}
		}
		if err := tx.Select("*").Where("id = ?", id).UpdateColumns(r.Row).Error; err != nil {
			return fmt.Errorf("correct %s %s: %w", k.Table, id, err)
		}
		if err := s.insertEntry(tx, caller, k, id, c); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, k.Right, r.Audited, "correct", c.Labels())
	})
}

func (s *Service) setFields(r *Record, values map[string]string) ([]Change, error) {
	if r.Final != "" {
		return nil, fault.New(fault.Conflict, "record_final", r.Final)
	}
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
			changes = append(changes, Change{f.Name, f.Label, f.describeValue(before), f.describeValue(after)})
		}
	}
	switch {
	case known < len(values):
		return nil, fault.InvalidField("body.values", "含有不能更正的项目")
	case len(changes) == 0:
		return nil, fault.InvalidField("body.values", "内容没有改动")
	}
	return changes, nil
}

func (s *Service) insertEntry(tx *gorm.DB, caller model.Caller, k Kind, id string, c Correction) error {
	content, err := json.Marshal(c)
	if err != nil {
		return fmt.Errorf("encode a correction of %s: %w", id, err)
	}
	row := model.RecordCorrection{ID: store.NewID(), Kind: k.Table, RecordID: id, StaffID: caller.ID, At: s.Now(),
		Content: s.Vault.Seal(historyContent, string(content))}
	if err := tx.Create(&row).Error; err != nil {
		return fmt.Errorf("store a correction of %s: %w", id, err)
	}
	return nil
}

// History lists the corrections of a record, the latest first.
func (s *Service) History(ctx context.Context, id string) ([]Entry, error) {
	var rows []model.RecordCorrection
	const query = "SELECT * FROM record_corrections WHERE record_id = ? ORDER BY at DESC, id DESC"
	if err := s.DB.Read(ctx).Raw(query, id).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the corrections of %s: %w", id, err)
	}
	entries := make([]Entry, len(rows))
	for i, row := range rows {
		entries[i] = Entry{StaffID: row.StaffID, At: row.At}
		content, err := s.Vault.Reveal(historyContent, row.Content)
		if err == nil {
			err = json.Unmarshal([]byte(content), &entries[i].Correction)
		}
		if err != nil {
			return nil, fmt.Errorf("read correction %s: %w", row.ID, err)
		}
	}
	return entries, nil
}
