package registry

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/access"
)

// EstateName is an entry in the list of estates (小区) that residents search.
type EstateName struct {
	ID        string `json:"id"`
	Name      string `json:"name"`
	Community string `json:"community"`
}

// Estate is an estate (小区) as listed for staff, with its community's name and the totals of its homes.
type Estate struct {
	ID         string        `json:"id"`
	Name       string        `json:"name"`
	AreaCode   string        `json:"area"`
	Community  string        `json:"community" doc:"the name of the estate's community; empty if unknown"`
	BuiltYear  *int          `json:"built_year" nullable:"true"`
	AcceptedOn quantity.Date `json:"accepted_on" doc:"the day of the final acceptance of the works (竣工验收); empty until then"`
	Homes      int64         `json:"properties" doc:"the number of homes (房屋), with shops and parking spaces"`
	Dwellings  int64         `json:"dwellings" doc:"the number of homes that are dwellings (住宅), which projects and monthly reports count"`
	Incomplete int64         `json:"incomplete"`
	Area       quantity.Area `json:"area_m2" doc:"the total floor area of the homes whose area is known"`
	CreatedAt  time.Time     `json:"created_at"`
	RetiredAt  *time.Time    `json:"retired_at,omitempty"`
}

const (
	estatesNamed        = "FROM estates e LEFT JOIN areas a ON a.code = e.area_code AND a.type = 'community' WHERE "
	listedEstateColumns = "e.id, e.area_code, e.name, e.built_year, e.accepted_on, e.created_at, e.retired_at, " +
		"COALESCE(a.name, '') AS community"
)

// Estates returns a page of the estates, and their total number, for residents who are looking for their home. It
// leaves out retired estates and practice estates (体验小区). They are ordered by name; a non-empty q filters by name and
// puts the best matches first.
func (s *Service) Estates(ctx context.Context, q string, p Page) ([]EstateName, int64, error) {
	return PageOfEstates[EstateName](s.DB.Read(ctx), store.List{
		Columns: "e.id, e.name, COALESCE(a.name, '') AS community",
		From:    "FROM estates e WHERE e.retired_at IS NULL AND e.area_code NOT" + access.InPractice,
		Order:   "e.name, e.id", Reversed: "e.name DESC, e.id DESC",
	}, q, p)
}

// EstateFilter filters the list of estates that staff see.
type EstateFilter struct {
	Name    string `query:"q" maxLength:"60" doc:"a part of the estate's current or former name to search for"`
	ID      string `query:"id" maxLength:"64" doc:"return only the estate with this id, whether or not it is retired"`
	Retired bool   `query:"retired" doc:"list the retired estates instead of the active ones"`
}

// FindEstates returns a page of the estates in the caller's area that match the filter, and their total number.
func (s *Service) FindEstates(ctx context.Context, caller model.Caller, f EstateFilter, p Page) ([]Estate, int64,
	error) {
	where := "e.area_code BETWEEN ?"
	args := []any{access.Area(caller.AreaCode)}
	if f.ID != "" {
		where, args = where+" AND e.id = ?", append(args, f.ID)
	} else {
		where, args = where+" AND (e.retired_at IS NOT NULL) = ?", append(args, f.Retired)
	}
	db := s.DB.Read(ctx)
	estates, total, err := PageOfEstates[Estate](db, store.List{
		Columns: listedEstateColumns, From: "FROM estates e WHERE " + where, Args: args, Order: "e.area_code, e.name, e.id",
	}, f.Name, p)
	if err != nil {
		return nil, 0, err
	}
	ids := slicex.Map(estates, func(e Estate) string { return e.ID })
	homes, err := SumHomes(db, ids)
	for i, id := range ids {
		estates[i].Homes = homes[id].Homes
		estates[i].Dwellings = homes[id].Dwellings
		estates[i].Incomplete = homes[id].Incomplete
		estates[i].Area = homes[id].Area
	}
	return estates, total, err
}

// Building is a building (楼栋) with its numbers of stairwells and homes.
type Building struct {
	ID       string `json:"id"`
	Building string `json:"building"`
	Units    int64  `json:"units"`
	Homes    int64  `json:"homes"`
}

// Unit is a stairwell (单元). Floors is its highest floor, or 0 if no floor is known. If all its homes are below ground,
// Floors is the number of their floors.
type Unit struct {
	ID         string `json:"id"`
	BuildingID string `json:"building_id"`
	Building   string `json:"building"`
	Unit       string `json:"unit"`
	Floors     int64  `json:"floors" doc:"the stairwell's highest floor, or the number of floors if all its homes are below ground; 0 if no floor is known"`
	Homes      int64  `json:"homes"`
}

