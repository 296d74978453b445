package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/doubts"
	"gongdi/service/lifts"
	"gongdi/service/voting"
)

func (h *handlers) registerSheets(a *api.API) {
	const tag, path = "加装电梯", "/lift-plans/{id}/sheets"
	enter := staff.CreateRoute(path, tag, "enter a signed sheet for all homes on it", model.SignLifts)
	api.Handle(a, h.onLift(enter), h.enterSheet)
	api.Handle(a, h.onLift(staff.PostRoute(path+"/{sheet_id}/confirm", tag,
		"confirm a signed sheet that another person entered", model.SignLifts)), h.confirmSheet)
	api.Handle(a, h.onLift(staff.PostRoute(path+"/{sheet_id}/return", tag,
		"return a wrongly entered sheet before it is confirmed", model.SignLifts)), h.returnSheet)
}

// LiftSheetPath holds the path parameters that identify a signed paper agreement or consent of a lift plan.
type LiftSheetPath struct {
	api.IDPath
	SheetID string `path:"sheet_id" doc:"the id of the sheet; for a paper that was entered for one home, the id of its signature"`
}

type liftSheetHome struct {
	PropertyID string        `json:"property_id" minLength:"1" maxLength:"64"`
	Label      string        `json:"label,omitempty" maxLength:"200" readOnly:"true"`
	Share      quantity.Fen  `json:"share_fen,omitempty" readOnly:"true"`
	SignedOn   quantity.Date `json:"signed_on" format:"date"`
}

// LiftSheetEntry holds the data that a clerk enters from a signed paper agreement or consent of a lift plan.
type LiftSheetEntry struct {
	Kind    model.LiftPaper `json:"kind" enum:"@lift_paper"`
	Version int             `json:"agreement_version" minimum:"1" maximum:"100000"`
	Accept  bool            `json:"accept" doc:"true records the homes' signatures; false takes back their earlier signatures"`
	Homes   []liftSheetHome `json:"homes" minItems:"1" maxItems:"200" nullable:"false"`
	Scans   []string        `json:"scan_file_ids" minItems:"1" maxItems:"20" nullable:"false"`
}

type liftSheetBody struct {
	ID     string `json:"id"`
	PlanID string `json:"plan_id"`
	LiftSheetEntry
	MayCheck bool `json:"may_check" doc:"true if somebody other than the caller entered the sheet, so that the caller may check it"`
	Outdated bool `json:"outdated" doc:"true if the lift plan was changed or withdrawn, so that the sheet can only be sent back"`

	Warnings []voting.SealWarning `json:"warnings,omitempty" doc:"the warnings returned on entering a paper that nobody was entitled to sign"`
}

func newLiftSheetBody(s lifts.Sheet) liftSheetBody {
	first := s.Lines[0]
	entry := LiftSheetEntry{Kind: first.Kind, Version: first.Version, Accept: first.Accept, Scans: s.Scans}
	for _, line := range s.Lines {
		entry.Homes = append(entry.Homes, liftSheetHome{line.PropertyID, line.Label, line.Fen, line.SignedOn})
	}
	return liftSheetBody{ID: s.ID, PlanID: first.PlanID, LiftSheetEntry: entry, MayCheck: s.MayCheck, Outdated: s.Outdated}
}

func (h *handlers) enterSheet(ctx context.Context, in *struct {
	api.IDPath
	Body LiftSheetEntry
}) (*api.Body[liftSheetBody], error) {
	homes := make([]lifts.Declaration, len(in.Body.Homes))
	for i, home := range in.Body.Homes {
		homes[i] = lifts.Declaration{PropertyID: home.PropertyID, SignedOn: home.SignedOn, Version: in.Body.Version,
			Kind: in.Body.Kind, Accept: in.Body.Accept}
	}
	id, err := h.Lifts.EnterSheet(ctx, api.Caller(ctx), in.ID, homes, in.Body.Scans)
	if err != nil {
		return nil, err
	}
	warnings, err := h.Doubts.CheckEntry(ctx, doubts.Filter{PlanID: in.ID}, id)
	return api.Answer(liftSheetBody{ID: id, PlanID: in.ID, LiftSheetEntry: in.Body, Warnings: warnings}), err
}

func (h *handlers) confirmSheet(ctx context.Context, in *LiftSheetPath) (*api.Nothing, error) {
	return nil, h.Lifts.ConfirmSheet(ctx, api.Caller(ctx), in.ID, in.SheetID)
}

func (h *handlers) returnSheet(ctx context.Context, in *struct {
	LiftSheetPath
	Body struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Nothing, error) {
	return nil, h.Lifts.ReturnSheet(ctx, api.Caller(ctx), in.ID, in.SheetID, in.Body.Reason)
}
