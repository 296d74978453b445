package identity

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// What is told of an account that waits for a second administrator.
var (
	ErrUnconfirmed      = fault.New(fault.Forbidden, "account_unconfirmed", "账号还要另一位管理员确认后才能使用")
	ErrNothingToConfirm = fault.New(fault.Conflict, "nothing_to_confirm", "这个账号不需要确认")
	ErrOtherAdminNeeded = fault.New(fault.Conflict, "other_admin_needed", "要由另一位管理员确认")
)

// readsPeople reports whether a role sees who somebody is, or makes accounts
// that do: an administrator alone could use one.
func readsPeople(role model.Role) bool {
	return role.May(model.RevealPerson) || role.May(model.RevealCase) || role.May(model.ManageAccounts)
}

// awaitsConfirmation is who must be another than whoever confirms an account
// that is made or reset; empty when nobody need confirm it.
func (s *Service) awaitsConfirmation(by model.Caller, role model.Role) string {
	if !s.SecondAdmin || by.Kind == Console.Kind || !readsPeople(role) {
		return ""
	}
	return by.ID
}

// ConfirmStaff lets an account be used that another administrator has made or reset.
func (s *Service) ConfirmStaff(ctx context.Context, by model.Caller, id string) error {
	return s.manageAccount(ctx, by, id, "confirm", "", func(tx *gorm.DB, account model.Staff) error {
		if account.UnconfirmedBy == "" {
			return ErrNothingToConfirm
		}
		if err := OtherThan(tx, by, account.UnconfirmedBy, ErrOtherAdminNeeded); err != nil {
			return err
		}
		return tx.Exec("UPDATE staff SET unconfirmed_by = '' WHERE id = ?", id).Error
	})
}
