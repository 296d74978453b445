// Package projects serves the staff routes for schemes, projects and estate management.
package projects

import (
	"gongdi/api"
)

type handlers struct{ Services }

// Register declares the routes of this package.
func Register(a *api.API, s Services) {
	h := &handlers{Services: s}
	h.registerProjectPage(a)
	h.registerCandidates(a)
	h.registerProjects(a)
	h.registerManagements(a)
	h.registerSchemes(a)
	h.registerOutsideRecords(a)
}
