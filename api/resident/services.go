package resident

import (
	"gongdi/internal/files"
	"gongdi/service/committees"
	"gongdi/service/complaints"
	"gongdi/service/doubts"
	"gongdi/service/funds"
	"gongdi/service/funds/collection"
	"gongdi/service/funds/settlement"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/privacy"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/reporting"
	"gongdi/service/schemes"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/surveys"
	"gongdi/service/system"
	"gongdi/service/system/practice"
	"gongdi/service/voting"
	"gongdi/service/waiting"
)

// Services holds the services that the resident routes use.
type Services struct {
	Bindings    *binding.Service
	Collections *collection.Service
	Committees  *committees.Service
	Complaints  *complaints.Service
	Doubts      *doubts.Service
	Files       *files.Service
	Funds       *funds.Service
	Identity    *identity.Service
	Lifts       *lifts.Service
	Messages    *messages.Service
	Notices     *notices.Service
	Practice    *practice.Service
	Privacy     *privacy.Service
	Projects    *projects.Service
	Registry    *registry.Service
	Reporting   *reporting.Service
	Schemes     *schemes.Service
	Settlements *settlement.Service
	Surveys     *surveys.Service
	System      *system.Service
	Voting      *voting.Service
	Waiting     *waiting.Service
}
