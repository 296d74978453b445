package store

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
	"golang.org/x/sync/singleflight"
	"gorm.io/gorm"
	sqlite "modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

// ErrWriteTimeout is returned when a probe write hangs, as it does when MySQL waits on a full disk.
var ErrWriteTimeout = fmt.Errorf("a write does not finish: %w", ErrUnavailable)

const (
	probeTimeout = 20 * time.Second
	// probePadding is the size in bytes of the value that ProbeWrite stores once a write has failed. A value this large
	// needs new pages, so it detects a full database, in which small updates may still succeed.
	probePadding = 128 << 10
)

// writeHealth tracks whether the database has recently rejected a write.
type writeHealth struct {
	suspect atomic.Bool // a write was refused, and no probe has succeeded since
	probes  singleflight.Group
}

func (h *writeHealth) noteError(err error) {
	if kind := FaultOf(err); kind == ErrReadOnly || kind == ErrFull {
		h.suspect.Store(true)
	}
}

// emptyWrites are statements that change no row, but that a read-only server still rejects. Checking the variable
// read_only is not enough: a cloud provider's own lock and revoked privileges leave it off, and some accounts are
// exempt from it.
var emptyWrites = []string{
	"INSERT INTO goose_db_version (version_id, is_applied) SELECT 0, 0 FROM DUAL WHERE 1 = 0",
	"UPDATE goose_db_version SET is_applied = 1 WHERE 1 = 0",
}

// CheckWritable is a cheap check that the database accepts writes. On MySQL it runs statements that change no row, to
// detect a read-only server. These need no migrated database. On either engine it also calls ProbeWrite if the last
// probe failed, or if a transaction has found the database full or read-only since the last successful probe.
func (d *DB) CheckWritable(ctx context.Context) error {
	if d.engine == engineMySQL {
		for _, statement := range emptyWrites {
			err := d.write.WithContext(ctx).Exec(statement).Error
			if err != nil && !errors.Is(err, &mysqldriver.MySQLError{Number: mysqlNoTable}) {
				return fmt.Errorf("check that the database takes writes: %w", err)
			}
		}
	}
	if d.health.suspect.Load() {
		return d.ProbeWrite(ctx)
	}
	return nil
}

// ProbeWrite tests that the database can write, by committing a transaction that leaves no row behind. It returns
// ErrWriteTimeout if that hangs.
func (d *DB) ProbeWrite(ctx context.Context) error {
	// A commit cannot be interrupted, so callers share one probe and stop waiting for it.
	done := d.health.probes.DoChan("", func() (any, error) {
		err := d.commitProbe(context.WithoutCancel(ctx))
		d.health.suspect.Store(err != nil)
		return nil, err
	})
	select {
	case result := <-done:
		return result.Err
	case <-time.After(probeTimeout):
		d.health.suspect.Store(true)
		return ErrWriteTimeout
	case <-ctx.Done():
		return ctx.Err()
	}
}

// SuggestsFullDisk reports whether the error of a write may mean a full disk. A MySQL server then often hangs instead
// of saying so, and SQLite reports an exhausted quota as a plain write error.
func (d *DB) SuggestsFullDisk(err error) bool {
	var e *sqlite.Error
	if errors.As(err, &e) && e.Code() == sqlite3.SQLITE_IOERR_WRITE {
		return true
	}
	kind := FaultOf(err)
	mayHang := d.engine == engineMySQL && kind == ErrUnavailable
	return kind == ErrFull || mayHang
}

const insertProbe = `INSERT INTO idempotency_keys (scope, idempotency_key, digest, answer, created_at)
VALUES ('probe', ?, '', '', ?)`

func (d *DB) commitProbe(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 2*probeTimeout)
	defer cancel()
	padding := "0"
	if d.health.suspect.Load() {
		padding = strings.Repeat("0", probePadding)
	}
	const row = " WHERE scope = 'probe' AND idempotency_key = ?"
	id := NewID()
	return Tx(ctx, d, func(tx *gorm.DB) error {
		if err := tx.Exec(insertProbe, id, tx.NowFunc()).Error; err != nil {
			return err
		}
		if err := tx.Exec("UPDATE idempotency_keys SET answer = ?"+row, padding, id).Error; err != nil {
			return err
		}
		return tx.Exec("DELETE FROM idempotency_keys"+row, id).Error
	})
}

// CheckReady returns an error if the database accepts connections but cannot work, such as a node cut off from its
// cluster, or a read-only or full database. The database need not be migrated, but the check is then weaker and can
// miss a full one.
func (d *DB) CheckReady(ctx context.Context) error {
	if err := d.Read(ctx).Transaction(func(*gorm.DB) error { return nil }); err != nil {
		return err
	}
	current, err := IsSchemaServable(ctx, d)
	if err != nil {
		return err
	}
	if current {
		return d.ProbeWrite(ctx)
	}
	return d.CheckWritable(ctx)
}
