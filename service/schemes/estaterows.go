package schemes

import (
	"gongdi/service/registry"
)

// RowsOfEstate lists the tables of this package whose rows move with an estate when it is moved to another area.
var RowsOfEstate = []registry.EstateRows{{Table: "schemes", Words: "改造方案"}}

// RefreshLabels updates the scope label of schemes after a place is renamed. This is safe because no version's digest
// covers the label.
var RefreshLabels = registry.RefreshLabels("schemes", "scope_label", "scope_id", "estate_id = @estate")
