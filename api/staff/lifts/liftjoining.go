package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
)

func (h *handlers) registerJoining(a *api.API) {
	const tag, path = "加装电梯", "/lift-plans/{id}/buy-in"
	api.HandleOn(a, h.onLift(staff.GetRoute(path, tag,
		"compute what homes that join later pay, and what the others get back", model.ReadLifts)), h.buyIn)
	api.Handle(a, h.onLift(staff.PostRoute(path, tag, "propose the revision that lets homes join", model.PlanLifts)),
		h.join)
	api.Handle(a, h.onLift(staff.DeleteRoute(path, tag,
		"propose a revision that cancels a buy-in which is not fully signed", model.PlanLifts)), h.cancelJoining)
}

func (h *handlers) buyIn(ctx context.Context, plan *model.LiftPlan, in *struct {
	api.IDPath
	PropertyIDs []string `query:"property_ids" maxItems:"200" doc:"the ids of the homes that would join; they must not yet take part in the lift"`
	Price       int64    `query:"price_fen" minimum:"0" maximum:"1000000000000" doc:"the price for each joining home, in place of the price computed from the plan"`
}) (*api.Body[api.List[lifts.JoiningEffect]], error) {
	newcomers := lifts.Newcomers{PropertyIDs: in.PropertyIDs, Price: quantity.Fen(in.Price)}
	return api.AnswerAll(h.Lifts.QuoteBuyIn(ctx, plan, newcomers))
}

func (h *handlers) join(ctx context.Context, in *struct {
	api.IDPath
	Body lifts.Newcomers
}) (*api.Body[OfficeLiftBody], error) {
	p, err := h.Lifts.Join(ctx, api.Caller(ctx), in.ID, in.Body)
	return h.officeLift(ctx, p, err)
}

func (h *handlers) cancelJoining(ctx context.Context, in *api.IDPath) (*api.Body[OfficeLiftBody], error) {
	p, err := h.Lifts.CancelJoining(ctx, api.Caller(ctx), in.ID)
	return h.officeLift(ctx, p, err)
}
