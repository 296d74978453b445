package complaints

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
	"gongdi/service/support/figurelog"
	"gongdi/service/support/messages"
)

const (
	departmentContact vault.Field = "department.contact_name"
	departmentPhone   vault.Field = "department.contact_phone"
)

// Settings that a street can override for itself where the county has several streets.
const (
	ownCategories county.Setting[model.Category]        = "complaint_category"
	ownNumbers    county.Setting[model.EmergencyNumber] = "emergency_number"
)

// DepartmentChange holds the new details of a department that handles cases, effective from today. Clause is the
// passage of government policy that states the department's duties.
type DepartmentChange struct {
	Name    string `json:"name" minLength:"1" maxLength:"100"`
	Clause  string `json:"clause,omitempty" maxLength:"2000"`
	Contact string `json:"contact_name,omitempty" maxLength:"50"`
	Phone   string `json:"contact_phone,omitempty" maxLength:"40"`
}

// SetDepartment changes the details of a department that handles cases, adds a new one or reactivates a retired one.
// The change applies from today, and cases routed earlier retain the old name. The street office counts as one of these
// departments. In a county with several streets, it is the only one that a street's staff may change.
func (s *Service) SetDepartment(ctx context.Context, caller model.Caller, code string, d DepartmentChange) error {
	if d.Phone != "" {
		clean, sound := roster.CleanPhone(d.Phone)
		if !sound {
			return fault.ErrInvalid.At("body.contact_phone", "请填写正确的电话号码")
		}
		d.Phone = clean
	}
	today := quantity.DateOf(s.Now())
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		r, err := routingOn(tx, caller.AreaCode, today)
		if err != nil {
			return err
		}
		row := r.departments[code]
		if row.Code, err = findStoredCode(r.directory, caller, code); err != nil {
			return err
		}
		row.Name, row.Clause, row.ValidFrom, row.ValidUntil = d.Name, cmp.Or(d.Clause, row.Clause), today, ""
		// A caller who cannot see the contact does not mean to erase it by leaving it empty.
		if caller.Role.May(model.ReadComplaints) || d.Contact != "" || d.Phone != "" {
			row.ContactName = s.Vault.Encrypt(departmentContact, d.Contact)
			row.ContactPhone = s.Vault.Encrypt(departmentPhone, d.Phone)
		}
		if err := county.SaveDepartment(tx, row); err != nil {
			return fmt.Errorf("set department %s: %w", code, err)
		}
		var areas []string // areas whose statistics may show the department's name
		if err := tx.Raw("SELECT DISTINCT area_code FROM complaints").Scan(&areas).Error; err != nil {
			return fmt.Errorf("find the areas that have cases: %w", err)
		}
		if err := figurelog.Record(tx, figurelog.Cases, areas...); err != nil {
			return err
		}
		return s.changeSetting(ctx, tx, caller, "department", code)
	})
}

// findStoredCode returns the database code of the department that the caller wants to change. That is the given code,
// except that the office of each street after the first is stored under its street's code. It returns an error if the
// caller may not change that department.
func findStoredCode(d *county.Directory, caller model.Caller, code string) (string, error) {
	street := model.StreetOf(caller.AreaCode)
	switch isOffice := code == model.StreetDepartment; {
	case isOffice && street == "" && d.HasSeveral():
		return "", fault.InvalidField("path.code", "街道办事处的名称和联系人由各街道自行设置")
	case isOffice:
		return d.OfficeCode(street), nil
	case d.ScopeOf(caller) != "":
		return "", county.ErrCountySetting
	}
	return code, nil
}

// ErrDepartmentNeeded rejects retiring a department that cases depend on.
var ErrDepartmentNeeded = fault.New(fault.Conflict, "department_needed", "街道办事处承接无人认领的事项，不能停用")

const openCasesOfDepartment = `SELECT COUNT(*) FROM complaints c WHERE c.status IN ? AND (c.department_code = ?
OR c.id IN (SELECT complaint_id FROM complaint_handlers WHERE department_code = ? AND state <> 'answered'))`

