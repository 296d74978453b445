package accounts

import (
	"gongdi/internal/files"
	"gongdi/service/privacy"
	"gongdi/service/reporting"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Audit      *audit.Log
	AuditTrail *reporting.AuditTrail
	County     *county.Service
	Endings    *endings.Service
	Files      *files.Service
	Identity   *identity.Service
	Privacy    *privacy.Service
}
