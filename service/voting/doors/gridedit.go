package doors

import (
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
)

const (
	releasedKey       = "grid_buildings"
	assignedBuildings = `SELECT b.id, b.label, e.name AS estate, e.area_code, a.role, a.area_code AS staff_area
FROM staff_buildings s JOIN staff a ON a.id = s.staff_id JOIN buildings b ON b.id = s.building_id
JOIN estates e ON e.id = b.estate_id WHERE s.staff_id = ? ORDER BY e.name, b.sort_key`
)

// RefitGrid runs when a staff account's role or area is edited. It unassigns the buildings that the account may no
// longer look after as a grid worker (网格员). Reverting the edit restores those that are allowed again.
var RefitGrid = endings.Consequence{
	Tables: "staff_buildings",
	Apply: func(r *endings.Run) error {
		released, _, err := releaseUnfitBuildings(r)
		if err != nil {
			return err
		}
		return r.Save(releasedKey, released)
	},
	Revert: restoreReleasedBuildings,
}

func releaseUnfitBuildings(r *endings.Run) (released []string, remaining int, _ error) {
	var rows []struct {
		GridBuilding
		AreaCode, StaffArea string
		Role                model.Role
	}
	if err := r.Tx.Raw(assignedBuildings, r.SubjectID).Scan(&rows).Error; err != nil {
		return nil, 0, fmt.Errorf("list the buildings of account %s: %w", r.SubjectID, err)
	}
	for _, b := range rows {
		if b.Role != model.RoleGrid || !model.IsWithinArea(b.AreaCode, b.StaffArea) {
			released = append(released, b.ID)
			r.Describe("不再负责%s%s，须由社区另行分配", b.Estate, b.Label)
		}
	}
	err := r.Tx.Exec("DELETE FROM staff_buildings WHERE staff_id = ? AND building_id IN ?", r.SubjectID, released).Error
	if err != nil {
		return nil, 0, fmt.Errorf("release the buildings of account %s: %w", r.SubjectID, err)
	}
	return released, len(rows) - len(released), nil
}

func restoreReleasedBuildings(r *endings.Run) error {
	var released []string
	if err := r.Load(releasedKey, &released); err != nil {
		return err
	}
	for _, id := range released {
		row := model.StaffBuilding{StaffID: r.SubjectID, BuildingID: id}
		if err := store.CreateIfMissing(r.Tx, "restore the buildings of account "+r.SubjectID, &row); err != nil {
			return err
		}
	}
	_, remaining, err := releaseUnfitBuildings(r)
	if len(released) > 0 {
		r.Describe("恢复网格分工，共负责 %d 栋楼", remaining)
	}
	return err
}
