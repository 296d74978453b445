package store_test

import (
	"slices"
	"testing"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

const (
	oldCampaign = `INSERT INTO lift_campaigns (id, unit_id, estate_id, area_code, resident_id, property_id, started_at)
VALUES (?, ?, 'e', '1', 'r', 'p', '2026-03-01 00:00:00')`
	oldLiftPlan = `INSERT INTO lift_plans (id, estate_id, unit_id, area_code, unit_label, version, stage, created_by,
created_at, updated_at) VALUES (?, 'e', ?, '1', '', 1, ?, 's', '2026-01-01 00:00:00', ?)`
)

func TestMigrationOpensTheCampaignsThatNoPlanHasAnswered(t *testing.T) {
	const before, after = "2026-02-01 00:00:00", "2026-04-01 00:00:00"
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
			must(db.MigrateTo(ctx, 1_500_999))
			for _, unit := range []string{"no plan", "open plan", "withdrawn after", "withdrawn before", "withdrawn twice"} {
				must(store.ExecInTx(ctx, db, "store a campaign", oldCampaign, store.NewID(), unit))
			}
			for _, plan := range [][]any{
				{"open plan", "open", before},
				{"withdrawn after", "withdrawn", after},
				{"withdrawn before", "withdrawn", before},
				{"withdrawn twice", "withdrawn", before},
				{"withdrawn twice", "withdrawn", after},
				{"no campaign", "withdrawn", before},
			} {
				must(store.ExecInTx(ctx, db, "store a plan", oldLiftPlan, append([]any{store.NewID()}, plan...)...))
			}
			must(store.Migrate(ctx, db))
			got, err := store.All[string](db.Read(ctx), "the open requests", `SELECT r.unit_id FROM lift_requests r
LEFT JOIN lift_campaigns c ON c.unit_id = r.unit_id WHERE r.requested_at = c.started_at OR c.id IS NULL
ORDER BY r.unit_id`)
			must(err)
			if want := []string{"no plan", "withdrawn before"}; !slices.Equal(got, want) {
				t.Errorf("open requests: %q, want %q", got, want)
			}
		})
	}
}
