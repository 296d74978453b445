package notices

import (
	"gongdi/internal/files"
	"gongdi/service/doorcode"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/registry/binding"
	"gongdi/service/support/calendar"
	"gongdi/service/support/messages"
	"gongdi/service/support/safety"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Bindings *binding.Service
	Calendar *calendar.Service
	Codes    *doorcode.Service
	Files    *files.Service
	Lifts    *lifts.Service
	Messages *messages.Service
	Notices  *notices.Service
	Safety   *safety.Service
	Surveys  *surveys.Service
	Voting   *voting.Service
}
