package server

import (
	"gongdi/api"
	"gongdi/api/staff/accounts"
	"gongdi/api/staff/committees"
	"gongdi/api/staff/complaints"
	"gongdi/api/staff/corrections"
	"gongdi/api/staff/endings"
	"gongdi/api/staff/funds"
	"gongdi/api/staff/lifts"
	"gongdi/api/staff/notices"
	"gongdi/api/staff/projects"
	"gongdi/api/staff/registry"
	"gongdi/api/staff/reports"
	"gongdi/api/staff/surveys"
	"gongdi/api/staff/system"
	"gongdi/api/staff/voting"
)

// registerStaff declares the office's routes, subject by subject.
func registerStaff(a *api.API, s *api.Services) {
	registry.Register(a, s)
	voting.Register(a, s)
	notices.Register(a, s)
	complaints.Register(a, s)
	surveys.Register(a, s)
	lifts.Register(a, s)
	funds.Register(a, s)
	projects.Register(a, s)
	committees.Register(a, s)
	corrections.Register(a, s)
	endings.Register(a, s)
	reports.Register(a, s)
	accounts.Register(a, s)
	system.Register(a, s)
}
