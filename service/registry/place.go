package registry

import (
	"context"
	"slices"

	"gongdi/internal/store"
	"gongdi/model"
)

// Place is a location: its community, estate, building and stairwell, as far as they are known, and the office's
// telephone number there.
type Place struct {
	AreaCode   string `json:"-"`
	EstateID   string `json:"estate_id"`
	Estate     string `json:"estate"`
	BuildingID string `json:"building_id"`
	Building   string `json:"building"`
	UnitID     string `json:"unit_id" doc:"the id of the stairwell; empty if there is none, or if the home is retired (注销)"`
	Unit       string `json:"unit"`
	Community  string `json:"community"`
	Telephone  string `json:"telephone" doc:"the community's telephone number or, if it has none, the street's; empty if neither has one"`
}

// Scopes returns the ids of the place's stairwell, building, estate, community and street, as far as they are known.
// Callers use the ids to find the notices and other content addressed to the place.
func (p Place) Scopes() []string {
	ids := []string{p.UnitID, p.BuildingID, p.EstateID, p.AreaCode, model.StreetOf(p.AreaCode)}
	return slices.DeleteFunc(slices.Compact(ids), func(id string) bool { return id == "" })
}

// SQL fragments that read a Place for an estate e. If the community has no telephone number, the street's is used.
const (
	EstateColumns = `e.area_code, CASE WHEN a.type = 'community' THEN a.name ELSE '' END AS community,
CASE WHEN a.telephone <> '' THEN a.telephone ELSE COALESCE(s.telephone, '') END AS telephone, e.id AS estate_id,
e.name AS estate`
	AreasOfEstate = ` LEFT JOIN areas a ON a.code = e.area_code
LEFT JOIN areas s ON s.code = a.parent AND s.type = 'street' `
)

var placeByID = map[string]string{
	"estate": "SELECT " + EstateColumns + " FROM estates e" + AreasOfEstate + "WHERE e.id = ?",
	"building": "SELECT " + EstateColumns +
		", b.id AS building_id, b.label AS building FROM buildings b JOIN estates e ON e.id = b.estate_id" + AreasOfEstate +
		"WHERE b.id = ?",
	"unit": "SELECT " + EstateColumns + `, b.id AS building_id, b.label AS building, u.id AS unit_id, u.label AS unit
FROM units u JOIN buildings b ON b.id = u.building_id JOIN estates e ON e.id = u.estate_id` + AreasOfEstate +
		"WHERE u.id = ?",
	"community": `SELECT a.code AS area_code, a.name AS community,
CASE WHEN a.telephone <> '' THEN a.telephone ELSE COALESCE(s.telephone, '') END AS telephone FROM areas a
LEFT JOIN areas s ON s.code = a.parent WHERE a.code = ?`,
	"street": "SELECT a.code AS area_code, a.telephone FROM areas a WHERE a.code = ?",
}

// PlaceOf returns the location of the estate, building, stairwell, community or street with the given id. For any other
// kind it returns an empty Place.
func (s *Service) PlaceOf(ctx context.Context, kind, id string) (*Place, error) {
	query, known := placeByID[kind]
	if !known {
		return &Place{}, nil // the object belongs to the whole county, or to no place
	}
	return store.One[Place](s.DB.Read(ctx), kind+" "+id, query, id)
}

// PlaceInArea is PlaceOf for a member of staff. It returns fault.ErrNotFound if the place is outside the caller's area.
func (s *Service) PlaceInArea(ctx context.Context, caller model.Caller, kind, id string) (*Place, error) {
	place, err := s.PlaceOf(ctx, kind, id)
	if err != nil {
		return nil, err
	}
	return place, CheckArea(caller, place.AreaCode)
}
