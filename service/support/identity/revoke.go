package identity

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// Sessions returns the caller's active sessions, newest first.
func (s *Service) Sessions(ctx context.Context, caller model.Caller) ([]model.Session, error) {
	now := s.Now()
	query := s.DB.Read(ctx).Where("kind = ? AND subject_id = ? AND expires_at > ?", caller.Kind, caller.ID, now)
	if caller.Kind == model.StaffSession {
		query = query.Where("seen_at > ?", now.Add(-s.IdleLimit()))
	}
	var sessions []model.Session
	if err := query.Order("created_at DESC, id DESC").Find(&sessions).Error; err != nil {
		return nil, fmt.Errorf("list sessions: %w", err)
	}
	return sessions, nil
}

// LogOut logs the caller out of the current session (退出登录).
func (s *Service) LogOut(ctx context.Context, caller model.Caller) error {
	return s.Revoke(ctx, caller, caller.SessionID)
}

// Revoke ends one of the caller's own sessions. It returns a not-found error for anybody else's session.
func (s *Service) Revoke(ctx context.Context, caller model.Caller, sessionID string) error {
	return s.revokeSessions(ctx, caller, "leave", func(tx *gorm.DB) error {
		gone := tx.Exec("DELETE FROM sessions WHERE kind = ? AND subject_id = ? AND id = ?", caller.Kind, caller.ID,
			sessionID)
		if gone.Error == nil && gone.RowsAffected == 0 {
			return fault.ErrNotFound
		}
		return gone.Error
	})
}

// RevokeAll ends all of the caller's sessions, including the current one.
func (s *Service) RevokeAll(ctx context.Context, caller model.Caller) error {
	return s.revokeSessions(ctx, caller, "leave_all", func(tx *gorm.DB) error {
		return endSessions(tx, caller.Kind, caller.ID, "")
	})
}

func (s *Service) revokeSessions(ctx context.Context, caller model.Caller, verb string,
	end func(tx *gorm.DB) error) error {
	defer s.recent.Clear()
	err := store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := end(tx); err != nil || caller.Kind != model.StaffSession {
			return err
		}
		return s.Audit.Record(ctx, tx, ownEntry(caller, verb))
	})
	if err != nil {
		return fmt.Errorf("revoke sessions: %w", err)
	}
	return nil
}

// endSessions ends all sessions of one person, except the session with the ID keep.
func endSessions(tx *gorm.DB, kind model.SessionKind, subjectID, keep string) error {
	return tx.Exec("DELETE FROM sessions WHERE kind = ? AND subject_id = ? AND id <> ?", kind, subjectID, keep).Error
}

// EndStaffSessions ends the sessions of all staff. A restore calls it, because a backup holds sessions that have been
// revoked since.
func EndStaffSessions(tx *gorm.DB) error {
	return store.Exec(tx, "end the staff's sessions", "DELETE FROM sessions WHERE kind = ?", model.StaffSession)
}
