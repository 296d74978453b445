package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/doubts"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
)

// registerPapers declares the resident routes for paper ballots: an owner settles a conflict between paper and phone,
// and a scrutineer (监票人) checks the entered papers.
func (h *handlers) registerPapers(a *api.API) {
	const tag = "表决"
	api.HandleOn(a, api.On(postRoute("/motions/{id}/ballots/{voter_id}/conflict", tag,
		"choose whether one's paper ballot or one's ballot on the phone counts"), h.mayCast), h.settleConflict)
	list := getRoute("/motions/{id}/papers", tag, "the papers that wait for their check, for a scrutineer")
	list.Check = h.findScrutinised
	api.Handle(a, list, h.papersToCheck)
	scan := getRoute("/motions/{id}/papers/{voter_id}/scans/{file_id}", tag, "a scan of a paper, for a scrutineer")
	scan.Check = h.findScrutinised
	api.Handle(a, scan, h.showScan)
	check := postRoute("/motions/{id}/confirmations", tag, "confirm entries as a scrutineer")
	check.Check = h.findScrutinised
	api.Handle(a, check, h.checkPapers)
	read := putRoute("/motions/{id}/papers/{voter_id}/reading", tag,
		"record, as a scrutineer, that a paper differs from what was entered")
	read.Check = h.findScrutinised
	api.Handle(a, read, h.recordReading)
}

func (h *handlers) recordReading(ctx context.Context, in *struct {
	VoterPath
	Body votebody.Reading
}) (*api.Nothing, error) {
	reading, err := in.Body.ToBallotReading(in.ID, in.VoterID)
	if err != nil {
		return nil, err
	}
	return nil, h.Voting.Ballots.RecordReading(ctx, api.Caller(ctx), reading)
}

func (h *handlers) findScrutinised(ctx context.Context, caller model.Caller, param api.Params) error {
	return h.Voting.Authority.RequireScrutineer(ctx, caller, param("id"))
}

func (h *handlers) settleConflict(ctx context.Context, entitlement authority.Entitlement, in *struct {
	VoterPath
	Body struct {
		Stands ballot.ConflictChoice `json:"stands" enum:"@channel"`
		Sheet  int                   `json:"sheet,omitempty" minimum:"1" doc:"with stands=paper and differing sheets: the sheet that counts"`
	}
}) (*api.Body[standingBody], error) {
	standing, err := h.Voting.Ballots.ResolveConflictOnPhone(ctx, api.Caller(ctx), entitlement, in.ID,
		in.VoterID, ballot.Resolution{Stands: in.Body.Stands, Sheet: in.Body.Sheet})
	return api.Answer(standingBody{VoterID: in.VoterID, Standing: standing}), err
}

type standingBody struct {
	VoterID  string        `json:"voter_id"`
	Standing vote.Standing `json:"standing" enum:"counted,unconfirmed,conflict,invalid"`
}

func (h *handlers) papersToCheck(ctx context.Context, in *struct {
	api.IDPath
	api.Page
}) (*api.Body[api.List[votebody.WaitingPaper]], error) {
	papers, total, err := h.Voting.Ballots.ListPendingPapers(ctx, api.Caller(ctx), in.ID, ballot.PendingFilter{},
		in.Offset(), in.PageSize)
	return api.ConvertPage(papers, total, err, votebody.WaitingPaperOf)
}

func (h *handlers) showScan(ctx context.Context, in *struct {
	VoterPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	about, err := h.Voting.Ballots.AuthorizeScan(ctx, api.Caller(ctx), in.ID, in.VoterID, in.FileID)
	if err != nil {
		return nil, err
	}
	if err := h.Doubts.AuditIfDenied(ctx, api.Caller(ctx), doubts.Filter{MotionID: in.ID}, about); err != nil {
		return nil, err
	}
	return in.Show(ctx, h.Files, about, in.FileID)
}

func (h *handlers) checkPapers(ctx context.Context, in *struct {
	api.IDPath
	Body votebody.Confirmations
}) (*api.Body[api.List[votebody.Checked]], error) {
	checked, err := h.Voting.Ballots.ConfirmAll(ctx, api.Caller(ctx), in.ID, in.Body.VoterIDs, in.Body.Sheet)
	return api.Answer(votebody.CheckedOf(checked)), err
}
