package registry

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
)

// Audience (范围) is the place to which a notice or the like is addressed: a street, community, estate, building or
// stairwell. Label is its display name and Around the id of the enclosing building or estate. EstateID is empty for a
// street or community.
type Audience struct{ ID, AreaCode, Label, Around, EstateID string }

var audiences = map[model.AudienceType]string{
	model.ToStreet: `SELECT code AS id, code AS area_code, name AS label, '' AS around FROM areas
WHERE code = ? AND type = 'street'`,
	model.ToCommunity: `SELECT code AS id, code AS area_code, name AS label, '' AS around FROM areas
WHERE code = ? AND type = 'community'`,
	model.ToEstate: `SELECT id, area_code, name AS label, '' AS around, id AS estate_id FROM estates
WHERE id = ? AND retired_at IS NULL`,
	model.ToBuilding: `SELECT b.id, e.area_code, CONCAT(e.name, b.label) AS label, e.id AS around, b.estate_id
FROM buildings b JOIN estates e ON e.id = b.estate_id WHERE b.id = ? AND e.retired_at IS NULL`,
	model.ToUnit: `SELECT u.id, e.area_code, CONCAT(e.name, b.label, u.label) AS label, b.id AS around,
u.estate_id FROM units u JOIN buildings b ON b.id = u.building_id
JOIN estates e ON e.id = u.estate_id WHERE u.id = ? AND e.retired_at IS NULL`,
}

// FindAudience returns the place that a member of staff has chosen as an audience (范围). It returns an invalid-field
// error if the place does not exist or lies outside the caller's area.
func FindAudience(ctx context.Context, db *store.DB, caller model.Caller, kind model.AudienceType,
	id string) (Audience, error) {
	query, known := audiences[kind]
	if !known {
		return Audience{}, fault.InvalidField("body.audience.type", "范围应为街道、社区、小区、楼栋或单元")
	}
	var p Audience
	err := db.Read(ctx).Raw(query, id).Take(&p).Error
	if errors.Is(err, gorm.ErrRecordNotFound) || err == nil && !caller.Covers(p.AreaCode) {
		return Audience{}, fault.InvalidField("body.audience.id", "没有找到这个范围，或者不在您的辖区之内")
	}
	if err != nil {
		return Audience{}, fmt.Errorf("find an audience: %w", err)
	}
	return p, nil
}

// HomesJoined is the SQL FROM clause that joins homes p to their estates e.
const HomesJoined = "FROM properties p JOIN estates e ON e.id = p.estate_id "

// InAudience holds, for each type of audience (范围, such as an estate or building), the SQL condition that selects its
// non-retired homes. The aliases are p for properties and e for estates. Each condition takes the audience's id.
var InAudience = map[model.AudienceType]string{
	model.ToStreet:    "e.area_code IN (SELECT code FROM areas WHERE ? IN (code, parent)) AND " + NotRetired,
	model.ToCommunity: "e.area_code = ? AND " + NotRetired,
	model.ToEstate:    "p.estate_id = ? AND " + NotRetired,
	model.ToBuilding:  "p.building_id = ? AND " + NotRetired,
	model.ToUnit:      "p.unit_id = ? AND " + NotRetired,
}

// WhereResponsible returns the SQL condition that selects the homes for which the caller is responsible: those in the
// caller's area and, for a grid worker (网格员), in the assigned buildings. The aliases are p for properties and e for
// estates.
func WhereResponsible(caller model.Caller) clause.Expr {
	return gorm.Expr("(e.area_code BETWEEN ?) AND ?", access.Area(caller.AreaCode),
		access.GridBuilding(caller, "p.building_id"))
}

// CheckArea returns fault.ErrNotFound if areaCode lies outside the caller's area.
func CheckArea(caller model.Caller, areaCode string) error {
	if !caller.Covers(areaCode) {
		return fault.ErrNotFound
	}
	return nil
}

// CheckReadable returns fault.ErrNotFound unless the object lies in the caller's area or is published to an area that
// contains the caller's.
func CheckReadable(caller model.Caller, areaCode string, published bool) error {
	if published && model.IsWithinArea(caller.AreaCode, areaCode) {
		return nil
	}
	return CheckArea(caller, areaCode)
}
