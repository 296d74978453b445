package complaints

import (
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

// RowsOfEstate lists this package's tables whose area_code is a copy of their estate's, and so must be updated when the
// estate moves.
var RowsOfEstate = []registry.EstateRows{
	{Table: "complaints", Words: "诉求", Figures: figurelog.Cases, Subject: "area_code"},
	{Table: "complaint_alerts", Where: "complaint_id IN (SELECT id FROM complaints WHERE estate_id = @estate)"},
}
