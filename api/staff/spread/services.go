package spread

import (
	"gongdi/internal/files"
	"gongdi/service/doorcode"
	"gongdi/service/identity"
	"gongdi/service/lifts"
	"gongdi/service/messages"
	"gongdi/service/notices"
	"gongdi/service/privacy"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// Services are those that the routes of this package use.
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
