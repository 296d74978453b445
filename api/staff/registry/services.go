package registry

import (
	"gongdi/internal/files"
	"gongdi/service/complaints"
	"gongdi/service/funds"
	"gongdi/service/funds/collection"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/registry/importing"
	"gongdi/service/registry/representation"
	"gongdi/service/registry/rollquestion"
	"gongdi/service/reporting"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
	"gongdi/service/waiting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Bindings        *binding.Service
	Collections     *collection.Service
	Complaints      *complaints.Service
	Endings         *endings.Service
	Files           *files.Service
	Funds           *funds.Service
	Imports         *importing.Service
	Projects        *projects.Service
	Questions       *rollquestion.Service
	Registry        *registry.Service
	Reporting       *reporting.Service
	Representations *representation.Service
	Voting          *voting.Service
	Waiting         *waiting.Service
}
