package schemes

import (
	"gongdi/service/registry"
)

// RowsOfEstate move with an estate.
var RowsOfEstate = []registry.EstateRows{{Table: "schemes", Words: "改造方案"}}

// RefreshLabels follows a renamed place. No version's digest covers the label.
var RefreshLabels = registry.RefreshLabels("schemes", "scope_label", "scope_id", "estate_id = @estate")
