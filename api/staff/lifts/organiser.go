package lifts

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/support/versions"
)

func (h *handlers) registerOrganiser(a *api.API) {
	route := staff.PutRoute("/units/{unit_id}/organiser", "加装电梯",
		"confirm a stairwell's volunteer as its organiser, or end the role", model.PlanLifts)
	unit := func(ctx context.Context, caller model.Caller, param api.Params) (*lifts.Unit, error) {
		return h.Lifts.UnitOf(ctx, caller, param("unit_id"))
	}
	api.HandleOn(a, api.On(route, unit).Versioned(versions.LiftOrganiser), h.decideOrganiser)
}

func (h *handlers) decideOrganiser(ctx context.Context, u *lifts.Unit, in *struct {
	UnitID string `path:"unit_id"`
	Body   struct {
		Confirmed bool `json:"confirmed" doc:"true confirms the volunteer; false declines the volunteer, or ends the organiser's role"`
	}
}) (*api.Nothing, error) {
	if in.Body.Confirmed {
		return nil, h.Lifts.ConfirmOrganiser(ctx, api.Caller(ctx), u)
	}
	return nil, h.Lifts.DismissOrganiser(ctx, api.Caller(ctx), u)
}

type liftOrganiserBody struct {
	Name       string `json:"name" doc:"the name that the stairwell's owners are told" example:"吴国庆"`
	Room       string `json:"room" example:"502"`
	PropertyID string `json:"property_id"`
	Confirmed  bool   `json:"confirmed" doc:"false for a volunteer who waits for a clerk"`
	ETag       string `json:"etag" doc:"the version to send as If-Match to PUT /staff/units/{unit_id}/organiser"`
}

type liftTrialBody struct {
	Cost       quantity.Fen             `json:"cost_fen" example:"58000000"`
	Subsidy    quantity.Fen             `json:"subsidy_fen" example:"20000000"`
	PresetID   string                   `json:"preset_id"`
	PresetName string                   `json:"preset_name" example:"广州参考系数（三层为 1）"`
	Sharing    liftbody.LiftSharingBody `json:"sharing" doc:"the preset's table as it was when the trial was handed in"`
	ProposedAt time.Time                `json:"proposed_at"`
}

// readOrganiser returns a stairwell's organiser or volunteer and the organiser's trial. Each is nil if there is none.
func (h *handlers) readOrganiser(ctx context.Context, unitID string) (*liftOrganiserBody, *liftTrialBody, error) {
	record := versions.Record{Kind: versions.LiftOrganiser, ID: unitID, Caller: api.Caller(ctx)}
	version, err := h.Versions.Read(ctx, record)
	if err != nil {
		return nil, nil, err
	}
	o, err := h.Lifts.FindOrganiser(ctx, unitID)
	if err != nil || o == nil {
		return nil, nil, err
	}
	organiser := &liftOrganiserBody{Name: o.Name, Room: o.Room, PropertyID: o.PropertyID, Confirmed: o.ConfirmedAt != nil,
		ETag: versions.ETag(version)}
	t, err := h.Lifts.FindTrial(ctx, o)
	if err != nil || t == nil {
		return organiser, nil, err
	}
	return organiser, &liftTrialBody{Cost: t.Cost, Subsidy: t.Subsidy, PresetID: t.PresetID, PresetName: t.PresetName,
		Sharing: liftbody.SharingOf(t.Sharing), ProposedAt: t.ProposedAt}, nil
}
