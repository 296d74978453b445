package registry

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/events"
	"gongdi/service/registry/places"
	"gongdi/service/support/endings"
)

func (h *handlers) registerPlaces(a *api.API) {
	post := func(path, summary string) api.Route {
		return staff.PostRoute(path, "房屋档案", summary, model.EditRegistry)
	}
	api.Handle(a, h.onHome(post("/properties/{id}/retire", "propose to retire a home")), h.retireHome)
	api.Handle(a, staff.OnEstate(h.Registry, post("/estates/{id}/retire",
		"propose to retire an estate with its homes")), h.retireEstate)
	api.Handle(a, h.onHome(post("/properties/{id}/renumber",
		"change a home's address; another building or stairwell needs a second person")), h.renumberHome)
	api.Handle(a, h.onPlace(model.PlaceBuilding, post("/buildings/{id}/renumber", "change a building's label")),
		h.renumberPlace(events.RenumberBuilding))
	api.Handle(a, h.onPlace(model.PlaceUnit, post("/units/{id}/renumber", "change a stairwell's label")),
		h.renumberPlace(events.RenumberUnit))
}

// onPlace extends the route with a check that the building or stairwell in the path is in the caller's area.
func (h *handlers) onPlace(level model.PlaceType, r api.Route) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		_, err := h.Registry.PlaceInArea(ctx, caller, string(level), param("id"))
		return err
	}
	return r
}

type placeAnswer = api.Body[staff.EndingBody]

func (h *handlers) changePlace(ctx context.Context, q endings.Request, dryRun bool) (*placeAnswer, error) {
	return staff.AnswerWithEnding(h.Endings.Submit(ctx, api.Caller(ctx), q, dryRun))
}

func (h *handlers) retireHome(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		staff.EndingFields
		Cause string `json:"cause,omitempty" enum:"duplicate,demolished,joined"`
	}
}) (*placeAnswer, error) {
	return h.changePlace(ctx, in.Body.ToRequest(events.RetireHome, in.ID, in.Body.Cause, nil), in.DryRun)
}

func (h *handlers) retireEstate(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		staff.EndingFields
		Cause string `json:"cause,omitempty" enum:"duplicate,demolished" doc:"the cause of retiring the estate; an estate with a history, such as votes or projects, can be retired only as demolished"`
	}
}) (*placeAnswer, error) {
	return h.changePlace(ctx, in.Body.ToRequest(events.RetireEstate, in.ID, in.Body.Cause, nil), in.DryRun)
}

func (h *handlers) renumberHome(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		staff.EndingFields
		Room     string  `json:"room" minLength:"1" maxLength:"60"`
		Unit     *string `json:"unit,omitempty" maxLength:"60" doc:"the label of the home's new stairwell; unchanged if omitted, and empty for no stairwell"`
		Building *string `json:"building,omitempty" maxLength:"60" doc:"the label of the home's new building; unchanged if omitted"`
	}
}) (*placeAnswer, error) {
	to := places.Renumbering{Label: in.Body.Room, Unit: in.Body.Unit, Building: in.Body.Building}
	return h.changePlace(ctx, in.Body.ToRequest(events.RenumberHome, in.ID, "", to), in.DryRun)
}

type placeRenumbering struct {
	staff.EndingPath
	Body struct {
		staff.EndingFields
		Label string `json:"label" minLength:"1" maxLength:"60"`
	}
}

func (h *handlers) renumberPlace(kind string) func(context.Context, *placeRenumbering) (*placeAnswer, error) {
	return func(ctx context.Context, in *placeRenumbering) (*placeAnswer, error) {
		return h.changePlace(ctx, in.Body.ToRequest(kind, in.ID, "", places.Renumbering{Label: in.Body.Label}), in.DryRun)
	}
}
