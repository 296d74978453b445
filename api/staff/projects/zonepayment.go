package projects

import (
	"context"

	"gongdi/api"
)

// zonePayment is the one share paid (支付进度) of a zone's shared budget.
type zonePayment struct {
	Paid   *int `json:"paid_bp" nullable:"true" example:"6000" doc:"hundredths of a percent; null while none is given and the zone's projects differ"`
	Given  bool `json:"given" doc:"by a clerk or an import; otherwise it is the share on which the projects agree"`
	MaySet bool `json:"may_set,omitempty" doc:"the caller may give it. Of one project only"`
}

func (h *handlers) setZonePayment(ctx context.Context, in *struct {
	ProjectPath
	Body struct {
		Paid *int `json:"paid_bp" nullable:"true" minimum:"0" maximum:"10000" example:"6000" doc:"hundredths of a percent; null takes it back"`
	}
}) (*api.Body[projectBody], error) {
	v, err := h.Projects.SetZonePaid(ctx, api.Caller(ctx), in.ID, in.Body.Paid)
	return h.answerWithProject(ctx, v, err)
}
