package cmd

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/service/support/backup"
	"gongdi/service/support/backup/backuptest"
	"gongdi/service/support/identity"
	"gongdi/service/system"
)

// holdings is everything that an office has: a digest of each table, each upload, and the key.
type holdings struct {
	Motions []struct {
		ID, Stage, Title, Text, RollDigest string
		ClosesAt                           time.Time
	}
	Tables map[string]backup.Table
	Files  map[string]string
}

// changedByTheDrill are the tables in which a backup and a restore leave their own traces.
var changedByTheDrill = []string{"backups", "audit_log", "heartbeats"}

func readHoldings(t *testing.T, h *app, data string) holdings {
	t.Helper()
	sum, err := backuptest.Create(t, h.System.Backups.Source, sheetPassphrase, io.Discard)
	apitest.Check(t, err)
	all := holdings{Tables: sum.Tables, Files: map[string]string{}}
	for _, table := range changedByTheDrill {
		delete(all.Tables, table)
	}
	apitest.Check(t, h.db.Read(t.Context()).Raw(
		"SELECT id, stage, title, body AS text, roll_digest, closes_at FROM motions ORDER BY id").Scan(&all.Motions).Error)
	apitest.Check(t, filepath.WalkDir(data, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && (entry.Name() == "data.key" || strings.HasPrefix(path, data+"/files/")) {
			content, readErr := os.ReadFile(path)
			all.Files[path], err = string(content), readErr
		}
		return err
	}))
	return all
}

func countAudit(t *testing.T, h *app, action string) (n int) {
	t.Helper()
	apitest.Check(t, h.db.Read(t.Context()).Raw("SELECT COUNT(*) FROM audit_log WHERE action LIKE ?",
		action).Scan(&n).Error)
	return n
}

// TestTheRecoverySheetAloneBringsEverythingBack is the drill: a nightly backup, the loss of
// database, uploads and key, and a restore, on a server too where there is one.
func TestTheRecoverySheetAloneBringsEverythingBack(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	root, command := install(t, "development")
	data, folder := filepath.Join(root, "data"), filepath.Join(root, "other disk")
	if exit, said := command("a passphrase of tests", "restore", "--replace", copyWithCheapLock(t, releasedBackup)); exit != 0 {
		t.Fatal(said)
	}
	now := time.Now()
	h := openTestApp(t, func() time.Time { return now })
	choice := system.BackupChoice{Folder: folder, Passphrase: sheetPassphrase}
	apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console, choice))
	apitest.Check(t, h.System.Backups.RunDue(t.Context()))
	now = now.Add(24 * time.Hour)
	apitest.Check(t, h.System.Backups.RunDue(t.Context()))
	status, err := h.System.Backups.ReadStatus(t.Context())
	if err != nil || status.Verified.Kind != "nightly" || countAudit(t, h, "%.back_up") != 2 {
		t.Fatalf("%+v, %v", status, err)
	}
	var settingNames []string
	apitest.Check(t, h.db.Read(t.Context()).Raw("SELECT name FROM settings").Scan(&settingNames).Error)
	before := readHoldings(t, h, data)
	if len(before.Files) < 2 || before.Tables["ballots"].Rows < 100 {
		t.Fatalf("the office holds too little to tell: %v", before.Tables)
	}
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			apitest.Check(t, os.RemoveAll(data))
			t.Setenv("GONGDI_DATABASE", address)
			if exit, _ := command("R8KD-5MWT-Q2HX-9FCN-J7VA-3PGF", "restore", "--replace", status.Verified.Path); exit == 0 {
				t.Fatal("a wrong passphrase opens the backup")
			}
			if exit, said := command(strings.ToLower(sheetPassphrase), "restore", "--replace", status.Verified.Path); exit != 0 {
				t.Fatal(said)
			}
			restored := openTestApp(t, func() time.Time { return now })
			// The restore also notes the old server's settings, to compare them with this one's, and whom it replaces.
			apitest.Check(t, store.Tx(t.Context(), restored.db, func(tx *gorm.DB) error {
				return tx.Exec(`DELETE FROM settings WHERE name LIKE 'restored.%'
OR name LIKE 'backup.replaced.%' AND name NOT IN ?`, settingNames).Error
			}))
			after := readHoldings(t, restored, data)

			// The restore puts each unsealed vote on hold, and tells its voters.
			held := int64(0)
			for _, m := range before.Motions {
				if m.Stage == "published" {
					held++
				}
			}
			for table, added := range map[string]int64{"motions": 0, "motion_events": held, "figure_changes": held} {
				if got, want := after.Tables[table].Rows, before.Tables[table].Rows+added; got != want {
					t.Errorf("%s has %d rows, want %d", table, got, want)
				}
				after.Tables[table] = before.Tables[table]
			}
			const inbox = "resident_tidings"
			if after.Tables[inbox].Rows <= before.Tables[inbox].Rows {
				t.Errorf("nobody was told of %d holds", held)
			}
			after.Tables[inbox] = before.Tables[inbox]
			if diff := cmp.Diff(before, after); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAMissingKeyIsNeverReplacedOnADatabaseInUse(t *testing.T) {
	_, command := installMigrated(t)
	openTestApp(t, time.Now)
	key := os.Getenv("GONGDI_DATA_KEY_FILE")
	apitest.Check(t, os.Remove(key))
	settings, err := config.Read("")
	apitest.Check(t, err)
	if _, err := openApp(t.Context(), settings, true, time.Now); !errors.Is(err, backup.ErrDataKeyMissing) ||
		!strings.Contains(err.Error(), "every backup holds") {
		t.Errorf("%v", err)
	}
	if exit, _ := command("", "create-key"); exit == 0 {
		t.Error("create-key succeeds")
	}
	if _, err := os.Stat(key); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a new key was made: %v", err)
	}
	other := "index " + strings.Repeat("1", 64) + "\nk1 " + strings.Repeat("2", 64) + "\n"
	apitest.Check(t, os.WriteFile(key, []byte(other), 0o600))
	if _, err := openApp(t.Context(), settings, true, time.Now); !errors.Is(err, backup.ErrDataKeyOther) {
		t.Errorf("with another office's key: %v", err)
	}
}

