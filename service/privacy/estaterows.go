package privacy

import (
	"gongdi/service/registry"
)

// RowsOfEstate lists this package's tables whose rows copy their estate's area code and must move with the estate.
var RowsOfEstate = []registry.EstateRows{
	{Table: "data_requests", Where: "property_id IN (SELECT id FROM properties WHERE estate_id = @estate)"},
}
