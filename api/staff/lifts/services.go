package lifts

import (
	"gongdi/internal/files"
	"gongdi/service/lifts"
	"gongdi/service/reporting"
)

// Services are those that the routes of this package use.
type Services struct {
	Files     *files.Service
	Lifts     *lifts.Service
	Reporting *reporting.Service
}
