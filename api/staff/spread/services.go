package spread

import (
	"gongdi/internal/files"
	"gongdi/service/doorcode"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/privacy"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// Services holds the services that the routes of this package use.
type Services struct {
	Codes    *doorcode.Service
	Files    *files.Service
	Identity *identity.Service
	Lifts    *lifts.Service
	Messages *messages.Service
	Notices  *notices.Service
	Privacy  *privacy.Service
	Surveys  *surveys.Service
	Voting   *voting.Service
}
