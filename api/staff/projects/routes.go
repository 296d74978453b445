// Package projects serves the office's routes for schemes, projects and estate management.
package projects

import (
	"gongdi/api"
	"gongdi/api/staff"
)

type handlers struct{ staff.Handlers }

// Register declares the routes of this package.
func Register(a *api.API, s *api.Services) {
	h := &handlers{Handlers: staff.Handlers{Services: s}}
	h.registerProjectPage(a)
	h.registerCandidates(a)
	h.registerProjects(a)
	h.registerManagements(a)
	h.registerSchemes(a)
}
