// Package access defines, in SQL, which rows a member of staff may reach: those of their area, and for a grid
// worker those of their buildings. Its values are query arguments. model.Caller.Covers is the rule for one row.
package access

import (
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/model"
)

// Area is the argument of "area_code BETWEEN ?": the codes of an area and of all its parts.
// SQLite prefers an index on that column to most others; write +area_code where it should not.
func Area(code string) clause.Expr { return gorm.Expr("? AND ?", code, code+"~") }

// WhereArea returns the whole condition on a column, with plain arguments that store.Query takes too.
func WhereArea(column, code string) (condition string, args []any) {
	codes := Area(code)
	return column + " BETWEEN " + codes.SQL, codes.Vars
}

// GridBuilding is the condition that a grid worker looks after the building whose id is in a column.
// It is true for every other role.
func GridBuilding(caller model.Caller, column string) clause.Expr {
	return inGrid(caller, column, "id")
}

// GridEstate is the condition that a grid worker has a building in the estate whose id is in a column.
// It is true for every other role.
func GridEstate(caller model.Caller, column string) clause.Expr {
	return inGrid(caller, column, "estate_id")
}

func inGrid(caller model.Caller, column, key string) clause.Expr {
	if caller.Role != model.RoleGrid {
		return gorm.Expr("1 = 1")
	}
	return gorm.Expr(column+" IN (SELECT gb."+key+
		" FROM staff_buildings gs JOIN buildings gb ON gb.id = gs.building_id WHERE gs.staff_id = ?)", caller.ID)
}
