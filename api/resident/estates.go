package resident

import (
	"context"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/system/practice"
)

// doorBody describes a home without any data about its owners.
type doorBody struct {
	ID       string    `json:"id"`
	Label    string    `json:"label"`
	Building string    `json:"building"`
	Unit     string    `json:"unit"`
	Floor    *int      `json:"floor" nullable:"true"`
	Room     string    `json:"room"`
	Use      model.Use `json:"use" enum:"@use," doc:"what the home is used for; empty if the use is not known"`
}

func (h *handlers) registerEstates(a *api.API) {
	const tag = "小区与房屋"
	api.Handle(a, getRoute("/estates", tag, "estates, to find one's home"), h.listEstates)
	api.Handle(a, getRoute("/estates/{id}/units", tag, "the stairwells of an estate in walking order"), h.listUnits)
	api.Handle(a, getRoute("/estates/{id}/properties", tag, "the homes of an estate in walking order"), h.listProperties)
}

type estateChoicesBody struct {
	api.List[registry.EstateName]
	Practice *registry.EstateName `json:"practice,omitempty" doc:"the made-up practice estate (体验小区) for WeChat's reviewers; present while that estate is open"`
}

func (h *handlers) listEstates(ctx context.Context, in *struct {
	api.Page
	Q string `query:"q" maxLength:"60" doc:"a part of the estate's name to search for"`
}) (*api.Body[estateChoicesBody], error) {
	page, err := api.AnswerPage(h.Registry.Estates(ctx, in.Q, registry.Page{Offset: in.Offset(), Limit: in.PageSize}))
	if err != nil {
		return nil, err
	}
	body := estateChoicesBody{List: page.Body}
	round, err := h.Practice.ReadRound(ctx)
	if round.EstateID != "" {
		body.Practice = &registry.EstateName{ID: round.EstateID, Name: practice.EstateName, Community: practice.CommunityName}
	}
	return api.Answer(body), err
}

// listDoorBody is a page of homes.
type listDoorBody struct {
	api.List[doorBody]
	NoDocuments bool `json:"no_documents,omitempty" doc:"true if the estate's owners' list has no document numbers, so that id_last6 cannot match"`
}

func (h *handlers) listProperties(ctx context.Context, in *struct {
	api.Page
	ID       string `path:"id"`
	Building string `query:"building" maxLength:"64" doc:"the building's label in any spelling, such as 1栋 or 1号楼"`
	Unit     string `query:"unit" maxLength:"64" doc:"the stairwell's label in any spelling, such as 1单元 or 一单元"`
}) (*api.Body[listDoorBody], error) {
	page, err := h.Registry.Doors(ctx, registry.HomeFilter{
		EstateID: in.ID, Building: in.Building, Unit: in.Unit, Page: registry.Page{Offset: in.Offset(), Limit: in.PageSize},
	})
	if err != nil {
		return nil, err
	}
	return api.Answer(listDoorBody{api.ListOf(page.Doors, page.Total, newDoorBody), page.NoDocuments}), nil
}

type unitBody struct {
	ID         string `json:"id"`
	BuildingID string `json:"building_id"`
	Building   string `json:"building"`
	Unit       string `json:"unit"`
	Homes      int64  `json:"homes"`
}

func (h *handlers) listUnits(ctx context.Context, in *struct {
	api.Page
	ID string `path:"id"`
}) (*api.Body[api.List[unitBody]], error) {
	units, total, err := h.Registry.Units(ctx, in.ID, registry.Page{Offset: in.Offset(), Limit: in.PageSize})
	return api.ConvertPage(units, total, err, func(u registry.Unit) unitBody {
		return unitBody{ID: u.ID, BuildingID: u.BuildingID, Building: u.Building, Unit: u.Unit, Homes: u.Homes}
	})
}

func newDoorBody(p registry.Property) doorBody {
	return doorBody{ID: p.ID, Label: p.Label, Building: p.Building, Unit: p.Unit, Floor: p.Floor, Room: p.Room,
		Use: p.Use}
}
