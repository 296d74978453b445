package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/store/dbtest"
	"gongdi/service/support/backup"
	"gongdi/service/support/identity"
	"gongdi/service/system"
)

const releasedBackup = "testdata/releases/c8b6ff9/backup.age"

func TestARestoreThatIsKilledAfterItsCommitStillHoldsItsVotes(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			install(t, "development")
			t.Setenv("GONGDI_DATABASE", address)
			settings, err := config.ReadWithoutKey("")
			apitest.Check(t, err)
			sum, err := restoreCommand{From: copyWithCheapLock(t, releasedBackup)}.restoreBackup(t.Context(), "a passphrase of tests", settings)
			apitest.Check(t, err)
			openTestApp(t, time.Now)
			h := openTestApp(t, time.Now)
			count := func(rows string) (n int) {
				apitest.Check(t, h.db.Read(t.Context()).Raw("SELECT COUNT(*) FROM "+rows).Scan(&n).Error)
				return n
			}
			unsealed := count("motions WHERE stage = 'published'")
			if held := count("motions WHERE hold_reason = 'restored'"); held == 0 || held != unsealed || countAudit(t, h, "%.restore") != 1 {
				t.Fatalf("%d of %d votes are held", held, unsealed)
			}
			_, err = h.Voting.HoldRestored(t.Context(), sum.At) // as after a kill between two holds
			if events := count("motion_events WHERE kind = 'held'"); err != nil || events != unsealed {
				t.Errorf("%d events for %d votes, %v", events, unsealed, err)
			}
			active, err := h.System.NewWatch().RaiseAlarms(t.Context())
			if err != nil || !strings.Contains(active[system.VoteHeld], "系统从备份恢复") || count("resident_tidings WHERE about_id = 'vote_held'") == 0 {
				t.Errorf("%v, %v", active, err)
			}
		})
	}
}

func TestAnUpgradedInstallationWritesOneFileUntilItSwitches(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	install(t, "development")
	if st, err := openTestApp(t, time.Now).System.Backups.ReadStatus(t.Context()); err != nil || !st.Incremental {
		t.Errorf("a new installation: %+v, %v", st, err)
	}
	root, command := install(t, "development")
	t.Setenv("GONGDI_BACKUP_COPY", "file:"+filepath.Join(root, "second"))
	if exit, said := command("a passphrase of tests", "restore", "--replace", copyWithCheapLock(t, releasedBackup)); exit != 0 {
		t.Fatal(said)
	}
	now, folder := time.Now(), filepath.Join(root, "nightly")
	h := openTestApp(t, func() time.Time { return now })
	backUp := func(incremental *bool) string {
		now = now.Add(time.Minute)
		apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console,
			system.BackupChoice{Folder: folder, Passphrase: sheetPassphrase, Incremental: incremental}))
		apitest.Check(t, h.System.Backups.RunDue(t.Context()))
		st, err := h.System.Backups.ReadStatus(t.Context())
		apitest.Check(t, err)
		return st.Verified.Path
	}
	whole, incremental := backUp(nil), backUp(new(true))
	apitest.Check(t, os.RemoveAll(filepath.Join(folder, backup.PoolFolder)))
	for _, c := range []struct {
		args         []string
		ok, complete bool
	}{
		{[]string{whole}, true, true},
		{[]string{incremental}, false, false},
		{[]string{incremental, "--allow-missing-uploads"}, true, false},
		{[]string{"--from-copy"}, true, true},
		{[]string{"--from-copy", filepath.Base(whole)}, true, true},
		{[]string{"--from-copy", "other.age"}, false, false},
	} {
		installMigrated(t)
		t.Setenv("GONGDI_BACKUP_COPY", "file:"+filepath.Join(root, "second"))
		exit, said := command(strings.ReplaceAll(sheetPassphrase, "-", ""), append([]string{"restore", "--replace"}, c.args...)...)
		if (exit == 0) != c.ok || c.ok && strings.Contains(said, "不在文件夹里") == c.complete {
			t.Errorf("%v: exit %d, %s", c.args, exit, said)
		}
	}
}
