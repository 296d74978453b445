package complaints

import (
	"fmt"

	"gongdi/service/registry/places"
	"gongdi/service/support/endings"
)

// FollowBuildingLabel keeps the cases of a renumbered building with it. What residents wrote stays.
func FollowBuildingLabel() endings.Consequence {
	follow := func(r *endings.Run) error {
		before, after, err := places.ReadLabelChange(r)
		if err != nil || before == "" || after != buildingIn(after) { // cases know numbered buildings only
			return err
		}
		if err := r.Tx.Exec("UPDATE complaints SET building = ? WHERE estate_id = ? AND building = ?",
			after, r.EstateID, before).Error; err != nil {
			return fmt.Errorf("renumber the building of cases: %w", err)
		}
		return nil
	}
	return endings.Consequence{Tables: "complaints", Apply: follow, Revert: follow}
}
