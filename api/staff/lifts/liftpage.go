package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/lifts"
	"gongdi/service/registry"
)

// registerLiftPage declares a whole screen in one response, put together from the
// lists that can also be read one by one.
func (h *handlers) registerLiftPage(a *api.API) {
	api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}/page", "加装电梯",
		"a variant with its steps, who has signed and who was heard", model.ReadLifts)), h.liftPage)
}

type liftPageBody struct {
	Plan      OfficeLiftBody             `json:"plan"`
	Agreement api.LiftStateBody          `json:"agreement"`
	Steps     api.List[api.LiftStepBody] `json:"steps"`
	Hearings  api.List[hearingBody]      `json:"hearings"`
	Variants  api.List[OfficeLiftBody]   `json:"variants" doc:"all that lie before the stairwell"`
	Signed    []api.LiftStateBody        `json:"variant_agreements" doc:"who has signed each of the variants, in their order"`
	Scans     map[string][]string        `json:"scans" doc:"file ids of the papers on all variants, by signature id"`

	Changes map[string][]registry.OutdatedHome `json:"registry_changes" doc:"homes that have changed since a variant was computed, by its id"`
}

func (h *handlers) liftPage(ctx context.Context, p *model.LiftPlan, in *LiftPath) (*api.Body[liftPageBody], error) {
	present, err := h.Lifts.Read(ctx, p, 0)
	if err != nil {
		return nil, err
	}
	plan, err := h.officeLift(ctx, present)
	if err != nil {
		return nil, err
	}
	agreement, err := h.agreementState(ctx, p, in)
	if err != nil {
		return nil, err
	}
	steps, err := h.showSteps(ctx, p, in)
	if err != nil {
		return nil, err
	}
	hearings, err := h.listHearings(ctx, in)
	if err != nil {
		return nil, err
	}
	variants, err := h.Lifts.PlansFor(ctx, p.UnitID)
	if err != nil {
		return nil, err
	}
	body := liftPageBody{
		Plan: plan.Body, Agreement: agreement.Body, Steps: steps.Body, Hearings: hearings.Body,
		Variants: api.List[OfficeLiftBody]{Total: int64(len(variants))}, Changes: map[string][]registry.OutdatedHome{},
	}
	var states []*lifts.State
	for i := range variants { // a handful
		state, err := h.Lifts.StateOf(ctx, &variants[i].Plan, 0)
		if err != nil {
			return nil, err
		}
		states = append(states, state)
		if body.Changes[variants[i].Plan.ID], err = h.Lifts.CompareWithRegistry(ctx, &variants[i]); err != nil {
			return nil, err
		}
		variant, err := h.officeLift(ctx, &variants[i])
		if err != nil {
			return nil, err
		}
		body.Variants.Items, body.Signed = append(body.Variants.Items, variant.Body),
			append(body.Signed, api.LiftState(state))
	}
	if body.Scans, err = h.Lifts.ScansOf(ctx, states); err != nil {
		return nil, err
	}
	return api.Answer(body), nil
}
