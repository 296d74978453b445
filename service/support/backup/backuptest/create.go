// Package backuptest makes backups for the tests of other packages.
package backuptest

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"gongdi/service/support/backup"
)

// Create makes a backup file that is encrypted with a passphrase, and copies it to a writer.
func Create(t testing.TB, from backup.Source, passphrase string, to io.Writer) (backup.Summary, error) {
	lock, err := backup.PassphraseLock(passphrase)
	if err != nil {
		return backup.Summary{}, err
	}
	path := filepath.Join(t.TempDir(), "backup.age")
	written, err := backup.WriteFile(t.Context(), from, lock, path, false)
	if err != nil {
		return backup.Summary{}, err
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return backup.Summary{}, err
	}
	_, err = to.Write(content)
	return written.Summary, err
}
