package privacy

import (
	"gongdi/service/registry"
)

// RowsOfEstate move with an estate.
var RowsOfEstate = []registry.EstateRows{
	{Table: "data_requests", Where: "property_id IN (SELECT id FROM properties WHERE estate_id = @estate)"},
}
