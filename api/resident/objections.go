package resident

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model"
	"gongdi/model/rule/roster"
)

// ownObjection is the resident's own objection (异议) to a publicity notice, listed beside their cases.
type ownObjection struct {
	ID       string                `json:"id"`
	NoticeID string                `json:"notice_id" doc:"the id of the publicity notice (公示), which shows the answer to the objection"`
	Title    string                `json:"title" doc:"the title of the publicity notice (公示)"`
	Text     string                `json:"text"`
	Status   model.ObjectionStatus `json:"status" enum:"@objection_status"`
	Overdue  bool                  `json:"overdue" doc:"true if the deadline for answering the objection has passed without an answer"`
	At       time.Time             `json:"at"`

	PropertyID string `json:"property_id,omitempty" doc:"the id of the home for which the caller objected"`
}

func (h *handlers) listOwnObjections(ctx context.Context) (bodies []ownObjection, _ error) {
	all, err := h.Notices.ListOwnObjections(ctx, api.Caller(ctx).ID)
	for _, o := range all {
		bodies = append(bodies, ownObjection{ID: o.ID, NoticeID: o.NoticeID, Title: roster.MaskNumbersIn(o.Title),
			Text: o.Said, Status: o.Status, Overdue: h.Notices.IsUnansweredLate(o.Objection), At: o.At,
			PropertyID: o.PropertyID})
	}
	return bodies, err
}

// addObjections counts the resident's objections (异议) on the home screen. They are added to the total and open counts
// of the cases that the resident has reported.
func (h *handlers) addObjections(ctx context.Context, _ homeReader, body *homeBody) error {
	all, err := h.listOwnObjections(ctx)
	for _, o := range all {
		body.Asked.Total++
		if !o.Status.Over() {
			body.Asked.Open++
		}
	}
	return err
}
