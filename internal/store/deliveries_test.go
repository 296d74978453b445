package store_test

import (
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestOldDeliveriesKeepTheirWayAndNameAnOwnerOnlyWhereCertain(t *testing.T) {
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
			run := func(statement string, args ...any) {
				t.Helper()
				must(store.Tx(ctx, db, func(tx *gorm.DB) error { return tx.Exec(statement, args...).Error }))
			}
			must(db.MigrateTo(ctx, 81_999))
			run(oldMotion, "vote")
			run(strings.Replace(oldMotion, "special", "willingness", 1), "wish")
			run("INSERT INTO roll_properties VALUES ('vote', 'home', 'principal', 1, '', '', '', '', 1, '', '', '')")
			run("INSERT INTO grant_properties (grant_id, property_id) VALUES ('grant', 'home')")
			for _, row := range [][]any{{"1", "vote", "a", "opened"}, {"2", "vote", "principal", "opened"},
				{"3", "wish", "b", "opened"}, {"4", "vote", "a", "posted"}} {
				run("INSERT INTO deliveries VALUES (?, ?, ?, ?, 1, '', '2026-01-02 00:00:00')", row...)
			}
			must(store.Migrate(ctx, db))
			var got []string
			must(db.Read(ctx).Raw("SELECT CONCAT(way, ':', opened_as) FROM deliveries ORDER BY id").Scan(&got).Error)
			if strings.Join(got, " ") != "opened:owner opened: opened: posted:" {
				t.Error(got)
			}
		})
	}
}
