// Package reports serves the staff routes for the overview, search, reports, exports and assessment.
package reports

import (
	"gongdi/api"
)

type handlers struct{ Services }

// Register declares the routes of this package.
func Register(a *api.API, s Services) {
	h := &handlers{Services: s}
	h.registerTodo(a)
	h.registerBoard(a)
	h.registerOverview(a)
	h.registerAssessments(a)
	h.registerSupervision(a)
	h.registerReports(a)
	h.registerExports(a)
	h.registerSearch(a)
	h.registerFirstDay(a)
}
