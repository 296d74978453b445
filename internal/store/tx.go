package store

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
	"gorm.io/gorm"
	sqlite "modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

// attempts bounds how often a transaction that lost a deadlock is run again.
const attempts = 8

// Tx runs fn in one transaction. After a deadlock, a lock timeout or a connection
// that was lost before the commit fn runs again, so it touches nothing outside tx.
// After an error that ends the transaction, later statements and the commit fail unsent.
func Tx(ctx context.Context, db *DB, fn func(tx *gorm.DB) error) error {
	_, err := runWithRetry(ctx, db, func(tx *gorm.DB) (struct{}, error) { return struct{}{}, fn(tx) })
	return err
}

// Do is Tx for the one transaction that is what a request asked for. When the
// context carries an idempotency key the outcome commits with it, and the same
// request again is given the outcome of the first, read back from JSON.
func Do[T any](ctx context.Context, db *DB, fn func(tx *gorm.DB) (T, error)) (T, error) {
	if c, ok := ctx.Value(conditionalInContext{}).(*Conditional); ok {
		return runConditional(ctx, db, c, fn)
	}
	return runRepeatable(ctx, db, fn)
}

func runRepeatable[T any](ctx context.Context, db *DB, fn func(tx *gorm.DB) (T, error)) (T, error) {
	key, repeatable := keyOf(ctx)
	if !repeatable {
		return runWithRetry(ctx, db, fn)
	}
	out, err := runUnderKey(ctx, db, key, fn)
	if errors.Is(err, ErrOutcomeUnknown) {
		return repeatUnknown(ctx, db, key, fn, err)
	}
	return out, err
}

// runUnderKey commits the outcome of fn with its key, or gives the one that the key has.
func runUnderKey[T any](ctx context.Context, db *DB, key Key, fn func(tx *gorm.DB) (T, error)) (T, error) {
	out, err := runWithRetry(ctx, db, func(tx *gorm.DB) (T, error) {
		out, err := fn(tx)
		if err == nil {
			err = saveOutcomes(tx, keyedOutcome{key, out})
		}
		return out, err
	})
	if err != nil {
		return recallOutcome(ctx, db, key, out, err)
	}
	return out, nil
}

// repeatUnknown does work again whose commit was not answered; should that commit have come
// through, the key lets only one of them be. While the database is gone it stays unknown.
func repeatUnknown[T any](ctx context.Context, db *DB, key Key, fn func(tx *gorm.DB) (T, error),
	unknown error) (T, error) {
	out, err := runUnderKey(ctx, db, key, fn)
	if FaultOf(err) != nil {
		return out, unknown
	}
	return out, err
}

// Perform is Do for a request that is answered with nothing.
func Perform(ctx context.Context, db *DB, fn func(tx *gorm.DB) error) error {
	_, err := Do(ctx, db, func(tx *gorm.DB) (struct{}, error) { return struct{}{}, fn(tx) })
	return err
}

func runWithRetry[T any](ctx context.Context, db *DB, fn func(tx *gorm.DB) (T, error)) (out T, err error) {
	for attempt := range attempts {
		err = db.runTransaction(ctx, func(tx *gorm.DB) error {
			out, err = fn(tx)
			return err
		})
		db.health.noteError(err)
		if err == nil || !isRetryable(err) {
			return out, err
		}
		if backOff(ctx, attempt) != nil {
			break
		}
	}
	return out, fmt.Errorf("transaction: %w", err)
}

func (d *DB) runTransaction(ctx context.Context, fn func(tx *gorm.DB) error) error {
	if d.groupCommit != nil && ctx.Value(aloneInContext{}) != nil {
		return d.groupCommit.runAlone(ctx, fn)
	}
	if d.groupCommit != nil {
		return d.groupCommit.runShared(ctx, fn)
	}
	tx := d.write.WithContext(ctx).Begin()
	if tx.Error != nil {
		return tx.Error
	}
	ended := false
	defer func() { // also when fn panics
		if !ended {
			tx.Rollback()
		}
	}()
	if err := fn(tx); err != nil {
		return err
	}
	ended = true
	return commitFault(tx.Commit().Error)
}

