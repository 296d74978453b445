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
)

// catalog returns the OpenAPI catalog that all servers of this process share.
var catalog = sync.OnceValue(func() *api.Catalog { return api.NewCatalog(Version) })

// registerRoutes declares all API routes, the health checks and the page behind printed QR codes.
func (s *Server) registerRoutes() {
	resident.Register(s.API, s.Services)
	registry.Register(s.API, s.Services)
	voting.Register(s.API, s.Services)
	notices.Register(s.API, s.Services)
	complaints.Register(s.API, s.Services)
	surveys.Register(s.API, s.Services)
	spread.Register(s.API, s.Services)
	lifts.Register(s.API, s.Services)
	funds.Register(s.API, s.Services)
	projects.Register(s.API, s.Services)
	committees.Register(s.API, s.Services)
	corrections.Register(s.API, s.Services)
	doubts.Register(s.API, s.Services)
	endings.Register(s.API, s.Services)
	reports.Register(s.API, s.Services)
	accounts.Register(s.API, s.Services)
	system.Register(s.API, s.Services)
	public.Register(s.API, s.Services, s.handleEvent)
	s.API.Engine().GET("/healthz", answerAlive)
	s.API.Engine().GET("/readyz", s.serveReady)
	s.API.Engine().GET("/d/:scene", s.serveDoorPage)
}
