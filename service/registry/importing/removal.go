package importing

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

// ofHomes lists the tables whose rows are deleted together with a home when the import that created it is reverted.
var ofHomes = []string{
	"owners", "bindings", "property_changes", "roster_import_homes", "roll_answers", "questioned_owners",
}

// tableWords maps the tables that most often block the deletion of a place to the Chinese labels used in the error
// message.
var tableWords = map[string]string{
	"notices": "公告公示", "meetings": "会议", "motions": "表决", "roll_properties": "表决", "surveys": "问卷",
	"survey_homes": "问卷", "schemes": "改造方案", "projects": "项目", "complaints": "投诉", "lift_plans": "加装电梯方案",
	"staff_buildings": "网格员分工", "endings": "变更登记",
}

// removal deletes homes, and the stairwells and buildings that this leaves empty.
type removal struct {
	*Service
	tx      *gorm.DB
	refusal *fault.Error // the error to return if another record refers to a place
}

func (r removal) refuse(table string) error {
	if words := tableWords[table]; words != "" {
		return fault.New(fault.Conflict, r.refusal.Code, "已有"+words+"用到这些房屋或者所在的楼栋、小区，不能撤销；有误的请更正或者注销")
	}
	return r.refusal
}

const standingEndings = `SELECT id FROM endings WHERE (page_id IN @ids OR subject_id IN @ids)
AND status IN ('proposed', 'effective') LIMIT 1`

// placesAtOnce is the batch size, in ids, for checking whether any table still refers to homes, stairwells, buildings
// or estates that are about to be deleted.
const placesAtOnce = 20 * registry.BatchSize

// deletePlaces deletes the given rows from a table of places, such as homes or buildings, together with their former
// labels. It returns an error if a proposed or effective change record (变更登记) concerns one of them, or if a record of
// another kind still refers to one through one of the given columns.
func (r removal) deletePlaces(table string, ids []string, columns ...string) error {
	for some := range slices.Chunk(ids, placesAtOnce) {
		named := map[string]any{"ids": some}
		for _, column := range columns {
			referring, err := r.DB.FindReferringTable(r.tx, column, "SELECT id FROM "+table+" WHERE id IN @ids", named,
				"endings", "former_labels")
			if err != nil {
				return err
			}
			if referring != "" {
				return r.refuse(referring)
			}
		}
		var standing []string
		if err := r.tx.Raw(standingEndings, named).Scan(&standing).Error; err != nil {
			return fmt.Errorf("look for endings of %s: %w", table, err)
		}
		if len(standing) > 0 {
			return r.refuse("endings")
		}
		for _, rows := range []string{"former_labels WHERE place_id", table + " WHERE id"} {
			if err := r.tx.Exec("DELETE FROM "+rows+" IN ?", some).Error; err != nil {
				return fmt.Errorf("remove %s: %w", table, err)
			}
		}
	}
	return nil
}

// deleteEmpty deletes those of the given places that have no children, such as stairwells without homes. The argument
// inner names the children's table, and column names their foreign key.
func (r removal) deleteEmpty(table, column, inner string, ids []string) error {
	for some := range slices.Chunk(slicex.SortUnique(ids), registry.BatchSize) {
		var empty []string
		if err := r.tx.Raw("SELECT id FROM "+table+" WHERE id IN ? AND id NOT IN (SELECT "+column+" FROM "+inner+
			" WHERE "+column+" IN ?)", some, some).Scan(&empty).Error; err != nil {
			return fmt.Errorf("find empty %s: %w", table, err)
		}
		if err := r.deletePlaces(table, empty, column, "scope_id", "audience_id"); err != nil {
			return err
		}
	}
	return nil
}

// deleteHomes deletes the homes whose column has the given value, and the stairwells and buildings left empty. The
// variadic argument names further tables from which those homes' rows are deleted. It returns the ids of the homes'
// estates.
func (r removal) deleteHomes(column, value string, with ...string) (estates []string, _ error) {
	from := " FROM properties WHERE " + column + " = ?"
	var rows []struct{ ID, UnitID, BuildingID, EstateID string }
	if err := r.tx.Raw("SELECT id, unit_id, building_id, estate_id"+from, value).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the homes to remove: %w", err)
	}
	for _, table := range with {
		if err := r.tx.Exec("DELETE FROM "+table+" WHERE property_id IN (SELECT id"+from+")", value).Error; err != nil {
			return nil, fmt.Errorf("remove %s: %w", table, err)
		}
	}
	var homes, units, buildings []string
	for _, h := range rows {
		homes, units, buildings = append(homes, h.ID), append(units, h.UnitID), append(buildings, h.BuildingID)
		estates = slicex.AppendNew(estates, h.EstateID)
	}
	for _, id := range estates {
		if err := r.HomesLeaving(r.tx, id, homes); err != nil {
			return nil, err
		}
	}
	if err := r.deletePlaces("properties", homes, "property_id"); err != nil {
		return nil, err
	}
	if err := r.deleteEmpty("units", "unit_id", "properties", units); err != nil {
		return nil, err
	}
	if err := r.deleteEmpty("buildings", "building_id", "units", buildings); err != nil {
		return nil, err
	}
	return estates, figurelog.Record(r.tx, figurelog.Estate, estates...)
}
