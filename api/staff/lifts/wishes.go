package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/lifts"
	"gongdi/service/support/versions"
)

func (h *handlers) registerWishes(a *api.API, tag string) {
	unit := func(ctx context.Context, caller model.Caller, param api.Params) (*lifts.Unit, error) {
		return h.Lifts.UnitOf(ctx, caller, param("unit_id"))
	}
	note := staff.PutRoute("/units/{unit_id}/lift-intents/{property_id}", tag,
		"note whether a home wants a lift, or take the note back", model.PlanLifts)
	api.HandleOn(a, api.On(note, unit), h.noteWish)
	deferral := staff.PutRoute("/units/{unit_id}/lift-deferral", tag,
		"draft no plan for a stairwell for now, with a reason that its owners read", model.PlanLifts)
	api.HandleOn(a, api.On(deferral, unit).Versioned(versions.LiftRequest), h.deferLift)
}

func (h *handlers) noteWish(ctx context.Context, u *lifts.Unit, in *struct {
	UnitID     string `path:"unit_id"`
	PropertyID string `path:"property_id"`
	Body       struct {
		Stance model.Stance `json:"stance" enum:"@noted_stance" doc:"what the owner said; none takes the note back. Neither changes an owner's own answer"`
	}
}) (*api.Nothing, error) {
	stance := in.Body.Stance
	if stance == "none" {
		stance = ""
	}
	return nil, h.Lifts.NoteWish(ctx, api.Caller(ctx), u, in.PropertyID, stance)
}

func (h *handlers) deferLift(ctx context.Context, u *lifts.Unit, in *struct {
	UnitID string `path:"unit_id"`
	Body   struct {
		Reason string `json:"reason" minLength:"1" maxLength:"200" doc:"why no plan is drafted; the stairwell's residents read it"`
	}
}) (*api.Nothing, error) {
	return nil, h.Lifts.Defer(ctx, api.Caller(ctx), u, in.Body.Reason)
}
