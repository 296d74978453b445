package identity

import (
	"context"
	"fmt"

	"gongdi/internal/fault"
	"gongdi/model"
)

// ErrNetwork is returned to staff who connect from outside the allowed networks, except to grid workers (网格员) with a
// second factor.
var ErrNetwork = fault.New(fault.Forbidden, "network_not_allowed",
	"请在单位的办公网络内使用。网格员须先在办公网络内启用动态口令，才能在外使用")

type outsideKey struct{}

// WithOutside marks a request as coming from outside the staff networks.
func WithOutside(ctx context.Context) context.Context {
	return context.WithValue(ctx, outsideKey{}, true)
}

func isOutside(ctx context.Context) bool { return ctx.Value(outsideKey{}) != nil }

// checkNetwork returns ErrNetwork for a request from outside the staff networks, unless the account is a grid worker
// with a second factor. Login checks this before the password, so that nobody outside can guess the passwords of other
// accounts or lock them.
//
// Law: 互联网政务应用安全管理规定 art. 19.
func checkNetwork(ctx context.Context, account model.Staff) error {
	if isOutside(ctx) && (account.Role != model.RoleGrid || account.TOTPSecret == "") {
		return ErrNetwork
	}
	return nil
}

// CheckNetwork returns ErrNetwork unless the caller may work from the network that the request comes from.
func (s *Service) CheckNetwork(ctx context.Context, caller model.Caller) error {
	var account model.Staff
	if isOutside(ctx) && caller.Role == model.RoleGrid {
		err := s.DB.Read(ctx).Raw("SELECT role, totp_secret FROM staff WHERE id = ?", caller.ID).Scan(&account).Error
		if err != nil {
			return fmt.Errorf("read an account's second factor: %w", err)
		}
	}
	return checkNetwork(ctx, account)
}
