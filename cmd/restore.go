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

	"gongdi/api/server"
	"gongdi/config"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/service/support/backup"
)

type restoreCommand struct {
	From                string `arg:"" optional:"" help:"Backup to restore." type:"path"`
	FromCopy            bool   `help:"Read it from GONGDI_BACKUP_COPY, by its name; without a name, its owner's newest."`
	AllowMissingUploads bool   `help:"Restore an incremental backup although some of its uploads are lost."`
	Replace             bool   `xor:"purpose" help:"This replaces the server: take over its places of backups, and keep its database if that has survived."`
	Rehearse            bool   `xor:"purpose" help:"This is a rehearsal: the restored server sends nothing, removes nothing, and leaves the real one's backups alone."`

	pipe  io.ReadCloser     // the open backup, if From is not a regular file
	saved map[string]string // the settings in the backup
}

var (
	errNoCopy        = errors.New("GONGDI_BACKUP_COPY holds no backup")
	errCopyUnset     = errors.New("GONGDI_BACKUP_COPY is not set")
	errNoBackupNamed = errors.New("name a backup's file, or give --from-copy")
)

// Help returns the extra text that "gongdi restore --help" prints.
func (restoreCommand) Help() string {
	return "Restores into the database, the folder and the key file that the settings name. The database must be new, " +
		"or with --replace this installation's own, which is then kept. A " +
		"backup of one engine restores into the other. An incremental backup needs the folder " + backup.PoolFolder +
		" beside it. The passphrase comes on standard input. It says what the backup holds, and asks whether this " +
		"replaces the server or rehearses; without an answer it restores nothing. Staff must log in again." +
		"\n\nExample:\n  " +
		"GONGDI_DATABASE=sqlite:new/gongdi.db gongdi restore --replace gongdi-2026-11-24.age < passphrase.txt"
}

// Validate rejects a missing backup file or a directory before the user types the passphrase. With --from-copy it
// checks nothing.
func (c restoreCommand) Validate() error {
	if c.FromCopy {
		return nil
	}
	info, err := os.Stat(c.From)
	if c.From == "" || err == nil && info.IsDir() {
		return errNoBackupNamed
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
	out := &printer{to: s.out}
	if err := c.announceBackup(s, passphrase, settings, out); err != nil {
		return err
	}
	survives, err := c.announceDatabase(s, settings, out)
	if err != nil {
		return err
	}
	if !c.Replace && !c.Rehearse {
		if c.Replace, err = askWhetherReplacing(s, s.input(), out, isTerminal(s.in)); err != nil {
			return fmt.Errorf("nothing was restored: %w", err)
		}
	}
	if survives && !c.Replace {
		return fmt.Errorf("%w, or keep it with --replace", store.ErrNotEmpty)
	}
	if survives {
		return c.keepDatabase(s, passphrase, settings, out)
	}
	sum, err := c.restoreBackup(s, passphrase, settings)
	switch {
	case errors.Is(err, store.ErrNotEmpty), errors.Is(err, vault.ErrOtherKeyFile):
		return fmt.Errorf("%w\nif a server was started here already, stop it and move its database, %s and its "+
			"uploads away", err, settings.DataKeyFile)
	case errors.Is(err, backup.ErrPoolIncomplete):
		return fmt.Errorf("%w\nthe database is still empty: bring that folder, try the other copy, or give "+
			"--allow-missing-uploads", err)
	case err != nil:
		return err
	}
	if err := holdRestoredVotes(s, settings, printSummary(s.out, "恢复完成，逐表核对无误，数据的时点：", sum)); err != nil {
		return err
	}
	return c.finish(s, settings, out, func(backups *backup.Service) error {
		point := backup.RestorePoint{Name: filepath.Base(c.From), At: sum.At}
		if err := backups.MarkRestored(s, point); err != nil || !c.Replace {
			return err
		}
		return backups.RecordReplacement(s, point)
	})
}

// finish is the last step of restoring a backup. It records the restore by calling record, resumes taking backups, and
// lists the settings that differ from the backup's.
//
// Only this step records that this server replaces the one that wrote the backup. So a restore into an empty database
// that is killed earlier counts as a rehearsal (演练), which sends nothing and leaves the backups alone.
func (c restoreCommand) finish(s *environment, settings config.Settings, out *printer,
	record func(*backup.Service) error) (err error) {
	keys, err := vault.Open(settings.DataKeyFile, false)
	if err != nil {
		return err
	}
	db, err := openDatabase(s, settings)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := backUpAndMigrate(s, db, settings, s.now); err != nil { // a surviving database may be older
		return err
	}
	backups := server.NewBackups(settings, db, nil, keys, s.now)
	if err = record(backups); err == nil {
		err = c.resumeBackups(s, backups, out)
	}
	if err != nil {
		err = fmt.Errorf("the data is restored; look at its backups on the status page: %w", err)
	}
	return errors.Join(err, c.reportSettings(s, settings, backups, out))
}

// resumeBackups restarts backups after a restore. With --replace, this server first tries to take over the old server's
// backup folder and backup copy.
func (c restoreCommand) resumeBackups(ctx context.Context, backups *backup.Service, out *printer) error {
	if !c.Replace {
		out.printLine("这是演练：本机不发微信提醒、短信和群消息，不删除到期的数据和上传文件，不改动原服务器的备份。")
		out.printLine("以后要正式使用，请管理员在工作台顶部点“转为正式使用”。")
		return backups.ResumeAfterRestore(ctx)
	}
	out.printLine("本机已替换原服务器，请不要再启动原服务器。")
	for _, place := range []backup.Place{backup.FolderPlace, backup.CopyPlace} {
		if err := backups.InheritPlace(ctx, place); err != nil {
			out.printLine("%s尚未接管，启动后请查看“系统状态”：%v", place.Title(), err)
		}
	}
	return backups.ResumeAfterRestore(ctx)
}

func (c restoreCommand) restoreBackup(ctx context.Context, passphrase string,
	settings config.Settings) (backup.Summary, error) {
	return applyBackup(ctx, c, passphrase, settings, backup.Restore)
}

// applyBackup opens the backup, the target database and the file storage, and calls apply with them. The function apply
// is backup.Restore or backup.Recover.
func applyBackup[T any](ctx context.Context, c restoreCommand, passphrase string, settings config.Settings,
	apply func(context.Context, io.Reader, string, backup.Target) (T, error)) (sum T, err error) {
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
	sum, err = apply(ctx, bufio.NewReaderSize(from, 1<<20), passphrase, to)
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
		return nil, errCopyUnset
	}
	access, secret := settings.BackupCopyKeys()
	return files.Open(ctx, settings.BackupCopy, files.Keys{Access: access, Secret: secret})
}

func (c restoreCommand) openBackup(ctx context.Context, settings config.Settings) (io.ReadCloser, error) {
	if c.pipe != nil {
		return c.pipe, nil
	}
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
	names := slicex.Map(found, func(b backup.StoredBackup) string { return b.Name })
	switch name := filepath.Base(c.From); {
	case len(names) == 0:
		return nil, errNoCopy
	case slices.Contains(names, name):
		return place.OpenObject(ctx, name)
	default:
		return nil, fmt.Errorf("%w %s, but %s", errNoCopy, name, strings.Join(names, ", "))
	}
}
