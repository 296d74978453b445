package lifts

import (
	"cmp"
	"context"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/body/liftbody"
	"gongdi/api/body/outsidebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/complaints"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/support/versions"
)

// registerLiftPage declares the route that returns all data of a lift plan's page in one response.
func (h *handlers) registerLiftPage(a *api.API) {
	api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}/page", "加装电梯",
		"a lift plan with its steps, signatures and neighbours' hearings", model.ReadLifts)).Versioned(versions.LiftPlan),
		h.liftPage)
}

type liftPageBody struct {
	Plan      OfficeLiftBody                  `json:"plan"`
	Agreement liftbody.LiftStateBody          `json:"agreement"`
	Steps     api.List[liftbody.LiftStepBody] `json:"steps"`
	Hearings  api.List[lifts.RecordedHearing] `json:"hearings"`
	Variants  api.List[OfficeLiftBody]        `json:"variants" doc:"all open lift plans of the stairwell"`
	Scans     map[string][]string             `json:"scans" doc:"the file ids of the scanned paper signatures on all variants, keyed by signature id"`

	Changes map[string][]registry.OutdatedHome `json:"registry_changes" doc:"the homes that have changed in the registry since a plan's shares were computed, keyed by plan id"`

	Sheets []liftSheetBody   `json:"waiting_sheets" doc:"the signed papers that await the second check"`
	Votes  map[string]string `json:"vote_statuses" doc:"the status of the vote on each variant, keyed by plan id"`

	Way liftWayBody `json:"way"`

	Agreed *liftAgreedBody `json:"vote_result,omitempty" doc:"the sealed result of the vote on this plan; left out if that vote chose among options"`

	Organiser *liftOrganiserBody `json:"organiser,omitempty" doc:"the stairwell's organiser (牵头人), or the owner who has volunteered"`

	Homes []liftHomeBody `json:"homes" doc:"the stairwell's homes in today's registry, with their answers and payments"`
	Money liftMoneyBody  `json:"money" doc:"the totals of this plan's account"`

	NoticeID string        `json:"publicity_notice_id,omitempty" doc:"the id of a publicity notice (公示) with open objections, or else of the latest one" example:"01jb2x5k8m3n7p9q4r6s0t1v2w"`
	EndsOn   quantity.Date `json:"publicity_ends_on,omitempty" format:"date" doc:"the last day of the latest publicity period (公示)" example:"2027-01-05"`

	Objections api.List[casebody.CaseBody] `json:"objections" doc:"the latest 50 cases in which owners object to this variant"`

	Concerns []concernBody `json:"concerns" doc:"the owners' concerns (有意见) that await their first answer, earliest deadline first; the stairwell's leading plan lists those on all its plans"`

	OutsideRecords []outsidebody.OutsideRecordBody `json:"outside_records,omitempty"`
}

type liftAgreedBody struct {
	Agree int64 `json:"agree_heads" doc:"the number of owners who agreed" example:"11"`
	Roll  int64 `json:"roll_heads" doc:"the number of owners on the roll" example:"12"`
}

// newLiftAgreedBody returns nil unless a sealed yes-or-no vote decides on the plan.
func newLiftAgreedBody(state lifts.VotedState) *liftAgreedBody {
	v := state.Vote
	if state.Record != nil || v.SealedAt.IsZero() || len(v.Options) > 0 {
		return nil
	}
	return &liftAgreedBody{Agree: v.Totals.Agree.Heads, Roll: v.Totals.Roll.Heads}
}

type liftMoneyBody struct {
	collect.Dues               // of all homes
	IsBooked     bool          `json:"booked" doc:"true if the lift's ledger has a booked entry" example:"true"`
	Spent        quantity.Fen  `json:"spent_fen" doc:"the total of the booked expenses" example:"25000000"`
	Held         quantity.Fen  `json:"held_fen" doc:"the balance of the lift's account" example:"9000000"`
	DueOn        quantity.Date `json:"due_on,omitempty" format:"date" doc:"the date by which the homes should pay" example:"2027-01-20"`
}

