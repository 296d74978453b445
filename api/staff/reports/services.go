package reports

import (
	"gongdi/internal/files"
	"gongdi/service/assessment"
	"gongdi/service/jobs"
	"gongdi/service/registry"
	"gongdi/service/reporting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Assessment *assessment.Service
	Files      *files.Service
	Jobs       *jobs.Service
	Registry   *registry.Service
	Reporting  *reporting.Service
}
