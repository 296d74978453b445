// Package voting serves the staff routes for motions, ballots, voter rolls and results.
package voting

import (
	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/body/votebody"
	"gongdi/model"
)

type handlers struct {
	app.Services
	tallies votebody.TallyPages
}

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerMotions(a)
	h.registerAssemblies(a)
	h.registerContests(a)
	h.registerBallots(a)
	h.registerPapers(a)
	h.registerDoors(a)
	h.registerCalls(a)
	h.registerService(a)
	h.registerDoorContacts(a)
	h.registerSheets(a)
	h.registerPaperwork(a)
	h.registerCopies(a)
	h.registerServicePapers(a)
	h.registerCounting(a)
	h.registerChecklists(a)
	h.registerAttachments(a)
	h.rollChecks(a)
	h.registerCorrections(a)
	h.registerGrants(a)
	h.registerDisputes(a)
	h.registerResults(a)
	h.registerHolds(a)
	h.registerSMS(a)
}

// onMotion makes a route load the motion or owners' assembly (业主大会) whose ID is in its path before the handler runs.
// The caller must be allowed to see it. A single motion within an assembly is rejected; see onQuestion.
func (h *handlers) onMotion(r api.Route) api.RouteOn[*model.Motion] {
	return api.On(r, api.ByID(h.Voting.FindCurrent))
}
