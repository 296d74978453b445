package cmd

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"filippo.io/age"

	"gongdi/api/apitest"
	"gongdi/service/support/backup"
)

var cheapBackups sync.Map // contents, by the path of the original

// copyWithCheapLock returns the path of a released backup's copy that opens at once with the same passphrase.
// Opening the original takes a second each time; TestReleasedBackupsRestoreWithTheSameAnswers does that.
func copyWithCheapLock(t *testing.T, original string) string {
	t.Helper()
	content, known := cheapBackups.Load(original)
	if !known {
		content = reencryptBackup(t, original)
		cheapBackups.Store(original, content)
	}
	path := filepath.Join(t.TempDir(), filepath.Base(original))
	apitest.Check(t, os.WriteFile(path, content.([]byte), 0o600))
	return path
}

func reencryptBackup(t *testing.T, path string) []byte {
	t.Helper()
	file, err := os.Open(path)
	apitest.Check(t, err)
	defer file.Close()
	key, err := age.NewScryptIdentity(releasePassphrase)
	apitest.Check(t, err)
	plain, err := age.Decrypt(file, key)
	apitest.Check(t, err)

	lock, err := age.NewScryptRecipient(releasePassphrase)
	apitest.Check(t, err)
	lock.SetWorkFactor(backup.WorkFactor)
	var content bytes.Buffer
	writer, err := age.Encrypt(&content, lock)
	apitest.Check(t, err)
	_, err = io.Copy(writer, plain)
	apitest.Check(t, err)
	apitest.Check(t, writer.Close())
	return content.Bytes()
}
