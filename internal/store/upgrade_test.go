package store_test

import (
	"path/filepath"
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

const (
	oldMotion = `INSERT INTO motions (id, area_code, estate_id, scope_type, scope_id, scope_label, kind, subject,
convener, title, body, items, include_uses,
quorum_num, quorum_den, approval_num, approval_den, agree_base, live_tally, paper_check, opens_at, closes_at,
count_until, stage, closed_early,
roll_digest, roll_heads, roll_area, roll_incomplete, created_by, created_at, updated_at)
VALUES (?, '1', 'e', 'estate', 'e', '', 'special', 'lift', '', '', '', '[]', '[]', 2, 3, 3, 4, 'participants',
'full', 'single',
'2026-01-01 00:00:00', '2026-01-10 00:00:00', '2026-01-13 00:00:00', 'published', 0, '', 1, 1, 0, '',
'2026-01-01 00:00:00', '2026-01-01 00:00:00')`
	oldPaper = `INSERT INTO ballots (motion_id, voter_id, version, id, channel, choice, items, comment, comment_digest,
invalid_reason, signed_on, cast_at,
resident_id, staff_id, relation, proof, proxy, double_check, confirms, standing, reason, area, salt, digest)
VALUES (?, 'v', 1, ?, 'paper', 'agree', '[]', '', '', '', '2026-01-05', ?, '', 's', 'owner', 'paper', '', 0, 0,
'counted', '', 1, '', '')`
	oldVoucher = `INSERT INTO vouchers (id, slot, purpose_type, purpose_id, estate_id, area_code, kind, source,
pledge_id, property_id, amount, on_date,
reference, note, payee, motion_id, ground, reverses, stage, entered_by, entered_at, checked_by)
VALUES (?, ?, 'estate', 'e', 'e', '1', ?, 'cash', '', '', 5, ?, '', '', '', '', '', ?, 'booked', 's',
'2026-01-01 00:00:00', 't')`
	oldLine = `INSERT INTO ledger_lines (voucher_id, position, purpose_type, purpose_id, estate_id, area_code, account,
source, debit, credit, on_date, pledge_id, at)
VALUES (?, ?, 'estate', 'e', 'e', '1', ?, 'cash', ?, ?, ?, '', '2026-01-01 00:00:00')`
)

// TestWhatWasKeptBeforeFollowsTheSchema fills a schema of before and brings it up
// to date: a correction counts as what it takes back, in its month, and a vote
// whose late papers needed no line of the receipt log is known.
func TestWhatWasKeptBeforeFollowsTheSchema(t *testing.T) {
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			ctx := t.Context()
			db, err := store.Open(ctx, address)
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			if err := db.MigrateTo(ctx, 81_999); err != nil {
				t.Fatal(err)
			}
			err = store.Tx(ctx, db, func(tx *gorm.DB) error {
				for _, row := range [][]any{
					{oldMotion, "late"}, {oldMotion, "in time"},
					{oldPaper, "late", "a", "2026-01-10 00:00:00"}, {oldPaper, "in time", "b", "2026-01-09 23:59:59"},
					{oldVoucher, "in", "1", "receipt", "2026-01-05", ""}, {oldLine, "in", 1, "assets", 5, 0, "2026-01-05"},
					{oldLine, "in", 2, "funds", 0, 5, "2026-01-05"},
					{oldVoucher, "wrong", "2", "expense", "2026-01-31", ""}, {oldLine, "wrong", 1, "spent", 5, 0, "2026-01-31"},
					{oldLine, "wrong", 2, "assets", 0, 5, "2026-01-31"},
					{oldVoucher, "back", "3", "reversal", "2026-02-01", "wrong"}, {oldLine, "back", 1, "spent", 0, 5, "2026-02-01"},
					{oldLine, "back", 2, "assets", 5, 0, "2026-02-01"},
				} {
					if err := tx.Exec(row[0].(string), row[1:]...).Error; err != nil {
						return err
					}
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
			if err := store.Migrate(ctx, db); err != nil {
				t.Fatal(err)
			}
			for query, want := range map[string]string{
				`SELECT CONCAT(voucher_id, ' ', kind, ' ', on_date) FROM ledger_lines WHERE account = 'assets'
ORDER BY voucher_id`: "back expense 2026-01-31, in receipt 2026-01-05, wrong expense 2026-01-31",
				"SELECT id FROM motions WHERE before_log = 1": "late",
			} {
				var got []string
				if err := db.Read(ctx).Raw(query).Scan(&got).Error; err != nil || strings.Join(got, ", ") != want {
					t.Errorf("%q, %v; want %q", got, err, want)
				}
			}
		})
	}
}

// TestABackupOfAnOlderSchemaCanBeLoaded has a schema whose first rows lie in a table that is gone today.
func TestABackupOfAnOlderSchemaCanBeLoaded(t *testing.T) {
	db, err := store.Open(t.Context(), "sqlite:"+filepath.Join(t.TempDir(), "old.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := store.Load(t.Context(), db, 280_001, func(*store.Loader) error { return nil }); err != nil {
		t.Fatal(err)
	}
}
