package complaints

import (
	"gongdi/internal/files"
	"gongdi/service/complaints"
	"gongdi/service/support/identity"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Complaints *complaints.Service
	Files      *files.Service
	Identity   *identity.Service
}