// RetireDepartment deactivates (停用) a department that has no open case. New cases in the categories that it led go to
// the street office instead. Closed cases, projects and finalised performance assessments (考核) still show the
// department's name.
func (s *Service) RetireDepartment(ctx context.Context, caller model.Caller, code string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		d, err := county.ReadDirectory(tx)
		switch {
		case err != nil:
			return err
		case !d.IsActive(code):
			return fault.ErrNotFound
		case d.ScopeOf(caller) != "":
			return county.ErrCountySetting
		case code == model.StreetDepartment:
			return ErrDepartmentNeeded
		}
		var open int64
		if err := tx.Raw(openCasesOfDepartment, openStates(), code, code).Scan(&open).Error; err != nil {
			return fmt.Errorf("count the open cases of %s: %w", code, err)
		}
		if open > 0 {
			return fault.New(fault.Conflict, ErrDepartmentNeeded.Code,
				fmt.Sprintf("该部门还有 %d 件未办结的诉求，请办结或改派后再停用", open))
		}
		if err := county.RetireDepartment(tx, code, quantity.DateOf(s.Now())); err != nil {
			return fmt.Errorf("retire department %s: %w", code, err)
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.SetRouting, Verb: "retire",
			ObjectType: "department", ObjectID: code})
	})
}

func (s *Service) changeSetting(ctx context.Context, tx *gorm.DB, caller model.Caller, what, code string) error {
	return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.SetRouting, Verb: "set", ObjectType: what,
		ObjectID: code, AreaCode: caller.AreaCode})
}

// CategoryChange holds changes to a case category, effective from today. A nil field or an empty string means no
// change. Co lists the co-handling departments (协办); an empty list that is not nil removes them all.
type CategoryChange struct {
	Label         string   `json:"label,omitempty" maxLength:"100"`
	Department    string   `json:"department,omitempty" maxLength:"32"`
	Co            []string `json:"co,omitempty" maxItems:"5"`
	ResolveDays   *int     `json:"resolve_working_days,omitempty" minimum:"1" maximum:"90"`
	ComplexDays   *int     `json:"complex_working_days,omitempty" minimum:"1" maximum:"90"`
	ExtensionDays *int     `json:"extension_working_days,omitempty" minimum:"1" maximum:"30"`
	Closes        *int     `json:"closes_minutes,omitempty" minimum:"0" maximum:"1439" doc:"the daily cut-off time in minutes after midnight; a case filed later counts from the next working day; 0 means no cut-off"`
}

// SetCategory changes the responsible departments and time limits of a case category from today on. Cases filed earlier
// retain their promised time limits.
func (s *Service) SetCategory(ctx context.Context, caller model.Caller, code string, ch CategoryChange) error {
	today := quantity.DateOf(s.Now())
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		r, err := routingOn(tx, caller.AreaCode, today)
		if err != nil {
			return err
		}
		c, there := r.findCategory(code)
		if !there {
			return fault.ErrNotFound
		}
		if ch.Label != "" && ch.Label != c.Label && r.directory.ScopeOf(caller) != "" {
			return county.ErrCountySetting.At("body.label", "分类名称全县统一")
		}
		if err := ch.applyTo(&c, r); err != nil {
			return err
		}
		c.ValidFrom, c.ValidUntil = today, ""
		err = ownCategories.Write(tx, caller, c.Code, c, func() error {
			return store.ReplaceFrom(tx, &c, c.Code, today)
		})
		if err != nil {
			return fmt.Errorf("set category %s: %w", code, err)
		}
		return s.changeSetting(ctx, tx, caller, "category", code)
	})
}

func (ch CategoryChange) applyTo(c *model.Category, r *routing) error {
	if ch.Label != "" {
		c.Label = ch.Label
	}
	if ch.Department != "" {
		if _, there := r.departments[ch.Department]; !there {
			return r.refuseDepartment("body.department")
		}
		if c.DepartmentCode != ch.Department {
			c.DepartmentCode, c.ClauseOf = ch.Department, ch.Department
		}
	}
	if ch.Co != nil {
		for i, code := range ch.Co {
			if _, there := r.departments[code]; !there {
				return r.refuseDepartment(fmt.Sprintf("body.co[%d]", i))
			}
		}
		c.Co = strings.Join(ch.Co, " ")
	}
	for _, n := range []struct {
		from *int
		to   *int
	}{{ch.ResolveDays, &c.ResolveDays}, {ch.ComplexDays, &c.ComplexDays}, {ch.ExtensionDays, &c.ExtensionDays},
		{ch.Closes, &c.Closes}} {
		if n.from != nil {
			*n.to = *n.from
		}
	}
	return nil
}

// Numbers returns the emergency numbers for each kind of danger in the caller's area, including entries whose number is
// not yet set.
func (s *Service) Numbers(ctx context.Context, caller model.Caller) ([]model.EmergencyNumber, error) {
	return readNumbers(s.DB.Read(ctx), caller.AreaCode)
}

