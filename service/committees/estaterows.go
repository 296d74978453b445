package committees

import (
	"gongdi/service/registry"
)

// RowsOfEstate lists this package's tables whose rows copy their estate's area code and must move with the estate.
var RowsOfEstate = []registry.EstateRows{{Table: "resident_bodies"}, {Table: "foundings"}}
