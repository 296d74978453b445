package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/ballot"
)

func (h *handlers) registerDisputes(a *api.API) {
	const tag = "入户与纸质票"
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/disputes", tag, "list co-owners' disputes over ballots",
		model.CheckPaper)), h.listDisputes)
	settle := staff.PostRoute("/motions/{id}/disputes/{dispute_id}/settle", tag,
		"record how co-owners settled a dispute, from their signed paper", model.CheckPaper)
	api.Handle(a, onPart(settle, h.Voting.FindForStaff, "dispute_id", h.Voting.Ballots.HasDispute), h.settleDispute)
}

type disputeBody struct {
	ID         string              `json:"id"`
	VoterID    string              `json:"voter_id"`
	Properties []votebody.Home     `json:"properties"`
	Reason     string              `json:"reason"`
	Status     model.DisputeStatus `json:"status" enum:"@dispute_status"`
	SettledBy  model.Settlement    `json:"settled_by,omitempty" enum:"@settlement"`
	OpenedAt   time.Time           `json:"opened_at" doc:"the start of the day on which the dispute was opened"`
	EndedAt    *time.Time          `json:"ended_at,omitempty" doc:"the start of the day on which the dispute ended"`
}

func (h *handlers) listDisputes(ctx context.Context, in *api.IDPath) (*api.Body[api.List[disputeBody]], error) {
	rows, err := h.Voting.Ballots.DisputesOf(ctx, in.ID)
	return api.ConvertAll(rows, err, func(d ballot.DisputeView) disputeBody {
		return disputeBody{
			ID: d.ID, VoterID: d.VoterID, Reason: d.Reason, Status: d.Status,
			SettledBy: d.SettledBy, OpenedAt: d.OpenedAt, EndedAt: d.EndedAt,
			Properties: votebody.HomesOf(d.Properties),
		}
	})
}

type settledBody struct {
	Standing vote.Standing `json:"standing" enum:"counted,unconfirmed,invalid"`
}

func (h *handlers) settleDispute(ctx context.Context, in *struct {
	api.IDPath
	DisputeID string `path:"dispute_id"`
	Body      struct {
		By       model.Settlement `json:"by" enum:"@settlement"`
		Choice   vote.Choice      `json:"choice" enum:"agree,oppose,abstain"`
		Shares   []int64          `json:"shares,omitempty" minItems:"2" maxItems:"2" doc:"the ownership share held by the co-owners who settled the dispute, as [numerator, denominator]"`
		SignedOn quantity.Date    `json:"signed_on" format:"date"`
		Words    string           `json:"words,omitempty" maxLength:"500"`
		Files    []string         `json:"file_ids,omitempty" maxItems:"20"`
		votebody.Marked
	}
}) (*api.Body[settledBody], error) {
	marks, _, err := votebody.ReadMarks(in.Body.Marks)
	if err != nil {
		return nil, err
	}
	a := ballot.Agreement{
		MotionID: in.ID, DisputeID: in.DisputeID, By: in.Body.By, Choice: in.Body.Choice,
		SignedOn: in.Body.SignedOn, Words: in.Body.Words, Scans: in.Body.Files, Options: in.Body.Options, Marks: marks,
	}
	copy(a.Shares[:], in.Body.Shares)
	stands, err := h.Voting.Ballots.SettleDispute(ctx, api.Caller(ctx), a)
	return api.Answer(settledBody{Standing: stands}), err
}
