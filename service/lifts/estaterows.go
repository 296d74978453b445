package lifts

import (
	"gongdi/service/registry"
)

// RowsOfEstate lists the tables of this package whose rows move with an estate when it is moved to another area.
var RowsOfEstate = []registry.EstateRows{
	{Table: "lift_plans", Words: "加装电梯方案"},
	{Table: "lift_campaigns"},
	{Table: "lift_revisions", Where: "plan_id IN (SELECT id FROM lift_plans WHERE estate_id = @estate)"},
}

// RefreshLabels updates the stairwell label of lift plans after a place is renamed. It skips plans with a signature,
// because the signed agreement prints the label.
var RefreshLabels = registry.RefreshLabels("lift_plans", "unit_label", "unit_id",
	"NOT EXISTS (SELECT 1 FROM lift_signatures s WHERE s.plan_id = lift_plans.id)")
