package voting

import (
	"cmp"
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/vote"
	"gongdi/service/doubts"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
)

func (h *handlers) registerBallots(a *api.API) {
	const tag = "入户与纸质票"
	api.HandleOn(a, h.onQuestion(staff.GetRoute("/motions/{id}/voters", tag,
		"list the voters and whether each took part, without their choices", model.ReadVoters)), h.listVoters)
	api.Handle(a, h.onVoter(staff.PutRoute("/motions/{id}/ballots/{voter_id}", tag,
		"enter a voter's signed paper ballot", model.EnterPaper)), h.enterPaper)
	api.Handle(a, h.onVoter(staff.GetRoute("/motions/{id}/ballots/{voter_id}", tag,
		"a voter's entered paper ballot; never the choice cast on the phone", model.EnterPaper)), h.showPaper)
	api.Handle(a, h.onVoter(staff.PostRoute("/motions/{id}/ballots/{voter_id}/confirm", tag,
		"confirm a paper ballot that another person entered", model.CheckPaper)), h.confirmPaper)
}

// VoterState says whether and how a voter has taken part, without the choice.
type VoterState struct {
	VoterID       string              `json:"voter_id"`
	Participation doors.Participation `json:"participation" enum:"none,online,paper,proxy"`
	Unconfirmed   bool                `json:"unconfirmed"`
	Conflict      bool                `json:"conflict"`
}

func newVoterState(v *model.RollVoter) VoterState {
	return VoterState{VoterID: v.ID, Participation: doors.ParticipationOf(v), Unconfirmed: v.Unconfirmed > 0,
		Conflict: v.OpenConflict > 0}
}

type voterBody struct {
	VoterState
	OwnersMasked string           `json:"owners_masked"`
	Properties   []votebody.Home  `json:"properties"`
	Building     string           `json:"building"`
	Unit         string           `json:"unit"`
	Area         quantity.Area    `json:"area_m2"`
	Heads        int64            `json:"heads"`
	Incomplete   bool             `json:"incomplete"`
	Match        *doors.DoorMatch `json:"match,omitempty" doc:"the voter's home that matches the search; returned when q is given"`
	OwnConflict  bool             `json:"own_conflict,omitempty" doc:"with status=conflict: true if the caller entered the conflicting paper ballot, or the last of the differing sheets"`
	SheetsDiffer bool             `json:"sheets_differ,omitempty" doc:"with status=conflict: true if the conflict is between the voter's sheets, and not with a phone ballot"`
}

func (h *handlers) listVoters(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	api.Page
	staff.DoorQuery
	Status   doors.Participation `query:"status" enum:"@participation"`
	Building string              `query:"building" maxLength:"64"`
	Unit     string              `query:"unit" maxLength:"64"`
}) (*api.Body[api.List[voterBody]], error) {
	doors, total, err := h.Voting.Doors.ListFor(ctx, api.Caller(ctx), m, doors.Query{
		MotionID: m.VoteID(), Participation: in.Status, Building: in.Building, Unit: in.Unit,
		Door: in.Door(), Offset: in.Offset(), Limit: in.PageSize,
	})
	return api.ConvertPage(doors, total, err, newVoterBody)
}

func newVoterBody(d doors.Door) voterBody {
	return voterBody{
		VoterState: newVoterState(&d.RollVoter), OwnersMasked: d.OwnersMasked, Building: d.Building, Unit: d.Unit,
		Area: d.Area, Heads: 1, Incomplete: d.Incomplete, Match: d.Match, OwnConflict: d.IsOwnConflict,
		Properties: votebody.HomesOf(d.Properties), SheetsDiffer: d.SheetsDiffer,
	}
}

// PaperHandIn holds the request fields that say how a paper ballot was signed and handed in.
type PaperHandIn struct {
	Channel          vote.Channel  `json:"channel" enum:"paper,proxy"`
	SignedOn         quantity.Date `json:"signed_on" format:"date"`
	ReceivedAt       *time.Time    `json:"received_at,omitempty"`
	ReceiptID        string        `json:"receipt_id,omitempty" maxLength:"64" doc:"the id of the receipt log (收票登记) entry with which the paper came in; without one, a paper entered after voting closes does not count"`
	Scans            []string      `json:"scan_file_ids,omitempty" maxItems:"20"`
	Proxy            *proxyBody    `json:"proxy,omitempty" doc:"required with channel proxy; a correction without it keeps the agent"`
	Another          bool          `json:"another,omitempty" doc:"true for a further sheet of the voter, which is ranked with the others and replaces none; not with reason"`
	Sheet            int           `json:"sheet,omitempty" minimum:"1" doc:"the voter's sheet that this entry corrects, from 1; defaults to the last"`
	Reason           string        `json:"reason,omitempty" maxLength:"500" doc:"the reason for correcting a sheet that was entered earlier"`
	RepresentationID string        `json:"representation_id,omitempty" maxLength:"64" doc:"the id of the representation (代表资格) of the person who signed in the owner's place"`
}

