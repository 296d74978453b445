package lifts

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model/quantity"
	"gongdi/service/reporting"
)

// concernBody is an owner's informal objection to a lift plan (有意见) that awaits its first answer.
type concernBody struct {
	CaseID  string        `json:"case_id" doc:"the id of the case to answer; after a merge (并案), the id of the remaining case; empty for a secret case that the caller cannot open"`
	Home    string        `json:"home" doc:"the label of the owner's home" example:"1栋1单元102"`
	Text    string        `json:"text" doc:"the text that the owner wrote, with phone and ID numbers masked" example:"对装电梯有意见：挡光"`
	FiledAt time.Time     `json:"filed_at" doc:"when the owner submitted the concern"`
	DueOn   quantity.Date `json:"due_on" format:"date" doc:"the last day for answering the concern" example:"2026-10-15"`
}

func (h *handlers) listUnansweredConcerns(ctx context.Context, w *reporting.LiftWay) (bodies []concernBody, _ error) {
	for _, c := range w.Concerns {
		text, home, err := h.Complaints.RevealConcern(ctx, api.Caller(ctx), c)
		if err != nil {
			return nil, err
		}
		body := concernBody{CaseID: c.HandledAs, Home: home, Text: text, FiledAt: c.FiledAt, DueOn: quantity.DateOf(c.DueAt)}
		if text == "" {
			body.CaseID = ""
			body.Text = "保密件，由街道办理"
		}
		bodies = append(bodies, body)
	}
	return bodies, nil
}
