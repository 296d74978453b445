package identity

import (
	"cmp"
	"fmt"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/county"
	"gongdi/service/support/endings"
)

// AccountEdited is the kind of change record (变更登记) that changes a staff account's name, role, area or department.
const AccountEdited = "account_edit"

// ErrEditedSince is returned when an account edit cannot be reverted because the account was edited again.
var ErrEditedSince = fault.New(fault.Conflict, "account_edited_since", "这个账号此后又修改过，请直接修改为正确的内容")

// AccountEdit holds the editable fields of a staff account. In a request, empty fields are left unchanged, except that
// Department is cleared if the new role is not the department role.
type AccountEdit struct {
	Name       string     `json:"name,omitempty" maxLength:"50"`
	Role       model.Role `json:"role,omitempty" enum:"@role"`
	AreaCode   string     `json:"area,omitempty" maxLength:"12"`
	Department string     `json:"department,omitempty" maxLength:"32" doc:"the department's code, for an account whose role is department"`
}

func (e AccountEdit) keepsPostOf(a model.Staff) bool {
	return e.Role == a.Role && e.AreaCode == a.AreaCode && e.Department == a.Department
}

// editRecord holds an account's fields before and after an edit, as stored in the change record (变更登记).
type editRecord struct {
	Before AccountEdit `json:"before"`
	After  AccountEdit `json:"after"`
}

const editKey = "account"

// PrepareEdit validates an edit of a staff account, and keeps the old and new values in the change record (变更登记). A new
// role, area or department must meet the same rules as for a new account.
func (s *Service) PrepareEdit(r *endings.Run) error {
	account, before, err := s.holdForEdit(r)
	if err != nil {
		return err
	}
	var to AccountEdit
	if err := r.ReadInput(&to); err != nil {
		return err
	}
	to.Name, to.Role = cmp.Or(strings.TrimSpace(to.Name), before.Name), cmp.Or(to.Role, before.Role)
	if to.AreaCode = cmp.Or(to.AreaCode, before.AreaCode); to.Role == model.RoleDepartment {
		to.Department = cmp.Or(to.Department, before.Department)
	}
	if to == before {
		return fault.InvalidField("body.name", "姓名、岗位和辖区都没有改动")
	}
	if err := checkEdit(r, account, to); err != nil {
		return err
	}
	r.Locate(model.Object{Type: "staff", ID: account.ID, AreaCode: to.AreaCode}, "", account.Username)
	return r.Save(editKey, editRecord{before, to})
}

// PrepareEditRevert validates the reversal of an account edit as if it were a new edit. It returns ErrEditedSince if
// the account has changed again.
func (s *Service) PrepareEditRevert(r *endings.Run) error {
	account, present, err := s.holdForEdit(r)
	if err != nil {
		return err
	}
	var edit editRecord
	if err := r.Load(editKey, &edit); err != nil {
		return err
	}
	if present != edit.After {
		return ErrEditedSince
	}
	return checkEdit(r, account, edit.Before)
}

// holdForEdit locks and returns the account to be edited, with its current values. It also locks the caller's account,
// so that two administrators cannot demote each other at the same time.
func (s *Service) holdForEdit(r *endings.Run) (account model.Staff, present AccountEdit, _ error) {
	account, editor, err := s.lockWithManager(r.Tx, r.SubjectID, r.Caller)
	if err != nil {
		return account, present, err
	}
	if err := checkStillInPost(r.Caller, editor); err != nil {
		return account, present, err
	}
	if account.ID == "" || !r.Caller.Covers(account.AreaCode) {
		return account, present, fault.ErrNotFound
	}
	name, err := s.Vault.Decrypt(staffName, account.Name)
	return account, AccountEdit{name, account.Role, account.AreaCode, account.Department}, err
}

// checkEdit validates an account's new role, area and department. Administrators may not change these on their own
// account, so that they do not take away their own rights.
func checkEdit(r *endings.Run, account model.Staff, to AccountEdit) error {
	switch {
	case to.keepsPostOf(account):
		return nil
	case account.ID == r.Caller.ID:
		return ErrOwnAccount
	}
	if err := to.validate(r.Caller); err != nil {
		return err
	}
	return checkAreaAndDepartment(r.Tx, model.Staff{Role: to.Role, AreaCode: to.AreaCode, Department: to.Department})
}

// EditAccount returns the functions that write an edit to a staff account when its change record (变更登记) is applied, and
// undo the edit when the record is reverted. Both also end all sessions of that account.
func (s *Service) EditAccount() endings.Consequence {
	return endings.Consequence{Tables: "staff sessions", Apply: s.writeEdit, Revert: s.writeEdit}
}

func (s *Service) writeEdit(r *endings.Run) error {
	var edit editRecord
	if err := r.Load(editKey, &edit); err != nil {
		return err
	}
	from, to := edit.Before, edit.After
	if r.Status == model.EndingReverted {
		from, to = to, from
	}
	if err := describeEdit(r, from, to); err != nil {
		return err
	}
	account, err := s.lockAccount(r.Tx, r.SubjectID)
	if err != nil {
		return fmt.Errorf("hold account %s: %w", r.SubjectID, err)
	}
	if !to.keepsPostOf(account) {
		s.changePost(r, &account, to)
	}
	account.Name = s.Vault.Encrypt(staffName, to.Name)
	if err := r.Tx.Select("*").Updates(&account).Error; err != nil {
		return fmt.Errorf("edit account %s: %w", account.ID, err)
	}
	r.Describe("该账号在所有设备上退出登录")
	s.ForgetCachedSessions()
	return endSessions(r.Tx, model.StaffSession, account.ID, "")
}

func (s *Service) changePost(r *endings.Run, account *model.Staff, to AccountEdit) {
	if account.UnconfirmedBy = s.awaitsConfirmation(r.Caller, to.Role); account.UnconfirmedBy != "" {
		r.Describe("须由另一位管理员确认后才能登录")
	}
	if to.Role == model.RoleAdmin && account.Role != model.RoleAdmin {
		account.MustChange = true
		r.Describe("下次登录时须按管理员的要求更换密码")
	}
	if to.AreaCode != account.AreaCode {
		account.FormerAreas = append(account.FormerAreas, model.FormerArea{Code: account.AreaCode, Until: r.Now})
	}
	account.Role, account.AreaCode, account.Department = to.Role, to.AreaCode, to.Department
}

func describeEdit(r *endings.Run, from, to AccountEdit) error {
	directory, err := county.ReadDirectory(r.Tx)
	if err != nil {
		return err
	}
	var words [2][4]string
	for i, e := range []AccountEdit{from, to} {
		area, err := store.One[model.Area](r.Tx, "area "+e.AreaCode,
			"SELECT COALESCE(MAX(name), ?) AS name FROM areas WHERE code = ?", e.AreaCode, e.AreaCode)
		if err != nil {
			return err
		}
		words[i] = [4]string{e.Name, model.RoleWords[e.Role], area.Name, directory.NameOf(e.AreaCode, e.Department)}
	}
	for i, field := range []string{"姓名", "岗位", "辖区", "部门"} {
		if words[0][i] != words[1][i] {
			r.Describe("%s由“%s”改为“%s”", field, cmp.Or(words[0][i], "无"), cmp.Or(words[1][i], "无"))
		}
	}
	if from.Name != to.Name {
		r.Describe("以往的办理记录也显示新姓名；换人接任的，应停用本账号并另建账号")
	}
	return nil
}
