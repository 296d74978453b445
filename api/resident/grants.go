package resident

import (
	"cmp"
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/model"
	"gongdi/service/voting/authority"
)

func (h *handlers) registerGrants(a *api.API) {
	const tag = "委托"
	api.Handle(a, createRoute("/me/grants", tag, "authorise another verified person to vote on the caller's behalf"),
		h.createGrant)
	api.Handle(a, getRoute("/me/grants", tag,
		"list the voting authorisations that the caller gave and received"), h.listGrants)
	revoke := deleteRoute("/me/grants/{id}", tag, "end a grant that was not used")
	revoke.Check = h.isMyGrant
	api.Handle(a, revoke, h.revokeGrant)
	api.Handle(a, getRoute("/grants/{token}", tag, "whose ballot a grant is about, before one accepts it"),
		h.showInvitation)
	api.Handle(a, postRoute("/grants/{token}/accept", tag,
		"accept an authorisation to vote for somebody"), h.acceptGrant)
}

func (h *handlers) isMyGrant(ctx context.Context, caller model.Caller, param api.Params) error {
	return h.Voting.Authority.HasGrant(ctx, caller, param("id"))
}

type grantBody struct {
	ID         string            `json:"id"`
	As         string            `json:"as" enum:"@grant_side" doc:"the caller's role in the grant (委托): principal or agent"`
	Status     model.GrantStatus `json:"status" enum:"@grant_status"`
	Properties []votebody.Home   `json:"properties"`
	MotionID   string            `json:"motion_id,omitempty" doc:"the id of the motion that the grant covers; omitted if the grant covers every motion in its period"`
	Scope      string            `json:"scope"`
	From       time.Time         `json:"from"`
	Until      time.Time         `json:"until"`
	Used       bool              `json:"used"`
	Token      string            `json:"token,omitempty" doc:"the token with which the agent accepts the grant; returned to the principal while the status is offered"`
}

func (h *handlers) shownGrant(caller model.Caller, g authority.GrantDetails) grantBody {
	body := grantBody{
		ID: g.ID, As: "agent", Status: g.Status, MotionID: g.MotionID, Scope: g.Scope,
		From: g.FromAt, Until: g.UntilAt, Used: g.Used, Token: g.Token,
	}
	if g.PrincipalID == caller.ID {
		body.As = "principal"
	}
	running := g.Status == model.GrantOffered || g.Status == model.GrantPending || g.Status == model.GrantActive
	if running && !h.Voting.Now().Before(g.UntilAt) {
		body.Status = "expired"
	}
	body.Properties = votebody.HomesOf(g.Homes)
	return body
}

func (h *handlers) createGrant(ctx context.Context, in *struct {
	Body authority.GrantRequest
}) (*api.Body[grantBody], error) {
	g, err := h.Voting.Authority.CreateGrant(ctx, api.Caller(ctx), in.Body)
	if err != nil {
		return nil, err
	}
	return api.Answer(h.shownGrant(api.Caller(ctx), g)), nil
}

func (h *handlers) listGrants(ctx context.Context, _ *struct{}) (*api.Body[api.List[grantBody]], error) {
	grants, err := h.Voting.Authority.GrantsOf(ctx, api.Caller(ctx))
	return api.ConvertAll(grants, err, func(g authority.GrantDetails) grantBody {
		return h.shownGrant(api.Caller(ctx), g)
	})
}

func (h *handlers) revokeGrant(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Voting.Authority.RevokeGrant(ctx, api.Caller(ctx), in.ID)
}

type invitationBody struct {
	Status     model.GrantStatus `json:"status" enum:"offered,active"`
	Estate     string            `json:"estate"`
	Properties []votebody.Home   `json:"properties"`
	Principal  string            `json:"principal_masked" doc:"the masked name of the principal (委托人); may be empty"`
	MotionID   string            `json:"motion_id,omitempty" doc:"the id of the motion that the grant covers; omitted if the grant covers every motion in its period"`
	Title      string            `json:"title,omitempty"`
	Question   string            `json:"question,omitempty"`
	ClosesAt   *time.Time        `json:"closes_at,omitempty"`
	Until      time.Time         `json:"until"`
}

// TokenPath is the path parameter that identifies a proxy grant (委托) by the token sent to its agent.
type TokenPath struct {
	Token string `path:"token" maxLength:"128"`
}

func (h *handlers) showInvitation(ctx context.Context, in *TokenPath) (*api.Body[invitationBody], error) {
	g, err := h.Voting.Authority.ReadInvitation(ctx, api.Caller(ctx), in.Token)
	if err != nil {
		return nil, err
	}
	body := invitationBody{
		Status: g.Status, Estate: g.Estate, Principal: g.Principal,
		MotionID: g.MotionID, Until: g.UntilAt,
	}
	body.Properties = votebody.HomesOf(g.Homes)
	if g.Motion != nil {
		shown := g.Motion.Masked()
		body.Title, body.Question, body.ClosesAt = shown.Title, shown.Question, &shown.ClosesAt
	}
	return api.Answer(body), nil
}

func (h *handlers) acceptGrant(ctx context.Context, in *struct {
	TokenPath
	Body *struct {
		PhoneCode string `json:"phone_code,omitempty" maxLength:"200" doc:"the code from WeChat's phone number button, which verifies the caller's number, for example if the caller has no bound home"`
	}
}) (*api.Body[grantBody], error) {
	caller := api.Caller(ctx)
	var unproven error
	if in.Body != nil && in.Body.PhoneCode != "" {
		unproven = h.Identity.VerifyPhone(ctx, caller.ID, in.Body.PhoneCode)
	}
	g, err := h.Voting.Authority.AcceptGrant(ctx, caller, in.Token)
	if err != nil {
		// A phone code works once, and a repeated request has already verified the number. So its error is reported only if
		// accepting fails.
		return nil, cmp.Or(unproven, err)
	}
	return api.Answer(h.shownGrant(caller, g)), nil
}
