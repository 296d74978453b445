package projects

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
)

func (h *handlers) registerOutsideRecords(a *api.API) {
	api.Handle(a, staff.CreateRoute("/outside-records", projectTag,
		"record a vote, survey or publicity period held without Gongdi; it is stored and reverted as an ending",
		model.EditProjects), h.enterRecord)
	api.Handle(a, staff.GetRoute("/outside-records/roll", projectTag,
		"the registry's totals for an estate or stairwell, as defaults for an outside record's roll",
		model.EditProjects), h.showRoll)
}

type recordedCount struct {
	Heads int64         `json:"heads" minimum:"0" maximum:"1000000"`
	Area  quantity.Area `json:"area_m2,omitempty" doc:"the floor area in square metres; required for an owners' vote"`
}

type recordedScope struct {
	Type model.ScopeType `json:"type" enum:"estate,unit" doc:"the kind of scope; use unit for the vote or publicity period of a lift"`
	ID   string          `json:"id" maxLength:"64"`
}

type recordRequest struct {
	Scope         recordedScope  `json:"scope"`
	Kind          way.RecordKind `json:"kind" enum:"@outside_kind"`
	BeganOn       quantity.Date  `json:"began_on" format:"date"`
	EndedOn       quantity.Date  `json:"ended_on" format:"date"`
	Organiser     string         `json:"organiser" maxLength:"100" doc:"the name of the organising body, not of a person; residents can read it"`
	Roll          *recordedCount `json:"roll,omitempty" doc:"the totals of everybody entitled to take part; roll, participating and agree are required, except for a publicity period (公示)"`
	Participating *recordedCount `json:"participating,omitempty"`
	Agree         *recordedCount `json:"agree,omitempty" doc:"the totals of those who agreed or, in a satisfaction survey, were satisfied"`
	FileIDs       []string       `json:"file_ids" maxItems:"20" doc:"the ids of the scanned papers; at least one is required"`

	LiftPlanID   string `json:"lift_plan_id,omitempty" maxLength:"64" doc:"the id of the lift plan; required if the stairwell has several plans that are not withdrawn"`
	Company      string `json:"company,omitempty" maxLength:"100" doc:"the name of the property company that was chosen"`
	IsSpecial    bool   `json:"special,omitempty" doc:"marks a vote on a scheme as a special vote, which needed a majority of three quarters"`
	StatedFailed bool   `json:"stated_failed,omitempty" doc:"records that the papers state that the vote did not pass"`
}

func (b *recordRequest) toEntry() (outside.Entry, error) {
	e := outside.Entry{IsSpecial: b.IsSpecial, StatedFailed: b.StatedFailed, FileIDs: b.FileIDs}
	e.OutsideRecord = model.OutsideRecord{Kind: b.Kind, ScopeType: b.Scope.Type, ScopeID: b.Scope.ID,
		PlanID: b.LiftPlanID, BeganOn: b.BeganOn, EndedOn: b.EndedOn, Organiser: b.Organiser, Company: b.Company}
	switch {
	case b.Kind == way.PublicityRecord:
		return e, nil
	case b.Roll == nil:
		return e, fault.InvalidField("body.roll", "请填写总户数")
	case b.Participating == nil:
		return e, fault.InvalidField("body.participating", "请填写参与的户数")
	case b.Agree == nil:
		return e, fault.InvalidField("body.agree", "请填写同意或满意的户数")
	}
	e.Roll = vote.Count(*b.Roll)
	e.Participating = vote.Count(*b.Participating)
	e.Agree = vote.Count(*b.Agree)
	return e, nil
}

type proposedRoll struct {
	Dwellings int64          `json:"dwellings" doc:"the number of dwellings, suggested as roll.heads for a poll or survey" example:"24"`
	Homes     int64          `json:"homes" doc:"the number of homes including shops, suggested as roll.heads for an owners' vote" example:"26"`
	Area      *quantity.Area `json:"area_m2,omitempty" doc:"the total area of the homes; omitted if any home's area is unknown"`
}

func (h *handlers) showRoll(ctx context.Context, in *struct {
	Type model.ScopeType `query:"type" enum:"estate,unit" required:"true"`
	ID   string          `query:"id" maxLength:"64" required:"true"`
}) (*api.Body[proposedRoll], error) {
	size, err := h.Outside.ReadSize(ctx, api.Caller(ctx), in.Type, in.ID)
	if err != nil {
		return nil, err
	}
	roll := proposedRoll{Dwellings: size.Dwellings, Homes: size.Homes}
	if size.WithoutArea == 0 {
		roll.Area = &size.Area
	}
	return api.Answer(roll), nil
}

type enteredRecord struct {
	staff.EndingBody
	Warnings []project.Gap `json:"warnings" doc:"warnings about the record; the code is roll_differs"`
}

func (h *handlers) enterRecord(ctx context.Context, in *struct {
	DryRun bool `query:"dry_run" doc:"returns the consequences without storing anything"`
	Body   recordRequest
}) (*api.Body[enteredRecord], error) {
	entry, err := in.Body.toEntry()
	if err != nil {
		return nil, err
	}
	view, warning, err := h.Outside.Enter(ctx, api.Caller(ctx), entry, in.DryRun)
	if err != nil {
		return nil, err
	}
	body := enteredRecord{EndingBody: staff.NewEndingBody(*view)}
	if warning != "" {
		body.Warnings = []project.Gap{{Code: "roll_differs", Message: warning}}
	}
	return api.Answer(body), nil
}
