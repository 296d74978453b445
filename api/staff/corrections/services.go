package corrections

import (
	"gongdi/internal/files"
	"gongdi/service/assessment"
	"gongdi/service/complaints"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/privacy"
	"gongdi/service/projects"
	"gongdi/service/support/corrections"
	"gongdi/service/voting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Assessment  *assessment.Service
	Complaints  *complaints.Service
	Corrections *corrections.Service
	Files       *files.Service
	Lifts       *lifts.Service
	Notices     *notices.Service
	Privacy     *privacy.Service
	Projects    *projects.Service
	Voting      *voting.Service
}
