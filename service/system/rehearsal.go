package system

import (
	"context"
	"log/slog"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/backup"
	"gongdi/service/support/settings"
)

// EndRehearsal makes a rehearsal (演练) the real server: from now on it sends messages and removes expired data. It also
// takes over the backup locations of the server that it was restored from. On a real server it does nothing.
func (s *Service) EndRehearsal(ctx context.Context, caller model.Caller) error {
	if !s.Settings.IsRehearsal() {
		return nil
	}
	err := store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := settings.SetRehearsal(tx, s.Vault, false); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.ManageSystem, Verb: "end_rehearsal",
			ObjectType: "backup"})
	})
	if err != nil {
		return err
	}
	for _, place := range []backup.Place{backup.FolderPlace, backup.CopyPlace} {
		if err := s.Backups.InheritPlace(ctx, place); err != nil { // The status page then offers the takeover.
			slog.WarnContext(ctx, "a place of backups was not taken over", "place", place, "error", err)
		}
	}
	s.reload(ctx)
	return nil
}

// TakeOverPlace makes this installation the owner of a backup location. Only the real server may own one, so a
// rehearsal becomes the real server too.
func (s *Service) TakeOverPlace(ctx context.Context, caller model.Caller, place backup.Place) error {
	if err := s.Backups.TakeOver(ctx, caller, place); err != nil {
		return err
	}
	ending, cancel := audit.WithoutCancel(ctx) // The request's idempotency key is already used.
	defer cancel()
	return s.EndRehearsal(ending, caller)
}
