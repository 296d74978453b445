package projects

import (
	"gongdi/service/registry"
)

// RowsOfEstate lists this package's tables whose area_code must be updated when their estate moves to another area.
var RowsOfEstate = []registry.EstateRows{{Table: "projects", Words: "改造项目"}, {Table: "estate_managements"}}
