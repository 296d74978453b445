package journey

import (
	"os"
	"path/filepath"
	"testing"

	"gongdi/api/apitest"
	"gongdi/cmd"
	"gongdi/service/support/backup"
)

const programName = "gongdi"

// TestMain is the program itself when it is started under that name, so that no test links another.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == programName {
		os.Exit(cmd.Main(os.Args[1:]))
	}
	backup.WorkFactor = 10 // tests encrypt many backups
	m.Run()
}

// programPath returns the program that tests start, kill and flood.
func programPath(t *testing.T) string {
	t.Helper()
	self, err := os.Executable()
	apitest.Check(t, err)
	path := filepath.Join(t.TempDir(), programName)
	apitest.Check(t, os.Symlink(self, path))
	return path
}
