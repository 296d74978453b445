// Package versions provides optimistic locking for the records that staff edit: it rejects a write to a record that has
// changed since the caller read it. A record's version is a digest of its rows, so no writer has to remember to
// increment it.
package versions

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// ErrChanged is returned when a write is based on an outdated version of its record.
var ErrChanged = fault.New(fault.Stale, "draft_changed", "您打开之后，这份内容已被修改，本次操作没有生效。请先核对最新内容")

// Service reads and checks the versions of records, so that one editor does not overwrite another's changes.
type Service struct{ DB *store.DB }

// Record identifies a record as one caller sees it: a street can have its own value of a setting.
type Record struct {
	Kind   *Kind
	ID     string // empty for a kind that has only one record, and for a draft that is being created
	Caller model.Caller
}

// Read returns a record's version. Call it before reading the record, so that a concurrent change causes at worst a
// rejected write.
func (s *Service) Read(ctx context.Context, r Record) (string, error) {
	db := s.DB.Read(ctx)
	r, err := r.resolve(db)
	if err != nil {
		return "", err
	}
	return r.digest(db)
}

// List holds the versions of all records of one kind.
type List struct {
	kind *Kind
	rows map[string][]string // by the record's ID
}

// ReadList returns the versions of all records of a kind whose parts all have a key. Like Read, call it before reading
// the records.
func (s *Service) ReadList(ctx context.Context, caller model.Caller, kind *Kind) (List, error) {
	rows, err := Record{Kind: kind, Caller: caller}.readRows(s.DB.Read(ctx), part.selectAll)
	return List{kind: kind, rows: rows}, err
}

// ETag returns the version of one record of the list, in the form of an ETag header.
func (l List) ETag(id string) string { return ETag(hashRows(l.kind, id, l.rows[id])) }

// ETag returns a version in the form of an ETag header.
func ETag(version string) string { return `"` + version + `"` }

// Expect returns a write precondition that the record has one of the given versions; an empty list accepts any version.
func (s *Service) Expect(r Record, versions []string) *store.Conditional {
	var before string
	check := func(tx *gorm.DB) (err error) {
		if r, err = r.resolve(tx); err != nil || len(versions) == 0 {
			return err
		}
		if err := s.lock(tx, r); err != nil {
			return err
		}
		if before, err = r.digest(tx); err != nil {
			return err
		}
		if !slices.Contains(versions, before) {
			return ErrChanged
		}
		return nil
	}
	readVersion := func(tx *gorm.DB, _ any) (string, error) {
		after, err := r.digest(tx)
		if err != nil || len(versions) == 0 {
			return after, err
		}
		return after, recordEdit(tx, r, before, after)
	}
	return &store.Conditional{Check: check, ReadVersion: readVersion}
}

// ExpectNew returns the precondition of a write that creates a draft. It checks nothing, and reads the first version.
func ExpectNew(r Record) *store.Conditional {
	readVersion := func(tx *gorm.DB, outcome any) (_ string, err error) {
		if r.ID, err = createdID(outcome); err != nil {
			return "", err
		}
		return r.digest(tx)
	}
	return &store.Conditional{Check: func(*gorm.DB) error { return nil }, ReadVersion: readVersion}
}

// lock locks a record, so that no node of a cluster can change it after its version was checked.
func (s *Service) lock(tx *gorm.DB, r Record) error {
	if err := lockLastEdit(tx, r); err != nil {
		return err
	}
	for _, p := range r.Kind.parts {
		if !p.locked {
			continue
		}
		if err := s.DB.LockRows(tx, p.table, p.condition(), r.arguments()); err != nil {
			return err
		}
	}
	return nil
}

// resolve returns the record whose rows give r its version. This is r itself, except for a motion of an owners'
// assembly (业主大会), because the assembly and its motions share one version.
func (r Record) resolve(db *gorm.DB) (Record, error) {
	if r.Kind != Vote {
		return r, nil
	}
	assemblyID, err := store.Value[string](db, "the assembly of motion "+r.ID,
		"SELECT assembly_id FROM assembly_motions WHERE id = ?", r.ID)
	r.ID = cmp.Or(assemblyID, r.ID)
	return r, err
}
