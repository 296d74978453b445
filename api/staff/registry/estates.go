package registry

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/versions"
)

// filePath identifies a file that is attached to an object.
type filePath struct {
	api.IDPath
	FileID string `path:"file_id"`
	api.Sized
}

type estatePath struct {
	api.Page
	ID string `path:"id"`
}

func (h *handlers) registerEstates(a *api.API) {
	const tag = "房屋档案"
	api.Handle(a, staff.GetRoute("/estates", tag, "list the estates of the caller's area",
		model.ReadRegistry), h.listEstates)
	api.Handle(a, staff.OnEstate(h.Registry, staff.GetRoute("/estates/{id}/page", tag,
		"an estate with its stage, votes, lifts, money, notices and open cases", model.ReadRegistry)).
		Versioned(versions.Estate), h.showEstatePage)
	api.Handle(a, staff.OnEstate(h.Registry, staff.GetRoute("/estates/{id}/way", tag,
		"an estate's stage, its next step, and what earlier stages lack", model.ReadRegistry)).Versioned(versions.Estate),
		h.showEstateWay)
	api.Handle(a, staff.OnEstate(h.Registry, staff.NewRoute(http.MethodPatch, "/estates/{id}", tag,
		"rename an estate, move it to another community, or set its dates or area sources",
		model.EditRegistry)).Versioned(versions.Estate), h.changeEstate)
	api.Handle(a, staff.OnEstate(h.Registry, staff.GetRoute("/estates/{id}/buildings", tag, "the buildings of an estate",
		model.ReadRegistry)),
		h.listBuildings)
	api.Handle(a, staff.OnEstate(h.Registry, staff.GetRoute("/estates/{id}/units", tag, "the stairwells of an estate",
		model.ReadRegistry)),
		h.listUnits)
}

func (h *handlers) changeEstate(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		BuiltYear  *int    `json:"built_year,omitempty"`
		AcceptedOn *string `json:"accepted_on,omitempty" maxLength:"10" doc:"the day of the final acceptance of the works (竣工验收); an empty string clears it"`
		Name       *string `json:"name,omitempty" maxLength:"60"`
		AreaCode   *string `json:"area_code,omitempty" maxLength:"12" doc:"the code of another community of the same street, to move the estate to; only the street may do this"`
		staff.EndingFields

		AreaSource model.AreaSource `json:"area_source,omitempty" enum:"@area_source" doc:"the area source to set on those homes in property_ids that have none"`
		Homes      []string         `json:"property_ids,omitempty" maxItems:"5000"`
	}
}) (*api.Body[estateDatesBody], error) {
	d := registry.Dates{BuiltYear: in.Body.BuiltYear, Reason: in.Body.Reason}
	if in.Body.AcceptedOn != nil {
		d.AcceptedOn = new(quantity.Date(*in.Body.AcceptedOn))
	}
	change := registry.EstateChange{
		Dates: d, Name: in.Body.Name, AreaCode: in.Body.AreaCode, Request: in.Body.ToRequest("", in.ID, "", nil),
	}
	if in.Body.AreaSource != "" || len(in.Body.Homes) > 0 {
		change.Areas = &registry.AreaSourcing{Source: in.Body.AreaSource, Homes: in.Body.Homes}
	}
	e, ending, err := h.Registry.ChangeEstate(ctx, api.Caller(ctx), in.ID, change, in.DryRun)
	if err != nil {
		return nil, err
	}
	body := estateDatesBody{ID: e.ID, BuiltYear: e.BuiltYear, AcceptedOn: e.AcceptedOn, Name: e.Name, AreaCode: e.AreaCode}
	if ending != nil {
		body.Ending = new(staff.NewEndingBody(*ending))
	}
	return api.Answer(body), nil
}

type estateDatesBody struct {
	ID         string            `json:"id"`
	BuiltYear  *int              `json:"built_year" nullable:"true"`
	AcceptedOn quantity.Date     `json:"accepted_on"`
	Name       string            `json:"name"`
	AreaCode   string            `json:"area_code"`
	Ending     *staff.EndingBody `json:"ending,omitempty" doc:"the record of the change (变更登记), if the name or the community changed"`
}

func toPage(p api.Page) registry.Page { return registry.Page{Offset: p.Offset(), Limit: p.PageSize} }

func (h *handlers) listEstates(ctx context.Context, in *struct {
	api.Page
	registry.EstateFilter
}) (*api.Body[api.List[registry.Estate]], error) {
	return api.AnswerPage(h.Registry.FindEstates(ctx, api.Caller(ctx), in.EstateFilter, toPage(in.Page)))
}

func (h *handlers) listBuildings(ctx context.Context, in *estatePath) (*api.Body[api.List[registry.Building]], error) {
	return api.AnswerPage(h.Registry.Buildings(ctx, in.ID, toPage(in.Page)))
}

func (h *handlers) listUnits(ctx context.Context, in *estatePath) (*api.Body[api.List[registry.Unit]], error) {
	return api.AnswerPage(h.Registry.Units(ctx, in.ID, toPage(in.Page)))
}
