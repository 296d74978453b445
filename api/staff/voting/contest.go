package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/committee"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/count"
)

// registerContests declares the routes for a motion with options: withdrawing an option, recording a drawing of lots,
// and drafting a run-off.
func (h *handlers) registerContests(a *api.API) {
	const tag = "表决管理"
	api.HandleOn(a, h.onQuestion(staff.PostRoute("/motions/{id}/withdrawals", tag,
		"record that a candidate or option has withdrawn; until the seal", model.ConductMotions)), h.withdrawOption)
	api.HandleOn(a, h.onQuestion(staff.CreateRoute("/motions/{id}/lot", tag, "record the lot that ended a tie",
		model.ConductMotions)), h.recordLot)
	runOff := h.onQuestion(staff.CreateRoute("/motions/{id}/run-off", tag,
		"draft the run-off or re-vote of a sealed motion; returns the existing draft if there is one", model.DraftMotions))
	api.HandleOn(a, runOff, h.draftRunOff)
}

// onQuestion is like onMotion, but the ID in the path may also be that of one motion within an owners' assembly (业主大会).
func (h *handlers) onQuestion(r api.Route) api.RouteOn[*model.Motion] {
	return api.On(r, api.ByID(h.Voting.FindAnyForStaff))
}

// ContestDraft holds the request fields that set a draft motion's voting method, options, seats and tie-break rule.
type ContestDraft struct {
	Method     vote.Method   `json:"method,omitempty" enum:"yes_no,choose_one,election"`
	Options    []optionBody  `json:"options,omitempty" maxItems:"60"`
	Seats      int           `json:"seats,omitempty" minimum:"0" maximum:"30" doc:"for an election: the number of seats to fill"`
	Alternates int           `json:"alternates,omitempty" minimum:"0" maximum:"30"`
	Order      vote.Order    `json:"order,omitempty" enum:"@election_order"`
	Tie        vote.TieBreak `json:"tie,omitempty" enum:"@election_tie"`

	Purpose committee.Purpose `json:"purpose,omitempty" enum:"@election_purpose" doc:"for an election: its purpose, which also sets subject; if it is omitted in an estate-wide committee election, the purpose is inferred when the result is sealed"`
}

type optionBody struct {
	Code       string         `json:"code" minLength:"1" maxLength:"40"`
	Label      string         `json:"label" minLength:"1" maxLength:"100"`
	Detail     string         `json:"detail,omitempty" maxLength:"1000"`
	OwnerID    string         `json:"owner_id,omitempty" maxLength:"64" doc:"for a candidate: the id of their entry in the owners' list (业主名册)"`
	PropertyID string         `json:"property_id,omitempty" maxLength:"64" doc:"the id of the candidate's home; used to find the owner if owner_id is omitted"`
	Consented  bool           `json:"consented,omitempty" doc:"whether the candidate consents to the information shown about them"`
	Ref        *optionRefBody `json:"ref,omitempty" doc:"the object that the option stands for, such as a scheme or a lift plan"`
	Home       string         `json:"home,omitempty" readOnly:"true"`
	Building   string         `json:"building,omitempty" readOnly:"true"`
	Withdrawn  bool           `json:"withdrawn,omitempty" readOnly:"true"`
}

type optionRefBody struct {
	Type    model.RefType `json:"type" enum:"@option_ref"`
	ID      string        `json:"id,omitempty" maxLength:"64" doc:"the id of the referenced object; for a management mode: self or company"`
	Version int           `json:"version,omitempty" minimum:"0" doc:"the version of the referenced object; defaults to the current version"`
	Digest  string        `json:"sm3,omitempty" readOnly:"true"`
}

func (b ContestDraft) toContest() model.Contest {
	c := model.Contest{Seats: b.Seats, Alternates: b.Alternates, Order: b.Order, Tie: b.Tie, Purpose: b.Purpose}
	for _, o := range b.Options {
		option := model.Option{Code: o.Code, Label: o.Label, Detail: o.Detail, OwnerID: o.OwnerID,
			PropertyID: o.PropertyID, Consented: o.Consented}
		if o.Ref != nil {
			option.Ref = &model.OptionRef{Type: o.Ref.Type, ID: o.Ref.ID, Version: o.Ref.Version}
		}
		c.Options = append(c.Options, option)
	}
	return c
}

// ContestBody holds a motion's voting method and options, as staff see them.
type ContestBody struct {
	votebody.ContestTerms
	Options []optionBody      `json:"options" doc:"the motion's options, in printed order"`
	Purpose committee.Purpose `json:"purpose,omitempty" enum:"@election_purpose"`
}

func newContestBody(m *model.Motion) ContestBody {
	body := ContestBody{ContestTerms: votebody.TermsOf(m), Purpose: m.Contest.Purpose}
	for _, o := range m.Contest.Options {
		body.Options = append(body.Options, optionBody{Code: o.Code, Label: o.Label, Detail: o.Detail, OwnerID: o.OwnerID,
			PropertyID: o.PropertyID, Consented: o.Consented, Ref: (*optionRefBody)(o.Ref), Home: o.Home,
			Building: o.Building, Withdrawn: o.Withdrawn})
	}
	return body
}

func (h *handlers) withdrawOption(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body struct {
		Code   string `json:"code" minLength:"1" maxLength:"40"`
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.Withdraw(ctx, api.Caller(ctx), m, in.Body.Code, in.Body.Reason))
}

func (h *handlers) recordLot(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body votebody.DrawnLot
}) (*api.Body[votebody.Tally], error) {
	if err := h.Voting.RecordLot(ctx, api.Caller(ctx), m, count.Lot(in.Body)); err != nil {
		return nil, err
	}
	t, err := h.Voting.Tally(ctx, m.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(votebody.TallyOf(m.ID, t)), nil
}

func (h *handlers) draftRunOff(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.DraftRunOff(ctx, api.Caller(ctx), m))
}
