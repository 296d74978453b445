package store

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"gorm.io/gorm"
)

// groupCommit lets writers that come at the same time share one commit, and so
// one wait for the disk: SQLite has one writer anyway, so those who wait for it
// may as well go into the transaction that is open. Each works within a
// savepoint of its own, and none is answered before the commit.
type groupCommit struct {
	write   *gorm.DB
	turn    sync.Mutex // who holds it works in the open transaction
	waiting atomic.Int32
	open    *sharedTx // belongs to whoever holds the turn
}

// sharedTx is one transaction of several writers.
type sharedTx struct {
	tx      *gorm.DB
	writers int
	done    chan struct{}
	err     error // of the commit; read after done
}

// maxWriters bounds how long the first writer of a transaction waits for the
// last.
const maxWriters = 64

// runShared works in the transaction that is open, or opens one. A request that is
// given up is finished all the same: to interrupt a statement would undo the
// work of the others.
func (t *groupCommit) runShared(ctx context.Context, fn func(tx *gorm.DB) error) error {
	s, err := t.joinShared(context.WithoutCancel(ctx), ctx.Err, fn)
	if s == nil {
		return err
	}
	<-s.done
	if s.err != nil {
		return errors.Join(s.err, err)
	}
	return err
}

type aloneInContext struct{}

// Alone returns a context whose transactions share their commit with no other writer. Use it for a transaction that
// changes many stored rows: within a savepoint, SQLite holds every statement's journal in memory until the end.
func Alone(ctx context.Context) context.Context {
	return context.WithValue(ctx, aloneInContext{}, true)
}

// runAlone waits for the only writing connection, and runs fn without a savepoint. Like runShared, it finishes the
// work even if the request is cancelled meanwhile.
func (t *groupCommit) runAlone(ctx context.Context, fn func(tx *gorm.DB) error) error {
	return t.write.WithContext(context.WithoutCancel(ctx)).Transaction(func(tx *gorm.DB) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		return fn(tx)
	})
}

func (t *groupCommit) joinShared(ctx context.Context, gone func() error,
	fn func(tx *gorm.DB) error) (s *sharedTx, err error) {
	t.waiting.Add(1)
	t.turn.Lock()
	t.waiting.Add(-1)
	defer t.turn.Unlock()
	if t.open == nil {
		if err := gone(); err != nil {
			return nil, err
		}
		if t.open, err = t.beginShared(ctx); err != nil {
			return nil, err
		}
	}
	s = t.open
	s.writers++
	if err := gone(); err != nil {
		t.leaveShared(true)
		return s, err
	}
	intact := false
	panicking := true
	defer func() {
		if panicking { // only this writer's work is undone
			intact = s.rollbackToSavepoint(ctx) == nil
		}
		t.leaveShared(intact)
	}()
	intact, err = s.runInSavepoint(ctx, fn)
	panicking = false
	return s, err
}

// leaveShared ends the open transaction, unless it is intact and another writer waits to join it.
func (t *groupCommit) leaveShared(intact bool) {
	s := t.open
	if !intact || t.waiting.Load() == 0 || s.writers >= maxWriters {
		t.open = nil
		s.finishMember(intact)
	}
}

func (t *groupCommit) beginShared(ctx context.Context) (*sharedTx, error) {
	tx := t.write.WithContext(ctx).Begin()
	if tx.Error != nil {
		return nil, tx.Error
	}
	return &sharedTx{tx: tx, done: make(chan struct{})}, nil
}

// errUndone answers the writers of a transaction that could not go on; each
// works again in another.
var errUndone = errors.New("the transaction was undone")

// runInSavepoint runs fn between savepoints. It reports whether the transaction is
// intact: when the engine has undone it on its own (a full disk), nobody else
// may go on in it.
func (s *sharedTx) runInSavepoint(ctx context.Context, fn func(tx *gorm.DB) error) (intact bool, err error) {
	if err := s.runStatement(ctx, "SAVEPOINT writer"); err != nil {
		return false, err
	}
	if err := fn(s.tx.WithContext(ctx)); err != nil {
		return s.rollbackToSavepoint(ctx) == nil, err
	}
	err = s.runStatement(ctx, "RELEASE writer")
	return err == nil, err
}

func (s *sharedTx) rollbackToSavepoint(ctx context.Context) error {
	if err := s.runStatement(ctx, "ROLLBACK TO writer"); err != nil {
		return err
	}
	return s.runStatement(ctx, "RELEASE writer")
}

func (s *sharedTx) runStatement(ctx context.Context, statement string) error {
	_, err := s.tx.Statement.ConnPool.ExecContext(ctx, statement)
	return err
}

func (s *sharedTx) finishMember(intact bool) {
	defer close(s.done)
	if !intact {
		s.err = errors.Join(errUndone, s.tx.Rollback().Error)
		return
	}
	if err := s.tx.Commit().Error; err != nil {
		s.err = fmt.Errorf("commit: %w", errors.Join(err, s.tx.Rollback().Error))
	}
}
