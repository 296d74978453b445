package backup

import (
	"context"
	"fmt"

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
