package backup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
	"gongdi/service/support/settings"
)

// ErrNotTaken is returned when a backup location cannot be taken over because it cannot be read or written.
var ErrNotTaken = fault.New(fault.Conflict, "backup_place_unwritable",
	"未能接管：存放位置无法读写，请安装人员检查网络、挂载、空间和权限")

// Place identifies one of the two backup locations: the backup folder or the secondary copy.
type Place string

// The two places where backups are kept: the backup folder and the secondary copy.
const (
	FolderPlace Place = "folder"
	CopyPlace   Place = "copy"
)

// Title returns the Chinese name of the backup location.
func (p Place) Title() string {
	if p == CopyPlace {
		return "备份副本的存放位置"
	}
	return "备份目录"
}

// readAddress returns the storage address of a backup location, or "" if it is not configured or backups are switched
// off.
func (s *Service) readAddress(ctx context.Context, p Place) (string, error) {
	folder, _, err := s.readSettings(ctx)
	switch {
	case err != nil || folder == "":
		return "", err
	case p == CopyPlace:
		return s.Copy, nil
	}
	return "file:" + folder, nil
}

// TakeOver makes this installation the owner of a backup location, and requests a backup if backups are set up. The
// previous owner's files are left untouched.
func (s *Service) TakeOver(ctx context.Context, caller model.Caller, p Place) error {
	address, err := s.readAddress(ctx, p)
	if err != nil {
		return err
	}
	if address == "" {
		return fault.InvalidField("body.place", "尚未设置"+p.Title())
	}
	if err := s.markPlace(ctx, address, true); err != nil {
		slog.WarnContext(ctx, "a place of backups was not taken over", "place", p, "error", err)
		return ErrNotTaken
	}
	err = store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.ManageSystem, Verb: "take_backup_place",
			ObjectType: "backup", Reason: p.Title()})
	})
	if err != nil {
		return err
	}
	requesting, cancel := audit.WithoutCancel(ctx) // The request's idempotency key is already used.
	defer cancel()
	return s.requestIfSetUp(requesting, caller)
}

// markPlace marks this installation as the owner of the backup location at address. Unless force is set, it returns
// errForeign if the location belongs to another installation and holds no backup of this one's ancestors (see
// isOfAncestor).
func (s *Service) markPlace(ctx context.Context, address string, force bool) (err error) {
	self, err := s.readInstallation(ctx)
	if err != nil {
		return err
	}
	storage, err := files.Open(ctx, address, s.CopyKeys)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, storage.Close()) }()
	o, err := self.readOwnership(ctx, storage, nil)
	if err != nil {
		return err
	}
	if o.Foreign && !force && !self.isOfAncestor(o) {
		return errForeign
	}
	return self.writeMark(ctx, storage, o)
}

// RequestFromCommand queues a backup on behalf of the command line. It does nothing if automatic backups are not set
// up.
func (s *Service) RequestFromCommand(ctx context.Context) error {
	return s.requestIfSetUp(ctx, identity.Console)
}

func (s *Service) requestIfSetUp(ctx context.Context, caller model.Caller) error {
	err := s.Request(ctx, caller)
	if errors.Is(err, ErrNoPassphrase) || errors.Is(err, ErrSwitchedOff) {
		return nil
	}
	return err
}

// MarkRestored corrects the backup history after a restore. An automatic backup copies the database while its own
// history entry still says "running". MarkRestored changes that entry's state to "restored".
func (s *Service) MarkRestored(ctx context.Context, from RestorePoint) error {
	const update = "UPDATE backups SET state = ?, path = ? WHERE state = ? AND alive_at > ?"
	return store.ExecInTx(ctx, s.DB, "mark the restored backup", update, model.BackupRestored,
		store.Truncate(from.Name, 1000), model.BackupRunning, from.At.Add(-deadAfter).UTC())
}

// ResumeAfterRestore requests the first backup after a restore. It first expires any backup or copy that the database
// still shows as running, because that would block the new one.
func (s *Service) ResumeAfterRestore(ctx context.Context) error {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		err := tx.Exec("UPDATE backups SET alive_at = ? WHERE state = ?", s.now().Add(-deadAfter), model.BackupRunning).Error
		if err != nil {
			return err
		}
		return tx.Exec("UPDATE backups SET copy_after = ? WHERE copy_state = ?", s.now(), model.CopyRunning).Error
	})
	if err != nil {
		return fmt.Errorf("end the restored backup's attempt: %w", err)
	}
	return s.RequestFromCommand(ctx)
}

// RecordReplacement records that this server takes the place of the server that wrote the backup, so that the restore
// is not treated as a test. It is called after a full restore if the operator chose to replace that server.
func (s *Service) RecordReplacement(ctx context.Context, from RestorePoint) error {
	self, err := s.readInstallation(ctx)
	if err != nil {
		return err
	}
	if len(self.ancestors) == 0 {
		return errors.New("the database was not restored")
	}
	point, err := json.Marshal(from)
	if err != nil {
		return err
	}
	replaced := self.ancestors[len(self.ancestors)-1]
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := settings.Add(tx, s.Vault, replacedSetting+replaced, string(point)); err != nil {
			return err
		}
		if err := settings.SetRehearsal(tx, s.Vault, false); err != nil {
			return err
		}
		return s.recordForStreet(ctx, tx, audit.Entry{Actor: identity.Console, Right: model.ManageSystem,
			Verb: "replace_server", ObjectType: "backup", Reason: from.Name})
	})
}

// InheritPlace takes over a backup location from the replaced server at once, so that the old server no longer treats
// the location as its own if it is still running. A folder that does not exist yet is claimed by the first backup.
func (s *Service) InheritPlace(ctx context.Context, p Place) error {
	address, err := s.readAddress(ctx, p)
	if path, isFolder := strings.CutPrefix(address, "file:"); address == "" || isFolder && isMissing(path) {
		return err
	}
	return s.markPlace(ctx, address, false)
}
