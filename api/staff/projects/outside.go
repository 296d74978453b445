package projects

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
)

func (h *handlers) registerOutsideRecords(a *api.API) {
	api.Handle(a, staff.WithStatusCreated(staff.PostRoute("/outside-records", projectTag,
		"record a vote, survey or publicity period held without Gongdi; it is stored and reverted as an ending",
		model.EditProjects)), h.enterRecord)
	api.Handle(a, staff.GetRoute("/outside-records/roll", projectTag,
		"the registry's totals for an estate or stairwell, as defaults for an outside record's roll",
		model.EditProjects), h.showRoll)
	confirm := staff.PostRoute("/outside-records/{id}/confirm", projectTag,
		"confirm an outside record as the second person; one of the two must be from the street", model.EditProjects)
	confirm.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return h.Endings.CheckVisible(ctx, caller, param("id"))
	}
	api.Handle(a, confirm, staff.ConfirmEnding(h.Endings, outside.KindRecorded))
}

type recordedCount struct {
	Heads int64         `json:"heads" minimum:"0" maximum:"1000000"`
	Area  quantity.Area `json:"area_m2,omitempty" doc:"required for an owners' vote"`
}

type recordedScope struct {
	Type model.ScopeType `json:"type" enum:"estate,unit" doc:"unit for a lift's vote and publicity"`
	ID   string          `json:"id" maxLength:"64"`
}

type recordRequest struct {
	Scope         recordedScope  `json:"scope"`
	Kind          way.RecordKind `json:"kind" enum:"@outside_kind"`
	BeganOn       quantity.Date  `json:"began_on" format:"date"`
	EndedOn       quantity.Date  `json:"ended_on" format:"date"`
	Organiser     string         `json:"organiser" maxLength:"100" doc:"a body, not a person; residents read it"`
	Roll          *recordedCount `json:"roll,omitempty" doc:"all three totals are required, except for a publicity"`
	Participating *recordedCount `json:"participating,omitempty"`
	Agree         *recordedCount `json:"agree,omitempty" doc:"or satisfied"`
	FileIDs       []string       `json:"file_ids" maxItems:"20" doc:"at least one scan"`

	LiftPlanID   string `json:"lift_plan_id,omitempty" maxLength:"64" doc:"needed if the stairwell has several variants"`
	Company      string `json:"company,omitempty" maxLength:"100" doc:"the manager that was chosen"`
	IsSpecial    bool   `json:"special,omitempty" doc:"the vote on a scheme needed three quarters"`
	StatedFailed bool   `json:"stated_failed,omitempty" doc:"the papers say that it did not pass"`
}

func (b *recordRequest) toEntry() (outside.Entry, error) {
	e := outside.Entry{IsSpecial: b.IsSpecial, StatedFailed: b.StatedFailed, FileIDs: b.FileIDs}
	e.OutsideRecord = model.OutsideRecord{Kind: b.Kind, ScopeType: b.Scope.Type, ScopeID: b.Scope.ID,
		PlanID: b.LiftPlanID, BeganOn: b.BeganOn, EndedOn: b.EndedOn, Organiser: b.Organiser, Company: b.Company}
	switch {
	case b.Kind == way.PublicityRecord:
		return e, nil
	case b.Roll == nil:
		return e, invalidField("body.roll", "请填写总户数")
	case b.Participating == nil:
		return e, invalidField("body.participating", "请填写参与的户数")
	case b.Agree == nil:
		return e, invalidField("body.agree", "请填写同意或满意的户数")
	}
	e.Roll = vote.Count(*b.Roll)
	e.Participating = vote.Count(*b.Participating)
	e.Agree = vote.Count(*b.Agree)
	return e, nil
}

type proposedRoll struct {
	Dwellings int64          `json:"dwellings" doc:"the heads of a poll or survey" example:"24"`
	Homes     int64          `json:"homes" doc:"the heads of an owners' vote, shops included" example:"26"`
	Area      *quantity.Area `json:"area_m2,omitempty" doc:"left out while a home's area is unknown"`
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
	Warnings []project.Gap `json:"warnings" doc:"roll_differs"`
}

func (h *handlers) enterRecord(ctx context.Context, in *struct {
	DryRun bool `query:"dry_run" doc:"show the consequences and store nothing"`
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
