package cmd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gongdi/config"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/service/backup"
)

type restoreCommand struct {
	From                string `arg:"" optional:"" help:"Backup to restore." type:"path"`
	FromCopy            bool   `help:"Read it from GONGDI_BACKUP_COPY, by its name; without a name, the newest."`
	AllowMissingUploads bool   `help:"Restore an incremental backup although some of its uploads are lost."`
}

// Help shows an example.
func (restoreCommand) Help() string {
	return "Restores into the database, the folder and the key file that the settings name. The database must be new; a " +
		"backup of one engine restores into the other. An incremental backup needs the folder " + backup.PoolFolder +
		" beside it. The passphrase comes on standard input.\n\nExample:\n  " +
		"GONGDI_DATABASE=sqlite:new/gongdi.db gongdi restore gongdi-2026-11-24.age < passphrase.txt"
}

// Validate refuses a wrong file before the passphrase is typed.
func (c restoreCommand) Validate() error {
	if c.FromCopy {
		return nil
	}
	info, err := os.Stat(c.From)
	if c.From == "" || err == nil && info.IsDir() {
		return errors.New("name a backup's file, or give --from-copy")
	}
	return err
}

// Run restores a backup.
func (c restoreCommand) Run(s *environment) error {
	settings, passphrase, err := s.settingsAndPassphrase(config.ReadWithoutKey)
	if err != nil {
		return err
	}
	if err := refuseUnderServer(s, settings); err != nil {
		return err
	}
	sum, err := c.restoreBackup(s, passphrase, settings)
	switch {
	case errors.Is(err, store.ErrNotEmpty), errors.Is(err, vault.ErrOther):
		return fmt.Errorf("%w\nif a server was started here already, stop it and move its database, %s and its "+
			"uploads away", err, settings.DataKeyFile)
	case errors.Is(err, backup.ErrPoolIncomplete):
		return fmt.Errorf("%w\nthe database is still empty: bring that folder, try the other copy, or give "+
			"--allow-missing-uploads", err)
	case err != nil:
		return err
	}
	return holdRestoredVotes(s, settings, printSummary(s.out, "恢复完成，逐表核对无误，数据的时点：", sum))
}

func (c restoreCommand) restoreBackup(ctx context.Context, passphrase string,
	settings config.Settings) (sum backup.Summary, err error) {
	to := backup.Target{KeyFile: settings.DataKeyFile, AllowMissing: c.AllowMissingUploads,
		OpenPool: func() (files.Storage, error) { return c.openPlace(ctx, settings) }}
	from, err := c.openBackup(ctx, settings)
	if err != nil {
		return sum, fmt.Errorf("read the backup: %w", err)
	}
	defer from.Close()
	if to.DB, to.Files, err = openStores(ctx, settings); err != nil {
		return sum, err
	}
	sum, err = backup.Restore(ctx, bufio.NewReaderSize(from, 1<<20), passphrase, to)
	return sum, errors.Join(err, to.Files.Close(), to.DB.Close())
}

// openPlace opens the folder or bucket in which the backup lies.
func (c restoreCommand) openPlace(ctx context.Context, settings config.Settings) (files.Storage, error) {
	if !c.FromCopy {
		path, err := filepath.EvalSymlinks(c.From)
		if err != nil {
			return nil, err
		}
		return files.Open(ctx, "file:"+filepath.Dir(path), files.Keys{})
	}
	if settings.BackupCopy == "" {
		return nil, errors.New("GONGDI_BACKUP_COPY is not set")
	}
	access, secret := settings.BackupCopyKeys()
	return files.Open(ctx, settings.BackupCopy, files.Keys{Access: access, Secret: secret})
}

func (c restoreCommand) openBackup(ctx context.Context, settings config.Settings) (io.ReadCloser, error) {
	if !c.FromCopy {
		return os.Open(c.From)
	}
	place, err := c.openPlace(ctx, settings)
	if err != nil {
		return nil, err
	}
	defer place.Close() // an open object stays readable
	found, err := backup.List(ctx, place)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, b := range found {
		names = append(names, b.Name)
	}
	switch name := filepath.Base(c.From); {
	case len(names) == 0:
		return nil, errors.New("GONGDI_BACKUP_COPY holds no backup")
	case c.From == "":
		return place.OpenObject(ctx, names[0])
	case slices.Contains(names, name):
		return place.OpenObject(ctx, name)
	default:
		return nil, fmt.Errorf("GONGDI_BACKUP_COPY has no %s, but %s", name, strings.Join(names, ", "))
	}
}