const (
	// livingUnit is the SQL condition that a stairwell (alias u) has a home that is not retired (注销). A building or
	// stairwell without such a home is neither listed nor counted.
	livingUnit     = "EXISTS (SELECT 1 FROM properties p WHERE p.unit_id = u.id AND " + NotRetired + ")"
	livingBuilding = "EXISTS (SELECT 1 FROM units u WHERE u.building_id = b.id AND " + livingUnit + ")"

	buildingColumns = `b.id, b.label AS building,
(SELECT COUNT(*) FROM units u WHERE u.building_id = b.id AND u.label <> '' AND ` + livingUnit + `) AS units,
(SELECT COUNT(*) FROM units u JOIN properties p ON p.unit_id = u.id
WHERE u.building_id = b.id AND ` + NotRetired + `) AS homes`
	buildingsFrom = "FROM buildings b WHERE b.estate_id = ? AND " + livingBuilding

	unitColumns = `u.id, u.building_id, b.label AS building, u.label AS unit,
(SELECT CASE WHEN MAX(p.floor) > 0 THEN MAX(p.floor) ELSE COUNT(DISTINCT p.floor) END FROM properties p
WHERE p.unit_id = u.id AND ` + NotRetired + `) AS floors,
(SELECT COUNT(*) FROM properties p WHERE p.unit_id = u.id AND ` + NotRetired + `) AS homes`
	unitsFrom = "FROM units u JOIN buildings b ON b.id = u.building_id WHERE u.estate_id = ? AND u.label <> '' AND " +
		livingUnit
)

// Buildings returns a page of an estate's buildings in sort order, and their total number.
func (s *Service) Buildings(ctx context.Context, estateID string, p Page) ([]Building, int64, error) {
	return store.Page[Building](s.DB.Read(ctx), store.List{
		Of: "the buildings of estate " + estateID, Columns: buildingColumns, From: buildingsFrom, Order: "b.sort_key, b.id",
		Args: []any{estateID},
	}, p.Offset, p.Limit)
}

// Units returns a page of an estate's stairwells (单元) in sort order, and their total number. It omits the unnamed
// placeholder stairwells that hold street-level shops and the like.
func (s *Service) Units(ctx context.Context, estateID string, p Page) ([]Unit, int64, error) {
	return store.Page[Unit](s.DB.Read(ctx), store.List{
		Of: "the units of estate " + estateID, Columns: unitColumns, From: unitsFrom, Order: "b.sort_key, u.sort_key, u.id",
		Args: []any{estateID},
	}, p.Offset, p.Limit)
}

// HomeSums holds the counts and the total floor area of an estate's homes.
type HomeSums struct {
	EstateID                     string
	Homes, Dwellings, Incomplete int64
	WithoutArea                  int64
	Area                         quantity.Area // total floor area of the homes whose area is known
}

const sumsOfHomes = `SELECT p.estate_id, COUNT(*) AS homes, COALESCE(SUM(p.area), 0) AS area,
COUNT(*) - COUNT(p.area) AS without_area, SUM(CASE WHEN ` + Dwelling + ` THEN 1 ELSE 0 END) AS dwellings,
SUM(CASE WHEN p.incomplete <> '' THEN 1 ELSE 0 END) AS incomplete
FROM properties p WHERE p.estate_id IN ? AND ` + NotRetired + ` GROUP BY p.estate_id`

// SumHomes returns the counts and total floor area of the non-retired homes of the given estates, keyed by estate id.
func SumHomes(db *gorm.DB, estateIDs []string) (map[string]HomeSums, error) {
	rows, err := store.All[HomeSums](db, fmt.Sprintf("the sum of the homes of %d estates", len(estateIDs)), sumsOfHomes,
		estateIDs)
	return slicex.KeyBy(rows, func(r HomeSums) string { return r.EstateID }), err
}

// CountHomes returns the number of non-retired homes that the given estates have together.
func CountHomes(db *gorm.DB, estateIDs []string) (homes int64, _ error) {
	const query = "SELECT COUNT(*) FROM properties p WHERE p.estate_id IN ? AND " + NotRetired
	return store.Value[int64](db, fmt.Sprintf("the count of the homes of %d estates", len(estateIDs)), query, estateIDs)
}

// EstateSize holds an estate's numbers of buildings, stairwells and households, and its floor area.
type EstateSize struct {
	Buildings, Units int
	Households       int           // number of dwellings
	Area             quantity.Area // total floor area of the homes whose area is known
	WithoutArea      int64         // number of homes whose area is unknown
}

const placesOfEstates = `SELECT e.id,
(SELECT COUNT(*) FROM buildings b WHERE b.estate_id = e.id AND ` + livingBuilding + `) AS buildings,
(SELECT COUNT(*) FROM units u WHERE u.estate_id = e.id AND u.label <> '' AND ` + livingUnit + `) AS units
FROM estates e WHERE e.id IN ?`

// ReadSizes returns the sizes of the given estates, keyed by estate id.
func ReadSizes(db *gorm.DB, estateIDs []string) (map[string]EstateSize, error) {
	homes, err := SumHomes(db, estateIDs)
	if err != nil {
		return nil, err
	}
	var rows []struct {
		ID               string
		Buildings, Units int
	}
	if err := db.Raw(placesOfEstates, estateIDs).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the buildings of %d estates: %w", len(estateIDs), err)
	}
	sizes := make(map[string]EstateSize, len(rows))
	for _, r := range rows {
		sizes[r.ID] = EstateSize{r.Buildings, r.Units, int(homes[r.ID].Dwellings), homes[r.ID].Area,
			homes[r.ID].WithoutArea}
	}
	return sizes, nil
}
