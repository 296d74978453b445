package lifts

import (
	"gongdi/service/registry"
)

// RowsOfEstate move with an estate.
var RowsOfEstate = []registry.EstateRows{
	{Table: "lift_plans", Words: "加装电梯方案"},
	{Table: "lift_campaigns"},
	{Table: "lift_revisions", Where: "plan_id IN (SELECT id FROM lift_plans WHERE estate_id = @estate)"},
}

// RefreshLabels follows a renamed place, except where somebody has signed the agreement that prints the label.
var RefreshLabels = registry.RefreshLabels("lift_plans", "unit_label", "unit_id",
	"NOT EXISTS (SELECT 1 FROM lift_signatures s WHERE s.plan_id = lift_plans.id)")
