package identity

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// DisableStaff disables a staff account: its sessions end, on other replicas within a second, and it cannot log in. It
// returns ErrOwnAccount if the caller tries to disable their own account, so that one administrator remains.
func (s *Service) DisableStaff(ctx context.Context, by model.Caller, id, reason string) error {
	return s.manageAccount(ctx, by, id, "disable", reason, func(tx *gorm.DB, account model.Staff) error {
		if account.DisabledAt != nil {
			return nil
		}
		if err := tx.Exec("UPDATE staff SET disabled_at = ? WHERE id = ?", s.Now(), id).Error; err != nil {
			return err
		}
		return endSessions(tx, model.StaffSession, id, "")
	})
}

// RestoreStaff lets a disabled account log in again, with the password it had.
func (s *Service) RestoreStaff(ctx context.Context, by model.Caller, id, reason string) error {
	return s.manageAccount(ctx, by, id, "restore", reason, func(tx *gorm.DB, _ model.Staff) error {
		return tx.Exec("UPDATE staff SET disabled_at = NULL WHERE id = ?", id).Error
	})
}

// ResetPassword sets a password that must be changed at the next login. It also logs the account out everywhere,
// unlinks its WeChat and clears its lockout. Use ChangePassword for the caller's own account.
func (s *Service) ResetPassword(ctx context.Context, by model.Caller, id, password string) error {
	account, err := s.readAccount(ctx, id)
	if err != nil {
		return err
	}
	if err := mayManage(by, account); err != nil {
		return err
	}
	if err := checkPassword("body.password", password, account.Username, account.Role); err != nil {
		return err
	}
	hash, err := s.hashPassword(ctx, password)
	if err != nil {
		return err
	}
	return s.manageAccount(ctx, by, id, "reset_password", "", func(tx *gorm.DB, account model.Staff) error {
		if err := tx.Exec("DELETE FROM failures WHERE subject = ?", s.lockSubject(account.Username)).Error; err != nil {
			return err
		}
		if err := s.setPassword(tx, account, hash, true, ""); err != nil {
			return err
		}
		return tx.Exec("UPDATE staff SET unconfirmed_by = ? WHERE id = ?", s.awaitsConfirmation(by, account.Role), id).Error
	})
}

// setPassword stores a new password hash and ends the account's sessions, except the one whose ID is passed as keep.
func (s *Service) setPassword(tx *gorm.DB, account model.Staff, hash string, mustChange bool, keep string) error {
	former := append([]string{account.PasswordHash}, account.FormerPasswords...)
	account.FormerPasswords = former[:min(len(former), formerPasswords)]
	account.PasswordHash = hash
	account.MustChange = mustChange
	account.PasswordAt = s.Now()
	err := tx.Select("former_passwords", "password_hash", "must_change", "password_at").Updates(&account).Error
	if err != nil {
		return err
	}
	return endSessions(tx, model.StaffSession, account.ID, keep)
}

// manageAccount locks another person's account in the caller's area, runs change on it, and writes an audit line. It
// returns ErrTokenInvalid if the caller has lost their post meanwhile.
func (s *Service) manageAccount(ctx context.Context, by model.Caller, id, verb, reason string,
	change func(*gorm.DB, model.Staff) error) error {
	defer s.recent.Clear()
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		account, manager, err := s.lockWithManager(tx, id, by)
		if err != nil {
			return err
		}
		if err := mayManage(by, account); err != nil {
			return err
		}
		if err := checkStillInPost(by, manager); err != nil {
			return err
		}
		if err := change(tx, account); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, manageEntry(by, account, verb, reason))
	})
	if err != nil {
		return fmt.Errorf("manage an account: %w", err)
	}
	return nil
}

// lockWithManager locks and returns an account, and that of the caller who manages it. Two administrators who act on
// each other thus write the same two rows, so one of them waits or is retried, also on different Galera nodes. The rows
// are locked in the order of their ids, which avoids a deadlock.
func (s *Service) lockWithManager(tx *gorm.DB, id string, by model.Caller) (account, manager model.Staff, _ error) {
	locked := map[string]model.Staff{}
	for _, each := range []string{min(id, by.ID), max(id, by.ID)} {
		row, err := s.lockAccount(tx, each)
		if err != nil {
			return account, manager, fmt.Errorf("hold account %s: %w", each, err)
		}
		locked[each] = row
	}
	return locked[id], locked[by.ID], nil
}

// checkStillInPost returns ErrTokenInvalid if the caller's account, given as stored, was disabled, reassigned or left
// awaiting confirmation since the request was authorized.
func checkStillInPost(by model.Caller, stored model.Staff) error {
	if by.Kind == Console.Kind {
		return nil
	}
	isReassigned := stored.Role != by.Role || stored.AreaCode != by.AreaCode
	if isReassigned || stored.DisabledAt != nil || stored.UnconfirmedBy != "" {
		return ErrTokenInvalid
	}
	return nil
}

func mayManage(by model.Caller, account model.Staff) error {
	switch {
	case account.ID == "", by.Kind != Console.Kind && !by.Covers(account.AreaCode):
		return fault.ErrNotFound
	case account.ID == by.ID:
		return ErrOwnAccount
	}
	return nil
}
