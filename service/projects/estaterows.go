package projects

import (
	"gongdi/service/registry"
)

// RowsOfEstate move with an estate.
var RowsOfEstate = []registry.EstateRows{{Table: "projects", Words: "改造项目"}, {Table: "estate_managements"}}
