// Package resident is the API of the mini-program: the endpoints with which residents view and act on their own homes.
package resident

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/body/votebody"
	"gongdi/model"
)

type handlers struct {
	app.Services
	tallies votebody.TallyPages
}

// Register declares all residents' routes.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s, tallies: votebody.TallyPages{ForResidents: true}}
	h.registerSessions(a)
	h.registerHome(a)
	h.registerEstates(a)
	h.registerBindings(a)
	h.registerHousehold(a)
	h.registerMotions(a)
	h.registerEvidence(a)
	h.registerPapers(a)
	h.registerDisputes(a)
	h.registerGrants(a)
	h.rollChecks(a)
	h.registerInbox(a)
	h.ownData(a)
	h.registerNotices(a)
	h.registerMeetings(a)
	h.registerComplaints(a)
	h.registerDenials(a)
	h.registerLifts(a)
	h.registerFunds(a)
	h.registerSurveys(a)
	h.registerSchemes(a)
	h.registerWorks(a)
	h.registerFiles(a)
	registerSamples(a)
}

func (h *handlers) seesMotion(ctx context.Context, caller model.Caller, param api.Params) (*model.Motion, error) {
	return h.Voting.Authority.FindForResident(ctx, caller, param("id"))
}

func (h *handlers) maySeeMotion(ctx context.Context, caller model.Caller, param api.Params) error {
	return h.Voting.Authority.MaySee(ctx, caller, param("id"))
}

func newRoute(method, path, tag, name string) api.Route {
	return api.Route{Method: method, Path: "/api/v1" + path, Tag: tag, Name: name, Audience: api.Resident}
}

func getRoute(path, tag, name string) api.Route { return newRoute(http.MethodGet, path, tag, name) }

func postRoute(path, tag, name string) api.Route { return newRoute(http.MethodPost, path, tag, name) }

func putRoute(path, tag, name string) api.Route { return newRoute(http.MethodPut, path, tag, name) }

func deleteRoute(path, tag, name string) api.Route {
	return newRoute(http.MethodDelete, path, tag, name)
}

// createRoute returns a POST route whose success status is 201.
func createRoute(path, tag, name string) api.Route {
	r := postRoute(path, tag, name)
	r.Status = http.StatusCreated
	return r
}