func (h *handlers) liftPage(ctx context.Context, p *model.LiftPlan, _ *api.IDPath) (*api.Body[liftPageBody], error) {
	w, err := h.Reporting.ReadLiftWay(ctx, p)
	if err != nil {
		return nil, err
	}
	own := w.State.State
	plan, err := h.officeLiftIn(ctx, own.Plan, own)
	if err != nil {
		return nil, err
	}
	steps, err := lifts.ListSteps(h.Lifts.DB.Read(ctx), own, *w.Facts)
	if err != nil {
		return nil, err
	}
	hearings, err := h.Lifts.HearingsOn(ctx, p.ID)
	if err != nil {
		return nil, err
	}
	way, err := h.answerWay(ctx, w)
	if err != nil {
		return nil, err
	}
	body := liftPageBody{
		Way: way.Body, OutsideRecords: outsidebody.List(own.ListRecords()),
		Plan: plan.Body, Agreement: liftbody.LiftState(own),
		Steps:    api.AllOf(steps, liftbody.LiftStep),
		Hearings: api.List[lifts.RecordedHearing]{Items: hearings, Total: int64(len(hearings))},
		Variants: api.List[OfficeLiftBody]{Total: int64(len(w.Variants))}, Changes: map[string][]registry.OutdatedHome{},
	}
	for _, v := range w.Variants { // There are only a few.
		if body.Changes[v.Plan.Plan.ID], err = h.Lifts.CompareWithRegistry(ctx, v.Plan); err != nil {
			return nil, err
		}
		variant := plan
		if v.State != own {
			if variant, err = h.officeLiftIn(ctx, v.Plan, v.State); err != nil {
				return nil, err
			}
		}
		body.Variants.Items = append(body.Variants.Items, variant.Body)
	}
	// A withdrawn plan is not among the variants, so add this one explicitly.
	if err := h.addPapersAndVotes(ctx, &body, append([]lifts.VotedState{w.State}, w.Variants...)); err != nil {
		return nil, err
	}
	if body.Concerns, err = h.listUnansweredConcerns(ctx, w); err != nil {
		return nil, err
	}
	m := &w.Facts.Money
	body.Money = liftMoneyBody{Dues: m.Dues, IsBooked: m.IsBooked, Spent: m.Spent, Held: m.Held, DueOn: m.DueOn}
	body.NoticeID = cmp.Or(w.Facts.Publicity.ObjectedNoticeID, w.Facts.Publicity.NoticeID)
	body.Agreed = newLiftAgreedBody(w.State)
	body.EndsOn = w.Facts.Publicity.EndsOn
	if body.Homes, err = h.listHomesOfPlan(ctx, w); err != nil {
		return nil, err
	}
	if err := h.addCompensations(ctx, own, body.Homes); err != nil {
		return nil, err
	}
	if body.Organiser, _, err = h.readOrganiser(ctx, p.UnitID); err != nil {
		return nil, err
	}
	body.Objections, err = h.listObjections(ctx, p.ID)
	return api.Answer(body), err
}

func (h *handlers) listObjections(ctx context.Context, planID string) (api.List[casebody.CaseBody], error) {
	rows, total, err := h.Complaints.List(ctx, api.Caller(ctx), complaints.Filter{LiftPlanID: planID, Limit: 50})
	return api.ListOf(rows, total, casebody.ListedCase(h.Complaints.Now())), err
}

func (h *handlers) addPapersAndVotes(ctx context.Context, body *liftPageBody, variants []lifts.VotedState) error {
	var plans []lifts.Plan
	var states []*lifts.State
	body.Votes = map[string]string{}
	for _, v := range variants {
		plans = append(plans, *v.Plan)
		states = append(states, v.State)
		if m := v.Vote.Motion; m != nil {
			body.Votes[v.Plan.Plan.ID] = string(m.StatusAt(h.Lifts.Now()))
		}
	}
	sheets, err := h.Lifts.ListWaitingSheets(ctx, api.Caller(ctx), plans)
	if err != nil {
		return err
	}
	body.Sheets = api.AllOf(sheets, newLiftSheetBody).Items
	body.Scans, err = h.Lifts.ScansOf(ctx, states)
	return err
}
