package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/doubts"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
)

// registerPapers declares the routes for paper ballots: the receipt log (收票登记), the second check, scrutineers (监票人),
// and settling in person a conflict between a paper and a phone ballot.
func (h *handlers) registerPapers(a *api.API) {
	const tag = "入户与纸质票"
	api.Handle(a, h.onVoter(staff.PostRoute("/motions/{id}/ballots/{voter_id}/conflict", tag,
		"record which of a voter's differing ballots counts: the owner's decision, or a second clerk's finding",
		model.CheckPaper)),
		h.settleConflict)
	api.Handle(a, h.onVoter(staff.PostRoute("/motions/{id}/ballots/{voter_id}/retraction", tag,
		"retract a paper that was entered for the wrong voter; the ballot that it replaced counts again", model.CheckPaper)),
		h.retractPaper)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/papers", tag, "the papers that wait for their second check",
		model.CheckPaper)), h.papersToCheck)
	api.Handle(a, h.onVoter(staff.GetRoute("/motions/{id}/ballots/{voter_id}/scans/{file_id}", tag,
		"a scan of a voter's paper",
		model.CheckPaper)), h.showScan)
	api.Handle(a, h.onMotion(staff.CreateRoute("/motions/{id}/receipts", tag,
		"record in the receipt log that paper ballots came in", model.EnterPaper)), h.receivePapers)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/receipts/{receipt_id}/strike", tag,
		"strike a line of the receipt log; in an owners' vote, one with untyped papers needs a colleague's request too",
		model.CheckPaper)), h.strikeReceipt)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/receipts", tag, "the receipt log of paper ballots",
		model.CheckPaper)),
		h.receivedPapers)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/scrutineers", tag,
		"list the scrutineers: owners who check papers", model.ConductMotions)), h.listScrutineers)
	name := staff.CreateRoute("/motions/{id}/scrutineers", tag, "name an owner as a scrutineer", model.ConductMotions)
	api.Handle(a, h.onMotion(name), h.nameScrutineer)
	api.Handle(a, h.onMotion(staff.DeleteRoute("/motions/{id}/scrutineers/{resident_id}", tag,
		"remove a scrutineer", model.ConductMotions)), h.dismissScrutineer)
}

func (h *handlers) settleConflict(ctx context.Context, in *struct {
	VoterPath
	Body struct {
		Stands    ballot.ConflictChoice `json:"stands" enum:"@conflict_choice" doc:"neither is only for differing sheets, without witnesses, and makes the ballot invalid"`
		Sheet     int                   `json:"sheet,omitempty" minimum:"1" doc:"with stands=paper and differing sheets: the sheet that counts"`
		Witnesses []string              `json:"witnesses,omitempty" minItems:"2" maxItems:"4" doc:"the names of those who witnessed the owner's decision. Without them, the caller confirms from the differing sheets which is the later"`
	}
}) (*api.Body[StandingBody], error) {
	standing, err := h.Voting.Ballots.ResolveConflictInPerson(ctx, api.Caller(ctx), in.ID, in.VoterID,
		ballot.Resolution{Stands: in.Body.Stands, Sheet: in.Body.Sheet}, in.Body.Witnesses)
	return api.Answer(StandingBody{VoterID: in.VoterID, Standing: standing}), err
}

func (h *handlers) retractPaper(ctx context.Context, in *struct {
	VoterPath
	Body struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
		Sheet  int    `json:"sheet,omitempty" minimum:"1" doc:"the voter's sheet to retract, from 1; defaults to the last"`
	}
}) (*api.Body[VoterState], error) {
	row, err := h.Voting.Ballots.RetractPaper(ctx, api.Caller(ctx), in.ID, in.VoterID, in.Body.Sheet, in.Body.Reason)
	return api.Convert(row, err, newVoterState)
}

