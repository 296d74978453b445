package store_test

import (
	"errors"
	"testing"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestADatabaseIsInUseWhileAServerMarksIt(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		if err := db.CheckUnused(t.Context()); err != nil {
			t.Fatal(err)
		}
		release, err := db.MarkInUse(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		second, err := db.MarkInUse(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		second()
		if err := db.CheckUnused(t.Context()); !errors.Is(err, store.ErrInUse) {
			t.Errorf("under a server: %v", err)
		}
		release()
		if err := db.CheckUnused(t.Context()); err != nil {
			t.Errorf("after it stopped: %v", err)
		}
	})
}
