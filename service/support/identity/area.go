package identity

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// Division is an area with the areas directly below it, in the order of their codes.
type Division struct {
	Code      string         `json:"code"`
	Name      string         `json:"name"`
	Type      model.AreaType `json:"type" enum:"@area_type"`
	Telephone string         `json:"telephone,omitempty" doc:"the telephone number that the area's residents call"`
	Address   string         `json:"address,omitempty" doc:"the address of the office that residents visit in person"`
	Hours     string         `json:"hours,omitempty" doc:"the office's opening hours"`
	Parts     []Division     `json:"children"`

	ETag string `json:"etag,omitempty" doc:"in the list and when the area is added: its version, for If-Match"`
}

// NewDivision returns the view of an area with the given areas below it.
func NewDivision(a model.Area, parts ...Division) Division {
	return Division{Code: a.Code, Name: a.Name, Type: a.Type, Telephone: a.Telephone, Address: a.Address, Hours: a.Hours,
		Parts: parts}
}

// Areas returns the tree of administrative areas (行政区划) from the caller's own area down.
func (s *Service) Areas(ctx context.Context, caller model.Caller) ([]Division, error) {
	if caller.Kind != model.StaffSession || caller.AreaCode == "" {
		return []Division{}, nil
	}
	var areas []model.Area
	err := s.DB.Read(ctx).Where("code BETWEEN ?", access.Area(caller.AreaCode)).Order("code").Find(&areas).Error
	if err != nil {
		return nil, fmt.Errorf("read the areas: %w", err)
	}
	below := map[string][]model.Area{}
	for _, area := range areas {
		if area.Code == caller.AreaCode {
			area.Parent = ""
		}
		below[area.Parent] = append(below[area.Parent], area)
	}
	return newDivisions(below, ""), nil
}

func newDivisions(below map[string][]model.Area, parent string) []Division {
	parts := make([]Division, 0, len(below[parent]))
	for _, area := range below[parent] {
		parts = append(parts, NewDivision(area, newDivisions(below, area.Code)...))
	}
	return parts
}

// NamedArea is the code and name of a county or street, as given in the server's settings or at first-time set-up.
type NamedArea struct {
	Code string
	Name string
}

// ErrSeedAreas is returned when the settings do not name a valid county and a street within it.
var ErrSeedAreas = errors.New("the areas of a new database must be a county of six digits and a street of nine " +
	"below it")

// SeedAreas inserts the county and street into a new database. A database that already has areas is left unchanged,
// whatever the settings say. If several servers start at once, only one seeds.
func (s *Service) SeedAreas(ctx context.Context, county, street NamedArea) error {
	if len(county.Code) != 6 || len(street.Code) != 9 || !areaCodes.MatchString(street.Code) ||
		!strings.HasPrefix(street.Code, county.Code) || county.Name == "" || street.Name == "" {
		return ErrSeedAreas
	}
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var known int64
		if err := tx.Model(&model.Area{}).Count(&known).Error; err != nil || known > 0 {
			return err
		}
		return s.insertDivision(tx, county, street)
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return nil // Another server was first.
	}
	if err != nil {
		return fmt.Errorf("seed the areas: %w", err)
	}
	return nil
}

// insertDivision stores the county and the first street of a new database, and sets up the county's default policy and
// department names.
func (s *Service) insertDivision(tx *gorm.DB, above, street NamedArea) error {
	areas := []model.Area{
		{Code: above.Code, Name: above.Name, Type: model.County, CreatedAt: s.Now()},
		{Code: street.Code, Name: street.Name, Type: model.Street, Parent: above.Code, CreatedAt: s.Now()},
	}
	if err := county.AddAreas(tx, areas...); err != nil {
		return err
	}
	return county.Install(tx, areas[0], areas[1])
}
