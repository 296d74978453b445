// Package voting serves the staff routes for motions, ballots, voter rolls and results.
package voting

import (
	"context"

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

// onPart makes a route load the motion in its path with the function find. It then calls has, which checks that the
// object in the path parameter partParam belongs to that motion.
func onPart(r api.Route, find func(context.Context, model.Caller, string) (*model.Motion, error), partParam string,
	has func(ctx context.Context, motionID, id string) error) api.RouteOn[*model.Motion] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Motion, error) {
		m, err := find(ctx, caller, param("id"))
		if err != nil {
			return nil, err
		}
		return m, has(ctx, m.ID, param(partParam))
	})
}
