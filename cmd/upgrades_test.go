package cmd

import (
	"path/filepath"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

const (
	firstReleaseBackup = "testdata/releases/00c3fcf/backup.age"
	releasePassphrase  = "a passphrase of tests"
	unindexedOwners    = "owners WHERE phone_end_index IS NULL"
)

func countRows(t *testing.T, db *store.DB, rows string) (n int) {
	t.Helper()
	apitest.Check(t, db.Read(t.Context()).Raw("SELECT COUNT(*) FROM "+rows).Scan(&n).Error)
	return n
}

func TestDataUpgradesRunOnceAndAgainAfterARestoreThatNeedsThem(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	restoreAndStart := func(path string) (h *app, backUp func() string) {
		root, command := install(t, "development")
		if code, said := command(releasePassphrase, "restore", "--replace", path); code != 0 {
			t.Fatal(said)
		}
		return openTestApp(t, time.Now), func() string {
			path := filepath.Join(root, store.NewID()+".age")
			if code, said := command(releasePassphrase, "backup", "--no-verify", path); code != 0 {
				t.Fatal(said)
			}
			return path
		}
	}
	wantAfterUpgrades := func(when string, h *app, unindexed int) {
		t.Helper()
		apitest.Check(t, h.DataUpgrades().RunBackground(t.Context()))
		if got := countRows(t, h.db, unindexedOwners); got != unindexed {
			t.Errorf("%s: %d owners are not indexed, want %d", when, got, unindexed)
		}
	}

	h, backUp := restoreAndStart(copyWithCheapLock(t, firstReleaseBackup))
	owners := countRows(t, h.db, "owners")
	if got := countRows(t, h.db, unindexedOwners); got != owners || got == 0 {
		t.Fatalf("the start waited for a background upgrade: %d of %d owners are not indexed", got, owners)
	}
	halfway := backUp()
	wantAfterUpgrades("a backup of an earlier release", h, 0)

	apitest.Check(t, store.Tx(t.Context(), h.db, func(tx *gorm.DB) error {
		return tx.Exec("UPDATE owners SET phone_end_index = NULL").Error // so that a second run would show
	}))
	finished := backUp()
	wantAfterUpgrades("a second start", openTestApp(t, time.Now), owners)

	h, _ = restoreAndStart(halfway)
	wantAfterUpgrades("a backup from before the list had finished", h, 0)
	h, _ = restoreAndStart(finished)
	wantAfterUpgrades("a backup from after it", h, owners)
}

func TestARowInTheDatabaseCannotPutOffTheAuthenticationOfVotes(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	install(t, "development")
	settings, err := config.ReadWithoutKey("")
	apitest.Check(t, err)
	_, err = restoreCommand{From: copyWithCheapLock(t, firstReleaseBackup)}.restoreBackup(t.Context(), releasePassphrase, settings)
	apitest.Check(t, err)
	db, err := openDatabase(t.Context(), settings)
	apitest.Check(t, err)
	defer db.Close()
	apitest.Check(t, store.Tx(t.Context(), db, func(tx *gorm.DB) error {
		return tx.Exec("INSERT INTO data_upgrades (number, finished_at) VALUES (1, ?)", time.Now().UTC()).Error
	}))
	const unauthenticated = "motions WHERE stage = 'published' AND mac = ''"
	before := countRows(t, db, unauthenticated)
	openTestApp(t, time.Now)
	if after := countRows(t, db, unauthenticated); before == 0 || after != 0 {
		t.Errorf("%d votes had no MAC before the start, %d after it", before, after)
	}
}
