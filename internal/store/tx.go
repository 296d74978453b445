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

// attempts is the maximum number of times that a transaction is run when it keeps failing with a retryable error, such
// as a deadlock.
const attempts = 8

// Tx runs fn in one transaction. After a deadlock, a lock timeout or a connection lost before the commit, fn is run
// again, so it must have no side effects outside tx. After an error that ends the transaction, later statements and the
// commit fail without being sent.
func Tx(ctx context.Context, db *DB, fn func(tx *gorm.DB) error) error {
	_, err := runWithRetry(ctx, db, func(tx *gorm.DB) (struct{}, error) { return struct{}{}, fn(tx) })
	return err
}

// Do runs the main transaction of a request, like Tx, and returns its result. If the context carries an idempotency
// key, the result is stored with the key in the same transaction, and a repeated request gets that first result,
// decoded from JSON.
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

// runUnderKey runs fn and commits its result together with the idempotency key. If that fails and the key already has a
// stored result, it returns the stored one, or ErrKeyReused if that belongs to a different request.
func runUnderKey[T any](ctx context.Context, db *DB, key IdempotencyKey, fn func(tx *gorm.DB) (T, error)) (T, error) {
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

// repeatUnknown runs fn again after a commit whose outcome is unknown. If that commit did succeed, the idempotency key
// prevents a second write. If the database is still failing, it returns the first commit's error, which is the last
// argument.
func repeatUnknown[T any](ctx context.Context, db *DB, key IdempotencyKey, fn func(tx *gorm.DB) (T, error),
	unknown error) (T, error) {
	out, err := runUnderKey(ctx, db, key, fn)
	if FaultOf(err) != nil {
		return out, unknown
	}
	return out, err
}

// Perform is like Do, for a request that returns no result.
func Perform(ctx context.Context, db *DB, fn func(tx *gorm.DB) error) error {
	_, err := Do(ctx, db, func(tx *gorm.DB) (struct{}, error) { return struct{}{}, fn(tx) })
	return err
}

// RunTwice makes the first attempt of every transaction fail just before its commit, as after a deadlock, to find code
// that cannot be repeated. The requests of a batch are then written one by one. Only tests set it: see package dbtest.
var RunTwice bool

func runWithRetry[T any](ctx context.Context, db *DB, fn func(tx *gorm.DB) (T, error)) (out T, err error) {
	for attempt := range attempts {
		isTrial := RunTwice && attempt == 0
		err = db.runTransaction(ctx, func(tx *gorm.DB) error {
			out, err = fn(tx)
			if err == nil && isTrial {
				return errUndone
			}
			return err
		})
		db.health.noteError(err)
		if err == nil || !isRetryable(err) {
			return out, err
		}
		if !isTrial && backOff(ctx, attempt) != nil {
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

// backOff sleeps for a random time that grows with the attempt, so that two conflicting transactions do not collide
// again.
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

// Database error numbers for temporary failures, after which a retry of the transaction may succeed.
const (
	mysqlLockTimeout  = 1205
	mysqlDeadlock     = 1213
	tidbWriteConflict = 9007
	tidbRetryable     = 8022
	recordChanged     = 1020
	outsidePrimary    = 1047 // a Galera node that has lost contact with its cluster
	commitRefused     = 1180 // a Galera node that notices during the commit that it has lost its cluster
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

// The MySQL clauses for exclusive and shared row locks, and for skipping locked rows. SQLite has one writer and needs
// none of them.
const (
	forUpdate  = " FOR UPDATE"
	forShare   = " LOCK IN SHARE MODE"
	skipLocked = " SKIP LOCKED"
)

// LockRows locks the matching rows until the transaction ends, on every node of a cluster. It increments their
// lock_version, because a row lock is known to only one node, whereas a write conflicts on all of them. Use it for rows
// that a transaction bases a decision on but does not change. It does nothing on SQLite, which has a single writer.
func (d *DB) LockRows(tx *gorm.DB, table, where string, args ...any) error {
	if d.engine == engineSQLite {
		return nil
	}
	if err := tx.Exec("UPDATE "+table+" SET lock_version = lock_version + 1 WHERE "+where, args...).Error; err != nil {
		return fmt.Errorf("hold rows of %s: %w", table, err)
	}
	return nil
}

// LockOne locks a row by its id, as LockRows does, and returns it. It returns fault.ErrNotFound if there is no such
// row. The argument thing names the row in error messages.
func LockOne[T any](d *DB, tx *gorm.DB, thing, table, id string) (*T, error) {
	if err := d.LockRows(tx, table, "id = ?", id); err != nil {
		return nil, err
	}
	return One[T](tx, thing+" "+id, "SELECT * FROM "+table+" WHERE id = ?", id)
}

// Locked returns the query with an exclusive row lock appended, or unchanged on SQLite. Use it in a transaction that
// also writes the row; otherwise see LockRows.
func (d *DB) Locked(query string) string { return d.withLock(query, forUpdate) }

// Shared returns the query with a shared row lock appended, for use in a transaction. On SQLite the query is unchanged.
func (d *DB) Shared(query string) string { return d.withLock(query, forShare) }

// LockedIfFree returns the query with an exclusive row lock that skips rows locked by others (SKIP LOCKED). On SQLite
// the query is unchanged.
func (d *DB) LockedIfFree(query string) string { return d.withLock(query, forUpdate+skipLocked) }

// SharedIfFree returns the query with a shared row lock that skips the rows it would have to wait for (SKIP LOCKED).
// The query is unchanged on SQLite, and on a server that has no such lock.
func (d *DB) SharedIfFree(query string) string { return d.withLock(query, d.shareIfFree) }

// skipsLockedRows reports whether the database engine supports LockedIfFree and SharedIfFree.
func (d *DB) skipsLockedRows() bool { return d.engine == engineSQLite || d.shareIfFree != "" }

// findShareIfFree returns the server's SQL clause for a shared lock with SKIP LOCKED, in the syntax of MariaDB 10.6 or
// of MySQL 8. It returns "" if the server accepts neither.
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
