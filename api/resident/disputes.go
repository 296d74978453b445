package resident

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/voting/authority"
)

func (h *handlers) registerDisputes(a *api.API) {
	const tag, path = "表决", "/motions/{id}/ballots/{voter_id}/dispute"
	raise := createRoute(path, tag, "object, as a co-owner, to the ballot that stands")
	api.HandleOn(a, api.On(raise, h.mayCast), h.disputeBallot)
	api.HandleOn(a, api.On(deleteRoute(path, tag, "withdraw one's own objection"), h.mayCast), h.withdrawDispute)
}

type disputeBody struct {
	ID       string              `json:"id"`
	Status   model.DisputeStatus `json:"status" enum:"@dispute_status"`
	OpenedAt time.Time           `json:"opened_at"`
}

func (h *handlers) disputeBallot(ctx context.Context, entitlement authority.Entitlement, in *struct {
	VoterPath
	Body struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[disputeBody], error) {
	d, err := h.Voting.Ballots.Dispute(ctx, api.Caller(ctx), entitlement, in.ID, in.VoterID,
		in.Body.Reason)
	if err != nil {
		return nil, err
	}
	return api.Answer(disputeBody{ID: d.ID, Status: d.Status, OpenedAt: d.OpenedAt}), nil
}

func (h *handlers) withdrawDispute(ctx context.Context, entitlement authority.Entitlement,
	in *VoterPath) (*api.Nothing, error) {
	return nil, h.Voting.Ballots.WithdrawDispute(ctx, api.Caller(ctx), entitlement, in.ID, in.VoterID)
}
