package identity

import (
	"context"
	"fmt"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// Account is a staff account as shown to an administrator.
type Account struct {
	ID           string     `json:"id"`
	Username     string     `json:"username"`
	Name         string     `json:"name"` // decrypted
	Role         model.Role `json:"role" enum:"@role"`
	AreaCode     string     `json:"area"`
	Department   string     `json:"department,omitempty" doc:"for a department's account: the code of the department whose cases the account sees"`
	MustChange   bool       `json:"must_change_password"`
	TOTP         bool       `json:"totp"` // the account has a second factor (动态口令)
	LockedUntil  *time.Time `json:"locked_until" nullable:"true" doc:"the time until which the account is locked because of wrong passwords"`
	Unconfirmed  bool       `json:"awaits_confirmation" doc:"true if the account cannot be used until another administrator confirms it"`
	DisabledAt   *time.Time `json:"disabled_at" nullable:"true"`
	PasswordAt   time.Time  `json:"password_at"`
	CreatedAt    time.Time  `json:"created_at"`
	AmongStreets bool       `json:"-"` // the account belongs to one of several streets that share the installation

	DepartmentRetired bool `json:"department_retired,omitempty" doc:"true if the account's department is retired, so that the account cannot log in"`
	PasswordExpired   bool `json:"password_expired,omitempty" doc:"true if the password has expired and must be changed at the next login"`
	MustEnrol         bool `json:"-"` // a second factor is required, and the account has none

	ETag string `json:"etag,omitempty" doc:"in the list: the row's version, for If-Match"`
}

// Account returns the staff account with the given ID.
func (s *Service) Account(ctx context.Context, id string) (Account, error) {
	account, err := s.readAccount(ctx, id)
	if err != nil {
		return Account{}, err
	}
	return s.newAccountView(ctx, account)
}

// AccountWithin returns a staff account, or a not-found error if it is outside the caller's area.
func (s *Service) AccountWithin(ctx context.Context, by model.Caller, id string) (Account, error) {
	account, err := s.Account(ctx, id)
	if err == nil && !by.Covers(account.AreaCode) {
		return Account{}, fault.ErrNotFound
	}
	return account, err
}

// Accounts returns a page of the staff accounts in the caller's area, ordered by username, and their total number.
func (s *Service) Accounts(ctx context.Context, by model.Caller, offset, limit int) ([]Account, int64, error) {
	if by.Kind != model.StaffSession || by.AreaCode == "" {
		return nil, 0, nil
	}
	rows, total, err := store.Page[model.Staff](s.DB.Read(ctx), store.List{
		Of: "accounts", Columns: "*", From: "FROM staff WHERE area_code BETWEEN ?", Order: "username",
		Args: []any{access.Area(by.AreaCode)},
	}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	accounts, err := s.newAccountViews(ctx, rows)
	return accounts, total, err
}

// AccountCounts holds counts of the staff accounts that are neither disabled nor awaiting confirmation.
type AccountCounts struct{ Active, WithTOTP, Admins int }

// CountAccounts counts the active staff accounts of the whole installation.
func (s *Service) CountAccounts(ctx context.Context) (AccountCounts, error) {
	query := s.DB.Read(ctx).Model(&model.Staff{}).Where("disabled_at IS NULL")
	if s.SecondAdmin {
		query = query.Where("unconfirmed_by = ''")
	}
	var counts AccountCounts
	err := query.Select("COUNT(*), COUNT(NULLIF(totp_secret, '')), COUNT(CASE WHEN role = ? THEN 1 END)", model.RoleAdmin).
		Row().Scan(&counts.Active, &counts.WithTOTP, &counts.Admins)
	if err != nil {
		return counts, fmt.Errorf("count accounts: %w", err)
	}
	return counts, nil
}

// CountUnconfirmed counts the accounts of the whole installation that wait for a second administrator.
func (s *Service) CountUnconfirmed(ctx context.Context) (int64, error) {
	return store.Value[int64](s.DB.Read(ctx), "the count of unconfirmed accounts",
		"SELECT COUNT(*) FROM staff WHERE disabled_at IS NULL AND unconfirmed_by <> ''")
}

func (s *Service) readAccount(ctx context.Context, id string) (model.Staff, error) {
	var account model.Staff
	err := s.DB.Read(ctx).Where("id = ?", id).Take(&account).Error
	if err != nil {
		return account, fmt.Errorf("read an account: %w", store.NotFound(err))
	}
	return account, nil
}

func (s *Service) newAccountView(ctx context.Context, account model.Staff) (Account, error) {
	accounts, err := s.newAccountViews(ctx, []model.Staff{account})
	if err != nil {
		return Account{}, err
	}
	return accounts[0], nil
}

func (s *Service) newAccountViews(ctx context.Context, rows []model.Staff) ([]Account, error) {
	subjects := slicex.Map(rows, func(a model.Staff) string { return s.lockSubject(a.Username) })
	locks, err := locksOf(s.DB.Read(ctx), subjects, s.Now())
	if err != nil {
		return nil, err
	}
	directory, err := county.ReadDirectory(s.DB.Read(ctx))
	if err != nil {
		return nil, err
	}
	accounts := make([]Account, 0, len(rows))
	for i, a := range rows {
		name, err := s.Vault.Decrypt(staffName, a.Name)
		if err != nil {
			return nil, fmt.Errorf("read the name of account %s: %w", a.ID, err)
		}
		expired := s.isExpired(a.PasswordAt, s.Now())
		account := Account{
			ID: a.ID, Username: a.Username, Role: a.Role, AreaCode: a.AreaCode, Department: a.Department, Name: name,
			MustChange: a.MustChange || expired, PasswordExpired: expired, TOTP: a.TOTPSecret != "",
			DisabledAt: a.DisabledAt, PasswordAt: a.PasswordAt, CreatedAt: a.CreatedAt,
		}
		account.DepartmentRetired = a.Department != "" && !directory.IsActive(a.Department)
		account.AmongStreets = directory.ScopeOf(model.Caller{AreaCode: a.AreaCode}) != ""
		account.MustEnrol = s.RequireTOTP && !account.TOTP
		account.Unconfirmed = s.SecondAdmin && a.UnconfirmedBy != ""
		if until, locked := locks[subjects[i]]; locked {
			account.LockedUntil = &until
		}
		accounts = append(accounts, account)
	}
	return accounts, nil
}
