// Package complaints serves the office's routes for cases, their routing and hotline tickets.
package complaints

import (
	"gongdi/api"
	"gongdi/api/staff"
)

type handlers struct{ staff.Handlers }

// Register declares the routes of this package.
func Register(a *api.API, s *api.Services) {
	h := &handlers{Handlers: staff.Handlers{Services: s}}
	h.registerComplaints(a)
	h.caseSteps(a)
	h.registerRouting(a)
	h.registerHotline(a)
}
