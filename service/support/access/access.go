// Package access defines, in SQL, which rows a member of staff may access: those of their area and, for a grid worker
// (网格员), those of their buildings. Its values are used as query arguments. model.Caller.Covers is the rule for a single
// row.
package access

import (
	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/model"
)

// Area returns the argument of "area_code BETWEEN ?" that matches an area and all its sub-areas. For this condition
// SQLite tends to choose the index on area_code. If another index suits the query better, write +area_code to prevent
// that.
func Area(code string) clause.Expr { return gorm.Expr("? AND ?", code, code+"~") }

// WhereArea returns the SQL condition that the area code in column lies within the area with the given code. It returns
// plain SQL text and arguments, so that it can also be used with store.Query.
func WhereArea(column, code string) (condition string, args []any) {
	codes := Area(code)
	return column + " BETWEEN " + codes.SQL, codes.Vars
}

// GridBuilding returns an SQL condition that the building ID in column is assigned to the calling grid worker (网格员).
// For every other role the condition is always true.
func GridBuilding(caller model.Caller, column string) clause.Expr {
	return inGrid(caller, column, "id")
}

// GridEstate returns an SQL condition that the calling grid worker (网格员) has a building in the estate whose ID is in
// column. For every other role the condition is always true.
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
