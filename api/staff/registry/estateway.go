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
	Next      api.Maybe[waybody.NextStepBody] `json:"next" doc:"the estate's next step; null if nothing is to be done"`
	Lacking   []project.Lack                  `json:"lacking" doc:"the requirements of earlier stages that are still unmet"`
	ProjectID string                          `json:"project_id,omitempty" doc:"the id of the project on which the stage and next step are based"`
	WorksDone *int                            `json:"works_done_bp,omitempty" doc:"the progress of the works of the project project_id, in hundredths of a percent"`

	Delays           []project.Gap                         `json:"delays" doc:"the project's overdue milestones and overdue problems"`
	Verdict          project.Verdict                       `json:"verdict,omitempty" doc:"the verdict of the eligibility findings (排查记录): eligible, incomplete, not_eligible or excluded"`
	RuledOut         string                                `json:"ruled_out,omitempty" doc:"why the estate is ineligible or excluded, and what the county can do; omitted once the county has admitted the estate"`
	Agreement        api.Maybe[reporting.Agreement]        `json:"agreement" doc:"the residents' consent to the scheme, or else their willingness to renew"`
	WillingAgreement api.Maybe[reporting.Agreement]        `json:"willingness_agreement"`
	Satisfaction     api.Maybe[waybody.EstateSatisfaction] `json:"satisfaction" doc:"the survey or outside record (线下登记) from which the estate's satisfaction rate comes"`
}

func (h *handlers) showEstateWay(ctx context.Context, in *api.IDPath) (*api.Body[estateWay], error) {
	body, err := h.readEstateWay(ctx, in.ID)
	return api.Answer(body), err
}

func (h *handlers) readEstateWay(ctx context.Context, estateID string) (estateWay, error) {
	ways, err := h.Projects.FindWays(ctx, []string{estateID})
	if err != nil {
		return estateWay{}, err
	}
	w := ways[estateID]
	body := estateWay{Stage: w.Stage, Lacking: w.Lacking, Verdict: w.Verdict, RuledOut: w.RuledOut}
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
