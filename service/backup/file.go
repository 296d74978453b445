package backup

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// ErrExists says that a backup's name is taken.
var ErrExists = errors.New("there is a file of that name already: a backup is never written over")

// What a backup leaves in its folder while it runs, or when it was killed.
const (
	draftPrefix     = ".gongdi-backup-"
	rehearsalPrefix = ".gongdi-rehearsal-"
)

// Written is a backup in a file.
type Written struct {
	Summary
	Path      string
	Size      int64
	Verified  bool
	Decrypted int // texts and files that the verification opened
}

// WriteFile writes a backup and, if verify is set, restores it into a temporary place. Only
// then does it get its name. It returns ErrNoRoom rather than fill the disk.
func WriteFile(ctx context.Context, from Source, lock Lock, path string, verify bool) (Written, error) {
	if _, err := os.Lstat(path); err == nil {
		return Written{}, ErrExists
	}
	draft, err := os.CreateTemp(filepath.Dir(path), draftPrefix)
	if err != nil {
		return Written{}, fmt.Errorf("%w: %w", ErrFolder, err)
	}
	defer os.Remove(draft.Name()) // gone already when all went well
	w := Written{Path: path, Verified: verify}
	err = from.withRoom(ctx, filepath.Dir(path), func(ctx context.Context) (err error) {
		w.Summary, err = write(ctx, from, lock, draft)
		if err = errors.Join(err, draft.Sync()); err != nil || !verify {
			return err
		}
		if w.Decrypted, err = rehearseRestore(ctx, draft.Name(), lock); err != nil {
			return fmt.Errorf("the backup cannot be restored: %w", err)
		}
		return nil
	})
	info, statErr := draft.Stat()
	if err = errors.Join(err, statErr, draft.Close()); err != nil {
		return Written{}, err
	}
	w.Size = info.Size()
	if err := os.Rename(draft.Name(), path); err != nil {
		return Written{}, fmt.Errorf("name the backup: %w", err)
	}
	return w, nil
}

// rehearseRestore restores a backup into a place beside it that is thrown away, and decrypts
// everything there with the backup's own key.
func rehearseRestore(ctx context.Context, path string, lock Lock) (decrypted int, err error) {
	place, err := os.MkdirTemp(filepath.Dir(path), rehearsalPrefix)
	if err != nil {
		return 0, fmt.Errorf("make a place to restore into: %w", err)
	}
	defer os.RemoveAll(place)
	// The backups' disk may be shared with others: the plain key stays off it where there is a temporary folder.
	keyPlace, err := os.MkdirTemp("", rehearsalPrefix)
	if err != nil {
		keyPlace = place
	}
	defer os.RemoveAll(keyPlace)
	to := Target{KeyFile: filepath.Join(keyPlace, "data.key")}
	if to.DB, err = store.Open(ctx, "sqlite:"+filepath.Join(place, "gongdi.db")); err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, to.DB.Close()) }()
	if to.Files, err = files.Open(ctx, "file:"+filepath.Join(place, "files"), files.Keys{}); err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, to.Files.Close()) }()
	file, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer file.Close()
	if err := to.DB.DisableSync(ctx); err != nil {
		return 0, err
	}
	if _, err := restoreWith(ctx, bufio.NewReaderSize(file, 1<<20), lock.verifier, to); err != nil {
		return 0, err
	}
	keys, err := vault.Open(to.KeyFile, false)
	if err != nil {
		return 0, err
	}
	return Readable(ctx, to.DB, to.Files, keys)
}