// PaperContent holds the request fields that say what is marked on a paper ballot.
type PaperContent struct {
	Choice        vote.Choice         `json:"choice" enum:"@choice"`
	Items         []string            `json:"items,omitempty" maxItems:"50"`
	InvalidReason model.InvalidReason `json:"invalid_reason,omitempty" enum:"spoiled,unsigned,not_owner,no_authority,late,forged"`
	surveybody.FilledIn
	votebody.Marked
}

type paperBody struct {
	PaperHandIn
	PaperContent
	Relation model.Relation `json:"relation,omitempty" enum:"owner,tenant,family" doc:"in a willingness poll (意愿征询): the signer's relation to the home"`
}

type proxyBody struct {
	Agent  string        `json:"agent" minLength:"1" maxLength:"50"`
	Matter string        `json:"matter" minLength:"1" maxLength:"200"`
	Scope  string        `json:"scope" minLength:"1" maxLength:"200"`
	Until  quantity.Date `json:"until" format:"date"`
}

// StandingBody is the status of a voter's paper ballot after staff have entered it or decided on it.
type StandingBody struct {
	VoterID  string                `json:"voter_id"`
	Standing vote.Standing         `json:"standing" enum:"counted,unconfirmed,conflict,invalid"`
	Warnings []ballot.ProxyWarning `json:"warnings,omitempty" doc:"warnings about a proxy paper just entered, or about a paper whose signer may not have been entitled to sign"`
	ballot.PaperWaits
}

// VoterPath holds the path parameters that identify a voter on a motion's voter roll (表决名册).
type VoterPath struct {
	api.IDPath
	VoterID string `path:"voter_id"`
}

func (h *handlers) enterPaper(ctx context.Context, in *struct {
	VoterPath
	Body paperBody
}) (*api.Body[StandingBody], error) {
	return h.storePaper(ctx, in.VoterPath, in.Body)
}

func (h *handlers) storePaper(ctx context.Context, in VoterPath, body paperBody) (*api.Body[StandingBody], error) {
	p, err := body.toPaper(in.ID, in.VoterID)
	if err != nil {
		return nil, err
	}
	standing, err := h.Voting.Ballots.EnterPaper(ctx, api.Caller(ctx), p)
	if err != nil {
		return nil, err
	}
	entry, err := h.describeEntry(ctx, p, standing)
	return api.Answer(entry), err
}

// describeEntry returns the status of a paper ballot that was just entered, with the warnings about it. If the ballot
// is unconfirmed, it adds the reasons, such as a missing second check.
func (h *handlers) describeEntry(ctx context.Context, p ballot.Paper, s vote.Standing) (body StandingBody, err error) {
	body = StandingBody{VoterID: p.VoterID, Standing: s}
	if body.Warnings, err = h.Voting.Ballots.WarningsOnEntry(ctx, p); err != nil {
		return body, err
	}
	doubted, err := h.Doubts.CheckEntry(ctx, doubts.Filter{MotionID: p.MotionID, VoterID: p.VoterID}, "")
	for _, w := range doubted {
		body.Warnings = append(body.Warnings, ballot.ProxyWarning{Code: w.Code, Message: w.Message, Homes: w.Homes})
	}
	if err != nil || s != vote.Unconfirmed {
		return body, err
	}
	entered, _, err := h.Voting.Ballots.PaperOf(ctx, api.Caller(ctx), p.MotionID, p.VoterID)
	if err != nil {
		return body, err
	}
	body.PaperWaits = entered.Waits
	return body, nil
}

// enteredPaper is a voter's latest paper ballot.
type enteredPaper struct {
	VoterID string `json:"voter_id"`
	EnteredSheet
	Sheets []EnteredSheet `json:"sheets" doc:"all of the voter's sheets that were not retracted"`
}

