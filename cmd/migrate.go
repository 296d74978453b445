package cmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"gongdi/api/server"
	"gongdi/config"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/service/support/backup"
)

type migrateCommand struct {
	NoBackup bool `help:"Do not back a SQLite database up first."`
}

// Help returns the extra text that "gongdi migrate --help" prints.
func (migrateCommand) Help() string {
	return "Example:\n  GONGDI_DATABASE=sqlite:data/gongdi.db gongdi migrate\n\nSafe while other replicas start or serve."
}

// Run migrates the database to the latest schema.
func (c migrateCommand) Run(s *environment) error {
	settings, err := s.readSettings()
	if err != nil {
		return err
	}
	db, err := openDatabase(s, settings)
	if err != nil {
		return err
	}
	if c.NoBackup {
		err = store.Migrate(s, db)
	} else {
		err = backUpAndMigrate(s, db, settings, s.now)
	}
	if err == nil {
		err = upgradeVotesIfKeyed(s, settings, db)
	}
	if err := errors.Join(err, db.Close()); err != nil {
		return err
	}
	_, err = fmt.Fprintln(s.out, "the schema is up to date")
	return err
}

// backUpAndMigrate migrates the database. It first tries to make a backup if the database is SQLite, is in use and has
// pending migrations.
func backUpAndMigrate(ctx context.Context, db *store.DB, settings config.Settings, now func() time.Time) error {
	schema, err := store.ReadSchema(ctx, db)
	if err != nil {
		return err
	}
	inUse, err := backup.IsInUse(ctx, db)
	if err != nil {
		return err
	}
	if db.Path() == "" || !inUse || schema.Version >= schema.Known {
		return store.Migrate(ctx, db)
	}
	keys, err := backup.OpenDataKey(ctx, db, settings.DataKeyFile, false)
	if err != nil {
		slog.WarnContext(ctx, "no backup can be made before migrating", "error", err)
	}
	folder, err := files.Open(ctx, settings.Files, fileKeys(settings))
	if err != nil {
		return fmt.Errorf("GONGDI_FILES: %w", err)
	}
	return errors.Join(server.NewBackups(settings, db, folder, keys, now).Migrate(ctx), folder.Close())
}

type configCommand struct{}

// Help returns the extra text that "gongdi config --help" prints.
func (configCommand) Help() string {
	return "Example:\n  gongdi config --config /etc/gongdi/gongdi.env"
}

// Run prints the settings, even invalid ones, and then returns any validation error.
func (configCommand) Run(s *environment) error {
	s.onlyReads = true
	settings, err := s.readSettings()
	if settings.Env == "" { // nothing could be read
		return err
	}
	return errors.Join(settings.Print(s.out), err)
}