func numberKey(n model.EmergencyNumber) string { return string(n.Danger) + " " + n.Label }

// shaftNumbers are the numbers for an open shaft, unless an administrator has set others. The police come first,
// because they fence it off at any hour.
var shaftNumbers = []model.EmergencyNumber{
	{Danger: model.ShaftDanger, Number: "110", Label: "报警", Sort: 1},
	{Danger: model.ShaftDanger, Number: "119", Label: "下井救人", Sort: 2},
	{Danger: model.ShaftDanger, Number: "120", Label: "急救", Sort: 3},
}

func readNumbers(db *gorm.DB, area string) (rows []model.EmergencyNumber, err error) {
	if err := db.Raw("SELECT * FROM emergency_numbers").Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the emergency numbers: %w", err)
	}
	for _, n := range shaftNumbers {
		if !slices.ContainsFunc(rows, func(set model.EmergencyNumber) bool { return numberKey(set) == numberKey(n) }) {
			rows = append(rows, n)
		}
	}
	rows, err = ownNumbers.Overlay(db, area, rows, numberKey)
	slices.SortFunc(rows, func(a, b model.EmergencyNumber) int {
		return cmp.Or(cmp.Compare(a.Danger, b.Danger), cmp.Compare(a.Sort, b.Sort), cmp.Compare(a.Label, b.Label))
	})
	return rows, err
}

// SetNumber stores an emergency number for a kind of danger, such as the gas company's.
func (s *Service) SetNumber(ctx context.Context, caller model.Caller, n model.EmergencyNumber) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		n.Sort = 9 // Sort after the numbers that are the same everywhere.
		err := ownNumbers.Write(tx, caller, numberKey(n), n, func() error {
			return errors.Join(
				tx.Exec("DELETE FROM emergency_numbers WHERE danger = ? AND label = ?", n.Danger, n.Label).Error,
				tx.Exec("INSERT INTO emergency_numbers (danger, number, label, sort) VALUES (?, ?, ?, ?)", n.Danger,
					n.Number, n.Label, n.Sort).Error)
		})
		if err != nil {
			return fmt.Errorf("set an emergency number: %w", err)
		}
		return s.changeSetting(ctx, tx, caller, "emergency", string(n.Danger))
	})
}

// KnownDepartment is a department with the decrypted name and phone number of its liaison (联络员).
type KnownDepartment struct {
	Code    string        `json:"code"`
	Name    string        `json:"name"`
	Clause  string        `json:"clause"`
	Row     int           `json:"duty_row" doc:"the department's row number among the policy's 17 rows of duties; 0 for a department that the street added"`
	From    quantity.Date `json:"valid_from" format:"date"`
	Contact string        `json:"contact_name,omitempty"`
	Phone   string        `json:"contact_phone,omitempty"`

	HasAccount bool `json:"has_account" doc:"true if the department has an active account that covers the caller's whole area"`

	ETag string `json:"etag,omitempty" doc:"in the list: the row's version, for If-Match"`
}

// Contacts lists today's departments. Each liaison's (联络员) name and phone number are included only if the caller may
// read cases.
func (s *Service) Contacts(ctx context.Context, caller model.Caller) ([]KnownDepartment, error) {
	directory, err := county.ReadDirectory(s.DB.Read(ctx))
	if err != nil {
		return nil, err
	}
	rows := directory.ListOn(caller.AreaCode, quantity.DateOf(s.Now()))
	staffed, err := messages.ListStaffedDesks(s.DB.Read(ctx), caller.AreaCode)
	if err != nil {
		return nil, err
	}
	out := make([]KnownDepartment, 0, len(rows))
	for _, d := range rows {
		known := KnownDepartment{Code: d.Code, Name: d.Name, Clause: d.Clause, Row: d.DutyRow, From: d.ValidFrom,
			HasAccount: slices.Contains(staffed, d.Code)}
		if caller.Role.May(model.ReadComplaints) {
			var errName, errPhone error
			known.Contact, errName = s.Vault.Decrypt(departmentContact, d.ContactName)
			known.Phone, errPhone = s.Vault.Decrypt(departmentPhone, d.ContactPhone)
			if err := errors.Join(errName, errPhone); err != nil {
				return nil, fmt.Errorf("read the contact of department %s: %w", d.Code, err)
			}
		}
		out = append(out, known)
	}
	return out, nil
}
