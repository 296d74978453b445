package store_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

const (
	addRow   = "INSERT INTO failures (id, subject, at) VALUES (?, ?, '2026-09-18')"
	touchRow = "UPDATE failures SET subject = CONCAT(subject, '.') WHERE id = ?"
	lockRows = "SELECT id FROM failures WHERE id IN (?, ?) ORDER BY id FOR UPDATE"
)

func mustWrite(t *testing.T, db *store.DB, statement string, args ...any) {
	t.Helper()
	if err := store.Tx(t.Context(), db, func(tx *gorm.DB) error { return tx.Exec(statement, args...).Error }); err != nil {
		t.Fatal(err)
	}
}

func wantRows(t *testing.T, db *store.DB, subject string, want int) {
	t.Helper()
	var n int
	err := db.Read(t.Context()).Raw("SELECT COUNT(*) FROM failures WHERE subject = ?", subject).Scan(&n).Error
	if err != nil || n != want {
		t.Errorf("%d rows %q, want %d: %v", n, subject, want, err)
	}
}

func writeRow(tx *gorm.DB, subject string) error {
	return tx.Exec(addRow, store.NewID(), subject).Error
}

// writeEveryWay writes three rows "after", whatever fails.
func writeEveryWay(tx *gorm.DB) error {
	return errors.Join(writeRow(tx, "after"),
		tx.Raw(addRow, store.NewID(), "after").Scan(&[]string{}).Error,
		store.InsertRows(tx, "failures (id, subject, at)", [][]any{{store.NewID(), "after", "2026-09-18"}}))
}

// waysToLock each ask for the row b.
var waysToLock = map[string]func(tx *gorm.DB) error{
	"exec":       func(tx *gorm.DB) error { return tx.Exec(touchRow, "b").Error },
	"query row":  func(tx *gorm.DB) error { return tx.Raw(lockRows, "b", "b").Row().Scan(new(string)) },
	"next row":   func(tx *gorm.DB) error { return tx.Raw(lockRows, "a", "b").Scan(&[]string{}).Error },
	"close rows": func(tx *gorm.DB) error { return tx.Raw(lockRows, "a", "b").Row().Scan(new(string)) },
	"next result": func(tx *gorm.DB) error {
		place := func() []any { return []any{new(string)} }
		return store.RunQueries(tx, store.Query{SQL: "SELECT 1", NextRow: place},
			store.Query{SQL: lockRows, Args: []any{"b", "b"}, NextRow: place})
	},
	"prepared": func(tx *gorm.DB) error {
		prepared, err := tx.Statement.ConnPool.PrepareContext(tx.Statement.Context, touchRow)
		if err != nil {
			return err
		}
		defer prepared.Close()
		_, err = prepared.Exec("b")
		return err
	},
}

// waysToReturn are what callers make of the errors of statements that have all been run.
var waysToReturn = map[string]func(...error) error{
	"Join": errors.Join, "Or": cmp.Or[error],
	"last":      func(all ...error) error { return all[len(all)-1] },
	"swallowed": func(...error) error { return nil },
}

func TestADeadlockedTransactionWritesNothingAndIsRunAgain(t *testing.T) {
	if os.Getenv("GONGDI_TEST_MYSQL") == "" {
		t.Skip("an embedded database has no deadlocks")
	}
	db, err := store.Open(t.Context(), dbtest.ServerAddress(t))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for how, lock := range waysToLock {
		for returned, combine := range waysToReturn {
			t.Run(how+"/"+returned, func(t *testing.T) { checkDeadlock(t, db, store.Tx, lock, combine) })
			if how != "prepared" { // a pipeline has none
				t.Run(how+"/"+returned+"/batch", func(t *testing.T) { checkDeadlock(t, db, runInBatch, lock, combine) })
			}
		}
	}
}

func runInBatch(ctx context.Context, db *store.DB, fn func(*gorm.DB) error) error {
	_, err := store.NewBatchWriter(db, func(tx *gorm.DB, _ []int) ([]*int, error) { return []*int{new(int)}, fn(tx) },
		func(tx *gorm.DB, _ int) (int, error) { return 0, fn(tx) }).Do(ctx, 0)
	return err
}

