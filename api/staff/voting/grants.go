package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/voting/authority"
)

func (h *handlers) registerGrants(a *api.API) {
	const tag = "委托"
	api.Handle(a, staff.CreateRoute("/grants", tag,
		"register a signed power of attorney with its photo; a second person decides", model.CheckPaper), h.enterGrant)
	api.Handle(a, staff.GetRoute("/grants", tag, "powers of attorney on paper", model.CheckPaper), h.listGrants)
	api.Handle(a, h.onGrant(staff.PostRoute("/grants/{id}/approve", tag,
		"approve a power of attorney, so that the agent may vote", model.CheckPaper)), h.approveGrant)
	api.Handle(a, h.onGrant(staff.PostRoute("/grants/{id}/reject", tag,
		"reject a power of attorney, or revoke an unused one, with a reason", model.CheckPaper)), h.rejectGrant)
	api.Handle(a, h.onGrant(staff.GetRoute("/grants/{id}/files/{file_id}", tag, "a picture of a power of attorney",
		model.CheckPaper)), h.grantPicture)
}

func (h *handlers) onGrant(r api.Route) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return h.Voting.Authority.HasPaperGrant(ctx, caller, param("id"))
	}
	return r
}

type grantBody struct {
	ID         string            `json:"id"`
	Status     model.GrantStatus `json:"status" enum:"pending,active,revoked,refused"`
	Principal  string            `json:"principal,omitempty"`
	Agent      string            `json:"agent,omitempty"`
	Properties []votebody.Home   `json:"properties"`
	MotionID   string            `json:"motion_id,omitempty"`
	Scope      string            `json:"scope"`
	Until      time.Time         `json:"until"`
	Files      []string          `json:"file_ids"`
	Reason     string            `json:"reason,omitempty"`
	NotOnRoll  string            `json:"not_on_roll,omitempty" doc:"a sentence that names the running votes in which the agent cannot vote, because the principal is not an owner on their roll"`
}

func grantOf(g authority.PaperGrantView) grantBody {
	return grantBody{
		ID: g.ID, Status: g.Status, Principal: g.Principal, Agent: g.Agent,
		MotionID: g.MotionID,
		Scope:    g.Scope, Until: g.UntilAt, Files: g.Pictures, Reason: g.Reason, NotOnRoll: g.OffRoll,
		Properties: votebody.HomesOf(g.Homes),
	}
}

func (h *handlers) enterGrant(ctx context.Context,
	in *struct{ Body authority.PaperGrant }) (*api.Body[grantBody], error) {
	return answerWithGrant(h.Voting.Authority.EnterGrant(ctx, api.Caller(ctx), in.Body))
}

func (h *handlers) listGrants(ctx context.Context, in *struct {
	api.Page
	Status model.GrantStatus `query:"status" enum:"pending,active,revoked,refused"`
}) (*api.Body[api.List[grantBody]], error) {
	rows, total, err := h.Voting.Authority.PaperGrants(ctx, api.Caller(ctx),
		authority.GrantPage{Status: in.Status, Offset: in.Offset(), Limit: in.PageSize})
	return api.ConvertPage(rows, total, err, grantOf)
}

func (h *handlers) approveGrant(ctx context.Context, in *api.IDPath) (*api.Body[grantBody], error) {
	return answerWithGrant(h.Voting.Authority.DecideGrant(ctx, api.Caller(ctx), in.ID, true, ""))
}

func (h *handlers) rejectGrant(ctx context.Context, in *staff.ReasonBody) (*api.Body[grantBody], error) {
	return answerWithGrant(h.Voting.Authority.DecideGrant(ctx, api.Caller(ctx), in.ID, false, in.Body.Reason))
}

func answerWithGrant(g authority.PaperGrantView, err error) (*api.Body[grantBody], error) {
	return api.Answer(grantOf(g)), err
}

func (h *handlers) grantPicture(ctx context.Context, in *api.FilePath) (*api.File, error) {
	return in.Show(ctx, h.Files, authority.PapersOfGrant(in.ID), in.FileID)
}
