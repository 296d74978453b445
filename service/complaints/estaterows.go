package complaints

import (
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

// RowsOfEstate move with an estate.
var RowsOfEstate = []registry.EstateRows{
	{Table: "complaints", Words: "诉求", Figures: figurelog.Cases, Subject: "area_code"},
	{Table: "complaint_alerts", Where: "complaint_id IN (SELECT id FROM complaints WHERE estate_id = @estate)"},
}
