// Package versions provides optimistic locking for drafts: it rejects saving or publishing a draft that has changed since
// the caller read it. A draft's version is a digest of its rows, so no writer has to remember to increment it.
package versions

import (
	"cmp"
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
)

// ErrChanged is returned when a write is based on an outdated version of the draft.
var ErrChanged = fault.New(fault.Stale, "draft_changed", "您打开之后，这份内容已被修改，本次操作没有生效。请先核对最新内容")

// Service reads and checks the versions of drafts, such as a draft motion or notice, so that one editor does not
// overwrite another's changes.
type Service struct{ DB *store.DB }

// ReadVersion returns a draft's version. Call it before reading the draft, so that a concurrent change causes at worst
// a rejected write.
func (s *Service) ReadVersion(ctx context.Context, kind Kind, id string) (string, error) {
	db := s.DB.Read(ctx)
	id, err := kind.resolveID(db, id)
	if err != nil {
		return "", err
	}
	return kind.digestRows(db, id)
}

// Expect returns a write precondition that the draft has one of the given versions; an empty list accepts any version.
// id is empty for a write that creates the draft.
func (s *Service) Expect(kind Kind, id string, versions []string) *store.Conditional {
	if id == "" {
		return &store.Conditional{Check: func(*gorm.DB) error { return nil }, ReadVersion: kind.digestCreated}
	}
	return &store.Conditional{
		Check: func(tx *gorm.DB) (err error) {
			if id, err = kind.resolveID(tx, id); err != nil || len(versions) == 0 {
				return err
			}
			return s.checkVersion(tx, kind, id, versions)
		},
		ReadVersion: func(tx *gorm.DB, _ any) (string, error) { return kind.digestRows(tx, id) },
	}
}

// checkVersion returns ErrChanged unless the draft has one of the versions. It locks the draft first, so that no node
// of a cluster can change it after the check.
func (s *Service) checkVersion(tx *gorm.DB, kind Kind, id string, versions []string) error {
	for _, p := range kind {
		if !p.held {
			continue
		}
		if err := s.DB.LockRows(tx, p.table, p.where, id); err != nil {
			return err
		}
	}
	present, err := kind.digestRows(tx, id)
	if err == nil && !slices.Contains(versions, present) {
		return ErrChanged
	}
	return err
}

// resolveID returns the ID of the draft whose rows are hashed to compute the version of the draft id. This is normally
// id itself. For a motion of an owners' assembly (业主大会) it is the assembly's ID, because the assembly and its motions
// share one version.
func (k Kind) resolveID(db *gorm.DB, id string) (string, error) {
	if k[0].table != Vote[0].table {
		return id, nil
	}
	assemblyID, err := store.Value[string](db, "the assembly of motion "+id,
		"SELECT assembly_id FROM assembly_motions WHERE id = ?", id)
	return cmp.Or(assemblyID, id), err
}

func (k Kind) digestCreated(tx *gorm.DB, outcome any) (string, error) {
	id, err := createdID(outcome)
	if err != nil {
		return "", err
	}
	return k.digestRows(tx, id)
}

func (k Kind) digestRows(db *gorm.DB, id string) (string, error) {
	var all []string
	for _, p := range k {
		rows, err := p.readRows(db, id)
		if err != nil {
			return "", fmt.Errorf("read %s of draft %s: %w", p.table, id, err)
		}
		all = append(all, rows...)
	}
	slices.Sort(all)
	sum := sha256.Sum256([]byte(strings.Join(all, "\n")))
	return hex.EncodeToString(sum[:16]), nil
}

// readRows reads the rows that belong to the draft with the given id from p's table, for computing the draft's version.
// It returns each row as one line of text, without the ignored columns.
func (p part) readRows(db *gorm.DB, id string) ([]string, error) {
	rows, err := db.Raw("SELECT * FROM "+p.table+" WHERE "+p.where, id).Rows()
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	if err != nil {
		return nil, err
	}
	values, targets := make([]sql.NullString, len(columns)), make([]any, len(columns))
	for i := range values {
		targets[i] = &values[i]
	}
	var lines []string
	for rows.Next() {
		if err := rows.Scan(targets...); err != nil {
			return nil, err
		}
		line := []byte(p.table)
		for i, name := range columns {
			if !slices.Contains(bookkeeping, name) && !slices.Contains(p.ignored, name) {
				line = fmt.Appendf(line, " %q", values[i].String)
			}
		}
		lines = append(lines, string(line))
	}
	return lines, rows.Err()
}
