package voting

import (
	"gongdi/internal/files"
	"gongdi/service/doubts"
	"gongdi/service/registry"
	"gongdi/service/reporting"
	"gongdi/service/voting"
	"gongdi/service/voting/texting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Doubts    *doubts.Service
	Files     *files.Service
	Registry  *registry.Service
	Reporting *reporting.Service
	Texting   *texting.Service
	Voting    *voting.Service
}
