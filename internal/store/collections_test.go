package store_test

import (
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestMigrationPausesCollectionsAndKeepsBankReceipts(t *testing.T) {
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
			must(db.MigrateTo(ctx, 614_999))
			for _, row := range [][]any{{"before", "open", "2026-01-01"}, {"closed", "closed", "2026-01-01"}, {"later", "open", "2026-03-01"}} {
				run("INSERT INTO collections VALUES (?, 'e', '', '', '', '', '', 1, 0, '', 0, ?, '', '', '2026-01-01', ?, NULL, 0)", row...)
			}
			run(`INSERT INTO endings (id, kind, subject_id, page_type, page_id, label, estate_id, area_code, cause, happened_on,
status, requested_by, proposed_by, confirmed_by, effective_at, content)
VALUES ('stop', 'project_stopped', '', '', '', '', 'e', '', '', '', 'effective', '', '', '', '2026-02-01', '')`)
			for id, voucher := range map[string]string{"entered": "receipt", "open": ""} {
				run("INSERT INTO bank_movements VALUES (?, ?, 'in', '', 1, '', '', '', '', ?, '2026-01-01')", id, id, voucher)
			}
			must(store.Migrate(ctx, db))
			var got []string
			must(db.Read(ctx).Raw(`SELECT CONCAT(id, ':', paused_by, ':', overpayments_first) FROM collections
UNION ALL SELECT CONCAT(movement_id, ':', voucher_id) FROM bank_receipts ORDER BY 1`).Scan(&got).Error)
			if strings.Join(got, " ") != "before:stop:0 closed::0 entered:receipt later::0" {
				t.Error(got)
			}
		})
	}
}
