package store_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

// attempt is a row of the table failures, which has no foreign key.
type attempt struct {
	ID      string
	Subject string
	At      time.Time
}

func (attempt) TableName() string { return "failures" }

func newAttempt(number int, subject string) *attempt {
	return &attempt{ID: fmt.Sprintf("%026d", number), Subject: subject, At: time.Now().UTC()}
}

func TestEachWriteTreatsAStoredRowInItsOwnWay(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		id := newAttempt(1, "").ID
		errStale := errors.New("stale")
		rename := func(from string) func(*gorm.DB) error {
			return func(tx *gorm.DB) error {
				return store.ExecOrFail(tx, errStale, "rename", "UPDATE failures SET subject = 'e' WHERE subject = ?", from)
			}
		}
		for i, step := range []struct {
			write   func(tx *gorm.DB) error
			err     error
			subject string
		}{
			{func(tx *gorm.DB) error { return store.Create(tx, "add", newAttempt(1, "a")) }, nil, "a"},
			{func(tx *gorm.DB) error { return store.Create(tx, "add", newAttempt(1, "b")) }, gorm.ErrDuplicatedKey, "a"},
			{func(tx *gorm.DB) error { return store.CreateIfMissing(tx, "add", newAttempt(1, "c")) }, nil, "a"},
			{func(tx *gorm.DB) error { return store.Upsert(tx, "add", newAttempt(1, "d")) }, nil, "d"},
			{rename("a"), errStale, "d"},
			{rename("d"), nil, "e"},
			{func(tx *gorm.DB) error { return store.Update(tx, "clear", id, newAttempt(1, "")) }, nil, ""},
		} {
			if err := store.Tx(t.Context(), db, step.write); !errors.Is(err, step.err) {
				t.Fatalf("step %d returns %v, want %v", i, err, step.err)
			}
			row, err := store.First[attempt](db.Read(t.Context()), "the row", "SELECT * FROM failures")
			if err != nil || row == nil || row.Subject != step.subject {
				t.Fatalf("after step %d the row is %+v (%v), want the subject %q", i, row, err, step.subject)
			}
		}
	})
}

func TestReadsTellNoRowsFromAFailure(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		read := db.Read(t.Context())
		if row, err := store.First[attempt](read, "a row", "SELECT * FROM failures"); row != nil || err != nil {
			t.Errorf("an empty table gives %+v, %v", row, err)
		}
		_, err := store.First[attempt](read, "a row", "SELECT * FROM no_such_table")
		if err == nil || !strings.HasPrefix(err.Error(), "read a row: ") {
			t.Errorf("a missing table gives %v", err)
		}
	})
}

func TestMoreIDsThanFitInOneStatementAreAllRead(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		var rows []attempt
		var ids []string
		for i := range store.IDsAtOnce + 1 {
			rows = append(rows, *newAttempt(i, "a"))
			ids = append(ids, rows[i].ID)
		}
		if err := store.Tx(t.Context(), db, func(tx *gorm.DB) error { return store.InsertAll(tx, rows) }); err != nil {
			t.Fatal(err)
		}
		const query = "SELECT id FROM failures WHERE id IN ? ORDER BY id"
		got, err := store.AllByIDs[string](db.Read(t.Context()), "ids", query, ids)
		if err != nil || !slices.Equal(got, ids) {
			t.Errorf("read %d of %d ids: %v", len(got), len(ids), err)
		}
	})
}
