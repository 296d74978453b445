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
	newest, err := store.Newest()
	if err != nil {
		return err
	}
	columns := Columns
	if w.Version == newest { // else the restore migrates, which may also fill an empty table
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

// emptyDatabase caches a migrated SQLite file: migrating costs more than a quiet night's backup.
var emptyDatabase atomic.Pointer[[]byte]

// writeEmptyDatabase prepares a file with this program's schema.
func writeEmptyDatabase(ctx context.Context, path string, newest int64) error {
	if cached := emptyDatabase.Load(); cached != nil {
		return os.WriteFile(path, *cached, 0o600)
	}
	db, err := openThrowaway(ctx, path)
	if err != nil {
		return err
	}
	// Unlike Migrate, Load also creates the restore's own table, so that no rehearsal changes the schema.
	if err := store.Load(ctx, db, newest, func(*store.Loading) error { return nil }); err != nil {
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

// checkTexts decrypts the texts of some columns. It returns how many opened, and names the others by column and row.
func checkTexts(ctx context.Context, db *store.DB, keys *vault.Vault,
	columns []Column) (opened int, damaged []string, _ error) {
	for _, c := range columns {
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
