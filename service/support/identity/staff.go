package identity

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
)

// Errors returned when an account cannot be created or changed.
var (
	ErrUsernameTaken = fault.New(fault.Conflict, "username_taken", "这个用户名已经有人使用")
	ErrOwnAccount    = fault.New(fault.Conflict, "own_account", "不能对自己的账号进行这项操作")
)

// Console is the caller for commands run on the server itself, and for some actions that the system takes on its own.
// The accounts that it creates may be in any area and need no second administrator's confirmation.
var Console = model.Caller{Kind: "console"}

// NewStaff is the input for creating a staff account.
type NewStaff struct {
	Username string     `json:"username" minLength:"2" maxLength:"64"`
	Password string     `json:"password" minLength:"1"`
	Role     model.Role `json:"role" enum:"@role"`
	AreaCode string     `json:"area" minLength:"1" maxLength:"12"` // must exist and lie within the creator's area
	// Department is, for the department role, the code of the department whose cases the account sees. Without it the
	// account sees no cases.
	Department string `json:"department,omitempty" maxLength:"32" doc:"for the role department: the code of the account's department"`
	Name       string `json:"name,omitempty" maxLength:"50"` // the person's name; may be empty
}

var (
	usernames = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{1,63}$`)
	areaCodes = regexp.MustCompile(`^[0-9]{6}([0-9]{3}){0,2}$`)
)

// nameMost is the maximum length of a staff member's name, in characters.
const nameMost = 50

// staffName is the vault field under which a staff member's name is encrypted.
const staffName vault.Field = "staff.name"

// CreateStaff creates a staff account. If an administrator creates it, the account must lie in the administrator's
// area, and its user must change the password before doing anything else. Neither rule applies if by is Console, the
// caller that stands for the command line.
func (s *Service) CreateStaff(ctx context.Context, by model.Caller, n NewStaff) (Account, error) {
	n.Username = normalUsername(n.Username)
	if err := n.checkNewStaff(by); err != nil {
		return Account{}, err
	}
	hash, err := s.hashPassword(ctx, n.Password)
	if err != nil {
		return Account{}, err
	}
	now := s.Now()
	account := model.Staff{
		ID: store.NewID(), Username: n.Username, Role: n.Role, AreaCode: n.AreaCode, Department: n.Department,
		Name:         s.Vault.Encrypt(staffName, n.Name),
		PasswordHash: hash, MustChange: by.Kind != Console.Kind, PasswordAt: now, CreatedAt: now,
		UnconfirmedBy: s.awaitsConfirmation(by, n.Role),
	}
	// Only the account's ID is stored with the idempotency key.
	id, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		return account.ID, s.insertAccount(ctx, tx, by, account)
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return Account{}, ErrUsernameTaken.At("body.username", "请换一个用户名")
	}
	if err != nil {
		return Account{}, fmt.Errorf("create an account: %w", err)
	}
	return s.Account(ctx, id)
}

func (n *NewStaff) checkNewStaff(by model.Caller) error {
	if !usernames.MatchString(n.Username) {
		return fault.ErrInvalid.At("body.username", "用户名为 2 至 64 个小写字母、数字、点、横线或下划线，以字母或数字开头")
	}
	if err := (AccountEdit{n.Name, n.Role, n.AreaCode, n.Department}).validate(by); err != nil {
		return err
	}
	return checkPassword("body.password", n.Password, n.Username, n.Role)
}

func (e AccountEdit) validate(by model.Caller) error {
	switch {
	case !slices.Contains(model.Roles, e.Role):
		return fault.UnknownCode("body.role", "没有这种角色", model.Roles)
	case !areaCodes.MatchString(e.AreaCode) || by.Kind != Console.Kind && !by.Covers(e.AreaCode):
		return errAreaUnknown
	case e.Department != "" && e.Role != model.RoleDepartment:
		return fault.ErrInvalid.At("body.department", "只有部门账号有所属部门")
	case len([]rune(e.Name)) > nameMost:
		return fault.ErrInvalid.At("body.name", "姓名最多 50 个字")
	}
	return nil
}

func refuseDepartment(d *county.Directory) error {
	return fault.UnknownCode("body.department", "没有这个部门", d.ListActiveCodes())
}

// ErrDepartmentRetired is returned at login when the account's department has been retired.
var ErrDepartmentRetired = fault.New(fault.Forbidden, "department_retired", "账号所属的部门已经停用，请联系管理员")

// checkDepartment checks that code names an active department. If it is unknown or retired, it returns the error that
// refuse builds. An empty code is accepted.
func checkDepartment(tx *gorm.DB, code string, refuse func(*county.Directory) error) error {
	if code == "" {
		return nil
	}
	d, err := county.ReadDirectory(tx)
	if err == nil && !d.IsActive(code) {
		return refuse(d)
	}
	return err
}

var errAreaUnknown = fault.InvalidField("body.area", "没有这个辖区，或者不在您的辖区之内")

// checkAreaAndDepartment rejects an account whose area does not exist or does not suit its role, or whose department is
// unknown or retired.
func checkAreaAndDepartment(tx *gorm.DB, account model.Staff) error {
	err := tx.Where("code = ?", account.AreaCode).Take(&model.Area{}).Error
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return errAreaUnknown
	}
	if err != nil {
		return err
	}
	if err := refuseAcrossStreets(tx, account); err != nil {
		return err
	}
	return checkDepartment(tx, account.Department, refuseDepartment)
}

func (s *Service) insertAccount(ctx context.Context, tx *gorm.DB, by model.Caller, account model.Staff) error {
	if err := checkAreaAndDepartment(tx, account); err != nil {
		return err
	}
	if err := tx.Create(&account).Error; err != nil {
		return err
	}
	return s.Audit.Record(ctx, tx, manageEntry(by, account, "create", ""))
}

func manageEntry(by model.Caller, account model.Staff, verb, reason string) audit.Entry {
	return audit.Entry{
		Actor: by, Right: model.ManageAccounts, Verb: verb, ObjectType: "staff", ObjectID: account.ID,
		AreaCode: account.AreaCode, Reason: reason,
	}
}