// TestSQLiteIsSavedBeforeItIsMigrated has the backup service meet a schema that is current,
// because an older one cannot hold a passphrase yet.
func TestSQLiteIsSavedBeforeItIsMigrated(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	root, command := installMigrated(t)
	h := openTestApp(t, time.Now)
	apitest.Check(t, h.System.Backups.Migrate(t.Context()))
	copied, err := store.Open(t.Context(), "sqlite:"+h.db.Path()+".before-upgrade")
	apitest.Check(t, err)
	defer copied.Close()
	if inUse, err := backup.IsInUse(t.Context(), copied); err != nil || !inUse {
		t.Errorf("without a passphrase the database is not copied: %v", err)
	}

	folder := filepath.Join(root, "backups")
	apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console,
		system.BackupChoice{Folder: folder, Passphrase: sheetPassphrase}))
	apitest.Check(t, h.System.Backups.Migrate(t.Context()))
	if exit, said := command(sheetPassphrase, "backup", filepath.Join(root, "by hand.age")); exit != 0 {
		t.Fatal(said)
	}
	made, err := filepath.Glob(filepath.Join(folder, "gongdi-before-upgrade-*.age"))
	if err != nil || len(made) != 1 || countAudit(t, h, "%.back_up") != 2 {
		t.Errorf("%v, %v; %d audit lines", made, err, countAudit(t, h, "%.back_up"))
	}

	apitest.Check(t, errors.Join(os.RemoveAll(folder), os.WriteFile(folder, nil, 0o600)))
	apitest.Check(t, store.Tx(t.Context(), h.db, func(tx *gorm.DB) error {
		return tx.Exec("DELETE FROM goose_db_version WHERE id = (SELECT MAX(id) FROM goose_db_version)").Error
	}))
	if err := backUpAndMigrate(t.Context(), h.db, h.given, time.Now); !errors.Is(err, backup.ErrFolder) {
		t.Errorf("an older schema is migrated although its backup failed: %v", err)
	}
}
