package public

import (
	"gongdi/internal/wechat"
	"gongdi/service/doorcode"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
	"gongdi/service/support/safety"
	"gongdi/service/surveys"
	"gongdi/service/system"
	"gongdi/service/system/phonecheck"
	"gongdi/service/voting"
)

// Services holds the services that the public routes use.
type Services struct {
	Codes        *doorcode.Service
	PushReceiver *wechat.PushReceiver
	Identity     *identity.Service
	Lifts        *lifts.Service
	Notices      *notices.Service
	PhoneChecks  *phonecheck.Service
	Registry     *registry.Service
	Safety       *safety.Service
	Surveys      *surveys.Service
	System       *system.Service
	Voting       *voting.Service
}
