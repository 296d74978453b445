// Package complaints serves the staff routes for cases (诉求件), their routing and hotline tickets.
package complaints

import (
	"gongdi/api"
	"gongdi/api/app"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerComplaints(a)
	h.caseSteps(a)
	h.registerActions(a)
	h.registerRouting(a)
	h.registerHotline(a)
}
