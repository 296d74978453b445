package identity

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// Errors returned when a user cannot change their own password.
var (
	ErrOldPasswordWrong  = fault.New(fault.Invalid, "old_password_wrong", "原密码不正确")
	ErrPasswordUnchanged = fault.New(fault.Invalid, "password_unchanged", "新密码不能与原密码相同")
)

// ChangePassword changes the caller's own password and ends their other sessions. It requires the old password; a wrong
// one counts as a failed login.
func (s *Service) ChangePassword(ctx context.Context, caller model.Caller, old, password string) error {
	account, err := s.reauthenticate(ctx, caller, old, ErrOldPasswordWrong.At("body.old_password", "请重新输入"))
	if err != nil {
		return err
	}
	if old == password {
		return ErrPasswordUnchanged.At("body.new_password", "请换一个密码")
	}
	if err := checkPassword("body.new_password", password, account.Username, account.Role); err != nil {
		return err
	}
	if err := s.refuseFormerPassword(ctx, account, password); err != nil {
		return err
	}
	hash, err := s.hashPassword(ctx, password)
	if err != nil {
		return err
	}
	return s.changeOwnAccount(ctx, caller, "change_password", func(tx *gorm.DB, now model.Staff) error {
		if now.PasswordHash != account.PasswordHash || now.DisabledAt != nil {
			return ErrTokenInvalid // The account was changed meanwhile, which ended this session.
		}
		return s.setPassword(tx, now, hash, false, caller.SessionID)
	})
}
