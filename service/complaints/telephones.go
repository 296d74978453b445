package complaints

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
)

// listNumbersToCall returns the emergency numbers for a kind of danger (险情) in an area. If no danger is known but the
// report has recordings or photos that no clerk has checked, it returns the numbers for fire and then those for gas.
func listNumbersToCall(db *gorm.DB, area string, danger model.Danger,
	isUnchecked bool) ([]model.EmergencyNumber, error) {
	if danger != model.NoDanger || !isUnchecked {
		return numbersFor(db, area, danger)
	}
	all, err := readNumbers(db, area)
	if err != nil {
		return nil, err
	}
	var numbers []model.EmergencyNumber
	for _, kind := range []model.Danger{model.FireDanger, model.GasDanger} {
		for _, n := range all {
			isListed := slices.ContainsFunc(numbers, func(other model.EmergencyNumber) bool { return other.Number == n.Number })
			if n.Danger == kind && n.Number != "" && !isListed {
				numbers = append(numbers, n)
			}
		}
	}
	return numbers, nil
}

// OfficeTelephone is the number on which a resident can ask about an overdue case.
type OfficeTelephone struct {
	Office string // whose number it is: "street" or "community"
	Number string
}

// FindTelephone returns the office number that a resident of an area can call about an overdue answer, or nil if there
// is none.
func (s *Service) FindTelephone(ctx context.Context, area string) (*OfficeTelephone, error) {
	db := s.DB.Read(ctx)
	division, err := county.ReadDivision(db)
	if err != nil {
		return nil, err
	}
	return findOfficeTelephone(db, division, area)
}

// findOfficeTelephone returns the number of an area's street, or else of its community. It is nil if neither has one.
func findOfficeTelephone(db *gorm.DB, division county.Division, area string) (*OfficeTelephone, error) {
	if street, _ := division.FindStreet(area); street.Telephone != "" {
		return &OfficeTelephone{Office: "street", Number: street.Telephone}, nil
	}
	number, err := identity.Telephone(db, area)
	if err != nil || number == "" {
		return nil, err
	}
	return &OfficeTelephone{Office: "community", Number: number}, nil
}
