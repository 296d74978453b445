package complaints

import (
	"context"
	"errors"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

const estateByID = "SELECT * FROM estates WHERE id = ?"

var errNoEstate = fault.InvalidField("body.estate_id", "没有这个小区")

// ListStreets returns the county's streets. The first one receives the residents' cases whose street cannot be
// determined.
func (s *Service) ListStreets(ctx context.Context) ([]model.Area, error) {
	division, err := county.ReadDivision(s.DB.Read(ctx))
	return division.Streets, err
}

func findStreet(division county.Division, code string) (model.Area, error) {
	i := slices.IndexFunc(division.Streets, func(street model.Area) bool { return street.Code == code })
	if i < 0 {
		return model.Area{}, fault.UnknownCode("body.street_code", "没有这个街道",
			slicex.Map(division.Streets, func(street model.Area) string { return street.Code }))
	}
	return division.Streets[i], nil
}

// locateCase sets a case's area, and its estate if it has one. It returns that estate, or nil.
func (s *Service) locateCase(tx *gorm.DB, caller model.Caller, c *model.Complaint,
	estateID, street string) (estate *model.Estate, err error) {
	c.AreaCode, estate, err = findPlace(tx, caller, estateID, street)
	if estate != nil {
		c.EstateID = estate.ID
	}
	return estate, err
}

// warnOfUnstaffedStreet notifies the administrators when a resident files a case in a street that has no account to
// accept it. Cases in the practice estate (体验小区) are ignored.
func (s *Service) warnOfUnstaffedStreet(tx *gorm.DB, c *model.Complaint, division county.Division) error {
	if c.ResidentID == "" || access.IsPractice(c.AreaCode) {
		return nil
	}
	if has, err := messages.HasStreetAccount(tx, c.AreaCode); err != nil || has {
		return err
	}
	street, _ := division.FindStreet(c.AreaCode)
	return messages.NotifyAdministrators(tx, messages.Notification{Kind: "case_unstaffed",
		AboutType: "former_complaint", AboutID: c.ID, PushText: "一件诉求无人受理", // Administrators cannot open the case.
		Text: street.Name + "没有街道账号，诉求 " + c.Number + "（办结期限" + formatDeadline(c) + "）无人受理，请立即开通账号",
	}, s.Now())
}

// findPlace returns the area and the estate to which a new case belongs. Staff can file only inside their own area. The
// estate may be nil.
func findPlace(db *gorm.DB, caller model.Caller, estateID, street string) (area string, _ *model.Estate, _ error) {
	isStaff := caller.Kind == model.StaffSession
	if estateID == "" {
		if isStaff {
			return caller.AreaCode, nil, nil
		}
		return findResidentPlace(db, caller.ID, street)
	}
	e, err := store.First[model.Estate](db, "estate "+estateID, estateByID, estateID)
	if err != nil {
		return "", nil, err
	}
	if e == nil || isStaff && !caller.Covers(e.AreaCode) {
		return "", nil, errNoEstate
	}
	return e.AreaCode, e, nil
}

// findResidentPlace returns the area for a resident's report that names no estate. It uses the first of these that
// applies: the street that the resident chose; the estate in which all the resident's homes are; the street in which
// they all are; the county's first street. A report is not rejected for lack of a place, because it may describe a
// danger that was not recognised.
//
// For residents of the practice estate (体验小区), such as WeChat's app reviewers, it always returns that estate.
func findResidentPlace(db *gorm.DB, residentID, chosen string) (area string, _ *model.Estate, _ error) {
	estates, err := county.ListResidentEstates(db, residentID)
	if err != nil {
		return "", nil, err
	}
	var streets []string
	for _, e := range estates {
		if access.IsPractice(e.AreaCode) || chosen == "" && len(estates) == 1 {
			return e.AreaCode, &e, nil
		}
		streets = append(streets, model.StreetOf(e.AreaCode))
	}
	division, err := county.ReadDivision(db)
	switch {
	case err != nil:
		return "", nil, err
	case chosen != "":
		street, err := findStreet(division, chosen)
		return street.Code, nil, err
	case len(slices.Compact(streets)) == 1:
		return streets[0], nil, nil
	case len(division.Streets) == 0:
		return "", nil, errors.New("place a case: the installation has no street")
	}
	return division.Streets[0].Code, nil, nil
}
