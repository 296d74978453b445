package backup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"strings"

	"gongdi/internal/files"
	"gongdi/internal/vault"
)

// ErrPoolIncomplete is returned when uploads of an incremental backup are missing or damaged in the PoolFolder next to
// it.
var ErrPoolIncomplete = errors.New("uploads of this backup are missing or damaged in the folder " + PoolFolder +
	", which must lie beside it")

// restorePool restores the uploads that an incremental backup references, and encrypts them with the backup's data key.
func (r *restoreRun) restorePool(ctx context.Context, content []byte) error {
	var pool poolEntry
	if json.Unmarshal(content, &pool) != nil {
		return ErrCorrupt
	}
	r.files += len(pool.Blobs)
	if r.to.Files == nil || len(pool.Blobs) == 0 {
		return nil
	}
	if r.to.OpenPool == nil {
		return ErrPoolIncomplete
	}
	keys, err := vault.Parse(r.keys)
	if err != nil {
		return err
	}
	source, err := r.to.OpenPool()
	if err != nil {
		return err
	}
	defer source.Close()
	for _, b := range pool.Blobs {
		plain, err := pool.Keys.readBlob(ctx, source, b)
		if err == nil {
			err = r.restorePlain(ctx, keys, b.ID, plain)
		} else if !errors.Is(err, files.ErrUnavailable) && !errors.Is(err, fs.ErrPermission) {
			err = r.noteLost(ctx, keys, b.ID, err)
		}
		if err = errors.Join(err, ctx.Err()); err != nil {
			return err
		}
	}
	if len(r.lost) > 0 && !r.to.AllowMissing {
		return fmt.Errorf("%w: %d of %d, among them %s", ErrPoolIncomplete, len(r.lost), len(pool.Blobs),
			strings.Join(r.lost[:min(len(r.lost), 10)], ", "))
	}
	return nil
}

// restorePlain restores one uploaded file from a backup: it encrypts the content plain and writes it to the file
// storage. It skips a file that an earlier attempt has already restored.
func (r *restoreRun) restorePlain(ctx context.Context, keys *vault.Vault, id, plain string) error {
	_, there, err := readUpload(ctx, r.to.Files, keys, id)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return r.to.Files.Put(ctx, id, []byte(keys.Encrypt(fileContent, plain)))
	case errors.Is(err, errUnreadable), err == nil && there != plain:
		return ErrOtherFiles
	}
	return err
}

// noteLost adds an uploaded file that cannot be restored to r.lost. It skips a file that is already readable in the
// target storage. That happens when an earlier restore attempt took the file from the other backup location.
func (r *restoreRun) noteLost(ctx context.Context, keys *vault.Vault, id string, cause error) error {
	if _, _, err := readUpload(ctx, r.to.Files, keys, id); !errors.Is(err, errUnreadable) {
		return err
	}
	if !errors.Is(cause, fs.ErrNotExist) {
		slog.WarnContext(ctx, "an upload cannot be restored", "error", cause)
	}
	r.lost = append(r.lost, id)
	return nil
}
