package county

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// Directory holds the county's departments with their history.
//
// The department code "street" is special: it means the office of whichever street a case or project lies in. In
// storage, the rows with the code "street" describe the office of the installation's first street. The office of every
// other street is stored under that street's nine-digit area code.
type Directory struct {
	Division
	rows []model.Department // oldest first
}

// ReadDirectory loads the county, its streets and its departments.
func ReadDirectory(db *gorm.DB) (*Directory, error) {
	division, err := ReadDivision(db)
	if err != nil {
		return nil, err
	}
	d := &Directory{Division: division}
	if err := db.Raw("SELECT * FROM departments ORDER BY valid_from").Scan(&d.rows).Error; err != nil {
		return nil, fmt.Errorf("read the departments: %w", err)
	}
	return d, nil
}

func isOfficeRow(code string) bool { return code != "" && code[0] >= '0' && code[0] <= '9' }

func (d *Directory) findLatest(code string) (model.Department, bool) {
	for _, row := range slices.Backward(d.rows) {
		if row.Code == code {
			return row, true
		}
	}
	return model.Department{}, false
}

// Has reports whether code identifies a current or retired department.
func (d *Directory) Has(code string) bool {
	_, there := d.findLatest(code)
	return there && !isOfficeRow(code)
}

// ListActiveCodes returns the sorted codes of the departments that are not retired.
func (d *Directory) ListActiveCodes() []string {
	var codes []string
	for _, row := range d.rows {
		if d.IsActive(row.Code) {
			codes = append(codes, row.Code)
		}
	}
	return slicex.SortUnique(codes)
}

// IsActive reports whether a code is that of a department which is not retired.
func (d *Directory) IsActive(code string) bool {
	row, there := d.findLatest(code)
	return there && !isOfficeRow(code) && row.ValidUntil == ""
}

// OfficeCode returns the department code under which a street's office is stored.
func (d *Directory) OfficeCode(street string) string {
	if street == "" || d.IsFirst(street) {
		return model.StreetDepartment
	}
	return street
}

// AllOffices is the name shown at county level for the offices of all streets together.
const AllOffices = "各街道办事处"

// localize returns a department as it is shown in the given area. Only the street office (department code "street")
// varies. Its stored row describes the office of the street that was entered at set-up. If there are several streets,
// localize uses the name and contacts of the area's own street office instead. For the county's area it uses the name
// AllOffices and no contacts.
func (d *Directory) localize(row model.Department, area string) model.Department {
	street, known := d.FindStreet(area)
	if row.Code != model.StreetDepartment || !d.HasSeveral() || d.IsFirst(model.StreetOf(area)) {
		return row
	}
	row.Name, row.ContactName, row.ContactPhone = AllOffices, "", ""
	if !known || model.StreetOf(area) == "" {
		return row
	}
	row.Name = street.Office()
	if own, there := d.findLatest(street.Code); there {
		row.Name, row.Clause, row.ContactName, row.ContactPhone = own.Name, own.Clause, own.ContactName, own.ContactPhone
	}
	return row
}

// ListOn returns the departments that existed on a day, named as in the given area. They are sorted by their number in
// the policy's list of duties (DutyRow).
func (d *Directory) ListOn(area string, day quantity.Date) []model.Department {
	var out []model.Department
	for _, row := range d.rows {
		if !isOfficeRow(row.Code) && row.ValidFrom <= day && (row.ValidUntil == "" || row.ValidUntil >= day) {
			out = append(out, d.localize(row, area))
		}
	}
	slices.SortFunc(out, func(a, b model.Department) int {
		return cmp.Or(cmp.Compare(a.DutyRow, b.DutyRow), cmp.Compare(a.Code, b.Code))
	})
	return out
}

// NameOf returns the latest name of a department, even a retired one, in the given area. For an unknown code it returns
// the code.
func (d *Directory) NameOf(area, code string) string {
	row, there := d.findLatest(code)
	if !there {
		return code
	}
	return d.localize(row, area).Name
}

// CodesByName returns a lookup table for department codes. Its keys are each department's code and its names in the
// area, usually including former names.
func (d *Directory) CodesByName(area string) map[string]string {
	codes := map[string]string{}
	for _, row := range d.rows {
		if !isOfficeRow(row.Code) {
			codes[d.localize(row, area).Name], codes[row.Code] = row.Code, row.Code
		}
	}
	return codes
}

// SaveDepartment stores a version of a department that applies from its ValidFrom date.
func SaveDepartment(tx *gorm.DB, row model.Department) error {
	return store.ReplaceFrom(tx, &row, row.Code, row.ValidFrom)
}

// RetireDepartment takes a department out of use from the given date; its last valid day is the day before.
func RetireDepartment(tx *gorm.DB, code string, from quantity.Date) error {
	return tx.Exec("UPDATE departments SET valid_until = ? WHERE code = ? AND valid_until = ''", from.AddDays(-1),
		code).Error
}

// RenameOffice updates the name of a street's office in the departments table to match the street's name.
func RenameOffice(tx *gorm.DB, street model.Area) error {
	d, err := ReadDirectory(tx)
	if err != nil {
		return err
	}
	return store.Exec(tx, "rename the office of "+street.Code,
		"UPDATE departments SET name = ? WHERE code = ? AND valid_until = ''", street.Office(), d.OfficeCode(street.Code))
}

// localNames holds the names of departments that include a place name: first the name in the default county, then the
// generic name for any other county.
var localNames = map[string][2]string{
	"construction_group": {"县建投集团公司", "代建单位"},
	"ecology":            {"市生态环境局金沙分局", "生态环境部门"},
	"power_supply":       {"金沙供电局", "供电企业"},
	"water_supply":       {"金沙弘禹供水有限责任公司", "供水企业"},
	"telecom_operators":  {"贵州移动、联通、电信金沙分公司", "通信运营企业"},
	"cable_tv":           {"贵州广电网络金沙分公司", "广电网络企业"},
}

// Install adapts a new database's departments and policy to its county and street, which must already be stored.
func Install(tx *gorm.DB, county, street model.Area) error {
	profile, variant := Profile{Policy: model.DefaultPolicy}, 0
	if county.Code != model.DefaultCounty {
		profile, variant = Profile{Policy: model.NationalPolicy}, 1
	}
	err := profiles.Save(tx, "", "county", profile)
	if level, _ := utf8.DecodeLastRuneInString(county.Name); strings.ContainsRune("区市旗", level) {
		err = errors.Join(err, tx.Exec(
			"UPDATE departments SET name = REPLACE(name, '县', ?), clause = REPLACE(clause, '县', ?)",
			string(level), string(level)).Error)
	}
	for code, names := range localNames {
		err = errors.Join(err, tx.Exec("UPDATE departments SET name = ? WHERE code = ?", names[variant], code).Error)
	}
	if err != nil {
		return fmt.Errorf("install the county's profile: %w", err)
	}
	return RenameOffice(tx, street)
}
