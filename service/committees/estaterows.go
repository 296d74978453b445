package committees

import (
	"gongdi/service/registry"
)

// RowsOfEstate move with an estate.
var RowsOfEstate = []registry.EstateRows{{Table: "resident_bodies"}, {Table: "foundings"}}
