package store_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
)

func TestErasingInPartsReachesEveryRowThatIsDueAndNoOther(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		estates := make([]model.Estate, 8)
		for i := range estates {
			estates[i] = model.Estate{ID: store.NewID(), AreaCode: "1", Name: fmt.Sprint(i), AcceptedOn: "2020-01-01",
				CreatedAt: time.Now()}
		}
		if err := store.Tx(t.Context(), db, func(tx *gorm.DB) error { return tx.Create(&estates).Error }); err != nil {
			t.Fatal(err)
		}
		const due = "name < @before AND accepted_on <> '' OR name = '7' AND accepted_on <> ''"
		for i, want := range []bool{true, true, false, false} {
			more, err := store.EmptyColumns("estates", "accepted_on").
				EraseSome(t.Context(), db, due, map[string]any{"before": "4"}, 2)
			if err != nil || more != want {
				t.Fatalf("part %d: more is %t: %v", i+1, more, err)
			}
		}
		var kept []string
		err := db.Read(t.Context()).Raw("SELECT name FROM estates WHERE accepted_on <> '' ORDER BY name").Scan(&kept).Error
		if err != nil || !slices.Equal(kept, []string{"4", "5", "6"}) {
			t.Errorf("kept %v: %v", kept, err)
		}
	})
}
