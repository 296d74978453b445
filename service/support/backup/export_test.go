package backup

import (
	"context"
	"fmt"
	"io"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// Readable decrypts every text and upload, and returns how many there are.
func Readable(ctx context.Context, db *store.DB, folder files.Storage, keys *vault.Vault) (int, error) {
	opened, damaged, err := checkTexts(ctx, db, keys, Columns)
	if err != nil || len(damaged) > 0 {
		return opened, fmt.Errorf("damaged %v: %w", damaged, err)
	}
	ids, err := listUploads(ctx, db)
	for _, id := range ids {
		if _, _, err := readUpload(ctx, folder, keys, id); err != nil {
			return opened, err
		}
	}
	return opened + len(ids), err
}

// Create writes a backup, encrypted with a passphrase, while the server keeps running. It contains a consistent
// snapshot of the database, the uploaded files and the data key.
func Create(ctx context.Context, from Source, passphrase string, to io.Writer) (Summary, error) {
	lock, err := PassphraseLock(passphrase)
	if err != nil {
		return Summary{}, err
	}
	return write(ctx, from, lock, nil, to)
}
