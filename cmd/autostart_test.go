package cmd

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/store/dbtest"
	"gongdi/service/support/backup"
	"gongdi/service/support/identity"
	"gongdi/service/system"
)

// openInstalled opens the installation that the environment describes.
func openInstalled(t *testing.T) *app {
	t.Helper()
	settings, err := config.Read("")
	apitest.Check(t, err)
	h, err := openApp(t.Context(), settings, true, time.Now)
	apitest.Check(t, err)
	t.Cleanup(func() { apitest.Check(t, h.closeAll()) })
	return h
}

func createAdministrator(t *testing.T, command commandRunner) {
	t.Helper()
	exit, said := command(apitest.Password, "staff", "create", "--username", "boss", "--role", "admin", "--area", "520523")
	if exit != 0 {
		t.Fatal(said)
	}
}

// runBackupJob gives the backup job two turns.
func runBackupJob(t *testing.T, h *app) backup.Status {
	t.Helper()
	for range 2 {
		apitest.Check(t, h.System.Backups.RunDue(t.Context()))
	}
	status, err := h.System.Backups.ReadStatus(t.Context())
	apitest.Check(t, err)
	return status
}

func TestAnInstallationSetUpByCommandBacksUpIntoItsDataFolder(t *testing.T) {
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		_, command := install(t, "development")
		t.Setenv("GONGDI_DATABASE", address)
		h := openInstalled(t)
		if status := runBackupJob(t, h); status.HasPassphrase {
			t.Fatal("a passphrase is generated before the setup")
		}
		createAdministrator(t, command)
		status := runBackupJob(t, h)
		if filepath.Dir(status.Verified.Path) != h.given.BackupFolder() || status.Warning != "" {
			t.Fatalf("%+v", status)
		}
		path := filepath.Join(filepath.Dir(h.given.DataKeyFile), "backup-passphrase.txt")
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
			t.Fatal(info, err)
		}
		wantSaid(t, readCheck(t, h, "backup").Summary, path, "请设置备份口令")

		choice := system.BackupChoice{Folder: status.Folder, Passphrase: sheetPassphrase}
		time.Sleep(time.Second) // A backup is named by its second.
		apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console, choice))
		own := runBackupJob(t, h)
		if own.PassphraseFile != "" {
			t.Error("the administrator's passphrase does not replace the generated one")
		}

		generated, err := os.ReadFile(path)
		apitest.Check(t, err)
		for file, passphrase := range map[string]string{status.Verified.Path: string(generated),
			own.Verified.Path: sheetPassphrase} {
			_, elsewhere := install(t, "development")
			if exit, said := elsewhere(passphrase, "restore", "--rehearse", file); exit != 0 {
				t.Errorf("%s is not restored: %s", file, said)
			}
		}
	})
}

func TestBackupsThatAnOperatorSwitchedOffStayOff(t *testing.T) {
	folder, command := installMigrated(t)
	t.Setenv("GONGDI_BACKUP_AUTOSTART", "false")
	createAdministrator(t, command)
	if status := runBackupJob(t, openInstalled(t)); status.HasPassphrase || len(status.Recent) > 0 {
		t.Errorf("%+v", status)
	}
	if !isMissing(filepath.Join(folder, "data", "backup-passphrase.txt")) {
		t.Error("a passphrase is generated")
	}
}

func TestANewDatabaseKeepsThePassphraseOfEarlierBackups(t *testing.T) {
	folder, command := installMigrated(t)
	createAdministrator(t, command)
	path := filepath.Join(folder, "data", "backup-passphrase.txt")
	apitest.Check(t, os.WriteFile(path, []byte(sheetPassphrase+"\n"), 0o600))
	status := runBackupJob(t, openInstalled(t))
	_, elsewhere := install(t, "development")
	if exit, said := elsewhere(sheetPassphrase, "restore", "--rehearse", status.Verified.Path); exit != 0 {
		t.Error(said)
	}
}

func TestAnEnsuredPassphraseLeavesNoWarningBeforeTheFirstBackup(t *testing.T) {
	_, command := install(t, "development")
	h := openInstalled(t)
	createAdministrator(t, command)
	for range 2 {
		apitest.Check(t, h.System.Backups.EnsurePassphrase(t.Context()))
	}
	status, err := h.System.Backups.ReadStatus(t.Context())
	if err != nil || !status.HasPassphrase || status.Warning != "" || len(status.Recent) > 0 {
		t.Errorf("%+v, %v", status, err)
	}
}