// backOff backs off a little longer each time, by chance, so that two losers do
// not meet again.
func backOff(ctx context.Context, attempt int) error {
	pause := time.NewTimer(rand.N(time.Duration(attempt+1) * 20 * time.Millisecond))
	defer pause.Stop()
	select {
	case <-pause.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Server error numbers after which the same transaction may succeed.
const (
	mysqlLockTimeout  = 1205
	mysqlDeadlock     = 1213
	tidbWriteConflict = 9007
	tidbRetryable     = 8022
	recordChanged     = 1020
	outsidePrimary    = 1047 // a node that its cluster has lost
	commitRefused     = 1180 // the same, noticed while it commits
)

func isRetryable(err error) bool {
	if errors.Is(err, ErrOutcomeUnknown) {
		return false
	}
	if errors.Is(err, driver.ErrBadConn) || errors.Is(err, mysqldriver.ErrInvalidConn) || errors.Is(err, sql.ErrTxDone) {
		return true // lost before the commit was sent
	}
	for _, number := range []uint16{mysqlLockTimeout, mysqlDeadlock, tidbWriteConflict, tidbRetryable, recordChanged,
		outsidePrimary, commitRefused} {
		if errors.Is(err, &mysqldriver.MySQLError{Number: number}) { // errors.As finds only the first of joined errors
			return true
		}
	}
	var s *sqlite.Error
	return errors.Is(err, errUndone) || errors.As(err, &s) && (s.Code()&0xff == sqlite3.SQLITE_BUSY ||
		s.Code()&0xff == sqlite3.SQLITE_LOCKED)
}

// Locks of one row, for the engines that have them: nobody else may write it,
// or nobody may until we are done. SQLite has one writer and needs neither.
const (
	forUpdate  = " FOR UPDATE"
	forShare   = " LOCK IN SHARE MODE"
	skipLocked = " SKIP LOCKED"
)

// HoldRows keeps rows as they are until the transaction ends, on every node of a
// cluster. A row lock is known to one node only; a write conflicts on all of them. What a
// transaction decides on and does not change itself is held so.
func (d *DB) HoldRows(tx *gorm.DB, table, where string, args ...any) error {
	if d.engine == engineSQLite {
		return nil
	}
	if err := tx.Exec("UPDATE "+table+" SET lock_version = lock_version + 1 WHERE "+where, args...).Error; err != nil {
		return fmt.Errorf("hold rows of %s: %w", table, err)
	}
	return nil
}

// HoldOne reads the row of a thing by its id and keeps it as HoldRows does. A thing that
// is not there is not found.
func HoldOne[T any](d *DB, tx *gorm.DB, thing, table, id string) (*T, error) {
	if err := d.HoldRows(tx, table, "id = ?", id); err != nil {
		return nil, err
	}
	return One[T](tx, thing+" "+id, "SELECT * FROM "+table+" WHERE id = ?", id)
}

// Locked appends an exclusive row lock to a query of one transaction that writes
// the row as well; see HoldRows.
func (d *DB) Locked(query string) string { return d.withLock(query, forUpdate) }

// Shared appends a shared row lock to a query of one transaction.
func (d *DB) Shared(query string) string { return d.withLock(query, forShare) }

// LockedIfFree is Locked, but leaves out the rows that it would have to wait for.
func (d *DB) LockedIfFree(query string) string { return d.withLock(query, forUpdate+skipLocked) }

// SharedIfFree is Shared, but leaves out the rows that it would have to wait for.
func (d *DB) SharedIfFree(query string) string { return d.withLock(query, d.shareIfFree) }

// skipsLockedRows reports whether the engine knows LockedIfFree and SharedIfFree.
func (d *DB) skipsLockedRows() bool { return d.engine == engineSQLite || d.shareIfFree != "" }

// findShareIfFree asks a server how it spells SharedIfFree: as MariaDB 10.6 or as MySQL 8.
// It is empty for one that knows neither.
func findShareIfFree(db *gorm.DB) string {
	for _, mode := range []string{forShare + skipLocked, " FOR SHARE" + skipLocked} {
		if db.Exec("SELECT 1 FROM DUAL"+mode).Error == nil {
			return mode
		}
	}
	return ""
}

func (d *DB) withLock(query, mode string) string {
	if d.engine == engineSQLite {
		return query
	}
	return query + mode
}