func checkDeadlock(t *testing.T, db *store.DB, run func(context.Context, *store.DB, func(*gorm.DB) error) error,
	lock func(*gorm.DB) error, combine func(...error) error) {
	mustWrite(t, db, "DELETE FROM failures")
	mustWrite(t, db, addRow, "a", "")
	mustWrite(t, db, addRow, "b", "")
	rival := dbtest.BeginRival(t, db, touchRow, "b")
	won := make(chan error, 1)
	var locked []error
	err := run(t.Context(), db, func(tx *gorm.DB) error {
		if err := errors.Join(writeRow(tx, "before"), tx.Exec(touchRow, "a").Error); err != nil {
			return err
		}
		if len(locked) == 0 {
			go func() { won <- errors.Join(rival.Exec(touchRow, "a").Error, rival.Rollback().Error) }()
		}
		locked = append(locked, lock(tx))
		return combine(locked[len(locked)-1], writeEveryWay(tx))
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := <-won; err != nil || !errors.Is(locked[0], &mysql.MySQLError{Number: 1213}) {
		t.Fatalf("no deadlock: %v, the rival: %v", locked, err)
	}
	wantRows(t, db, "before", 1)
	wantRows(t, db, "after", 3)
}

func TestAConflictOnAClusterWritesNothingAndIsRunAgain(t *testing.T) {
	nodes := dbtest.Cluster(t)
	for returned, combine := range waysToReturn {
		t.Run(returned, func(t *testing.T) {
			mustWrite(t, nodes[0], "DELETE FROM failures")
			mustWrite(t, nodes[0], addRow, "a", "")
			runs := 0
			err := store.Tx(t.Context(), nodes[0], func(tx *gorm.DB) error {
				if err := tx.Exec(touchRow, "a").Error; err != nil {
					return err
				}
				if runs++; runs == 1 {
					mustWrite(t, nodes[1], touchRow, "a")
					wantRows(t, nodes[0], ".", 1) // waits until this node has applied it, which aborts tx
				}
				return combine(writeRow(tx, "before"), writeEveryWay(tx))
			})
			if err != nil || runs < 2 {
				t.Errorf("%d runs: %v", runs, err)
			}
			wantRows(t, nodes[2], "before", 1)
			wantRows(t, nodes[2], "after", 3)
		})
	}
}

func TestNothingIsWrittenAfterSQLiteHasRolledBack(t *testing.T) {
	for cause, fail := range map[string]func(tx *gorm.DB) error{
		"a trigger": func(tx *gorm.DB) error {
			return errors.Join(tx.Exec(`CREATE TRIGGER refuse BEFORE INSERT ON failures
BEGIN SELECT RAISE(ROLLBACK, 'refused'); END`).Error, writeRow(tx, "refused"))
		},
		"a full disk": func(tx *gorm.DB) error {
			return errors.Join(tx.Exec("PRAGMA max_page_count = 1").Error, writeRow(tx, string(make([]byte, 4<<20))))
		},
		"an interrupt": func(tx *gorm.DB) (err error) {
			// A deadline that passes before the statement starts interrupts nothing.
			for wait := 20 * time.Millisecond; ; wait *= 2 {
				ctx, cancel := context.WithTimeout(t.Context(), wait)
				err = tx.WithContext(ctx).Exec(`WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)
INSERT INTO failures SELECT i, '', '' FROM n WHERE i < 0`).Error
				cancel()
				if tx.Raw("SELECT id FROM failures WHERE subject = 'before'").Row().Scan(new(string)) != nil {
					return err
				}
			}
		},
	} {
		for returned, combine := range waysToReturn {
			t.Run(cause+"/"+returned, func(t *testing.T) {
				db, runs := dbtest.SQLite(t), 0
				err := store.Tx(t.Context(), db, func(tx *gorm.DB) error {
					prepared, err := tx.Statement.ConnPool.PrepareContext(t.Context(), addRow)
					if err != nil {
						return err
					}
					defer prepared.Close()
					failed := writeRow(tx, "before")
					if runs++; runs == 1 && failed == nil {
						failed = fail(tx)
					}
					_, err = prepared.Exec(store.NewID(), "after")
					return combine(failed, err, writeEveryWay(tx))
				})
				if err != nil || runs != 2 {
					t.Errorf("%d runs: %v", runs, err)
				}
				wantRows(t, db, "before", 1)
				wantRows(t, db, "after", 4)
			})
		}
	}
}

func TestATransactionGoesOnAfterAnErrorOfOneStatement(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		err := store.Tx(t.Context(), db, func(tx *gorm.DB) error {
			first := tx.Exec(addRow, "a", "before").Error
			if err := tx.Exec(addRow, "a", "before").Error; !errors.Is(err, gorm.ErrDuplicatedKey) {
				t.Errorf("a duplicate: %v", err)
			}
			for _, wrong := range []string{"SELECT * FROM nowhere", "INSERT INTO failures (id) VALUES ('b')"} {
				if tx.Exec(wrong).Error == nil {
					t.Errorf("accepted: %s", wrong)
				}
			}
			return errors.Join(first, writeEveryWay(tx))
		})
		if err != nil {
			t.Error(err)
		}
		wantRows(t, db, "before", 1)
		wantRows(t, db, "after", 3)
	})
}

func TestADeadlockIsRecognisedBehindAnotherError(t *testing.T) {
	runs := 0
	err := store.Tx(t.Context(), dbtest.SQLite(t), func(*gorm.DB) error {
		if runs++; runs > 1 {
			return nil
		}
		return errors.Join(&mysql.MySQLError{Number: 1406}, fmt.Errorf("save: %w", &mysql.MySQLError{Number: 1213}))
	})
	if err != nil {
		t.Error(err)
	}
}
