// Package lifts serves the office's routes for lift plans, their steps and papers.
package lifts

import (
	"gongdi/api"
	"gongdi/api/staff"
)

type handlers struct{ staff.Handlers }

// Register declares the routes of this package.
func Register(a *api.API, s *api.Services) {
	h := &handlers{Handlers: staff.Handlers{Services: s}}
	h.registerLifts(a)
	h.registerLiftPage(a)
}
