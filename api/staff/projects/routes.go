// Package projects serves the staff routes for the renewal of estates: eligibility, schemes, projects, long-term
// management, and records of votes, surveys and publicity periods held without Gongdi (线下登记).
package projects

import (
	"gongdi/api"
	"gongdi/api/app"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerCandidates(a)
	h.registerProjects(a)
	h.registerManagements(a)
	h.registerSchemes(a)
	h.registerOutsideRecords(a)
}
