package store_test

import (
	"context"
	"os"
	"slices"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

// With GONGDI_TEST_TWICE set, this also shows that the variable takes effect.
func TestRunningTwiceExposesWorkThatCannotBeRepeated(t *testing.T) {
	if os.Getenv("GONGDI_TEST_TWICE") == "" {
		store.RunTwice = true
		t.Cleanup(func() { store.RunTwice = false })
	}
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		type work = func(*gorm.DB) error
		keyed := store.WithIdempotencyKey(t.Context(), store.IdempotencyKey{Scope: "s", Key: "k"})
		for way, run := range map[string]func(work) error{
			"plain": func(fn work) error { return store.Tx(t.Context(), db, fn) },
			"alone": func(fn work) error { return store.Tx(store.Alone(t.Context()), db, fn) },
			"keyed": func(fn work) error { return store.Perform(keyed, db, fn) },
			"batch": func(fn work) error { return runAsBatch(t.Context(), db, fn) },
		} {
			t.Run(way, func(t *testing.T) {
				id := way
				err := run(func(tx *gorm.DB) error {
					id += "+" // the fault: it changes something outside the transaction
					return tx.Exec(addFailure, id, way, time.Now()).Error
				})
				if err != nil {
					t.Fatal(err)
				}
				want := way + "++"
				if way == "batch" { // after the batch, its request is written alone, and so twice
					want += "+"
				}
				var ids []string
				err = db.Read(t.Context()).Raw("SELECT id FROM failures WHERE subject = ?", way).Scan(&ids).Error
				if err != nil || !slices.Equal(ids, []string{want}) {
					t.Errorf("written are %v (%v), want only the last attempt's %s", ids, err, want)
				}
			})
		}
	})
}

func runAsBatch(ctx context.Context, db *store.DB, fn func(*gorm.DB) error) error {
	w := store.NewBatchWriter(db,
		func(tx *gorm.DB, _ []int) ([]*int, error) { return []*int{new(0)}, fn(tx) },
		func(tx *gorm.DB, _ int) (int, error) { return 0, fn(tx) })
	_, err := w.Do(ctx, 0)
	return err
}
