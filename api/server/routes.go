package server

import (
	"sync"

	"gongdi/api"
	"gongdi/api/public"
	"gongdi/api/resident"
	"gongdi/api/staff/accounts"
	"gongdi/api/staff/committees"
	"gongdi/api/staff/complaints"
	"gongdi/api/staff/corrections"
	"gongdi/api/staff/doubts"
	"gongdi/api/staff/endings"
	"gongdi/api/staff/funds"
	"gongdi/api/staff/lifts"
	"gongdi/api/staff/notices"
	"gongdi/api/staff/projects"
	"gongdi/api/staff/registry"
	"gongdi/api/staff/reports"
	"gongdi/api/staff/spread"
	"gongdi/api/staff/surveys"
	"gongdi/api/staff/system"
	"gongdi/api/staff/voting"
	"gongdi/service/registry/rollquestion"
)

// catalog returns the OpenAPI catalog that all servers of this process share.
var catalog = sync.OnceValue(func() *api.Catalog { return api.NewCatalog(Version) })

// registerRoutes declares all API routes, the health checks and the page behind printed QR codes. It hands each API
// package the services that it uses.
func (s *Server) registerRoutes() {
	resident.Register(s.API, resident.Services{
		Bindings: s.Bindings, Collections: s.Collections, Committees: s.Committees, Complaints: s.Complaints,
		Files: s.Files, Funds: s.Funds, Identity: s.Identity, Lifts: s.Lifts, Messages: s.Messages, Notices: s.Notices,
		Practice: s.Practice, Privacy: s.Privacy, Projects: s.Projects, Registry: s.Registry, Schemes: s.Schemes,
		Settlements: s.Settlements, Surveys: s.Surveys, System: s.System, Voting: s.Voting, Doubts: s.Doubts,
		Reporting: s.Reporting, Waiting: s.Waiting,
	})
	registry.Register(s.API, registry.Services{
		Bindings: s.Bindings, Collections: s.Collections, Complaints: s.Complaints, Endings: s.Endings, Files: s.Files,
		Funds: s.Funds, Imports: s.Imports, Projects: s.Projects, Registry: s.Registry, Reporting: s.Reporting,
		Questions:       &rollquestion.Service{Service: s.Registry},
		Representations: s.Representations, Voting: s.Voting, Waiting: s.Waiting,
	})
	voting.Register(s.API, voting.Services{
		Files: s.Files, Registry: s.Registry, Reporting: s.Reporting, Texting: s.Texting,
		Voting: s.Voting, Doubts: s.Doubts,
	})
	notices.Register(s.API, notices.Services{
		Bindings: s.Bindings, Calendar: s.Calendar, Codes: s.Codes, Files: s.Files, Messages: s.Messages,
		Lifts: s.Lifts, Notices: s.Notices, Safety: s.Safety, Surveys: s.Surveys, Voting: s.Voting,
	})
	complaints.Register(s.API, complaints.Services{
		Complaints: s.Complaints, Files: s.Files, Identity: s.Identity,
	})
	surveys.Register(s.API, surveys.Services{
		Complaints: s.Complaints, Files: s.Files, Identity: s.Identity, Registry: s.Registry, Surveys: s.Surveys,
		Voting: s.Voting,
	})
	spread.Register(s.API, spread.Services{
		Codes: s.Codes, Identity: s.Identity, Messages: s.Messages, Notices: s.Notices, Privacy: s.Privacy,
		Files: s.Files, Lifts: s.Lifts, Surveys: s.Surveys, Voting: s.Voting,
	})
	lifts.Register(s.API, lifts.Services{
		Complaints: s.Complaints, Doubts: s.Doubts, Files: s.Files, Funds: s.Funds, Lifts: s.Lifts, Reporting: s.Reporting,
	})
	funds.Register(s.API, funds.Services{
		Bank: s.Bank, Collections: s.Collections, Endings: s.Endings, Files: s.Files, Funds: s.Funds, Lifts: s.Lifts,
		Notices: s.Notices, Settlements: s.Settlements,
	})
	projects.Register(s.API, projects.Services{
		Collections: s.Collections, Committees: s.Committees, Endings: s.Endings, Files: s.Files, Notices: s.Notices,
		Projects: s.Projects, Reporting: s.Reporting, Schemes: s.Schemes, Voting: s.Voting, Outside: s.Outside,
	})
	committees.Register(s.API, committees.Services{
		Committees: s.Committees, Files: s.Files, Projects: s.Projects,
	})
	corrections.Register(s.API, corrections.Services{
		Assessment: s.Assessment, Complaints: s.Complaints, Corrections: s.Corrections, Files: s.Files,
		Lifts: s.Lifts, Notices: s.Notices, Privacy: s.Privacy, Projects: s.Projects, Voting: s.Voting,
	})
	doubts.Register(s.API, doubts.Services{Doubts: s.Doubts, Files: s.Files})
	endings.Register(s.API, endings.Services{
		Endings: s.Endings, Files: s.Files,
	})
	reports.Register(s.API, reports.Services{
		Assessment: s.Assessment, Files: s.Files, Jobs: s.Jobs, Registry: s.Registry, Reporting: s.Reporting,
	})
	accounts.Register(s.API, accounts.Services{
		Audit: s.Audit, AuditTrail: s.AuditTrail, County: s.County, Endings: s.Endings, Files: s.Files,
		Identity: s.Identity, Privacy: s.Privacy,
	})
	system.Register(s.API, system.Services{
		County: s.County, PhoneChecks: s.PhoneChecks, Practice: s.Practice, System: s.System, Texting: s.Texting,
	})
	public.Register(s.API, public.Services{
		Codes: s.Codes, PushReceiver: s.PushReceiver, Identity: s.Identity, Lifts: s.Lifts, Notices: s.Notices,
		PhoneChecks: s.PhoneChecks, Registry: s.Registry, Safety: s.Safety, Surveys: s.Surveys, System: s.System,
		Voting: s.Voting,
	}, s.handleEvent)
	s.API.Engine().GET("/healthz", answerAlive)
	s.API.Engine().GET("/readyz", s.serveReady)
	s.API.Engine().GET("/d/:scene", s.serveDoorPage)
}
