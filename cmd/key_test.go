package cmd

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gongdi/internal/store/dbtest"
)

// clearSettings unsets the settings of whoever runs the tests.
func clearSettings(t *testing.T) {
	t.Helper()
	for _, pair := range os.Environ() {
		name, value, _ := strings.Cut(pair, "=")
		if strings.HasPrefix(name, "GONGDI_") && !strings.HasPrefix(name, "GONGDI_TEST_") {
			t.Setenv(name, value)
			if err := os.Unsetenv(name); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// install gives an empty folder, and a way to run commands that keep everything in it.
func install(t *testing.T, env string) (folder string, command func(input string, args ...string) (int, string)) {
	t.Helper()
	folder = t.TempDir()
	clearSettings(t)
	for name, value := range map[string]string{
		"GONGDI_ENV": env, "GONGDI_DATABASE": "sqlite:" + filepath.Join(folder, "data", "gongdi.db"),
		"GONGDI_DATA_KEY_FILE": filepath.Join(folder, "data", "data.key"), "GONGDI_FILES": "file:" +
			filepath.Join(folder, "data", "files"),
	} {
		t.Setenv(name, value)
	}
	return folder, func(input string, args ...string) (int, string) {
		var out bytes.Buffer
		code := runCommand(&environment{Context: context.Background(), in: strings.NewReader(input), out: &out,
			now: time.Now}, args)
		return code, out.String()
	}
}

// installMigrated is install in development, with a database that has its schema already.
func installMigrated(t *testing.T) (folder string, command commandRunner) {
	t.Helper()
	folder, command = install(t, "development")
	t.Setenv("GONGDI_DATABASE", dbtest.SQLiteAddress(t))
	return folder, command
}

// TestAProductionInstallBeginsWithItsKey walks through the operations page on
// an empty machine, up to the first account.
func TestAProductionInstallBeginsWithItsKey(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	folder, command := install(t, "production")
	if code, _ := command("", "migrate"); code == 0 {
		t.Error("production begins without a key")
	}
	code, said := command("", "create-key")
	key := os.Getenv("GONGDI_DATA_KEY_FILE")
	info, err := os.Stat(key)
	if code != 0 || err != nil || info.Mode().Perm() != 0o600 || !strings.Contains(said, key) {
		t.Fatalf("%d %s, %v", code, said, err)
	}
	before, _ := os.ReadFile(key)
	if code, _ := command("", "create-key"); code == 0 {
		t.Error("a second key is made")
	}
	if after, err := os.ReadFile(key); err != nil || !bytes.Equal(before, after) {
		t.Error("the key was written over")
	}
	if code, said := command("", "migrate"); code != 0 {
		t.Errorf("migrate: %s", said)
	}
	if code, said := command("Gu-Chang-2026!\n", "staff", "create", "--username", "first", "--role", "admin", "--area",
		"520523001"); code != 0 {
		t.Errorf("staff create: %s", said)
	}

	const passphrase = "a passphrase of this test\n"
	backup := filepath.Join(folder, "backup.age")
	if code, said := command(passphrase, "backup", backup); code != 0 {
		t.Fatalf("backup: %s", said)
	}
	if err := os.RemoveAll(filepath.Join(folder, "data")); err != nil {
		t.Fatal(err)
	}
	code, said = command(passphrase, "restore", "--replace", backup)
	if after, err := os.ReadFile(key); code != 0 || err != nil || !bytes.Equal(before, after) {
		t.Errorf("on an empty machine a backup does not bring its key: %s, %v", said, err)
	}
}
