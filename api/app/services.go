// Package app declares the services that the handlers, commands and jobs share.
package app

import (
	"gongdi/internal/files"
	"gongdi/internal/wechat"
	"gongdi/service/assessment"
	"gongdi/service/committees"
	"gongdi/service/complaints"
	"gongdi/service/doorcode"
	"gongdi/service/doubts"
	"gongdi/service/funds"
	"gongdi/service/funds/bank"
	"gongdi/service/funds/collection"
	"gongdi/service/funds/settlement"
	"gongdi/service/jobs"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/outside"
	"gongdi/service/privacy"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/registry/importing"
	"gongdi/service/registry/representation"
	"gongdi/service/registry/rollquestion"
	"gongdi/service/reporting"
	"gongdi/service/schemes"
	"gongdi/service/support/audit"
	"gongdi/service/support/calendar"
	"gongdi/service/support/corrections"
	"gongdi/service/support/county"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/support/safety"
	"gongdi/service/support/sms"
	"gongdi/service/support/versions"
	"gongdi/service/surveys"
	"gongdi/service/system"
	"gongdi/service/system/phonecheck"
	"gongdi/service/system/practice"
	"gongdi/service/voting"
	"gongdi/service/voting/texting"
	"gongdi/service/waiting"
)

// Services holds the application's services. server.New creates each of them once.
type Services struct {
	Assessment      *assessment.Service
	Audit           *audit.Log
	AuditTrail      *reporting.AuditTrail
	Calendar        *calendar.Service
	Codes           *doorcode.Service
	Committees      *committees.Service
	Complaints      *complaints.Service
	Corrections     *corrections.Service
	County          *county.Service
	PushReceiver    *wechat.PushReceiver
	Doubts          *doubts.Service
	Endings         *endings.Service
	Files           *files.Service
	Funds           *funds.Service
	Bank            *bank.Service
	Settlements     *settlement.Service
	Collections     *collection.Service
	Identity        *identity.Service
	Jobs            *jobs.Service
	Practice        *practice.Service
	Privacy         *privacy.Service
	Lifts           *lifts.Service
	Messages        *messages.Service
	Notices         *notices.Service
	PhoneChecks     *phonecheck.Service
	Outside         *outside.Service
	Projects        *projects.Service
	Questions       *rollquestion.Service
	Registry        *registry.Service
	Imports         *importing.Service
	Bindings        *binding.Service
	Representations *representation.Service
	Reporting       *reporting.Service
	Safety          *safety.Service
	Schemes         *schemes.Service
	SMS             *sms.Service
	Surveys         *surveys.Service
	System          *system.Service
	Texting         *texting.Service
	Voting          *voting.Service
	Versions        *versions.Service
	Waiting         *waiting.Service
}
