package backup

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/audit"
	"gongdi/service/support/settings"
)

func mustSucceed(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newScheduled returns a service with a passphrase, whose clock follows now.
func newScheduled(t testing.TB, db *store.DB, now *time.Time) *Service {
	t.Helper()
	before := WorkFactor
	WorkFactor = 4
	t.Cleanup(func() { WorkFactor, readDisk = before, store.ReadDisk })
	root, clock := t.TempDir(), func() time.Time { return *now }
	keys, err := vault.Open(filepath.Join(root, "data.key"), true)
	mustSucceed(t, err)
	uploads, err := files.OpenFolder("file:" + filepath.Join(root, "files"))
	mustSucceed(t, err)
	t.Cleanup(func() { mustSucceed(t, uploads.Close()) })
	key, err := NewKey("a passphrase of tests")
	mustSucceed(t, err)
	mustSucceed(t, store.Tx(t.Context(), db, func(tx *gorm.DB) error { return settings.Save(tx, keys, key) }))
	mustSucceed(t, store.Tx(t.Context(), db, func(tx *gorm.DB) error {
		return tx.Exec("INSERT INTO signing_keys (name, public_key, private_key, created_at) VALUES ('k', ?, ?, ?)",
			store.NewID(), keys.Encrypt(signingKey, "private"), now.UTC()).Error
	}))
	return &Service{Source: Source{DB: db, Files: uploads, KeyFile: filepath.Join(root, "data.key"), Now: clock},
		Vault: keys, Audit: &audit.Log{DB: db, Vault: keys, Now: clock}, Folder: filepath.Join(root, "backups")}
}

func TestOneReplicaBacksUpEachNightAndAGapIsAWarning(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		now := time.Date(2027, 3, 12, 2, 0, 0, 0, quantity.Shanghai)
		s := newScheduled(t, db, &now)
		var replicas sync.WaitGroup
		for range 4 {
			replicas.Go(func() {
				if err := s.RunDue(t.Context()); err != nil {
					t.Error(err)
				}
			})
		}
		replicas.Wait()
		look := func(after time.Duration, wantErr error, attempts int, warning string) {
			t.Helper()
			now = now.Add(after)
			err := s.RunDue(t.Context())
			status, statusErr := s.ReadStatus(t.Context())
			if !errors.Is(err, wantErr) || statusErr != nil || len(status.Recent) != attempts || status.Warning != warning {
				t.Fatalf("at %s: %v, %v, %+v", now, err, statusErr, status)
			}
		}
		look(24*time.Hour-time.Second, nil, 1, "")
		s.Folder += "-blocked"
		mustSucceed(t, os.WriteFile(s.Folder, nil, 0o600))
		look(time.Second, ErrFolder, 2, "")
		look(time.Minute, nil, 2, "")
		look(2*time.Hour-time.Minute, ErrFolder, 3, "")
		look(time.Second, nil, 3, "已 26 小时未完成备份："+ErrFolder.Detail)
		mustSucceed(t, os.Remove(s.Folder))
		for range 2 { // a second click asks for no second backup
			mustSucceed(t, s.Request(t.Context(), model.Caller{}))
		}
		look(0, nil, 4, "")
		if s.Folder = ""; !errors.Is(s.Request(t.Context(), model.Caller{}), ErrSwitchedOff) {
			t.Error("a backup is requested where they are switched off")
		}
	})
}

func TestABackupLeavesTheDatabaseItsRoom(t *testing.T) {
	now := time.Now()
	s := newScheduled(t, dbtest.SQLite(t), &now)
	var free atomic.Uint64
	readDisk = func(string) (store.Disk, error) { return store.Disk{Device: "one", Free: free.Load()}, nil }
	free.Store(files.MinFreeBytes - 1)
	if err := s.RunDue(t.Context()); !errors.Is(err, ErrNoRoom) {
		t.Errorf("on a full disk: %v", err)
	}
	if left, err := os.ReadDir(s.Folder); err != nil || len(left) != 1 || left[0].Name() != markName {
		t.Errorf("it left %v, %v", left, err)
	}
	free.Store(2 * files.MinFreeBytes)
	err := s.withRoom(t.Context(), s.Folder, 0, func(ctx context.Context) error {
		free.Store(files.MinFreeBytes - 1)
		<-ctx.Done()
		return ctx.Err()
	})
	if !errors.Is(err, ErrNoRoom) {
		t.Errorf("on a disk that fills meanwhile: %v", err)
	}
}

func TestSevenDaysFourWeeksAndTwelveMonthsAreKept(t *testing.T) {
	folder := t.TempDir()
	mustSucceed(t, os.WriteFile(filepath.Join(folder, "gongdi-2020-01-01.age"), nil, 0o600)) // somebody's own
	last := time.Date(2027, 3, 17, 2, 0, 0, 0, quantity.Shanghai)                            // a Wednesday
	night := last.AddDate(0, 0, -500)
	s := newScheduled(t, dbtest.SQLite(t), &night)
	for ; !night.After(last); night = night.AddDate(0, 0, 1) {
		mustSucceed(t, os.WriteFile(filepath.Join(folder, night.Format(nightlyName)), nil, 0o600))
		mustSucceed(t, s.pruneFolder(t.Context(), folder))
	}
	entries, err := os.ReadDir(folder)
	mustSucceed(t, err)
	var days []string
	for _, entry := range entries {
		days = append(days, entry.Name()[len("gongdi-"):][:10])
	}
	want := strings.Fields(`2020-01-01 2026-04-30 2026-05-31 2026-06-30 2026-07-31 2026-08-31 2026-09-30 2026-10-31
		2026-11-30 2026-12-31 2027-01-31 2027-02-28 2027-03-07 2027-03-11 2027-03-12 2027-03-13 2027-03-14 2027-03-15
		2027-03-16 2027-03-17`)
	if !slices.Equal(days, want) {
		t.Errorf("kept %v", days)
	}
}
