package backup

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// rehearseRestore verifies a backup by restoring its database into a temporary folder next to it, and decrypting the
// encrypted values with the backup's own key. Uploads are only counted, because each was decrypted when it was copied
// into the backup or into PoolFolder.
func rehearseRestore(ctx context.Context, path string, lock Encryption, w *FileResult) (err error) {
	place, err := os.MkdirTemp(filepath.Dir(path), rehearsalPrefix)
	if err != nil {
		return fmt.Errorf("make a place to restore into: %w", err)
	}
	defer os.RemoveAll(place)
	// The backup disk may be shared, so write the unencrypted key to the system's temporary folder if there is one.
	keyPlace, err := os.MkdirTemp("", rehearsalPrefix)
	if err != nil {
		keyPlace = place
	}
	defer os.RemoveAll(keyPlace)
	database := filepath.Join(place, "gongdi.db")
	newest, err := store.LatestSchemaVersion()
	if err != nil {
		return err
	}
	columns := Columns
	if w.Version == newest { // Otherwise the restore migrates, which may also fill an empty table.
		if err := writeEmptyDatabase(ctx, database, newest); err != nil {
			return err
		}
		columns = slices.DeleteFunc(slices.Clone(Columns), func(c Column) bool { return w.Tables[c.table].Rows == 0 })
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
	w.Decrypted, w.DamagedTexts, err = checkTexts(ctx, to.DB, keys, columns)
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

// emptyDatabase caches an empty, migrated SQLite file, because migrating takes longer than a nightly backup with few
// changes.
var emptyDatabase atomic.Pointer[[]byte]

// writeEmptyDatabase writes an empty SQLite database to path. The argument newest must be this program's latest schema
// version.
func writeEmptyDatabase(ctx context.Context, path string, newest int64) error {
	if cached := emptyDatabase.Load(); cached != nil {
		return os.WriteFile(path, *cached, 0o600)
	}
	db, err := openThrowaway(ctx, path)
	if err != nil {
		return err
	}
	// Unlike Migrate, Load also creates the restore's own table, so that no rehearsal changes the schema.
	if err := store.Load(ctx, db, newest, func(*store.Loader) error { return nil }); err != nil {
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

// checkTexts decrypts the values of the given columns. It returns how many were decrypted, and identifies the damaged
// ones by column and row.
func checkTexts(ctx context.Context, db *store.DB, keys *vault.Vault,
	columns []Column) (opened int, damaged []string, _ error) {
	for _, c := range columns {
		err := c.eachEncryptedValue(ctx, db, "", func(found []encryptedValue) error {
			for _, s := range found {
				if _, err := keys.Decrypt(c.Field, s.text); err != nil {
					damaged = append(damaged, c.describeValue(s))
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
