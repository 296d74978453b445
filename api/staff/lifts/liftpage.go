package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/body/liftbody"
	"gongdi/api/body/outsidebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/complaints"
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
	Plan      OfficeLiftBody                  `json:"plan"`
	Agreement liftbody.LiftStateBody          `json:"agreement"`
	Steps     api.List[liftbody.LiftStepBody] `json:"steps"`
	Hearings  api.List[hearingBody]           `json:"hearings"`
	Variants  api.List[OfficeLiftBody]        `json:"variants" doc:"all that lie before the stairwell"`
	Signed    []liftbody.LiftStateBody        `json:"variant_agreements" doc:"who has signed each of the variants, in their order"`
	Scans     map[string][]string             `json:"scans" doc:"file ids of the papers on all variants, by signature id"`

	Changes map[string][]registry.OutdatedHome `json:"registry_changes" doc:"homes that have changed since a variant was computed, by its id"`

	Sheets []liftSheetBody   `json:"waiting_sheets" doc:"signed papers that wait for their check"`
	Votes  map[string]string `json:"vote_statuses" doc:"the status of a variant's vote, by the variant's id"`

	Way liftWayBody `json:"way"`

	Objections api.List[casebody.CaseBody] `json:"objections" doc:"the latest 50 cases in which owners object to this variant"`

	OutsideRecords []outsidebody.OutsideRecordBody `json:"outside_records,omitempty"`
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
	own, err := h.Lifts.StateOf(ctx, p, 0)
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
	way, err := h.showWay(ctx, p, in)
	if err != nil {
		return nil, err
	}
	body := liftPageBody{
		Way: way.Body, OutsideRecords: outsidebody.List(own.ListRecords()),
		Plan: plan.Body, Agreement: liftbody.LiftState(own), Steps: steps.Body, Hearings: hearings.Body,
		Variants: api.List[OfficeLiftBody]{Total: int64(len(variants))}, Changes: map[string][]registry.OutdatedHome{},
	}
	states := []*lifts.State{own} // it is not among the variants once it is withdrawn
	for i := range variants {     // a handful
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
			append(body.Signed, liftbody.LiftState(state))
	}
	if err := h.addPapersAndVotes(ctx, &body, states); err != nil {
		return nil, err
	}
	if body.Objections, err = h.listObjections(ctx, p.ID); err != nil {
		return nil, err
	}
	return api.Answer(body), nil
}

func (h *handlers) listObjections(ctx context.Context, planID string) (api.List[casebody.CaseBody], error) {
	rows, total, err := h.Complaints.List(ctx, api.Caller(ctx), complaints.Filter{LiftPlanID: planID, Limit: 50})
	return api.ListOf(rows, total, casebody.ListedCase(h.Complaints.Now())), err
}

func (h *handlers) addPapersAndVotes(ctx context.Context, body *liftPageBody, states []*lifts.State) error {
	plans := make([]lifts.Plan, len(states))
	for i, state := range states {
		plans[i] = *state.Plan
	}
	sheets, err := h.Lifts.ListWaitingSheets(ctx, api.Caller(ctx), plans)
	if err != nil {
		return err
	}
	body.Sheets = api.AllOf(sheets, newLiftSheetBody).Items
	if body.Scans, err = h.Lifts.ScansOf(ctx, states); err != nil {
		return err
	}
	body.Votes, err = h.Lifts.ListVoteStatuses(ctx, plans)
	return err
}
