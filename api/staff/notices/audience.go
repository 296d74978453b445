package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/notices"
)

func (h *handlers) registerAudience(a *api.API) {
	api.Handle(a, staff.GetRoute("/audience", staff.NoticesTag, "a place in one's area, with its number of homes",
		model.ReadOwnAccount), h.showAudience)
}

type audienceSize notices.Audience

func (h *handlers) showAudience(ctx context.Context, in *struct {
	Type      model.AudienceType `query:"type" required:"true" enum:"@audience"`
	ID        string             `query:"id" required:"true" maxLength:"64"`
	Buildings []string           `query:"building_ids,explode" maxItems:"100" doc:"of that estate"`
}) (*api.Body[audienceSize], error) {
	found, err := h.Notices.DescribeAudience(ctx, api.Caller(ctx), in.Type, in.ID, in.Buildings)
	if err != nil {
		return nil, err
	}
	return api.Answer(audienceSize(found)), nil
}
