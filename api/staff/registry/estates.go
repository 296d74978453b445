package registry

import (
	"context"
	"net/http"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

type estateBody struct {
	ID         string        `json:"id"`
	Name       string        `json:"name"`
	AreaCode   string        `json:"area"`
	Community  string        `json:"community" doc:"empty when it is not known"`
	BuiltYear  *int          `json:"built_year" nullable:"true"`
	AcceptedOn quantity.Date `json:"accepted_on" doc:"the day of completion; empty until then"`
	Properties int64         `json:"properties"`
	Incomplete int64         `json:"incomplete"`
	Area       quantity.Area `json:"area_m2" doc:"of the homes whose area is known"`
	CreatedAt  time.Time     `json:"created_at"`
}

type estatePath struct {
	api.Page
	ID string `path:"id"`
}

func (h *handlers) registerEstates(a *api.API) {
	const tag = "房屋档案"
	api.Handle(a, staff.GetRoute("/estates", tag, "estates of one's area", model.ReadRegistry), h.listEstates)
	api.Handle(a, h.OnEstate(staff.NewRoute(http.MethodPatch, "/estates/{id}", tag,
		"set when an estate was built, and when its renovation was accepted", model.EditRegistry)), h.dateEstate)
	api.Handle(a, h.OnEstate(staff.GetRoute("/estates/{id}/buildings", tag, "the buildings of an estate",
		model.ReadRegistry)),
		h.listBuildings)
	api.Handle(a, h.OnEstate(staff.GetRoute("/estates/{id}/units", tag, "the stairwells of an estate",
		model.ReadRegistry)),
		h.listUnits)
}

func (h *handlers) dateEstate(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body struct {
		BuiltYear  *int    `json:"built_year,omitempty"`
		AcceptedOn *string `json:"accepted_on,omitempty" maxLength:"10" doc:"a day, or empty to take it back"`
		Reason     string  `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[estateDatesBody], error) {
	d := registry.Dates{BuiltYear: in.Body.BuiltYear, Reason: in.Body.Reason}
	if in.Body.AcceptedOn != nil {
		day := quantity.Date(*in.Body.AcceptedOn)
		d.AcceptedOn = &day
	}
	e, err := h.Registry.DateEstate(ctx, api.Caller(ctx), in.ID, d)
	if err != nil {
		return nil, err
	}
	return api.Answer(estateDatesBody{ID: e.ID, BuiltYear: e.BuiltYear, AcceptedOn: e.AcceptedOn}), nil
}

type estateDatesBody struct {
	ID         string        `json:"id"`
	BuiltYear  *int          `json:"built_year" nullable:"true"`
	AcceptedOn quantity.Date `json:"accepted_on"`
}

func toPage(p api.Page) registry.Page { return registry.Page{Offset: p.Offset(), Limit: p.PageSize} }

func (h *handlers) listEstates(ctx context.Context, in *struct {
	api.Page
	Q string `query:"q" maxLength:"60" doc:"a part of the name"`
}) (*api.Body[api.List[estateBody]], error) {
	estates, total, err := h.Registry.EstatesOf(ctx, api.Caller(ctx), in.Q, toPage(in.Page))
	if err != nil {
		return nil, err
	}
	return api.Answer(api.ListOf(estates, total, func(e registry.Estate) estateBody {
		return estateBody{
			ID: e.ID, Name: e.Name, AreaCode: e.AreaCode, Community: e.Community, BuiltYear: e.BuiltYear,
			AcceptedOn: e.AcceptedOn,
			Properties: e.Homes, Incomplete: e.Incomplete, Area: e.Area, CreatedAt: e.CreatedAt,
		}
	})), nil
}

func (h *handlers) listBuildings(ctx context.Context, in *estatePath) (*api.Body[api.List[registry.Building]], error) {
	return api.AnswerPage(h.Registry.Buildings(ctx, in.ID, toPage(in.Page)))
}

func (h *handlers) listUnits(ctx context.Context, in *estatePath) (*api.Body[api.List[registry.Unit]], error) {
	return api.AnswerPage(h.Registry.Units(ctx, in.ID, toPage(in.Page)))
}
