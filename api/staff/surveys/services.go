package surveys

import (
	"gongdi/internal/files"
	"gongdi/service/complaints"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Complaints *complaints.Service
	Files      *files.Service
	Identity   *identity.Service
	Registry   *registry.Service
	Surveys    *surveys.Service
	Voting     *voting.Service
}
