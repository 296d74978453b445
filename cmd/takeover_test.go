package cmd

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/backup"
	"gongdi/service/support/identity"
	"gongdi/service/system"
)

func TestARestoreNeedsAnAnswer(t *testing.T) {
	for _, c := range []struct {
		name, typed          string
		onTerminal, replaces bool
		err                  error
	}{
		{"an open, silent pipe", "", false, false, errNoPurpose},
		{"a silent terminal", "", true, false, errNoPurpose},
		{"a script's answer", "replace\r\n", false, true, nil},
		{"a note below the passphrase", "yes\n1\n", false, false, errNoPurpose},
		{"a person is asked again", "\ny\n１\n", true, true, nil},
		{"a person rehearses", "2\n", true, false, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			silent, open := io.Pipe()
			defer open.Close()
			in := bufio.NewReader(io.MultiReader(strings.NewReader(c.typed), silent))
			got, err := askWhetherReplacing(t.Context(), in, &printer{to: io.Discard}, c.onTerminal)
			if got != c.replaces || !errors.Is(err, c.err) {
				t.Errorf("%s: replaces %t, %v", c.name, got, err)
			}
		})
	}
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	in := bufio.NewReader(strings.NewReader(""))
	if _, err := askWhetherReplacing(ctx, in, &printer{to: io.Discard}, true); err == nil {
		t.Error("Ctrl+C restores")
	}
}

// openReleased restores an office with homes and uploads, and returns it with a function that backs it up.
func openReleased(t *testing.T, second string) (h *app, backUp func() string) {
	root, command := install(t, "development")
	t.Setenv("GONGDI_BACKUP_COPY", second)
	if exit, said := command(releasePassphrase, "restore", "--replace", copyWithCheapLock(t, "testdata/releases/7d6a9f1/backup.age")); exit != 0 {
		t.Fatal(said)
	}
	now := time.Now().Add(-time.Hour)
	h = openTestApp(t, func() time.Time { return now })
	choice := system.BackupChoice{Folder: filepath.Join(root, "nightly"), Passphrase: sheetPassphrase,
		Incremental: new(true)}
	return h, func() string {
		now = now.Add(time.Second)
		apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console, choice))
		apitest.Check(t, h.System.Backups.RunDue(t.Context()))
		st, err := h.System.Backups.ReadStatus(t.Context())
		apitest.Check(t, err)
		return st.Verified.Path
	}
}

func TestANewSetupAfterALossDoesNotPassForTheBackup(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	second := "file:" + t.TempDir()
	first, backUp := openReleased(t, second)
	path := backUp()
	wantAlarm := func(h *app, words string) {
		t.Helper()
		active, err := h.System.NewWatch().RaiseAlarms(t.Context())
		apitest.Check(t, err)
		for _, cause := range []system.Cause{system.FolderForeign, system.CopyForeign} {
			if (active[cause] == "") != (words == "") || !strings.Contains(active[cause], words) {
				t.Errorf("%s: %q, want %q", cause, active[cause], words)
			}
		}
	}
	restore := func(wantExit int, words string, args ...string) {
		t.Helper()
		_, command := installMigrated(t)
		t.Setenv("GONGDI_BACKUP_COPY", second)
		exit, said := command(sheetPassphrase, append([]string{"restore", "--from-copy"}, args...)...)
		if exit != wantExit || !strings.Contains(said, words) {
			t.Fatalf("%v: exit %d, %s", args, exit, said)
		}
	}

	w := newWatched(t, dbtest.SQLiteAddress(t))
	for _, replica := range w.replicas {
		replica.System.Backups.Copy = second
	}
	admin := w.Staff(model.RoleAdmin, "520523")
	choice := system.BackupChoice{Folder: filepath.Dir(path), Passphrase: sheetPassphrase}
	w.Put(admin, ofStaff+"system/backup-settings", choice).Want(204)
	for range 2 {
		apitest.Check(t, w.System.Backups.RunDue(t.Context()))
		w.wantSent(0, "备份目录属于另一套系统", "存放位置属于另一套系统")
		w.wantSent(time.Hour)
		w.now = w.now.Add(23 * time.Hour)
	}
	holds := fmt.Sprintf("房屋 %d 套，表决 %d 项，投票记录 %d 条", countRows(t, first.db, "properties WHERE retired_at IS NULL"),
		countRows(t, first.db, "motions"), countRows(t, first.db, "ballots"))
	restore(1, "不回答，不恢复")
	restore(0, holds, "--rehearse")
	wantAlarm(openTestApp(t, time.Now), "按演练恢复")
	wantAlarm(first, "")

	admin = w.Staff(model.RoleAdmin, "520523")
	w.System.Backups.Copy = "file:" + path // a file, where a folder is needed
	w.Post(admin, ofStaff+"system/backup-takeover", map[string]any{"place": "copy"}).Code(409, "backup_place_unwritable")
	w.System.Backups.Copy = second
	for _, foreign := range w.Get(admin, ofStaff+"system/backups").Items("foreign_places") {
		w.Post(admin, ofStaff+"system/backup-takeover", map[string]any{"place": foreign.(map[string]any)["place"]}).Want(204)
	}
	apitest.Check(t, w.replicas[1].System.Backups.RunDue(t.Context()))
	w.wantSent(0)
	wantAlarm(first, "已被另一套系统接管")

	restore(1, filepath.Base(path)+"  金沙县鼓场街道")
	restore(2, "", "--replace", "--rehearse")
	restore(0, holds, "--replace", filepath.Base(path))
	wantAlarm(openTestApp(t, time.Now), "")
	wantAlarm(w.replicas[0], "已被另一套系统接管")
}

