// Package voting serves the office's routes for motions, ballots, rolls and results.
package voting

import (
	"gongdi/api"
	"gongdi/api/staff"
)

type handlers struct {
	staff.Handlers
	tallies api.TallyPages
}

// Register declares the routes of this package.
func Register(a *api.API, s *api.Services) {
	h := &handlers{Handlers: staff.Handlers{Services: s}}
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
	h.registerServicePapers(a)
	h.registerCounting(a)
	h.registerAttachments(a)
	h.rollChecks(a)
	h.registerCorrections(a)
	h.registerGrants(a)
	h.registerDisputes(a)
	h.registerResults(a)
	h.registerHolds(a)
	h.registerSMS(a)
	h.RegisterSpreads(a)
}
