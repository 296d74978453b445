package notices

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/safety"
)

func (h *handlers) registerContentChecks(a *api.API) {
	const tag = "内容安全"
	under := func(r api.Route) api.RouteOn[*model.SafetyCheck] {
		return api.On(r, api.ByID(h.Safety.FindForStaff))
	}
	api.Handle(a, staff.GetRoute("/content-checks", tag,
		"list residents' texts and pictures that await moderation by a person", model.CheckContent), h.listChecks)
	api.HandleOn(a, under(staff.GetRoute("/content-checks/{id}/picture", tag, "a picture that awaits moderation",
		model.CheckContent)),
		h.checkedPicture)
	api.Handle(a, under(staff.PostRoute("/content-checks/{id}/pass", tag, "approve a text or picture for display",
		model.CheckContent)), h.passContent)
	api.Handle(a, under(staff.PostRoute("/content-checks/{id}/refuse", tag,
		"reject a text or picture, with a reason that its author sees", model.CheckContent)), h.refuseContent)
}

type checkBody struct {
	ID        string               `json:"id"`
	Kind      model.SafetyKind     `json:"kind" enum:"@content_kind"`
	About     noticebody.AboutBody `json:"about"`
	Text      string               `json:"text,omitempty"`
	State     model.SafetyState    `json:"state" enum:"@content_state"`
	Cause     model.SafetyCause    `json:"cause,omitempty" enum:"@review_cause" doc:"the reason why staff must review the content"`
	Label     int                  `json:"label,omitempty" doc:"the label code that WeChat's content check returned"`
	At        time.Time            `json:"at"`
	DecidedAt *time.Time           `json:"decided_at,omitempty"`
	Reason    string               `json:"reason,omitempty"`
}

func (h *handlers) listChecks(ctx context.Context, in *struct {
	api.Page
	State model.SafetyState `query:"state" enum:"@content_state" doc:"the state to filter by; if omitted, returns the checks that await review by staff"`
}) (*api.Body[api.List[checkBody]], error) {
	rows, total, err := h.Safety.Checks(ctx, api.Caller(ctx), safety.CheckFilter{State: in.State,
		Offset: in.Offset(), Limit: in.PageSize})
	return api.ConvertPage(rows, total, err, func(c safety.DecryptedCheck) checkBody {
		return checkBody{
			ID: c.ID, Kind: c.Kind, About: noticebody.AboutBody{Type: c.AboutType, ID: c.AboutID}, Text: c.Said,
			State: c.State,
			Cause: c.Cause, Label: c.Label, At: c.MadeAt, DecidedAt: c.DecidedAt, Reason: c.Reason,
		}
	})
}

func (h *handlers) checkedPicture(ctx context.Context, check *model.SafetyCheck, _ *api.IDPath) (*api.File, error) {
	return api.ShowFile(h.Safety.PictureOf(ctx, check))
}

func (h *handlers) passContent(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Safety.Pass(ctx, api.Caller(ctx), in.ID)
}

func (h *handlers) refuseContent(ctx context.Context, in *staff.ReasonBody) (*api.Nothing, error) {
	return nil, h.Safety.Refuse(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
}
