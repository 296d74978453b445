package store

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
)

const (
	maxBatch = 64
	// minSecondBatch is how many calls must be waiting before a Batcher serves a second batch in parallel with the
	// first, unless the first is slow (see slowBatch). Each batch has a fixed overhead, so a smaller one is not worth
	// it. See docs/adr/0030-ballots-in-batches.md.
	minSecondBatch = 8
	// slowBatch is how long a batch may run before the next one stops waiting for it, so that a hanging connection
	// blocks only the calls in its own batch.
	slowBatch = 200 * time.Millisecond
	// pauseFactor sets the length of the pause between batches: the last batch's duration times pauseFactor, but at
	// most Batcher.MaxPause. Below that limit, a Batcher that pauses works about a fifth of the time.
	pauseFactor = 4
)

// Batcher combines concurrent calls into batches, each served by one call of Serve. The first call is served at once,
// and the calls that arrive meanwhile form the next batch.
type Batcher[In, Out any] struct {
	// Serve processes a batch. It returns one result for each input, in order, or one error for all.
	Serve func(ctx context.Context, inputs []In) ([]Out, error)
	// Parallel lets a second batch run concurrently with the first, once minSecondBatch calls are waiting.
	Parallel bool
	// MaxPause, if set, enables a pause between batches while calls overlap, so that the next batch fills up. The pause is
	// pauseFactor times the batch's duration, and at most MaxPause. Use it for work that costs the same for one call as
	// for many.
	MaxPause time.Duration

	mu      sync.Mutex
	waiting []*batchCall[In, Out]
	workers int // goroutines in serveWaiting
}

type batchCall[In, Out any] struct {
	in   In
	out  Out   // valid once done is closed
	err  error // valid once done is closed
	done chan struct{}
}

// Do adds one input to a batch and returns its result. If ctx ends before the batch begins, the input is left out. Once
// the batch has begun, Do waits for it to finish.
func (b *Batcher[In, Out]) Do(ctx context.Context, in In) (Out, error) {
	c := &batchCall[In, Out]{in: in, done: make(chan struct{})}
	if err := ctx.Err(); err != nil {
		return c.out, err
	}
	b.addCall(c)
	select {
	case <-c.done:
	case <-ctx.Done():
		if b.removeCall(c) {
			return c.out, ctx.Err()
		}
		<-c.done
	}
	return c.out, c.err
}

func (b *Batcher[In, Out]) addCall(c *batchCall[In, Out]) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.waiting = append(b.waiting, c)
	if b.workers == 0 || b.Parallel && b.workers == 1 && len(b.waiting) >= minSecondBatch {
		b.workers++
		go b.serveWaiting()
	}
}

// removeCall removes a call from the queue, and reports whether it was still waiting there.
func (b *Batcher[In, Out]) removeCall(c *batchCall[In, Out]) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	i := slices.Index(b.waiting, c)
	if i >= 0 {
		b.waiting = slices.Delete(b.waiting, i, i+1)
	}
	return i >= 0
}

// nextBatch takes the next batch of waiting calls for a worker. It returns nil when the worker should exit.
func (b *Batcher[In, Out]) nextBatch() []*batchCall[In, Out] {
	b.mu.Lock()
	defer b.mu.Unlock()
	n := min(len(b.waiting), maxBatch)
	if n == 0 || b.workers > 1 && n < minSecondBatch {
		b.workers--
		return nil
	}
	calls := b.waiting[:n:n]
	b.waiting = b.waiting[n:]
	return calls
}

func (b *Batcher[In, Out]) serveWaiting() {
	runtime.Gosched() // requests that have arrived and wait for a processor join the first batch
	for calls := b.nextBatch(); len(calls) > 0; calls = b.nextBatch() {
		successor := time.AfterFunc(slowBatch, b.serveWaiting)
		began := time.Now()
		results, err := b.serveBatch(calls)
		pauses := b.MaxPause > 0 && len(calls)+b.countWaiting() > 1
		for i, c := range calls {
			if c.err = err; err == nil {
				c.out = results[i]
			}
			close(c.done)
		}
		if !successor.Stop() {
			return
		}
		if pauses {
			time.Sleep(min(pauseFactor*time.Since(began), b.MaxPause))
		}
	}
}

