package registry

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/registry/importing"
)

// registerHomeChanges declares the routes that add a home, remove a home and record a change of ownership.
func (h *handlers) registerHomeChanges(a *api.API) {
	const tag = "房屋档案"
	api.Handle(a, staff.OnEstate(h.Registry, staff.CreateRoute("/estates/{id}/properties", tag,
		"add a home that the list left out", model.EditRegistry)), h.addHome)
	api.Handle(a, h.onHome(staff.PostRoute("/properties/{id}/remove", tag,
		"delete a home that was added by hand in error and that nothing refers to", model.EditRegistry)), h.removeHome)
	api.Handle(a, h.onHome(staff.PostRoute("/properties/{id}/transfer", tag,
		"record a sale, an inheritance or a gift", model.EditRegistry)), h.transferHome)
}

type newHomeBody struct {
	Building    string                     `json:"building" minLength:"1" maxLength:"40"`
	Unit        string                     `json:"unit,omitempty" maxLength:"40"`
	Room        string                     `json:"room" minLength:"1" maxLength:"40"`
	Floor       *int                       `json:"floor,omitempty" minimum:"-99999" maximum:"999999"`
	Use         *model.Use                 `json:"use,omitempty" enum:"@use"`
	Area        *api.Area                  `json:"area_m2,omitempty"`
	AreaSource  *model.AreaSource          `json:"area_source,omitempty" enum:"@area_source"`
	Certificate *string                    `json:"certificate,omitempty" maxLength:"100"`
	Tenure      *model.Tenure              `json:"tenure,omitempty" enum:"@tenure"`
	Owners      []registry.OwnerCorrection `json:"owners,omitempty" maxItems:"200"`
	Reason      string                     `json:"reason" minLength:"1" maxLength:"400"`
}

func (h *handlers) addHome(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body newHomeBody
}) (*api.Body[sheetBody], error) {
	b := &in.Body
	return answerWithSheet(h.Imports.AddHome(ctx, api.Caller(ctx), in.ID, importing.NewHome{
		Building: b.Building, Unit: b.Unit, Room: b.Room,
		Correction: registry.Correction{
			Area: (*quantity.Area)(b.Area), AreaSource: b.AreaSource, Owners: b.Owners, Floor: b.Floor, Use: b.Use,
			Certificate: b.Certificate, Tenure: b.Tenure, Reason: b.Reason,
		},
	}))
}

func (h *handlers) removeHome(ctx context.Context, in *staff.ReasonBody) (*api.Nothing, error) {
	return nil, h.Imports.RemoveHome(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
}

// transferBody gives the request its name in the API description.
type transferBody registry.Transfer

func (h *handlers) transferHome(ctx context.Context, in *struct {
	staff.EndingPath
	Body transferBody
}) (*api.Body[sheetBody], error) {
	consequences, err := h.Registry.TransferHome(ctx, api.Caller(ctx), in.ID, registry.Transfer(in.Body), in.DryRun)
	if err != nil {
		return nil, err
	}
	return h.answerWithNewOwners(ctx, in.ID, consequences)
}

// answerWithNewOwners returns the response for a home after a change of owners, or for a dry run of a change. It lists
// the running votes in which the former owners keep the right to vote.
func (h *handlers) answerWithNewOwners(ctx context.Context, id string,
	consequences []string) (*api.Body[sheetBody], error) {
	body, err := answerWithSheet(h.Registry.Home(ctx, api.Caller(ctx), id))
	if err != nil {
		return nil, err
	}
	body.Body.Consequences = consequences
	votes, err := h.Voting.Roll.ListRunningVotesOfHome(ctx, id)
	for _, m := range votes {
		body.Body.Votes = append(body.Body.Votes, stayingVote{ID: m.ID, Title: m.Title})
	}
	return body, err
}