func (h *handlers) papersToCheck(ctx context.Context, in *struct {
	api.IDPath
	api.Page
	ballot.PendingFilter
}) (*api.Body[api.List[votebody.WaitingPaper]], error) {
	papers, total, err := h.Voting.Ballots.ListPendingPapers(ctx, api.Caller(ctx), in.ID, in.PendingFilter,
		in.Offset(), in.PageSize)
	return api.ConvertPage(papers, total, err, func(p ballot.WaitingPaper) votebody.WaitingPaper {
		body := votebody.WaitingPaperOf(p)
		body.Own = p.StaffID == api.Caller(ctx).ID
		return body
	})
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

type receiptBody struct {
	ID         string    `json:"id"`
	Way        string    `json:"way" enum:"@receipt_way"`
	Place      string    `json:"place"`
	Sheets     int       `json:"sheets"`
	Collectors []string  `json:"collectors"`
	ReceivedAt time.Time `json:"received_at"`
	NotedAt    time.Time `json:"noted_at"`
	// Struck is the reason why this receipt log entry was struck out as a mistake and does not count.
	Struck string `json:"struck,omitempty"`
	Room   int    `json:"room,omitempty" doc:"how many more papers entered after voting closes this log entry can cover; returned in the list"`

	Accepted bool `json:"accepted,omitempty" doc:"true if the log entry covers accepted phone answers and no paper; way then has no meaning"`

	AlreadyEntered bool   `json:"already_entered,omitempty" doc:"true if the papers had been typed before they were logged (补登)"`
	LateReason     string `json:"late_reason,omitempty" doc:"the street office's reason for logging the papers after the first end of counting"`

	StrikeProposal *strikeProposalBody `json:"strike_proposal,omitempty" doc:"the request to strike this line, while it awaits a colleague"`
}

type strikeProposalBody struct {
	By     api.StaffName `json:"by"`
	Own    bool          `json:"own" doc:"true if the caller made the request, and so cannot confirm it"`
	Reason string        `json:"reason"`
}

func newStrikeProposal(caller model.Caller, r *model.PaperReceipt) *strikeProposalBody {
	if r.StrikeProposedBy == "" || r.StruckAt != nil {
		return nil
	}
	return &strikeProposalBody{By: api.StaffName{ID: r.StrikeProposedBy}, Own: caller.IsAccount(r.StrikeProposedBy),
		Reason: r.ProposedReason}
}

func receiptOf(r ballot.LoggedReceipt) receiptBody {
	return receiptBody{
		ID: r.ID, Way: r.Way, Place: r.Place, Sheets: r.Sheets, Collectors: r.Names,
		ReceivedAt: r.ReceivedAt, NotedAt: r.At, Struck: r.StruckReason, Accepted: r.OfAnswers,
		AlreadyEntered: r.AlreadyEntered, LateReason: r.LateReason,
	}
}

func (h *handlers) receivePapers(ctx context.Context, in *struct {
	api.IDPath
	Body ballot.NewReceipt
}) (*api.Body[receiptBody], error) {
	in.Body.MotionID = in.ID
	r, err := h.Voting.Ballots.LogReceipt(ctx, api.Caller(ctx), in.Body)
	if err != nil {
		return nil, err
	}
	return api.Answer(receiptOf(ballot.LoggedReceipt{PaperReceipt: *r, Names: in.Body.Collectors})), nil
}

func (h *handlers) strikeReceipt(ctx context.Context, in *struct {
	api.IDPath
	ReceiptID string `path:"receipt_id"`
	Body      struct {
		Reason   string `json:"reason,omitempty" maxLength:"500" doc:"required, except to confirm or withdraw a strike_proposal"`
		Withdraw bool   `json:"withdraw,omitempty" doc:"withdraws or declines the strike_proposal, so that the line stays valid"`
	}
}) (_ *api.Body[receiptBody], err error) {
	caller := api.Caller(ctx)
	var line *ballot.LoggedReceipt
	if in.Body.Withdraw {
		line, err = h.Voting.Ballots.KeepReceipt(ctx, caller, in.ID, in.ReceiptID)
	} else {
		line, err = h.Voting.Ballots.StrikeReceipt(ctx, caller, in.ID, in.ReceiptID, in.Body.Reason)
	}
	if err != nil {
		return nil, err
	}
	body := receiptOf(*line)
	body.StrikeProposal = newStrikeProposal(caller, &line.PaperReceipt)
	return api.Answer(body), nil
}

func (h *handlers) receivedPapers(ctx context.Context, m *model.Motion,
	in *api.IDPath) (*api.Body[api.List[receiptBody]], error) {
	rows, err := h.Voting.Ballots.ListLoggedReceipts(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	log := api.AllOf(rows, receiptOf)
	for i := range rows {
		log.Items[i].StrikeProposal = newStrikeProposal(api.Caller(ctx), &rows[i].PaperReceipt)
		if log.Items[i].Room, err = h.Voting.Ballots.CountFreeSheets(ctx, m, &rows[i].PaperReceipt); err != nil {
			return nil, err
		}
	}
	return api.Answer(log), nil
}

type scrutineerBody struct {
	ResidentID string    `json:"resident_id"`
	Name       string    `json:"name"`
	NamedAt    time.Time `json:"named_at"`
}

func (h *handlers) listScrutineers(ctx context.Context, in *api.IDPath) (*api.Body[api.List[scrutineerBody]], error) {
	rows, err := h.Voting.Authority.ScrutineersOf(ctx, in.ID)
	return api.ConvertAll(rows, err, func(s authority.NamedScrutineer) scrutineerBody {
		return scrutineerBody{ResidentID: s.ResidentID, Name: s.FullName, NamedAt: s.NamedAt}
	})
}

func (h *handlers) nameScrutineer(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		BindingID string `json:"binding_id" minLength:"1" maxLength:"26" doc:"the id of a verified owner's binding to a home on the roll"`
	}
}) (*api.Body[api.List[scrutineerBody]], error) {
	if err := h.Voting.Authority.NameScrutineer(ctx, api.Caller(ctx), in.ID, in.Body.BindingID); err != nil {
		return nil, err
	}
	return h.listScrutineers(ctx, &in.IDPath)
}

func (h *handlers) dismissScrutineer(ctx context.Context, in *struct {
	api.IDPath
	ResidentID string `path:"resident_id"`
}) (*struct{}, error) {
	return nil, h.Voting.Authority.DismissScrutineer(ctx, api.Caller(ctx), in.ID, in.ResidentID)
}
