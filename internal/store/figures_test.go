package store_test

import (
	"fmt"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
)

func TestMigrationOutdatesOvertakenSharesAndKeepsManagements(t *testing.T) {
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			ctx := t.Context()
			db, err := store.Open(ctx, address)
			must(err)
			defer db.Close()
			must(db.MigrateTo(ctx, 880_001))
			write := func(row any, newer ...string) {
				t.Helper()
				must(store.Tx(ctx, db, func(tx *gorm.DB) error { return tx.Omit(newer...).Create(row).Error }))
			}
			now := time.Now()
			for zone, paid := range map[string]int{"a": 10_000, "b": 2000} {
				write(&model.ZoneBudget{Zone: zone, Total: 1, Money: map[model.InvestedSource]quantity.Fen{}, Paid: new(3000)}, "paid_on", "paid_outdated")
				write(&model.Project{ID: zone, Number: zone, EstateID: zone, Zone: zone, BatchYear: 2026, Paid: paid}, "paid_given",
					"sent_back", "copied_schemes")
			}
			write(&model.EstateManagement{EstateID: "a", Mode: model.CompanyManaged, Services: []string{},
				Source: model.SourcePapers, UpdatedAt: now})
			write(&model.Figure{Kind: "cases", SubjectID: "1", Body: "{}"})

			must(store.Migrate(ctx, db))
			write(&model.EstateManagement{EstateID: "b", Mode: model.CommunityManaged, Services: []string{},
				Source: model.SourcePapers, UpdatedAt: now})
			for query, want := range map[string]string{
				"SELECT zone FROM zone_budgets WHERE paid_outdated":      "[a]",
				"SELECT mode FROM estate_managements ORDER BY estate_id": "[company community]",
				"SELECT kind FROM figure_changes":                        "[cases]",
			} {
				var got []string
				must(db.Read(ctx).Raw(query).Scan(&got).Error)
				if fmt.Sprint(got) != want {
					t.Errorf("%s: got %v, want %s", query, got, want)
				}
			}
		})
	}
}
