package accounts

import (
	"gongdi/internal/files"
	"gongdi/service/audit"
	"gongdi/service/county"
	"gongdi/service/endings"
	"gongdi/service/identity"
	"gongdi/service/privacy"
	"gongdi/service/reporting"
)

// Services are those that the routes of this package use.
type Services struct {
	Audit      *audit.Log
	AuditTrail *reporting.AuditTrail
	County     *county.Service
	Endings    *endings.Service
	Files      *files.Service
	Identity   *identity.Service
	Privacy    *privacy.Service
}
