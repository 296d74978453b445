package projects

import (
	"gongdi/internal/files"
	"gongdi/service/committees"
	"gongdi/service/funds/collection"
	"gongdi/service/notices"
	"gongdi/service/outside"
	"gongdi/service/projects"
	"gongdi/service/reporting"
	"gongdi/service/schemes"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Collections *collection.Service
	Committees  *committees.Service
	Endings     *endings.Service
	Files       *files.Service
	Notices     *notices.Service
	Outside     *outside.Service
	Projects    *projects.Service
	Reporting   *reporting.Service
	Schemes     *schemes.Service
	Voting      *voting.Service
}
