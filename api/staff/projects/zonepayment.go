package projects

import (
	"context"

	"gongdi/api"
	"gongdi/model/quantity"
)

// zonePayment is the payment progress (支付进度) of the budget that the projects of a renewal zone (片区) share.
type zonePayment struct {
	Paid   *int `json:"paid_bp" nullable:"true" example:"6000" doc:"the share of the zone's budget that is paid, in hundredths of a percent; null if none was entered and the zone's projects report different shares, or one that has begun reports none"`
	Given  bool `json:"given" doc:"true if paid_bp was entered by a clerk or an import, or is the projects' common share that replaced such a value; otherwise paid_bp is the share on which the projects agree"`
	MaySet bool `json:"may_set,omitempty" doc:"true if the caller may set paid_bp; only in responses with a single project"`

	On    quantity.Date `json:"given_on,omitempty" format:"date"`
	Stale bool          `json:"stale,omitempty" doc:"true if a project's share paid has changed since paid_bp was entered, and the zone's projects do not agree on one share"`
}

func (h *handlers) setZonePayment(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Paid *int `json:"paid_bp" nullable:"true" minimum:"0" maximum:"10000" example:"6000" doc:"the share of the zone's budget that is paid, in hundredths of a percent; null clears the value"`
	}
}) (*api.Body[projectBody], error) {
	v, err := h.Projects.SetZonePaid(ctx, api.Caller(ctx), in.ID, in.Body.Paid)
	return h.answerWithProject(ctx, v, err)
}
