// Package lifts serves the staff routes for lift plans, their official steps and their documents.
package lifts

import (
	"gongdi/api"
	"gongdi/api/app"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerLifts(a)
	h.registerLiftPage(a)
	h.registerWay(a)
	h.registerCompensation(a)
	h.registerOrganiser(a)
}