// EnteredSheet is what was entered from one of a voter's sheets.
type EnteredSheet struct {
	Sheet         int                 `json:"sheet" doc:"which of the voter's sheets this is, from 1"`
	State         ballot.PaperState   `json:"state" enum:"@paper_state"`
	Channel       vote.Channel        `json:"channel" enum:"paper,proxy"`
	SignedOn      quantity.Date       `json:"signed_on" format:"date"`
	ReceivedAt    *time.Time          `json:"received_at,omitempty"`
	EnteredAt     time.Time           `json:"entered_at"`
	Relation      model.Relation      `json:"relation" enum:"owner,tenant,family,agent" doc:"the signer's relation to the home"`
	Staff         api.StaffName       `json:"staff" doc:"the staff member who entered the paper ballot"`
	Own           bool                `json:"own" doc:"true if the caller entered the paper ballot; choice, items, invalid_reason, options, marks and answers are returned only then, and to checkers while the sheet differs from another"`
	Choice        vote.Choice         `json:"choice,omitempty" enum:"@choice"`
	Items         []string            `json:"items,omitempty"`
	InvalidReason model.InvalidReason `json:"invalid_reason,omitempty" enum:"@invalid_reason"`
	Scans         []string            `json:"scan_file_ids" doc:"the file ids of the paper's scans; returned to the person who entered the paper. Staff who check papers get them while the paper is pending or in conflict, if they acted on it, and after the seal"`

	Answers          opinion.Answers `json:"answers,omitempty" doc:"the answers to the questionnaire"`
	AgentMasked      string          `json:"agent_masked,omitempty" doc:"the masked name of the agent who signed"`
	ProxyUntil       quantity.Date   `json:"proxy_until,omitempty" format:"date" doc:"the last day of the agent's power of attorney"`
	RepresentationID string          `json:"representation_id,omitempty" doc:"the representation (代表资格) under which the sheet was signed"`
	ReceiptID        string          `json:"receipt_id,omitempty" doc:"the id of the sheet's entry in the receipt log (收票登记)"`
	ballot.PaperWaits
	ballot.AcceptedMark
	votebody.Marked
}

func newEnteredSheet(caller model.Caller, p *ballot.EnteredPaper) EnteredSheet {
	sheet := EnteredSheet{
		Sheet: p.Sheet(), State: p.State, Channel: p.Channel, SignedOn: p.SignedOn,
		ReceivedAt: p.ReceivedAt, Relation: p.SignedBy(), PaperWaits: p.Waits,
		EnteredAt: p.CastAt, Staff: api.StaffName{ID: p.StaffID}, Own: p.Own, Choice: p.Choice, Items: p.Items,
		InvalidReason: p.InvalidReason, Scans: p.Scans, Marked: votebody.MarkedOf(p.MotionID, p.Marks),
		AcceptedMark: ballot.MarkAccepted(&p.Ballot, caller), Answers: p.Answers, RepresentationID: p.RepresentationID,
	}
	if p.Agent != nil {
		sheet.AgentMasked = p.Agent.Agent
		sheet.ProxyUntil = p.Agent.Until
	}
	if !sheet.Accepted {
		sheet.ReceiptID = cmp.Or(p.ReceiptID, p.EarlyReceiptID)
	}
	return sheet
}

func newEnteredSheets(caller model.Caller, papers []*ballot.EnteredPaper) []EnteredSheet {
	return slicex.Map(papers, func(p *ballot.EnteredPaper) EnteredSheet { return newEnteredSheet(caller, p) })
}

func (h *handlers) showPaper(ctx context.Context, in *VoterPath) (*api.Body[enteredPaper], error) {
	caller := api.Caller(ctx)
	latest, sheets, err := h.Voting.Ballots.PaperOf(ctx, caller, in.ID, in.VoterID)
	if err != nil {
		return nil, err
	}
	return api.Answer(enteredPaper{VoterID: in.VoterID, EnteredSheet: newEnteredSheet(caller, latest),
		Sheets: newEnteredSheets(caller, sheets)}), nil
}

func (h *handlers) confirmPaper(ctx context.Context, in *struct {
	VoterPath
	Sheet int `query:"sheet" minimum:"0" doc:"confirms only this sheet of the voter, from 1; left out, whichever waits"`
}) (*api.Body[StandingBody], error) {
	standing, err := h.Voting.Ballots.ConfirmPaper(ctx, api.Caller(ctx), in.ID, in.VoterID, in.Sheet)
	return api.Answer(StandingBody{VoterID: in.VoterID, Standing: standing}), err
}

// toPaper converts the request to a paper ballot. If the choice on one motion of an owners' assembly (业主大会) is invalid
// for a reason such as a missing signature, the whole ballot becomes invalid. The reason "spoiled" (填写不清) affects only
// that choice.
func (b *paperBody) toPaper(motionID, voterID string) (ballot.Paper, error) {
	marks, voiding, err := votebody.ReadMarks(b.Marks)
	p := ballot.Paper{
		MotionID: motionID, VoterID: voterID, Channel: b.Channel, Choice: b.Choice, Options: b.Options, Marks: marks,
		Items: b.Items, InvalidReason: b.InvalidReason, SignedOn: b.SignedOn,
		ReceivedAt: b.ReceivedAt, ReceiptID: b.ReceiptID, Relation: b.Relation, Reason: b.Reason,
		Another: b.Another, Corrects: b.Sheet,
		Scans: b.Scans, RepresentationID: b.RepresentationID, Form: b.ToForm(), Proxy: (*ballot.Proxy)(b.Proxy),
	}
	if voiding != model.InvalidNone {
		p.Choice = vote.Invalid
		p.InvalidReason = voiding
	}
	return p, err
}
