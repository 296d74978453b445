package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/registry"
)

func (h *handlers) registerDoorContacts(a *api.API) {
	r := staff.PostRoute("/motions/{id}/voters/{voter_id}/occupancy", "入户与纸质票",
		"record who lives in a home and its owner's postal address, as learnt at the door", model.VisitDoors)
	api.HandleOn(a, h.onVoter(r), h.setDoorContacts)
}

func (h *handlers) setDoorContacts(ctx context.Context, m *model.Motion, in *struct {
	VoterPath
	Body struct {
		PropertyID string `json:"property_id" maxLength:"64" doc:"the id of one of the voter's homes"`
		registry.DoorContacts
	}
}) (*api.Nothing, error) {
	home, err := h.Voting.Doors.FindVisitedHome(ctx, api.Caller(ctx), m, in.VoterID, in.Body.PropertyID)
	if err != nil {
		return nil, err
	}
	return nil, h.Registry.SetDoorContacts(ctx, api.Caller(ctx), home, in.Body.DoorContacts)
}
