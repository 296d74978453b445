package funds

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/model"
)

func (h *handlers) registerNotedDeclines(a *api.API) {
	note := staff.PutRoute("/noted-declines", fundsTag,
		"record that an owner declined a collection or her lift share, or remove that record", model.EnterFunds)
	api.Handle(a, note, h.noteDecline)
}

func (h *handlers) noteDecline(ctx context.Context, in *struct {
	Body struct {
		PropertyID   string `json:"property_id" minLength:"1" maxLength:"64"`
		CollectionID string `json:"collection_id,omitempty" maxLength:"64"`
		PlanID       string `json:"lift_plan_id,omitempty" maxLength:"64" doc:"the id of the lift plan; send either this or collection_id"`
		PlanVersion  int    `json:"plan_version,omitempty" minimum:"1" maximum:"100000" doc:"with lift_plan_id: the version of the plan that the client read"`
		IsDeclined   bool   `json:"declined" doc:"true records that the home declined, and false removes that record; neither changes an owner's own answer"`
	}
}) (*struct{}, error) {
	b := in.Body
	caller := api.Caller(ctx)
	if (b.CollectionID == "") == (b.PlanID == "") {
		return nil, fault.InvalidField("body.collection_id", "请写明一项筹资，或者一个电梯方案，二者取一")
	}
	if b.PlanID != "" {
		plan, err := h.Funds.PurposeOf(ctx, caller, model.Purpose{Type: model.ForLift, ID: b.PlanID}, "body.lift_plan_id")
		if err != nil {
			return nil, err
		}
		return &struct{}{}, h.Funds.NoteLiftDecline(ctx, caller, plan, b.PlanVersion, b.PropertyID, b.IsDeclined)
	}
	c, err := h.Collections.FindCollection(ctx, caller, b.CollectionID)
	if err != nil {
		return nil, err
	}
	return &struct{}{}, h.Collections.NoteDecline(ctx, caller, c, b.PropertyID, b.IsDeclined)
}
