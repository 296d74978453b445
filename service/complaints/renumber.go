package complaints

import (
	"gongdi/internal/store"
	"gongdi/service/registry/places"
	"gongdi/service/support/endings"
)

// FollowBuildingLabel returns the handler that runs when a building is renumbered, or the renumbering is undone. It
// replaces the building's number in the estate's cases, if the new label is a building number too. The texts that
// residents wrote are unchanged.
func FollowBuildingLabel() endings.Consequence {
	follow := func(r *endings.Run) error {
		before, after, err := places.ReadLabelChange(r)
		if err != nil || before == "" || after != buildingIn(after) { // Cases store only numbered buildings.
			return err
		}
		return store.Exec(r.Tx, "renumber the building of cases",
			"UPDATE complaints SET building = ? WHERE estate_id = ? AND building = ?", after, r.EstateID, before)
	}
	return endings.Consequence{Tables: "complaints", Apply: follow, Revert: follow}
}
