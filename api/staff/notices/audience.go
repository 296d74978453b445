package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerAudience(a *api.API) {
	api.Handle(a, staff.GetRoute("/audience", staff.NoticesTag, "a place in one's area, with its number of homes",
		model.ReadOwnAccount), h.showAudience)
}

type audienceSize struct {
	Label string `json:"label"`
	Homes int64  `json:"homes" doc:"without parking spaces and storage rooms"`

	EstateID string `json:"estate_id,omitempty" doc:"the estate that it is or lies in; absent for a street or community"`
}

func (h *handlers) showAudience(ctx context.Context, in *struct {
	Type model.AudienceType `query:"type" required:"true" enum:"@audience"`
	ID   string             `query:"id" required:"true" maxLength:"64"`
}) (*api.Body[audienceSize], error) {
	place, homes, err := h.Notices.CountAudience(ctx, api.Caller(ctx), in.Type, in.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(audienceSize{Label: place.Label, Homes: homes, EstateID: place.EstateID}), nil
}