func TestARepairsAlarmDoesNotHideALoss(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	h, backUp := openReleased(t, "")
	pool := filepath.Join(filepath.Dir(backUp()), backup.PoolFolder)
	uploads, err := filepath.Glob(strings.TrimPrefix(os.Getenv("GONGDI_FILES"), "file:") + "/*/*")
	apitest.Check(t, err)
	var administrators int
	wantTold := func(times int, words string) {
		t.Helper()
		backUp()
		active, err := h.System.NewWatch().RaiseAlarms(t.Context())
		apitest.Check(t, err)
		told := countRows(t, h.db, "resident_tidings WHERE about_id = 'backup_damage'")
		administrators = cmp.Or(administrators, told, 1)
		if told != times*administrators || !strings.Contains(active[system.BackupDamage], words) {
			t.Errorf("told %d times, want %d: %s", told, times, active[system.BackupDamage])
		}
	}
	apitest.Check(t, os.Remove(uploads[0]))
	wantTold(1, "自动修复")
	for i, upload := range uploads[:2] {
		apitest.Check(t, os.Remove(upload))
		apitest.Check(t, os.RemoveAll(pool))
		wantTold(2+i, "其余数据已备份")
	}
	wantTold(3, "其余数据已备份") // the same loss is no news
}

func TestAnAcceptedLossWarnsNoMoreButTheNextDoes(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	h, backUp := openReleased(t, "")
	uploads, err := filepath.Glob(strings.TrimPrefix(os.Getenv("GONGDI_FILES"), "file:") + "/*/*")
	apitest.Check(t, err)
	wantOpen := func(when string, want bool) (number int64) {
		t.Helper()
		active, err := h.System.NewWatch().RaiseAlarms(t.Context())
		apitest.Check(t, err)
		st, err := h.System.Backups.ReadStatus(t.Context())
		apitest.Check(t, err)
		if st.HasOpenLoss() != want || (active[system.BackupDamage] != "") != want {
			t.Errorf("%s: open %t, alarm %q", when, st.HasOpenLoss(), active[system.BackupDamage])
		}
		return st.Verified.Number
	}
	apitest.Check(t, os.Remove(uploads[0]))
	backUp()
	first := wantOpen("the first loss", true)
	apitest.Check(t, h.System.Backups.AcceptLoss(t.Context(), identity.Console, first))
	wantOpen("accepted", false)
	pool := filepath.Join(filepath.Dir(backUp()), backup.PoolFolder)
	wantOpen("the next backup", false)

	apitest.Check(t, errors.Join(os.Remove(uploads[1]), os.RemoveAll(pool)))
	backUp()
	second := wantOpen("a second loss", true)
	for _, number := range []int64{first, second + 1} {
		if err := h.System.Backups.AcceptLoss(t.Context(), identity.Console, number); !errors.Is(err, backup.ErrLossChanged) {
			t.Errorf("backup %d accepts the loss of backup %d: %v", number, second, err)
		}
	}
}

func TestTheRestoredBackupIsNotListedAsFailed(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	_, backUp := openReleased(t, "")
	path := backUp()
	for _, purpose := range []string{"--rehearse", "--replace"} {
		_, command := installMigrated(t)
		if exit, said := command(sheetPassphrase, "restore", purpose, path); exit != 0 {
			t.Fatal(said)
		}
		st, err := openTestApp(t, time.Now).System.Backups.ReadStatus(t.Context())
		apitest.Check(t, err)
		next, restored := st.Recent[0], st.Recent[1]
		if next.State != model.BackupRequested || restored.State != model.BackupRestored ||
			restored.Path != filepath.Base(path) || backup.IsRemoved(restored) {
			t.Errorf("%s: %+v", purpose, st.Recent)
		}
	}
}
