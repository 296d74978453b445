package identity

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// Errors related to an account that awaits confirmation by a second administrator.
var (
	ErrUnconfirmed      = fault.New(fault.Forbidden, "account_unconfirmed", "账号还要另一位管理员确认后才能使用")
	ErrNothingToConfirm = fault.New(fault.Conflict, "nothing_to_confirm", "这个账号不需要确认")
	ErrOtherAdminNeeded = fault.New(fault.Conflict, "other_admin_needed", "要由另一位管理员确认")
)

// canSeePersonalData reports whether a role can reveal personal data in full, such as ID numbers or a complainant's
// contact details, or can create accounts that do. If Service.SecondAdmin is set, a second administrator must confirm
// such an account, because otherwise one administrator could create it and use it alone.
func canSeePersonalData(role model.Role) bool {
	return role.May(model.RevealPerson) || role.May(model.RevealCase) || role.May(model.ManageAccounts)
}

// awaitsConfirmation decides whether a staff account that one administrator creates, resets or reassigns must be
// confirmed by a second administrator. If so, it returns the first administrator's ID, to be stored as the account's
// UnconfirmedBy. Otherwise it returns "".
func (s *Service) awaitsConfirmation(by model.Caller, role model.Role) string {
	if !s.SecondAdmin || by.Kind == Console.Kind || !canSeePersonalData(role) {
		return ""
	}
	return by.ID
}

// ConfirmStaff activates an account that awaits confirmation because another administrator has created, reset or
// reassigned it.
func (s *Service) ConfirmStaff(ctx context.Context, by model.Caller, id string) error {
	return s.manageAccount(ctx, by, id, "confirm", "", func(tx *gorm.DB, account model.Staff) error {
		if account.UnconfirmedBy == "" {
			return ErrNothingToConfirm
		}
		if err := CheckDifferentPerson(by, account.UnconfirmedBy, ErrOtherAdminNeeded); err != nil {
			return err
		}
		return tx.Exec("UPDATE staff SET unconfirmed_by = '' WHERE id = ?", id).Error
	})
}

// CheckDifferentPerson enforces a two-person check: it returns refusal if the caller uses the staff account staffID.
// It cannot recognize one person behind two accounts.
func CheckDifferentPerson(caller model.Caller, staffID string, refusal *fault.Error) error {
	if caller.IsAccount(staffID) {
		return refusal
	}
	return nil
}