func (b *Batcher[In, Out]) countWaiting() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.waiting)
}

func (b *Batcher[In, Out]) serveBatch(calls []*batchCall[In, Out]) (results []Out, err error) {
	defer func() { // no request's panic recovery covers this goroutine
		if failure := recover(); failure != nil {
			err = fmt.Errorf("panic of kind %T in a batch: %s", failure, debug.Stack())
		}
	}()
	inputs := slicex.Map(calls, func(c *batchCall[In, Out]) In { return c.in })
	return b.Serve(context.Background(), inputs)
}

// BatchWriter writes concurrent requests of one kind in one transaction, in which their
// idempotency keys commit too.
type BatchWriter[In, Out any] struct {
	db       *DB
	writeAll func(tx *gorm.DB, inputs []In) ([]*Out, error)
	writeOne func(tx *gorm.DB, in In) (Out, error)
	batches  Batcher[keyedInput[In], *Out]
}

type keyedInput[In any] struct {
	in         In
	key        IdempotencyKey
	repeatable bool
}

// NewBatchWriter returns a BatchWriter. writeAll writes a batch and returns an outcome for each input, or nil for an
// input that it skips; it must not wait for row locks (see LockedIfFree and SharedIfFree). Skipped inputs, and all
// inputs of a batch that is known to have failed, are passed to writeOne, each in its own transaction.
func NewBatchWriter[In, Out any](db *DB, writeAll func(*gorm.DB, []In) ([]*Out, error),
	writeOne func(*gorm.DB, In) (Out, error)) *BatchWriter[In, Out] {
	w := &BatchWriter[In, Out]{db: db, writeAll: writeAll, writeOne: writeOne}
	w.batches.Serve, w.batches.Parallel = w.writeBatch, db.engine != engineSQLite // SQLite has only one writer
	return w
}

// Do writes one input to the database, if possible in a transaction shared with concurrent calls, and returns its
// outcome. If ctx carries an idempotency key, a repeated call writes nothing and returns the first call's outcome.
func (w *BatchWriter[In, Out]) Do(ctx context.Context, in In) (none Out, _ error) {
	if w.db.skipsLockedRows() {
		key, repeatable := keyOf(ctx)
		out, err := w.batches.Do(ctx, keyedInput[In]{in, key, repeatable})
		switch {
		case out != nil:
			return *out, nil
		case errors.Is(err, ErrOutcomeUnknown):
			if !repeatable {
				return none, err
			}
			return repeatUnknown(ctx, w.db, key, func(tx *gorm.DB) (Out, error) { return w.writeOne(tx, in) }, err)
		}
	}
	return Do(ctx, w.db, func(tx *gorm.DB) (Out, error) { return w.writeOne(tx, in) })
}

func (w *BatchWriter[In, Out]) writeBatch(ctx context.Context, requests []keyedInput[In]) (outcomes []*Out, err error) {
	inputs := slicex.Map(requests, func(r keyedInput[In]) In { return r.in })
	err = w.db.runPipelined(ctx, func(tx *gorm.DB) error {
		if outcomes, err = w.writeAll(tx, inputs); err != nil {
			return err
		}
		var keyed []keyedOutcome
		for i, r := range requests {
			if r.repeatable && outcomes[i] != nil {
				keyed = append(keyed, keyedOutcome{r.key, outcomes[i]})
			}
		}
		if RunTwice {
			return errUndone
		}
		return saveOutcomes(tx, keyed...)
	})
	if err != nil && !isRetryable(err) && !errors.Is(err, gorm.ErrDuplicatedKey) && FaultOf(err) == nil {
		slog.WarnContext(ctx, "a batch failed; its requests are written one by one", "error", err)
	}
	return outcomes, err
}
