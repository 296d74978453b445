// Package county stores the county's profile, areas and departments, which all streets of an installation share, and
// the settings with which a street overrides the county's.
package county

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// ErrCountySetting is returned when one of several streets tries to change a setting that they all share.
var ErrCountySetting = fault.New(fault.Forbidden, "county_setting", "此项由各街道共用，请联系县级管理员修改")

// Division (行政区划) is the county with its streets. The installation's original street comes first.
type Division struct {
	County  model.Area
	Streets []model.Area
}

// ReadDivision returns the stored county and streets; both are empty before they are seeded.
func ReadDivision(db *gorm.DB) (d Division, _ error) {
	var areas []model.Area
	err := db.Raw("SELECT * FROM areas WHERE type IN ('county', 'street') ORDER BY added_later, code").Scan(&areas).Error
	if err != nil {
		return d, fmt.Errorf("read the streets: %w", err)
	}
	for _, area := range areas {
		if area.Type == model.Street {
			d.Streets = append(d.Streets, area)
		} else if d.County.Code == "" {
			d.County = area
		}
	}
	return d, nil
}

// HasSeveral reports whether there is more than one street.
func (d Division) HasSeveral() bool { return len(d.Streets) > 1 }

// IsFirst reports whether street is the code of the server's first street, the one entered at initial set-up. Other
// streets may have been added later.
func (d Division) IsFirst(street string) bool {
	return len(d.Streets) > 0 && d.Streets[0].Code == street
}

// IsShared reports whether a street was added after installation, so that several streets share the installation. The
// fictitious streets of the demo and of benchmarks do not count.
func (d Division) IsShared() bool {
	return slices.ContainsFunc(d.Streets, func(s model.Area) bool { return s.AddedLater })
}

// FindStreet returns the street that contains an area. If none does, it falls back to the first street, unless several
// streets share the installation.
func (d Division) FindStreet(area string) (model.Area, bool) {
	for _, street := range d.Streets {
		if model.IsWithinArea(area, street.Code) {
			return street, true
		}
	}
	if len(d.Streets) == 0 || d.IsShared() {
		return model.Area{}, false
	}
	return d.Streets[0], true
}

// Operator returns the name of the installation's operator: the county if several streets share the installation, or
// else the office of the first street.
func (d Division) Operator() string {
	if street, only := d.FindStreet(""); only {
		return d.County.Name + street.Office()
	}
	return d.County.Name
}

// ScopeOf returns the code of the street whose own settings the caller edits. It returns "" if the caller edits the
// county-wide settings instead. A county account always does, and so does everyone as long as no street has been added
// since set-up.
func (d Division) ScopeOf(caller model.Caller) string {
	if !d.IsShared() {
		return ""
	}
	return model.StreetOf(caller.AreaCode)
}

// ReadScope returns the code of the street whose own settings the caller edits. It returns "" if the caller edits the
// county-wide settings instead. A county account always does, and so does everyone as long as no street has been added
// since set-up.
func ReadScope(db *gorm.DB, caller model.Caller) (string, error) {
	d, err := ReadDivision(db)
	return d.ScopeOf(caller), err
}

const estatesOfResident = `SELECT * FROM estates WHERE id IN
(SELECT b.estate_id FROM bindings b WHERE b.resident_id = ? AND b.status IN ('pending', 'verified')) ORDER BY id`

// ListResidentEstates returns the estates in which a resident's account is linked to a home (绑定), whether the link is
// verified or still pending.
func ListResidentEstates(db *gorm.DB, residentID string) (estates []model.Estate, _ error) {
	return store.All[model.Estate](db, "a resident's estates", estatesOfResident, residentID)
}
