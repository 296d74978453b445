package backup

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// rehearseRestore restores a backup's database into a place beside it that is thrown away, and
// decrypts its texts with the backup's own key. Uploads were decrypted as they were written,
// and are only counted.
func rehearseRestore(ctx context.Context, path string, lock Lock, w *Written) (err error) {
	place, err := os.MkdirTemp(filepath.Dir(path), rehearsalPrefix)
	if err != nil {
		return fmt.Errorf("make a place to restore into: %w", err)
	}
	defer os.RemoveAll(place)
	// The backups' disk may be shared with others: the plain key stays off it where there is a temporary folder.
	keyPlace, err := os.MkdirTemp("", rehearsalPrefix)
	if err != nil {
		keyPlace = place
	}
	defer os.RemoveAll(keyPlace)
	database := filepath.Join(place, "gongdi.db")
	if err := writeEmptyDatabase(ctx, database, w.Version); err != nil {
		return err
	}
	to := Target{KeyFile: filepath.Join(keyPlace, "data.key")}
	if to.DB, err = openThrowaway(ctx, database); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.DB.Close()) }()
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	if _, err := restoreWith(ctx, bufio.NewReaderSize(file, 1<<20), lock.verifier, to); err != nil {
		return err
	}
	keys, err := OpenDataKey(ctx, to.DB, to.KeyFile, false)
	if err != nil {
		return err
	}
	w.Decrypted, w.DamagedTexts, err = checkTexts(ctx, to.DB, keys)
	w.Decrypted += w.Files
	if len(w.DamagedTexts) > 0 {
		slog.WarnContext(ctx, "encrypted texts of the database are damaged", "texts", w.DamagedTexts)
	}
	return err
}

func openThrowaway(ctx context.Context, path string) (*store.DB, error) {
	db, err := store.Open(ctx, "sqlite:"+path)
	if err != nil {
		return nil, err
	}
	if err := db.DisableSync(ctx); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

// emptyDatabase caches a migrated SQLite file: migrating costs more than a quiet night's backup.
var emptyDatabase atomic.Pointer[[]byte]

// writeEmptyDatabase prepares a file with this program's schema. It leaves an older version to the restore.
func writeEmptyDatabase(ctx context.Context, path string, version int64) error {
	if newest, err := store.Newest(); err != nil || version != newest {
		return err
	}
	if cached := emptyDatabase.Load(); cached != nil {
		return os.WriteFile(path, *cached, 0o600)
	}
	db, err := openThrowaway(ctx, path)
	if err != nil {
		return err
	}
	if err := store.Migrate(ctx, db); err != nil {
		return errors.Join(err, db.Close())
	}
	if err := errors.Join(db.CopyTo(ctx, path+".empty"), db.Close()); err != nil {
		return err
	}
	content, err := os.ReadFile(path + ".empty")
	if err == nil {
		emptyDatabase.Store(&content)
	}
	return err
}

// checkTexts decrypts every encrypted text. It returns how many opened, and names the others by column and row.
func checkTexts(ctx context.Context, db *store.DB, keys *vault.Vault) (opened int, damaged []string, _ error) {
	for _, c := range Columns {
		err := c.eachSealedText(ctx, db, "", func(found []sealedText) error {
			for _, s := range found {
				if _, err := keys.Reveal(c.Field, s.text); err != nil {
					damaged = append(damaged, fmt.Sprintf("%s.%s%v", c.table, c.name, s.key))
				} else {
					opened++
				}
			}
			return nil
		})
		if err != nil {
			return opened, damaged, fmt.Errorf("open %s.%s: %w", c.table, c.name, err)
		}
	}
	return opened, damaged, nil
}
