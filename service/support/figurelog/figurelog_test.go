package figurelog_test

import (
	"errors"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/service/support/figurelog"
)

func TestEachChangeIsAppliedOnceAndALaterOneStays(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		estate := figurelog.Subject{Kind: figurelog.Estate, ID: "a"}
		record := func() []figurelog.Change {
			t.Helper()
			err := store.Tx(t.Context(), db, func(tx *gorm.DB) error {
				return errors.Join(figurelog.Record(tx, figurelog.Estate, "a", "", "a"), figurelog.Record(tx, figurelog.Motion, "a"))
			})
			entries, errList := figurelog.List(db.Read(t.Context()), estate)
			if err := errors.Join(err, errList); err != nil {
				t.Fatal(err)
			}
			return entries[estate]
		}
		remove := func(entries []figurelog.Change) error {
			return store.Tx(t.Context(), db, func(tx *gorm.DB) error { return figurelog.Remove(tx, estate, entries) })
		}
		first, both := record(), record()
		if err := remove(first); len(first) != 1 || len(both) != 2 || err != nil {
			t.Fatalf("%d entries, then %d: %v", len(first), len(both), err)
		}
		if err := remove(both); !errors.Is(err, figurelog.ErrTaken) {
			t.Errorf("the second replica: %v", err)
		}
		left, err := figurelog.ListSubjects(db.Read(t.Context()), figurelog.Estate)
		if err != nil || len(left) != 1 || left[0] != estate {
			t.Errorf("what came later is to be computed yet: %v, %v", left, err)
		}
	})
}
