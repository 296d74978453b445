package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/model"
	"gongdi/service/notices"
)

// publicisedLift holds the lift plan data that a publicity notice (公示) shows in addition to its text.
type publicisedLift struct {
	PlanID     string   `json:"plan_id" doc:"the id of the lift plan, under whose route the drawings are served"`
	DrawingIDs []string `json:"drawing_ids" doc:"the file ids of the drawings in the publicised version of the plan"`
	MayObject  bool     `json:"may_object" doc:"true if the publicity period (公示) is running and the caller owns a home in the notice's audience" example:"true"`
	Reminder   string   `json:"reminder,omitempty" doc:"a reminder for an owner who has raised a concern and may now file a formal objection (异议)" example:"您对装电梯提过意见，那还不算正式异议。"`
}

// readPublicisedLift returns the drawings and the caller's right to object for the lift plan that a notice publicises,
// or nil if it publicises none or is withdrawn.
func (h *handlers) readPublicisedLift(ctx context.Context, n *model.Notice) (*publicisedLift, error) {
	if n.Stage == model.NoticeWithdrawn {
		return nil, nil //nolint:nilnil // it shows no drawings
	}
	version, err := h.Lifts.FindPublicisedVersion(ctx, n)
	if version == nil {
		return nil, err
	}
	residentID := api.Caller(ctx).ID
	seen, err := h.Notices.ReadLiftPublicity(h.Notices.DB.Read(ctx), residentID, n.ID)
	if err != nil {
		return nil, err
	}
	body := &publicisedLift{PlanID: version.PlanID, DrawingIDs: version.Terms.DrawingIDs, MayObject: seen.MayObject}
	if !seen.MayObject {
		return body, nil
	}
	hasConcern, err := h.Notices.HasConcern(ctx, residentID, n)
	if hasConcern {
		body.Reminder = notices.DescribeRightToObject(n)
	}
	return body, err
}

// listObjectable returns a lift plan's running publicity notices (公示) to which the caller may file a formal objection
// (异议).
func (h *handlers) listObjectable(ctx context.Context, planID string) (bodies []noticebody.NoticeBody, _ error) {
	all, err := h.Notices.ListLiftPublicities(ctx, api.Caller(ctx).ID, planID)
	for _, p := range all {
		if !p.MayObject {
			continue
		}
		shown, err := h.Notices.Mask(ctx, p.Notice)
		if err != nil {
			return nil, err
		}
		bodies = append(bodies, noticebody.Notice(shown, h.Notices.Now()))
	}
	return bodies, err
}
