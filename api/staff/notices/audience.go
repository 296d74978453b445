package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/notices"
)

func (h *handlers) registerAudience(a *api.API) {
	api.Handle(a, staff.GetRoute("/audience", staff.NoticesTag,
		"a place in one's area as an audience, with its number of homes", model.ReadOwnAccount), h.showAudience)
}

type audienceSize struct {
	notices.Audience
	Unverifiable int64 `json:"unverifiable_homes,omitempty" doc:"with survey_unit: the homes that such a survey asks and only a clerk can verify"`
	Offline      int64 `json:"offline_homes,omitempty" doc:"with owners: the homes of the whole place whose owners cannot take part by phone yet"`
}

func (h *handlers) showAudience(ctx context.Context, in *struct {
	Type      model.AudienceType `query:"type" required:"true" enum:"@audience"`
	ID        string             `query:"id" required:"true" maxLength:"64"`
	Buildings []string           `query:"building_ids,explode" maxItems:"100" doc:"of that estate"`
	Unit      model.SurveyUnit   `query:"survey_unit" enum:"@survey_unit" doc:"of a survey of the whole place that needs verified homes"`
	Owners    bool               `query:"owners" doc:"also count offline_homes"`
}) (*api.Body[audienceSize], error) {
	found, err := h.Notices.DescribeAudience(ctx, api.Caller(ctx), in.Type, in.ID, in.Buildings)
	if err != nil {
		return nil, err
	}
	size := audienceSize{Audience: found}
	if in.Unit != "" {
		size.Unverifiable, err = h.Surveys.CountUnverifiable(ctx, api.Caller(ctx), in.Type, in.ID, in.Unit)
	}
	if in.Owners && err == nil {
		size.Offline, err = h.Bindings.CountOwnersOffline(ctx, in.Type, in.ID)
	}
	return api.Answer(size), err
}
