package registry

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/waybody"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
)

// estateWay is where an estate stands, and what comes next.
type estateWay struct {
	Stage     project.Stage                   `json:"stage" enum:"@estate_stage"`
	Since     *quantity.Date                  `json:"since" format:"date" nullable:"true" doc:"the day on which the stage began"`
	Next      api.Maybe[waybody.NextStepBody] `json:"next" doc:"null when nothing is to be done"`
	Lacking   []project.Lack                  `json:"lacking" doc:"what earlier stages lack"`
	ProjectID string                          `json:"project_id,omitempty" doc:"the project that the way follows"`
	WorksDone *int                            `json:"works_done_bp,omitempty" doc:"of that project, in hundredths of a percent"`
	Willing   *estateConsent                  `json:"willingness,omitempty" doc:"the willingness vote that has passed"`
	Scheme    *estateConsent                  `json:"scheme_vote,omitempty" doc:"the vote on the scheme that has passed"`
}

type estateConsent struct {
	Participating int64 `json:"participating_heads"`
	Agree         int64 `json:"agree_heads"`
}

func newEstateConsent(outcome vote.Outcome, totals vote.Totals) *estateConsent {
	if outcome != vote.Passed {
		return nil
	}
	return &estateConsent{Participating: totals.Participating().Heads, Agree: totals.Agree.Heads}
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
		Stage: w.Stage, Next: waybody.NewNextStep(w.Next, api.Caller(ctx)), Lacking: w.Lacking,
		Willing: newEstateConsent(w.Consents.Willing.Outcome, w.Consents.Willing.Totals),
		Scheme:  newEstateConsent(w.Consents.Scheme.Outcome, w.Consents.Scheme.Totals),
	}
	if w.Since != "" {
		body.Since = &w.Since
	}
	if w.Project != nil {
		body.ProjectID = w.Project.ID
		body.WorksDone = &w.Project.WorksDone
	}
	return body, nil
}
