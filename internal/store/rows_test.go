package store_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestRowsAreInsertedEachWithItsValuesOrNoneIs(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		insert := func(ids []string) error {
			var rows [][]any
			for _, id := range ids {
				rows = append(rows, []any{id, "of " + id, time.Now()})
			}
			return store.Tx(t.Context(), db, func(tx *gorm.DB) error {
				return store.InsertRows(tx, "failures (id, subject, at)", rows)
			})
		}
		var want []string
		for _, n := range []int{0, 1, 9, 10, 11, 20, 27, 501} {
			ids := make([]string, n)
			for i := range ids {
				ids[i] = fmt.Sprintf("%03d-%03d", n, i)
				want = append(want, "of "+ids[i])
			}
			if n > 1 {
				twice := slices.Insert(slices.Clone(ids), n/2, ids[0])
				if err := insert(twice); !errors.Is(err, gorm.ErrDuplicatedKey) {
					t.Errorf("%d rows, one of them twice: %v", n, err)
				}
			}
			if err := insert(ids); err != nil {
				t.Fatalf("%d rows: %v", n, err)
			}
		}
		var got []string
		if err := db.Read(t.Context()).Raw("SELECT subject FROM failures ORDER BY id").Scan(&got).Error; err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(got, want) {
			t.Errorf("stored %v, want %v", got, want)
		}
	})
}
