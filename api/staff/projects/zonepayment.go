package projects

import (
	"context"

	"gongdi/api"
	"gongdi/model/quantity"
)

// zonePayment is the payment progress (支付进度) of the budget that the projects of a renewal zone (片区) share.
type zonePayment struct {
	Paid   *int `json:"paid_bp" nullable:"true" example:"6000" doc:"hundredths of a percent; null while none is given and the zone's projects differ, or one that has begun has no share"`
	Given  bool `json:"given" doc:"by a clerk or an import, or agreed in place of such a share; otherwise it is the share on which the projects agree"`
	MaySet bool `json:"may_set,omitempty" doc:"the caller may give it. Of one project only"`

	On    quantity.Date `json:"given_on,omitempty" format:"date"`
	Stale bool          `json:"stale,omitempty" doc:"a project's share has changed since, and they do not agree"`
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
