package backup

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
)

// copySuffix is the file name suffix of the database copy that is made before a migration when no backup passphrase is
// set.
const copySuffix = ".before-upgrade"

// Migrate backs up a SQLite database and then migrates it. Without a passphrase or a Vault, it logs a warning, copies
// the database file if there is room, and migrates anyway.
func (s *Service) Migrate(ctx context.Context) error {
	written, err := s.writeBeforeUpgrade(ctx)
	switch {
	case errors.Is(err, ErrNoPassphrase):
		slog.WarnContext(ctx, "no backup passphrase is set, so no backup was made before migrating: "+
			"an administrator sets one on the status page of the console")
		if err := s.copyDatabase(ctx); err != nil {
			slog.WarnContext(ctx, "the database was not copied before migrating", "error", err)
		}
	case errors.Is(err, ErrExists): // Another process is migrating too.
	case err != nil:
		return errors.Join(errors.New("nothing was migrated, because the backup before it failed; "+
			"mend that, or run gongdi migrate --no-backup"), err)
	}
	if err := store.Migrate(ctx, s.DB); err != nil || written.Path == "" {
		return err
	}
	return s.Record(ctx, model.BackupUpgrade, written)
}

func (s *Service) writeBeforeUpgrade(ctx context.Context) (FileResult, error) {
	hasSettings, err := s.DB.HasTable(ctx, "settings")
	if err != nil {
		return FileResult{}, err
	}
	if !hasSettings || s.Vault == nil {
		return FileResult{}, ErrNoPassphrase
	}
	folder, stored, err := s.readSettings(ctx)
	if err != nil {
		return FileResult{}, err
	}
	return s.writeInto(ctx, folder, stored, upgradeName)
}

func (s *Service) copyDatabase(ctx context.Context) error {
	size, err := s.DB.Size(ctx)
	free, freeErr := s.DB.Free()
	if err = errors.Join(err, freeErr); err != nil {
		return err
	}
	if free < files.MinFreeBytes+2*size { // The migration needs room too.
		return ErrNoRoom
	}
	if err := s.DB.CopyTo(ctx, s.DB.Path()+copySuffix); err != nil {
		return err
	}
	slog.InfoContext(ctx, "copied the database before migrating", "path", s.DB.Path()+copySuffix)
	return nil
}

// removeOldCopy removes the pre-upgrade copy of the database file once it has expired.
func (s *Service) removeOldCopy() error {
	if s.DB.Path() == "" {
		return nil
	}
	info, err := os.Stat(s.DB.Path() + copySuffix)
	if errors.Is(err, fs.ErrNotExist) || err == nil && s.Now().Sub(info.ModTime()) < upgradeKept {
		return nil
	}
	return errors.Join(err, os.Remove(s.DB.Path()+copySuffix))
}
