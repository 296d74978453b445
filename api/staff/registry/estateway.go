package registry

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/waybody"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/reporting"
)

// estateWay is an estate's renewal stage and next step (进展), with the requirements of earlier stages that are still
// unmet.
type estateWay struct {
	Stage     project.Stage                   `json:"stage" enum:"@estate_stage"`
	Since     *quantity.Date                  `json:"since" format:"date" nullable:"true" doc:"the day on which the stage began"`
	Next      api.Maybe[waybody.NextStepBody] `json:"next" doc:"null when nothing is to be done"`
	Lacking   []project.Lack                  `json:"lacking" doc:"what earlier stages lack"`
	ProjectID string                          `json:"project_id,omitempty" doc:"the project that the way follows"`
	WorksDone *int                            `json:"works_done_bp,omitempty" doc:"of that project, in hundredths of a percent"`
	Willing   *estateConsent                  `json:"willingness,omitempty" doc:"the willingness vote that has passed"`
	Scheme    *estateConsent                  `json:"scheme_vote,omitempty" doc:"the vote on the scheme that has passed"`

	Delays           []project.Gap                              `json:"delays" doc:"the project's planned days that have passed, and its overdue problems"`
	Verdict          project.Verdict                            `json:"verdict,omitempty" doc:"of the findings: eligible, incomplete, not_eligible or excluded"`
	RuledOut         string                                     `json:"ruled_out,omitempty" doc:"why it is not eligible or excluded, and what the county can do; left out once the county has admitted it"`
	Agreement        api.Maybe[reporting.Agreement]             `json:"agreement" doc:"the consent to the scheme, else the willingness, as on the board"`
	WillingAgreement api.Maybe[reporting.Agreement]             `json:"willingness_agreement"`
	Satisfaction     api.Maybe[waybody.StaffEstateSatisfaction] `json:"satisfaction" doc:"the survey or outside record that gives the estate its rate"`
}

type estateConsent struct {
	Participating int64 `json:"participating_heads"`
	Agree         int64 `json:"agree_heads"`
}

func newEstateConsent(c project.Consent) *estateConsent {
	if c.Source != project.FromVote || c.Outcome != project.Passed {
		return nil
	}
	return &estateConsent{Participating: c.Participating, Agree: c.Agree}
}

func (h *handlers) showEstateWay(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*api.Body[estateWay], error) {
	body, err := h.readEstateWay(ctx, in.ID)
	return api.Answer(body), err
}

func (h *handlers) readEstateWay(ctx context.Context, estateID string) (estateWay, error) {
	ways, err := h.Projects.FindWays(ctx, []string{estateID})
	if err != nil {
		return estateWay{}, err
	}
	w := ways[estateID]
	body := estateWay{
		Stage: w.Stage, Lacking: w.Lacking,
		Willing: newEstateConsent(w.Consents.Willing),
		Scheme:  newEstateConsent(w.Consents.Scheme), Verdict: w.Verdict, RuledOut: w.RuledOut,
	}
	if body.Next, err = waybody.ReadNextStep(ctx, h.Reporting, w.Next); err != nil {
		return estateWay{}, err
	}
	rates, err := h.Projects.ReadRates(ctx, []string{estateID}, h.Projects.Now())
	if err != nil {
		return estateWay{}, err
	}
	body.Satisfaction.Value = waybody.NewEstateSatisfaction(rates[estateID])
	body.WillingAgreement.Value, body.Agreement.Value, err = h.Reporting.ReadAgreements(ctx, &w.Consents)
	if err != nil {
		return estateWay{}, err
	}
	if w.Since != "" {
		body.Since = &w.Since
	}
	if w.Project != nil {
		body.ProjectID = w.Project.ID
		body.WorksDone = &w.Project.WorksDone
		body.Delays = w.Project.ListDelays(quantity.DateOf(h.Projects.Now()))
	}
	return body, nil
}
