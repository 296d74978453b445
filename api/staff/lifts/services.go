package lifts

import (
	"gongdi/internal/files"
	"gongdi/service/complaints"
	"gongdi/service/doubts"
	"gongdi/service/funds"
	"gongdi/service/lifts"
	"gongdi/service/reporting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Complaints *complaints.Service
	Doubts     *doubts.Service
	Files      *files.Service
	Funds      *funds.Service
	Lifts      *lifts.Service
	Reporting  *reporting.Service
}
