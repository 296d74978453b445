package registry

import (
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// Errors returned for an operation on a retired (注销) home or estate.
var (
	ErrPropertyRetired = fault.New(fault.Conflict, "property_retired", "这一户已经注销；注销有误的，须由社区先撤回注销")
	ErrEstateRetired   = fault.New(fault.Conflict, "estate_retired", "这个小区已经注销；注销有误的，须先撤回注销")
)

// NotRetired is the SQL condition that a home p has not been retired (注销), either by itself or with its estate.
const NotRetired = "p.retired_at IS NULL"

// CheckNotRetired returns ErrPropertyRetired if the home is retired (注销). It locks the home's row, so the home cannot
// be retired until the transaction ends.
func CheckNotRetired(db *store.DB, tx *gorm.DB, propertyID string) error {
	p, err := store.LockOne[model.Property](db, tx, "home", "properties", propertyID)
	if err == nil && p.RetiredAt != nil {
		return ErrPropertyRetired
	}
	return err
}

// HomesAt is a subquery for the ids of the homes at a place: a home, stairwell, building or the estate itself.
func HomesAt(estateID, placeID string) clause.Expr {
	return gorm.Expr("(SELECT id FROM properties WHERE estate_id = ? AND ? IN (id, unit_id, building_id, estate_id))",
		estateID, placeID)
}
